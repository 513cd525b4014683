/** Knows the fields of the list items in a subtree where each key is a znode, such as `routes[0]/id`. */

import { decodeUtf8 } from '../../base/utf8.ts';
import { splitName, type KeyPart } from '../../model/setting-address.ts';
import { toPropertyName } from '../config-files/keys.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';

/** Captures `routes[0]` and `id` in the property `routes[0].id`. */
const ITEM_FIELD = /^(.*\[\d+\])\.([^.[\]]+)$/s;
const OUTERMOST_ITEM = /^.*?\[\d+\]/s;
const MAX_FIELD_BYTES = 200;
/** An item with more znodes is passed on in pieces. */
const MAX_HELD_ZNODES = 1_000;

type ItemFields = Map<string, string>;

const findItem = (pair: ZnodeEntryPair | undefined): string | undefined => OUTERMOST_ITEM.exec(pair?.path ?? '')?.[0];

/** A job shares one index among its passes, because the one that writes may read only the differing znodes. */
export class ListItemIndex {
  /** For each side, by the item's property name. */
  readonly #sides = [new Map<string, ItemFields>(), new Map<string, ItemFields>()] as const;

  /** Keeps the znodes of an item in one batch, because its name may follow its other fields. */
  async *observe(pairs: ZnodePairStream): ZnodePairStream {
    let held: readonly ZnodeEntryPair[] = [];
    for await (const batch of pairs) {
      for (const pair of batch) this.#add(pair);

      const all = held.length === 0 ? batch : [...held, ...batch];
      const item = findItem(all.at(-1));
      const start = item === undefined ? all.length : all.findLastIndex((pair) => findItem(pair) !== item) + 1;
      held = all.length - start > MAX_HELD_ZNODES ? [] : all.slice(start);
      if (held.length < all.length) yield held.length === 0 ? all : all.slice(0, start);
    }
    if (held.length > 0) yield held;
  }

  #add({ path, a, b }: ZnodeEntryPair): void {
    const [, item, field] = (path.includes('[') ? ITEM_FIELD.exec(toPropertyName(path)) : null) ?? [];
    if (item === undefined || field === undefined) return;

    for (const [side, entry] of [[this.#sides[0], a] as const, [this.#sides[1], b] as const]) {
      const data = asNodeRecord(entry)?.data;
      const text = data && decodeUtf8(data, 0, Math.min(data.length, MAX_FIELD_BYTES));
      if (text) side.getOrInsert(item, new Map()).set(field, text);
    }
  }

  /** Returns the parts of a relative path for each side, with the fields that its list items have there. */
  splitPath(path: string): KeyPart[][] {
    const parts = splitPath(path);
    if (!path.includes('[')) return [parts];

    const name = toPropertyName(path);
    const items = Array.from(name.matchAll(/\[\d+\]/g), ({ 0: text, index }) => name.slice(0, index + text.length));
    return this.#sides.map((side) => {
      const fields = items.map((item) => side.get(item));
      return parts.map((part) => (part.kind === 'index' ? { ...part, fields: fields.shift() } : part));
    });
  }
}

export const splitPath = (path: string): KeyPart[] =>
  path.split('/').flatMap((name) => (name === '' ? [] : splitName(name)));
