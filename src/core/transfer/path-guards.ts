/** Checks by path, before anything is read or written, that a job does not touch a forbidden subtree. */

import type { MessageText } from '../base/keyed-message.ts';
import { jobMessages } from '../messages/jobs.ts';
import type { ZooKeeper } from '../client/api.ts';
import { UsageError } from '../model/errors.ts';
import { isInSubtree } from '../model/znode-path.ts';

export type ClientChrootAndCapabilities = Pick<ZooKeeper, 'chroot' | 'capabilities'>;

/** Whether a path is in the server's own subtree, such as `/zookeeper`. The path is relative to the client's chroot. */
export function isSystemPath(client: ClientChrootAndCapabilities, path: string): boolean {
  return isInSubtree(`${client.chroot}${path}`, client.capabilities.systemPath);
}

/**
 * Prevents writes to the server's own subtree.
 *
 * @throws UsageError SystemPath if the path is in that subtree.
 */
export function throwIfSystemPath(client: ClientChrootAndCapabilities, path: string): void {
  if (isSystemPath(client, path)) {
    throw new UsageError('SystemPath', jobMessages.systemPath({ path }));
  }
}

/**
 * Prevents the root from being deleted or moved.
 *
 * @throws UsageError RootRefused if the path is `/`.
 */
export function throwIfRootPath(path: string, action: 'deleted' | 'moved'): void {
  if (path === '/')
    throw new UsageError('RootRefused', action === 'deleted' ? jobMessages.deleteRoot() : jobMessages.moveRoot());
}

/** The location of a subtree: a client's servers and chroot, and a path. */
export interface SubtreeLocation {
  readonly client: Pick<ZooKeeper, 'chroot' | 'servers'>;
  readonly path: string;
}

/** Returns the path as the server sees it, including the chroot. */
export const getPathWithChroot = ({ client, path }: SubtreeLocation): string =>
  path === '/' ? (client.chroot === '' ? '/' : client.chroot) : `${client.chroot}${path}`;

/**
 * Checks whether the source and the destination of a copy or move overlap in the same ensemble. If they did, the job
 * would read the znodes that it has just written, and a move would delete its own result.
 *
 * @param removes Whether the job deletes znodes. If so, the source must not be inside the destination either.
 * @returns A description of the overlap, or null if there is none.
 */
export function describeSubtreeOverlap(
  from: SubtreeLocation,
  to: SubtreeLocation,
  removes: boolean,
): MessageText | null {
  const source = getPathWithChroot(from);
  const target = getPathWithChroot(to);
  if (target === source) return jobMessages.targetIsSource({ target: to.path });
  if (isInSubtree(target, source)) return jobMessages.targetInSource({ source: from.path, target: to.path });
  if (removes && isInSubtree(source, target)) return jobMessages.sourceInTarget({ source: from.path, target: to.path });
  return null;
}
