/** Translates a path between two connections that may have different chroots. */

interface HasChroot {
  readonly chroot: string;
}

const toServerPath = (path: string, root: HasChroot | undefined): string =>
  `${root?.chroot === '/' ? '' : (root?.chroot ?? '')}${path === '/' ? '' : path}` || '/';

/**
 * Returns the path of the same znode as the target connection sees it. If the znode is outside the target's chroot,
 * returns `path` unchanged.
 */
export function translatePathBetweenChroots(
  path: string,
  source: HasChroot | undefined,
  target: HasChroot | undefined,
): string {
  const serverPath = toServerPath(path, source);
  const targetChroot = toServerPath('/', target);
  if (serverPath === targetChroot) return '/';
  if (targetChroot === '/') return serverPath;
  return serverPath.startsWith(`${targetChroot}/`) ? serverPath.slice(targetChroot.length) : path;
}
