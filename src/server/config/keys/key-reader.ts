/**
 * Reads properties according to their key definitions. An unset key has its default value, and an invalid value causes
 * an error that names the key and the value.
 */

import type { ConfigKeyDefinition } from './key-definition.ts';
import { getConfigKeyDefinition } from './key-registry.ts';
import {
  parseConfigDecimal,
  parseConfigBoolean,
  parseConfigIntegerOrHex,
  parseConfigInteger,
  parseConfigYesNo,
} from '../value-parsers.ts';
import type { JavaProperties } from '../zoo-cfg.ts';

const MAX_PORT = 65_535;

export interface ConfigKeyReaderOptions {
  /** Whether error messages use the full property name, with its `zookeeper.` prefix, instead of the key. */
  readonly byProperty?: boolean;
  /** Whether a key with an empty value is treated as unset. */
  readonly blankIsUnset?: boolean;
}

export class ConfigKeyReader {
  readonly #properties: JavaProperties;
  readonly #options: ConfigKeyReaderOptions;

  constructor(properties: JavaProperties, options: ConfigKeyReaderOptions = {}) {
    this.#properties = properties;
    this.#options = options;
  }

  /** Returns the value exactly as configured, or null if the key is not set. */
  rawValue(key: string): string | null {
    return this.#lookUp(getConfigKeyDefinition(key))?.text ?? null;
  }

  text(key: string): string | null {
    return this.rawValue(key) ?? getConfigKeyDefinition(key).standard;
  }

  /**
   * Returns the key's numeric value or its default.
   *
   * @throws ConfigError if the value is not a valid number for this key.
   */
  number(key: string): number {
    return this.#parse(key, parseNumber);
  }

  /**
   * Returns the key's boolean value or its default.
   *
   * @param fallback The result for an unset key that has no default.
   * @throws ConfigError if the value is not a valid boolean.
   */
  flag(key: string, fallback = false): boolean {
    if (getConfigKeyDefinition(key).standard === null && this.rawValue(key) === null) return fallback;
    return this.#parse(key, (name, text, { kind }) =>
      kind === 'yesNo' ? parseConfigYesNo(name, text) : parseConfigBoolean(name, text),
    );
  }

  #parse<T>(key: string, parse: (name: string, text: string, definition: ConfigKeyDefinition) => T): T {
    const definition = getConfigKeyDefinition(key);
    const entry = this.#lookUp(definition);
    return parse(entry?.name ?? key, entry?.text ?? definition.standard ?? '', definition);
  }

  #lookUp({ key, named }: ConfigKeyDefinition): { readonly name: string; readonly text: string } | null {
    const names = named === 'alone' ? [key] : named === 'both' ? [key, `zookeeper.${key}`] : [`zookeeper.${key}`];
    for (const property of names) {
      const text = this.#properties.get(property);
      if (text === undefined || (this.#options.blankIsUnset === true && text.trim() === '')) continue;
      return { name: this.#options.byProperty === true ? property : key, text };
    }
    return null;
  }
}

function parseNumber(name: string, text: string, { kind, min }: ConfigKeyDefinition): number {
  if (kind === 'decimal') return parseConfigDecimal(name, text);
  if (kind === 'port') return parseConfigInteger(name, text, { min: 0, max: MAX_PORT });
  const range = min === undefined ? {} : { min };
  return kind === 'hexWhole' ? parseConfigIntegerOrHex(name, text, range) : parseConfigInteger(name, text, range);
}
