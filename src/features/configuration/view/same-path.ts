/** Where the same subtree is on another connection: each shows its nodes below a root of its own. Pure. */

interface Rooted {
  readonly chroot: string;
}

const whole = (path: string, root: Rooted | undefined): string =>
  `${root?.chroot === '/' ? '' : (root?.chroot ?? '')}${path === '/' ? '' : path}` || '/';

/** The path there; the same text where what is shown there does not have it. */
export function samePathIn(path: string, here: Rooted | undefined, there: Rooted | undefined): string {
  const wanted = whole(path, here);
  const above = whole('/', there);
  if (wanted === above) return '/';
  if (above === '/') return wanted;
  return wanted.startsWith(`${above}/`) ? wanted.slice(above.length) : path;
}
