/** Remembers what the detector of secrets needs to know about a znode's siblings, while a job streams a subtree. */

import { decodeUtf8 } from '../base/utf8.ts';
import { MAX_NAME_LENGTH } from '../values/secret-spans.ts';
import { mayNameSecret, type ZnodeSiblings } from '../values/znode-secrets.ts';

interface TrackedZnode {
  readonly path: string;
  readonly data: Uint8Array | null;
}

/** A sibling is known in this many of the latest batches. An unknown one never reveals a value. */
const KEPT_BATCHES = 3;
const MAX_EARLIER_ITEMS = 20;
/** Captures the list and the index in `args[2]`. */
const LIST_ITEM = /^(.*)\[(\d+)\]$/s;
const NAME_FIELD = /(?:^|[./])(?:name|key)$/i;
const KIND_FIELD = /(?:^|[./])kind$/;
const DATA_FIELD = /(?<=^|[./])(?:data|stringData)[./]/g;

const decodeStart = (data: Uint8Array): string => decodeUtf8(data, 0, Math.min(data.length, MAX_NAME_LENGTH)).trim();

const getPrefix = (path: string): string => path.slice(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('.')) + 1);

export class SiblingTracker {
  /** The values of `name` and `key` that may make a sibling a secret, by the path before that word. These are few. */
  readonly #names = new Map<string, string[]>();
  /** The path before the word `kind` of each Kubernetes Secret. */
  readonly #secretPrefixes = new Set<string>();
  #batches: (readonly string[])[] = [];
  /** The start of each list item's value in those batches, by its path. */
  #items: ReadonlyMap<string, string>[] = [];
  /** Most subtrees have no znode `key` or `value`, so this is built on demand. */
  #paths: Set<string> | null = null;

  /** Adds the next znodes in traversal order, in which `name` precedes `value`. */
  add(znodes: readonly TrackedZnode[]): void {
    this.#batches = [...this.#batches, znodes.map(({ path }) => path)].slice(-KEPT_BATCHES);
    this.#paths = null;

    const items = new Map<string, string>();
    this.#items = [...this.#items, items].slice(-KEPT_BATCHES);

    for (const { path, data } of znodes) {
      if (data === null) continue;
      if (path.endsWith(']')) items.set(path, decodeStart(data));
      if (KIND_FIELD.test(path) && decodeStart(data) === 'Secret') this.#secretPrefixes.add(getPrefix(path));
      if (!NAME_FIELD.test(path)) continue;

      const name = decodeStart(data);
      const prefix = getPrefix(path);
      if (mayNameSecret(name)) this.#names.set(prefix, [...(this.#names.get(prefix) ?? []), name]);
    }
  }

  getSiblings(path: string): ZnodeSiblings {
    const prefix = getPrefix(path);
    const has = (name: string): boolean => {
      const paths = (this.#paths ??= new Set(this.#batches.flat()));
      return paths.has(prefix + name) || paths.has(`${prefix}${name}[0]`);
    };
    return {
      names: this.#names.get(prefix) ?? [],
      has,
      earlierItems: this.#listEarlierItems(path),
      isSecretData: this.#isSecretData(path),
    };
  }

  #isSecretData(path: string): boolean {
    if (this.#secretPrefixes.size === 0) return false;
    return [...path.matchAll(DATA_FIELD)].some(({ index }) => this.#secretPrefixes.has(path.slice(0, index)));
  }

  #listEarlierItems(path: string): string[] {
    const [, list, index = 0] = (path.endsWith(']') ? LIST_ITEM.exec(path) : null) ?? [];
    const count = Math.min(Number(index), MAX_EARLIER_ITEMS);

    const paths = Array.from({ length: count }, (_, at) => `${list}[${Number(index) - count + at}]`);
    return paths.flatMap((each) => this.#items.flatMap((batch) => batch.get(each) ?? []));
  }
}
