/** Reads properties as their rows say: what is not set has its default, what cannot be read is refused by name and value. */

import type { KeyRow } from './key-row.ts';
import { keyRow } from './keys.ts';
import { parseDecimal, parseFlag, parsePropertyWhole, parseWhole, parseYesNo } from '../values.ts';
import type { Properties } from '../zoo-cfg.ts';

const PORT_MAX = 65_535;

export interface KeyReaderOptions {
  /** Refusals name the property, with its `zookeeper.`, and not the key. */
  readonly byProperty?: boolean;
  /** A key without a value is one that is not set. */
  readonly blankIsUnset?: boolean;
}

export class KeyReader {
  readonly #properties: Properties;
  readonly #options: KeyReaderOptions;

  constructor(properties: Properties, options: KeyReaderOptions = {}) {
    this.#properties = properties;
    this.#options = options;
  }

  /** As it is written; null: it is not set. */
  given(key: string): string | null {
    return this.#given(keyRow(key))?.text ?? null;
  }

  text(key: string): string | null {
    return this.given(key) ?? keyRow(key).standard;
  }

  /** @throws ConfigError */
  whole(key: string): number {
    return this.#parsed(key, parseNumber);
  }

  /** @param otherwise of a key that has no default. @throws ConfigError */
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
