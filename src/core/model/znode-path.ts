/** Validates and manipulates znode paths. Validation follows PathUtils.validatePath. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { syntaxMessages } from '../messages/syntax.ts';

/** The znode that holds the ensemble's configuration (ZooDefs.CONFIG_NODE). */
export const CONFIG_NODE_PATH = '/zookeeper/config';

/**
 * Matches a character other than printable ASCII, or a name that is empty or starts with a dot, as in `/a/.b`. Nearly
 * all valid paths have neither, and need no further check.
 */
const UNUSUAL_PATH_PART = /[^ -~]|\/[./]/;

/** Describes why a path is invalid, in a form that can be translated. */
export type PathViolation =
  | { readonly kind: 'empty' | 'noSlash' | 'slashAtEnd' | 'emptyName' }
  | { readonly kind: 'dots'; readonly name: string }
  /** The path contains a forbidden UTF-16 code unit. `unit` has the form `U+0000`, and `at` is its zero-based index. */
  | { readonly kind: 'character'; readonly unit: string; readonly at: number };

/** Returns the rule that a path violates, or null if the path is valid. */
export function findPathViolation(path: string): PathViolation | null {
  if (path === '') return { kind: 'empty' };
  if (path[0] !== '/') return { kind: 'noSlash' };
  if (path === '/') return null;
  if (path.endsWith('/')) return { kind: 'slashAtEnd' };
  if (!UNUSUAL_PATH_PART.test(path)) return null;
  for (const part of path.slice(1).split('/')) {
    if (part === '') return { kind: 'emptyName' };
    if (part === '.' || part === '..') return { kind: 'dots', name: part };
  }
  for (let i = 1; i < path.length; i++) {
    const unit = path.charCodeAt(i);
    if (isForbiddenUnit(unit))
      return { kind: 'character', unit: `U+${unit.toString(16).toUpperCase().padStart(4, '0')}`, at: i };
  }
  return null;
}

/** Explains in English why a path is invalid. Returns null if the path is valid. */
export const describeInvalidPath = (path: string): string | null => getInvalidPathText(path)?.text ?? null;

/** Like `describeInvalidPath`, but returns a message that the UI can translate. */
export function getInvalidPathText(path: string): KeyedMessage | null {
  const violation = findPathViolation(path);
  switch (violation?.kind) {
    case undefined:
      return null;
    case 'empty':
      return syntaxMessages.pathEmpty();
    case 'noSlash':
      return syntaxMessages.pathNoSlash();
    case 'slashAtEnd':
      return syntaxMessages.pathSlashAtEnd();
    case 'emptyName':
      return syntaxMessages.pathEmptyName();
    case 'dots':
      return syntaxMessages.pathDots({ name: violation.name });
    case 'character':
      return syntaxMessages.pathCharacter({ character: violation.unit, index: violation.at });
  }
}

function isForbiddenUnit(unit: number): boolean {
  return (
    unit <= 0x1f ||
    (unit >= 0x7f && unit <= 0x9f) ||
    (unit >= 0xd800 && unit <= 0xf8ff) ||
    (unit >= 0xfff0 && unit <= 0xffff)
  );
}

/**
 * Explains why a path cannot be created, or returns null if the path is valid. For a sequential znode, a digit is
 * appended before the check, because the server will append a sequence number.
 */
export function describeInvalidCreatePath(path: string, sequential: boolean): string | null {
  return describeInvalidPath(sequential ? `${path}1` : path);
}

/** Returns the path of the parent, or null for the root. */
export function getParentPath(path: string): string | null {
  if (path === '/' || path === '') return null;
  const slash = path.lastIndexOf('/');
  return slash <= 0 ? '/' : path.slice(0, slash);
}

/** Returns the last segment of a path, or an empty string for the root. */
export function getZnodeName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function joinPath(parent: string, name: string): string {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/** Returns the root, every ancestor and the path itself, from the top down. */
export function listPathsFromRoot(path: string): string[] {
  const out = ['/'];
  if (path === '/') return out;
  let at = 0;
  while ((at = path.indexOf('/', at + 1)) !== -1) out.push(path.slice(0, at));
  out.push(path);
  return out;
}

/** Whether `path` is `ancestor` or one of its descendants. */
export function isInSubtree(path: string, ancestor: string): boolean {
  return ancestor === '/' || path === ancestor || path.startsWith(`${ancestor}/`);
}

/**
 * Splits a znode name into its prefix and its sequence number. Returns null if the name has no sequence number.
 *
 * The sequence number normally has ten digits. After the parent's counter has overflowed, it is a minus sign followed
 * by nine or ten digits. If a dash could be either a minus sign or the end of the prefix, it counts as part of the
 * prefix.
 */
export function splitSequenceSuffix(name: string): { readonly prefix: string; readonly sequence: number } | null {
  const digits = /\d{10}$/.exec(name)?.[0];
  if (digits !== undefined) {
    const prefix = name.slice(0, -10);
    const value = Number(digits);
    if (value <= 0x7fff_ffff) return { prefix, sequence: value };
    return prefix.endsWith('-') && value <= 0x8000_0000 ? { prefix: prefix.slice(0, -1), sequence: -value } : null;
  }
  const negative = /-\d{9}$/.exec(name)?.[0];
  return negative === undefined ? null : { prefix: name.slice(0, -10), sequence: Number(negative) };
}

/**
 * Sorts the names of sequential znodes by sequence number, ignoring their prefixes. Names without a sequence number are
 * omitted.
 */
export function sortBySequenceNumber(names: readonly string[]): string[] {
  return names
    .flatMap((name) => {
      const sequence = splitSequenceSuffix(name)?.sequence;
      return sequence === undefined ? [] : [{ name, sequence }];
    })
    .sort((a, b) => a.sequence - b.sequence)
    .map(({ name }) => name);
}

/** Formats a signed 32-bit number as the suffix of a sequential znode (`%010d`). */
export function formatSequenceSuffix(sequence: number): string {
  const text = Math.abs(sequence).toString();
  return sequence < 0 ? `-${text.padStart(9, '0')}` : text.padStart(10, '0');
}

/** Returns the deepest path whose subtree contains all the given paths. */
export function findCommonAncestor(paths: readonly string[]): string {
  let top = paths[0] ?? '/';
  while (!paths.every((path) => isInSubtree(path, top))) top = getParentPath(top) ?? '/';
  return top;
}

/** Decodes a URL-encoded znode name, such as `dubbo%3A%2F%2F10.0.0.7`. Returns null if the name is not URL-encoded. */
export function decodeUrlEncodedName(name: string): string | null {
  if (!/%[\da-f]{2}/i.test(name)) return null;
  try {
    return decodeURIComponent(name);
  } catch {
    return null;
  }
}

/** Returns the path of a znode after the subtree that contains it has moved from `from` to `to`. */
export const rebasePath = (path: string, from: string, to: string): string =>
  path === from ? to : joinPath(to, path.slice(from === '/' ? 1 : from.length + 1));

/** Returns the paths that have no ancestor in the set. */
export function findTopmostPaths(paths: ReadonlySet<string>): string[] {
  return [...paths].filter(
    (path) =>
      !listPathsFromRoot(path)
        .slice(0, -1)
        .some((ancestor) => paths.has(ancestor)),
  );
}

/** Returns the path as the server sees it. A chroot may be empty or `/`. */
export function prependChroot(chroot: string, path: string): string {
  if (chroot === '' || chroot === '/') return path;
  return path === '/' ? chroot : `${chroot}${path}`;
}
