/** Translates a path between two connections that may have different chroots. */

interface Rooted {
  readonly chroot: string;
}

const whole = (path: string, root: Rooted | undefined): string =>
  `${root?.chroot === '/' ? '' : (root?.chroot ?? '')}${path === '/' ? '' : path}` || '/';

/**
 * Returns the path of the same znode as the target connection sees it. If the znode is outside the target's chroot,
 * returns `path` unchanged.
 */
export function samePathIn(path: string, here: Rooted | undefined, there: Rooted | undefined): string {
  const wanted = whole(path, here);
  const above = whole('/', there);
  if (wanted === above) return '/';
  if (above === '/') return wanted;
  return wanted.startsWith(`${above}/`) ? wanted.slice(above.length) : path;
}
