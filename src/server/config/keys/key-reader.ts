/**
 * Reads properties according to their key definitions. An unset key has its default value, and an invalid value causes
 * an error that names the key and the value.
 */

import type { KeyRow } from './key-row.ts';
import { keyRow } from './keys.ts';
import { parseDecimal, parseFlag, parsePropertyWhole, parseWhole, parseYesNo } from '../values.ts';
import type { Properties } from '../zoo-cfg.ts';

const PORT_MAX = 65_535;

export interface KeyReaderOptions {
  /** Whether error messages use the full property name, with its `zookeeper.` prefix, instead of the key. */
  readonly byProperty?: boolean;
  /** Whether a key with an empty value is treated as unset. */
  readonly blankIsUnset?: boolean;
}

export class KeyReader {
  readonly #properties: Properties;
  readonly #options: KeyReaderOptions;

  constructor(properties: Properties, options: KeyReaderOptions = {}) {
    this.#properties = properties;
    this.#options = options;
  }

  /** Returns the value exactly as configured, or null if the key is not set. */
  given(key: string): string | null {
    return this.#given(keyRow(key))?.text ?? null;
  }

  text(key: string): string | null {
    return this.given(key) ?? keyRow(key).standard;
  }

  /** @throws ConfigError if the value is not a valid number for this key. */
  whole(key: string): number {
    return this.#parsed(key, parseNumber);
  }

  /**
   * @param fallback The result for an unset key that has no default.
   * @throws ConfigError if the value is not a valid boolean.
   */
  flag(key: string, otherwise = false): boolean {
    if (keyRow(key).standard === null && this.given(key) === null) return otherwise;
    return this.#parsed(key, (name, text, { kind }) =>
      kind === 'yesNo' ? parseYesNo(name, text) : parseFlag(name, text),
    );
  }

  #parsed<T>(key: string, parse: (name: string, text: string, row: KeyRow) => T): T {
    const row = keyRow(key);
    const given = this.#given(row);
    return parse(given?.name ?? key, given?.text ?? row.standard ?? '', row);
  }

  #given({ key, named }: KeyRow): { readonly name: string; readonly text: string } | null {
    const names = named === 'alone' ? [key] : named === 'both' ? [key, `zookeeper.${key}`] : [`zookeeper.${key}`];
    for (const property of names) {
      const text = this.#properties.get(property);
      if (text === undefined || (this.#options.blankIsUnset === true && text.trim() === '')) continue;
      return { name: this.#options.byProperty === true ? property : key, text };
    }
    return null;
  }
}

function parseNumber(name: string, text: string, { kind, min }: KeyRow): number {
  if (kind === 'decimal') return parseDecimal(name, text);
  if (kind === 'port') return parseWhole(name, text, { min: 0, max: PORT_MAX });
  const range = min === undefined ? {} : { min };
  return kind === 'hexWhole' ? parsePropertyWhole(name, text, range) : parseWhole(name, text, range);
}
