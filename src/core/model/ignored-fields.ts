/** Defines the settings that a comparison expects to differ: the window's marks, and `--ignore-field [ZNODE:]KEY`. */

import { getRelativeParent } from './relative-path.ts';

export interface IgnoredField {
  /** The path relative to the compared subtrees, or null for every znode. It may contain `ANY_ZNODES`. */
  readonly znode: string | null;
  /** The key as a comparison lists it. `*` stands for one step, or at the end for all remaining steps. */
  readonly key: string;
}

/** This key covers every setting of a znode, and also a value that has no settings. */
export const ANY_KEY = '*';

/** As the last step of a znode's path, this stands for a whole subtree. Before it, it stands for any ancestors. */
export const ANY_ZNODES = '**';

/** Matches one step of a key such as `routes[id=a.b].uri`: a name, or a part in brackets. */
export const KEY_STEP = /\[(?:"(?:[^"\\]|\\.)*"|[^[\]"])*\]|[^.[\]]+/g;
/** Matches a colon, and the parts of an argument in which one separates nothing. */
const COLON = /\[(?:"(?:[^"\\]|\\.)*"|[^[\]"])*\]|\\:|:/g;

const splitKey = (key: string): string[] => key.replace(/^\$\.?(?=\[)|^\$\./, '').match(KEY_STEP) ?? [];
const isWildcard = (step: string | undefined): boolean => step === '*' || step === '[*]';

/** Parses `[ZNODE:]KEY`. Returns null if a part is empty. A key writes its own colons as `\:`. */
export function parseIgnoredField(text: string): IgnoredField | null {
  const colon = Array.from(text.matchAll(COLON)).findLast(([token]) => token === ':')?.index ?? -1;
  const key = text.slice(colon + 1).replace(COLON, (token) => (token === '\\:' ? ':' : token));
  if (colon === 0 || splitKey(key).length === 0) return null;

  return { znode: colon === -1 ? null : text.slice(0, colon).replace(/^\/|\/$/g, ''), key };
}

export function formatIgnoredField({ znode, key }: IgnoredField): string {
  const escaped = key.replace(COLON, (token) => (token === ':' ? '\\:' : token));
  return znode === null ? escaped : `/${znode}:${escaped}`;
}

/** Lets a znode also be named by its absolute path below one of the compared roots. */
export function addRelativeZnodes(fields: readonly IgnoredField[], roots: readonly string[]): IgnoredField[] {
  const relative = fields.flatMap(({ znode, key }) =>
    roots
      .filter((root) => znode !== null && `/${znode}/`.startsWith(`${root}/`))
      .map((root) => ({ znode: znode?.slice(root.length) ?? null, key })),
  );
  return [...fields, ...relative];
}

function matchesSteps(pattern: readonly string[], steps: readonly string[]): boolean {
  const fits = isWildcard(pattern.at(-1)) ? steps.length >= pattern.length : steps.length === pattern.length;
  return fits && pattern.every((step, at) => isWildcard(step) || step === steps[at]);
}

/** Says whether a mark covers a setting or its parent, is inside the setting's map or list, or is elsewhere. */
export function relateKeys(markedKey: string, key: string): 'covers' | 'inside' | 'apart' {
  const pattern = splitKey(markedKey);
  const steps = key === '$' ? [] : splitKey(key);
  const sharesStart = pattern.slice(0, steps.length).every((step, at) => isWildcard(step) || step === steps[at]);
  if (!sharesStart) return 'apart';
  return markedKey === ANY_KEY || markedKey === key || pattern.length <= steps.length ? 'covers' : 'inside';
}

/** Returns the names by which a key's steps appear in a text: `routes`, `shop` and `uri` for `routes[id=shop].uri`. */
export function listKeyNames(key: string): string[] {
  return splitKey(key)
    .filter((step) => !isWildcard(step) && !/^(?:\[\d+\]|\$)$/.test(step))
    .map((step) => (step.startsWith('[') ? step.replace(/^\[(?:"|.*=)?|"?\]$/g, '') : step));
}

export const findLastName = (key: string): string => listKeyNames(key).at(-1) ?? '';

/** Returns the paths with `ANY_ZNODES` that match a znode. */
function listZnodePatterns(znode: string): string[] {
  const name = znode.slice(znode.lastIndexOf('/') + 1);
  const patterns: string[] = [];
  for (let scope: string | null = znode; scope !== null; scope = getRelativeParent(scope)) {
    const subtree = scope === '' ? ANY_ZNODES : `${scope}/${ANY_ZNODES}`;
    patterns.push(subtree, ...(scope === znode ? [] : [`${subtree}/${name}`]));
  }
  return patterns;
}

/** A differing setting. A side is null if it lacks the key. */
interface ComparedSetting {
  readonly key: string;
  readonly a: unknown;
  readonly b: unknown;
}

export class IgnoredFieldMatcher {
  readonly isEmpty: boolean;
  readonly #hasPatterns: boolean;
  readonly #byZnode = new Map<string | null, { readonly field: IgnoredField; readonly steps: readonly string[] }[]>();

  constructor(fields: readonly IgnoredField[]) {
    this.isEmpty = fields.length === 0;
    this.#hasPatterns = fields.some(({ znode }) => znode?.includes(ANY_ZNODES));
    for (const field of fields) {
      const others = this.#byZnode.get(field.znode) ?? [];
      others.push({ field, steps: splitKey(field.key) });
      this.#byZnode.set(field.znode, others);
    }
  }

  appliesTo(znode: string): boolean {
    return this.#listCandidates(znode).length > 0;
  }

  /** Returns the fields of a znode, whatever their keys. */
  listAll(znode: string): IgnoredField[] {
    return this.#listCandidates(znode).map(({ field }) => field);
  }

  #listCandidates(znode: string) {
    const paths = [null, znode, ...(this.#hasPatterns ? listZnodePatterns(znode) : [])];
    return paths.flatMap((path) => this.#byZnode.get(path) ?? []);
  }

  /** Returns the fields that cover a key. `ANY_KEY` asks for those that cover the whole value. */
  list(znode: string, key: string): IgnoredField[] {
    const candidates = this.#listCandidates(znode);
    if (candidates.length === 0) return [];

    const steps = splitKey(key);
    const covers = ({ field, steps: pattern }: (typeof candidates)[number]): boolean =>
      field.key === ANY_KEY || (key !== ANY_KEY && matchesSteps(pattern, steps));
    return candidates.filter(covers).map(({ field }) => field);
  }

  /** A missing key is never covered. */
  coversSetting(znode: string, { key, a, b }: ComparedSetting): boolean {
    return a !== null && b !== null && this.list(znode, key).length > 0;
  }

  /**
   * Whether the values of a znode differ only as expected. With any ignored field, formatting does not count.
   *
   * @param settings The differing settings, or undefined if the values cannot be compared by setting.
   */
  coversValue(znode: string, settings: readonly ComparedSetting[] | undefined): boolean {
    if (settings === undefined) return this.list(znode, ANY_KEY).length > 0;
    return !this.isEmpty && settings.every((setting) => this.coversSetting(znode, setting));
  }
}
