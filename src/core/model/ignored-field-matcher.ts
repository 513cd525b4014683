/** Finds the marks or ignored fields that apply to a znode, and those that accept a difference in it. */

import { ANY_KEY, ANY_ZNODES, type IgnoredField } from './ignored-fields.ts';
import { getRelativeParent } from './relative-path.ts';
import { relateKey, splitKey, type KeyPart } from './setting-address.ts';

export interface Protection {
  readonly field: IgnoredField;
  readonly parts: readonly KeyPart[];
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
