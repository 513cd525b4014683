/** Defines the settings that a comparison expects to differ: the window's marks, and `--ignore-field [ZNODE:]KEY`. */

export interface IgnoredField {
  /** The path relative to the compared subtrees, or null for every znode. It may contain `ANY_ZNODES`. */
  readonly znode: string | null;
  /** An address, or a key as a comparison lists it. `*` stands for one step, or at the end for all remaining steps. */
  readonly key: string;
  /** Set for a mark that was made while only one side had the key or the znode. It also accepts that. */
  readonly isOneSided?: true | undefined;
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
  if (colon === 0 || !/[^.[\]]/.test(key)) return null;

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
