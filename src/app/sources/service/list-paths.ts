/**
 * Lists all paths of a small ensemble for Go to path. The user has only typed a name, which is no consent to a scan, so
 * the reads are automatic ones. The walk goes level by level, so that a spent budget costs only the deepest names.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ReadWithheldError } from '#core/client/read-policy.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { PathPacker, type PackedPaths } from '#core/model/packed-paths.ts';
import { compareInTraversalOrder } from '#core/model/relative-path.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { isSystemPath } from '#core/transfer/path-guards.ts';
import type { CommandResult } from '../../shared/contract/contract.ts';

const MAX_ZNODES = 5_000;
/**
 * A stat does not give the length of names. Even with Dubbo's, which have up to 1,100 bytes, such a list is smaller than
 * a heavy value, which can end a server that is short of memory.
 */
const MAX_LIST_CHILDREN = 450;

type PathListing = CommandResult<'tree.listPaths'>;

export const NO_PATH_LISTING: PathListing = { unreadable: 0, isPartial: true };

interface Walk {
  readonly bulk: ZooKeeper;
  readonly signal: CancelSignal;
  /** The number of children in the lists that have been requested. */
  names: number;
  unreadable: number;
  isPartial: boolean;
}

/** Returns null if the size is unknown. Only the count of the server's root costs the server no scan. */
async function countServerZnodes({ bulk, signal }: Walk): Promise<number | null> {
  const reported = await bulk.readServerZnodeCount();
  if (reported !== null || bulk.chroot !== '') return reported;

  const { features } = await bulk.identifyServer();
  if (features.getAllChildrenNumber !== 'yes') return null;
  return (await bulk.getAllChildrenNumber('/', { signal })) + 1;
}

async function readChildPaths(walk: Walk, path: string): Promise<string[]> {
  const { bulk, signal } = walk;
  const { stat } = await bulk.exists(path, { signal });
  if (stat === null || stat.numChildren === 0) return [];

  const hasTreeGrown = walk.names + stat.numChildren > MAX_ZNODES;
  if (stat.numChildren > MAX_LIST_CHILDREN || hasTreeGrown) {
    walk.isPartial = true;
    return [];
  }

  walk.names += stat.numChildren;
  const { children } = await bulk.getChildren(path, { stat, signal });
  return children.map((name) => joinPath(path, name)).filter((child) => !isSystemPath(bulk, child));
}

function recordSkipped(walk: Walk, error: unknown): string[] {
  if (error instanceof ReadWithheldError) walk.isPartial = true;
  else if (isKeeperError(error, 'NoAuth')) walk.unreadable++;
  else if (!isKeeperError(error, 'NoNode')) throw error;
  return [];
}

function packPaths(paths: readonly string[]): PackedPaths {
  const packer = new PathPacker();
  for (const path of paths.toSorted(compareInTraversalOrder)) packer.add(path);
  return packer.result;
}

/** @throws CancelledError, or any error of the client that does not concern a single znode. */
export async function listPathsOfSmallEnsemble(session: ZooKeeper, signal: CancelSignal): Promise<PathListing> {
  const walk: Walk = { bulk: session.bulk.forPurpose('names'), signal, names: 0, unreadable: 0, isPartial: false };
  const count = await countServerZnodes(walk);
  if (count === null || count > MAX_ZNODES) return NO_PATH_LISTING;

  const paths: string[] = [];
  for (let level = ['/']; level.length > 0; paths.push(...level)) {
    const lists = await session.scheduler.map(level, signal, (path) =>
      readChildPaths(walk, path).catch((error: unknown) => recordSkipped(walk, error)),
    );
    level = lists.flat();
  }
  return { paths: packPaths(paths), unreadable: walk.unreadable, isPartial: walk.isPartial };
}
