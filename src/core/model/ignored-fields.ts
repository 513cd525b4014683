/** Defines the settings that a comparison expects to differ: the window's marks, and `--ignore-field [ZNODE:]KEY`. */

import { getRelativeParent } from './relative-path.ts';
import { KEY_STEP, relateKey, splitKey, type KeyPart } from './setting-address.ts';

export interface IgnoredField {
  /** The path relative to the compared subtrees, or null for every znode. It may contain `ANY_ZNODES`. */
  readonly znode: string | null;
  /** An address, or a key as a comparison lists it. `*` stands for one step, or at the end for all remaining steps. */
  readonly key: string;
  /** Set for a mark that was made while only one side had the key or the znode. It also accepts that. */
  readonly isOneSided?: true | undefined;
}

export interface Protection {
  readonly field: IgnoredField;
  readonly parts: readonly KeyPart[];
}

/** This key covers every setting of a znode, and also a value that has no settings. */
export const ANY_KEY = '*';

/** As the last step of a znode's path, this stands for a whole subtree. Before it, it stands for any ancestors. */
export const ANY_ZNODES = '**';

/** Matches what users put between several keys, although an argument is one key. */
export const LIST_SEPARATOR = /[\s,;]+(?![^[]*\])/;
/** Matches a colon, and the parts of an argument in which one separates nothing. */
const COLON = /\[(?:"(?:[^"\\]|\\.)*"|[^[\]"])*\]|\\:|:/g;

/** Parses `[ZNODE:]KEY`. Returns null if a part is empty. A key writes its own colons as `\:`. */
export function parseIgnoredField(text: string): IgnoredField | null {
  const colon = Array.from(text.matchAll(COLON)).findLast(([token]) => token === ':')?.index ?? -1;
  const key = text.slice(colon + 1).replace(COLON, (token) => (token === '\\:' ? ':' : token));
  if (colon === 0 || key.match(KEY_STEP) === null) return null;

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
  readonly namedKey?: string | undefined;
  readonly a: unknown;
  readonly b: unknown;
  readonly unmasked?: { readonly key: string } | undefined;
}

export class IgnoredFieldMatcher {
  readonly isEmpty: boolean;
  readonly #hasPatterns: boolean;
  readonly #byZnode: ReadonlyMap<string | null, readonly Protection[]>;

  constructor(fields: readonly IgnoredField[]) {
    this.isEmpty = fields.length === 0;
    this.#hasPatterns = fields.some(({ znode }) => znode?.includes(ANY_ZNODES));
    const protections = fields.map((field) => ({ field, parts: splitKey(field.key) }));
    this.#byZnode = Map.groupBy(protections, ({ field }) => field.znode);
  }

  /** Returns the protections that apply to the value of a znode, whatever their keys. */
  listAll(znode: string): Protection[] {
    const paths = [null, znode, ...(this.#hasPatterns ? listZnodePatterns(znode) : [])];
    return paths.flatMap((path) => this.listOwn(path));
  }

  /** Returns the protections that name exactly this znode. */
  listOwn(znode: string | null): readonly Protection[] {
    return this.#byZnode.get(znode) ?? [];
  }

  /** The paths that the protections name. They may contain `ANY_ZNODES`. */
  get znodes(): string[] {
    return [...this.#byZnode.keys()].filter((znode) => znode !== null);
  }

  /** Returns the fields that cover the whole value of a znode. One that only one side has needs a mark of that kind. */
  listForValue(znode: string, isOneSided = false): IgnoredField[] {
    const fields = this.listAll(znode).map(({ field }) => field);
    return fields.filter((field) => field.key === ANY_KEY && (field.isOneSided === true || !isOneSided));
  }

  /** Returns the fields that accept the difference of a setting. */
  listForSetting(znode: string, setting: ComparedSetting): IgnoredField[] {
    const isOneSided = setting.a === null || setting.b === null;
    const protections = this.listAll(znode).filter(({ field }) => field.isOneSided === true || !isOneSided);
    if (protections.length === 0) return [];

    const keys = [setting.unmasked?.key ?? setting.key, setting.namedKey ?? []].flat().map(splitKey);
    return protections
      .filter(({ field, parts }) => field.key === ANY_KEY || keys.some((key) => relateKey(parts, key) === 'exact'))
      .map(({ field }) => field);
  }

  coversSetting(znode: string, setting: ComparedSetting): boolean {
    return this.listForSetting(znode, setting).length > 0;
  }

  /**
   * Whether the values of a znode differ only as expected. With any ignored field, formatting does not count.
   *
   * @param settings The differing settings, or undefined if the values cannot be compared by setting.
   */
  coversValue(znode: string, settings: readonly ComparedSetting[] | undefined): boolean {
    if (settings === undefined) return this.listForValue(znode).length > 0;
    return !this.isEmpty && settings.every((setting) => this.coversSetting(znode, setting));
  }
}
