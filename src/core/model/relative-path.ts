/**
 * Defines relative paths, and the order in which transfers visit, store and compare znodes. A znode comes before its
 * descendants, and siblings are sorted by the UTF-8 bytes of their names. Names contain no UTF-16 surrogates
 * (PathUtils.validatePath), so comparing JavaScript's code units gives the same order.
 */

/** The znode names from the root of a transfer down to a znode. Empty for the root itself. */
export type PathSegments = readonly string[];

export function splitRelativePath(relative: string): PathSegments {
  return relative === '' ? [] : relative.split('/');
}

/** Compares two relative paths. The result is negative if `a` comes first, and zero if they are equal. */
export function compareInTraversalOrder(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length);
  for (let i = 0; i < shorter; i++) {
    const x = a.charCodeAt(i);
    const y = b.charCodeAt(i);
    if (x === y) continue;
    // The slash sorts before every other character, so that a znode's descendants come before its next sibling.
    if (x === SLASH) return -1;
    if (y === SLASH) return 1;
    return x - y;
  }
  return a.length - b.length;
}

const SLASH = 0x2f;

/** Whether `relative` is `ancestor` or one of its descendants. */
export function isInRelativeSubtree(relative: string, ancestor: string): boolean {
  return ancestor === '' || relative === ancestor || relative.startsWith(`${ancestor}/`);
}

/** Returns the parent of a relative path, or null for the root. */
export function getRelativeParent(relative: string): string | null {
  if (relative === '') return null;
  const slash = relative.lastIndexOf('/');
  return slash < 0 ? '' : relative.slice(0, slash);
}

export function toAbsolutePath(root: string, relative: string): string {
  if (relative === '') return root;
  return root === '/' ? `/${relative}` : `${root}/${relative}`;
}

/** Returns `path` relative to `root`. The path must be in the root's subtree. */
export function toRelativePath(root: string, path: string): string {
  if (path === root) return '';
  return path.slice(root === '/' ? 1 : root.length + 1);
}
