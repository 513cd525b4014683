/**
 * Plans a restore from a data directory as an ordinary transfer job: which znodes to copy, from which point in time,
 * and how to treat existing ones.
 */

import type { ZooKeeper } from '../../../core/client/api.ts';
import { isThere } from '../../../core/client/presence.ts';
import type { Result } from '../../../app/contract/contract.ts';
import type { PutBackWish } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { isWithin, pathLineage } from '../../../core/model/zpath.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { commonAncestor } from '../core/log/deletion-runs.ts';
import { refusePartial } from '../core/moments.ts';
import type { ReadWatch } from '../core/ports.ts';
import { choicesOf, DEEDS_NODES_MAX } from '../core/put-back.ts';
import { relativePath } from '../../../core/transfer/order.ts';
import type { OpenDataDir } from './open-data-dir.ts';

/**
 * @throws UsageError (NoSuchMoment, NothingToPutBack, TooManyNodes, or BadPath if the znodes are outside the target's
 *   chroot).
 */
export async function planPutBack(
  open: OpenDataDir,
  wish: PutBackWish,
  target: { readonly connectionId: string; readonly client: ZooKeeper },
  watch: ReadWatch,
): Promise<Result<'dataDir.planPutBack'>> {
  const at = wish.what === 'node' ? wish.zxid : wish.deeds;
  const { past, touched } = await open.lend(at, watch);
  refusePartial(past);
  if (wish.what === 'node' && !past.tree.has(wish.path))
    throw new UsageError('NothingToPutBack', `${wish.path} was not there at ${formatId(wish.zxid)}`);
  const paths = wish.what === 'node' ? new Set([wish.path]) : touched;
  const top = [...paths].reduce(commonAncestor);
  const chroot = target.client.chroot || '/';
  if (!isWithin(top, chroot))
    throw new UsageError(
      'BadPath',
      `${top} does not lie within ${chroot}, the chroot of that connection: use one without a chroot`,
    );
  // Choose the deepest possible root. A job needs the parent of its root to exist, and any ancestor may have been
  // deleted.
  let root = chroot;
  for (const path of pathLineage(top).filter((each) => each.length > chroot.length && past.tree.has(each))) {
    root = path;
    if (path === top || !(await isThere(target.client, `/${relativePath(chroot, path)}`, { signal: watch.signal })))
      break;
  }
  const work = {
    kind: 'write',
    from: { kind: 'file', file: open.dir.files.path, below: relativePath('/', root), at },
    connectionId: target.connectionId,
    path: `/${relativePath(chroot, root)}`,
    acl: true,
    ephemerals: false,
  } as const;
  if (wish.what === 'node')
    return { ...work, policy: 'overwrite', removeExtra: false, only: choicesOf(root, paths, wish.below) };
  const only = choicesOf(root, paths, false);
  // This tree contains only the deleted znodes and their ancestors. A znode that has been recreated since is newer, so
  // it is skipped.
  if (wish.deeds.onlyDeletions)
    return {
      ...work,
      policy: 'skip',
      removeExtra: false,
      only: [{ path: '', below: true }, ...only.filter(({ ifMissing }) => ifMissing).slice(0, DEEDS_NODES_MAX - 1)],
    };
  if (only.length > DEEDS_NODES_MAX)
    throw new UsageError(
      'TooManyNodes',
      `that session changed more than ${DEEDS_NODES_MAX} nodes: zooscope copy --undo-session takes any number`,
    );
  return { ...work, policy: 'overwrite', removeExtra: true, only };
}
