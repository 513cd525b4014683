/** Parses and validates the input of the dialogs that create and rename a znode. */

import { MS_PER_UNIT, type DurationUnit } from '#core/base/units.ts';
import { MAX_TTL_MS } from '#core/model/create-mode.ts';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { describeInvalidCreatePath, formatSequenceSuffix, joinPath, getParentPath } from '#core/model/znode-path.ts';

export const isSequentialCreateMode = (kind: string): boolean => /sequential$/i.test(kind);
export const isTtlCreateMode = (kind: string): boolean => kind.startsWith('ttl');

/** The maximum TTL in whole days. */
export const MAX_TTL_DAYS = Number(MAX_TTL_MS / 86_400_000n);

/**
 * Converts a typed TTL to milliseconds. Returns null if the text is not a number or is outside the range that a server
 * accepts.
 */
export function parseTtlMs(text: string, unit: DurationUnit): bigint | null {
  const value = Number(text);
  if (text.trim() === '' || !Number.isFinite(value)) return null;
  const ms = Math.round(value * MS_PER_UNIT[unit]);
  return ms >= 1 && BigInt(ms) <= MAX_TTL_MS ? BigInt(ms) : null;
}

/**
 * Trims a typed path and decodes its escape sequences. To keep a leading or trailing space, the user must type it as an
 * escape sequence.
 */
export const unescapePathInput = (text: string): string => unescapeDisplayText(text.trim());

/**
 * Normalizes a typed path by removing a trailing slash. For a sequential znode, the slash stays, because the znode's
 * name may be only the sequence number.
 */
export function normalizeNewNodePath(text: string, sequential: boolean): string {
  const path = unescapePathInput(text);
  return !sequential && path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
}

/**
 * Checks whether a znode can be created at a typed path.
 *
 * @param parent The parent path with which the form was prefilled. If the user has not added a name to it yet, the
 *   result has the kind `unnamed`.
 * @returns Null if the path is valid. If the kind is `bad`, `path` is the invalid path. For a sequential znode, it ends
 *   in a sample sequence number.
 */
export function validateNewNodePath(
  text: string,
  parent: string,
  sequential: boolean,
): { readonly kind: 'unnamed' | 'bad'; readonly path: string } | null {
  const prefix = parent === '/' ? '/' : `${parent}/`;
  if (!sequential && [prefix, parent, ''].includes(unescapePathInput(text))) return { kind: 'unnamed', path: '' };
  const path = normalizeNewNodePath(text, sequential);
  return describeInvalidCreatePath(path, sequential) === null
    ? null
    : { kind: 'bad', path: sequential ? `${path}1` : path };
}

/**
 * Returns the path that a sequential znode would get if it were created now.
 *
 * @param stat The parent's Stat. The sequence number is the number of children ever created, which is
 *   `(cversion + numChildren) / 2`.
 */
export function predictSequentialPath(
  path: string,
  stat: { readonly cversion: number; readonly numChildren: number },
): string {
  return `${path}${formatSequenceSuffix((stat.cversion + stat.numChildren) / 2)}`;
}

/** Returns the parent of a typed path, or null if the path is invalid. */
export function getParentOfTypedPath(text: string): string | null {
  const path = unescapePathInput(text);
  return describeInvalidCreatePath(path, true) === null ? getParentPath(`${path}1`) : null;
}

/**
 * Returns the path that a znode would have after a rename to the typed name. The path is validated like the path of a
 * new znode.
 *
 * @returns `kind` is `same` if the name is empty or unchanged. It is `slash` if the name contains a slash, which would
 *   move the znode to another parent.
 */
export function resolveRenameTarget(
  path: string,
  nameInput: string,
): { readonly kind: 'fits' | 'same' | 'slash' | 'bad'; readonly path: string } {
  const name = unescapePathInput(nameInput);
  const renamed = joinPath(getParentPath(path) ?? '/', name);
  if (name === '' || renamed === path) return { kind: 'same', path };
  if (name.includes('/')) return { kind: 'slash', path: renamed };
  return { kind: describeInvalidCreatePath(renamed, false) === null ? 'fits' : 'bad', path: renamed };
}
