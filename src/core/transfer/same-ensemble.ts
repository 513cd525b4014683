/**
 * Determines whether two connect strings lead to the same ensemble, even if they list different servers or host names.
 * If the check is inconclusive, it reports the same ensemble. That is the safe result, because an undetected move of a
 * subtree onto itself would delete the data.
 */

import { getStatIfReadable } from '../client/znode-existence.ts';
import type { Stat } from '../model/stat.ts';
import { getParentPath } from '../model/znode-path.ts';
import type { LiveSubtreeRef } from './api.ts';
import { TransferEnsembleConnection } from './endpoint.ts';
import { getPathWithChroot, type SubtreeLocation } from './path-guards.ts';

/** A subtree, together with the connection to its ensemble. */
export interface SubtreeOnEnsemble {
  readonly endpoint: TransferEnsembleConnection;
  readonly side: LiveSubtreeRef;
}

/**
 * Connects `from`, and checks whether `from` and `to` lead to the same ensemble.
 *
 * The check has three steps:
 * 1. Read the current zxid through `to`.
 * 2. Open the session of `from`, and read the zxid through it.
 * 3. Read the zxid through `to` again.
 *
 * Opening a session is a transaction. In a single ensemble, the second zxid is therefore higher than the first, and the
 * third is at least as high as the second. With localSessionsEnabled, opening a session is not a transaction, so the
 * stat of a znode is compared instead.
 *
 * Throws the same errors as `endpoint.prepare()`.
 *
 * @param from Must not be connected yet, unless it shares the session of `to`.
 */
export async function isSameEnsemble(from: SubtreeOnEnsemble, to: SubtreeOnEnsemble): Promise<boolean> {
  if (from.endpoint === to.endpoint) return true;
  const before = await readSyncedZxid(to);
  await from.endpoint.prepare();
  if (from.endpoint.capabilities.product !== to.endpoint.capabilities.product) return false;
  const between = await readSyncedZxid(from);
  const after = await readSyncedZxid(to);
  if (between !== before) return before < between && between <= after;
  // The zxids are equal. Either these are two ensembles with the same zxid by coincidence, or this ensemble uses local
  // sessions, which need no transaction. To tell the cases apart, open another session and check whether the zxid
  // advances.
  await openTemporarySession(from);
  const now = await readSyncedZxid(from);
  return now === between ? sessionsSeeSameZnode(from, to) : now <= (await readSyncedZxid(to));
}

const readSyncedZxid = ({ endpoint, side }: SubtreeOnEnsemble): Promise<bigint> => endpoint.getSyncedZxid(side.path);

async function openTemporarySession({ endpoint: { source, clock, signal } }: SubtreeOnEnsemble): Promise<void> {
  const endpoint = new TransferEnsembleConnection(source, clock, signal);
  try {
    await endpoint.client();
  } finally {
    await endpoint.close();
  }
}

async function sessionsSeeSameZnode(from: SubtreeOnEnsemble, to: SubtreeOnEnsemble): Promise<boolean> {
  const [a, b] = await Promise.all([getLocation(from), getLocation(to)]);
  const realA = getPathWithChroot(a);
  const realB = getPathWithChroot(b);
  // Look for a znode that both sessions can see. Start with the longer of the two paths, because only that path can be
  // inside both chroots.
  for (
    let path: string | null = realA.length > realB.length ? realA : realB;
    path !== null;
    path = getParentPath(path)
  ) {
    if (!isInsideChroot(a, path) || !isInsideChroot(b, path)) return true;
    const [sourceStat, targetStat] = await Promise.all([readStat(from, a, path), readStat(to, b, path)]);
    if ((sourceStat === null) !== (targetStat === null)) return false;
    // If the znode is missing on both sides, or hidden from one session, compare its parent instead.
    if (sourceStat && targetStat) return isSameStat(sourceStat, targetStat);
  }
  return true;
}

const getLocation = async ({ endpoint, side }: SubtreeOnEnsemble): Promise<SubtreeLocation> => ({
  client: await endpoint.client(),
  path: side.path,
});

const isInsideChroot = ({ client: { chroot } }: SubtreeLocation, path: string): boolean =>
  path === chroot || path.startsWith(`${chroot}/`);

/** @returns The stat, null if the znode does not exist, or undefined if the session may not see it. */
function readStat(
  { endpoint }: SubtreeOnEnsemble,
  { client: { chroot } }: SubtreeLocation,
  path: string,
): Promise<Stat | null | undefined> {
  return endpoint.read('read', (client) =>
    getStatIfReadable(client, path === chroot ? '/' : path.slice(chroot.length)),
  );
}

function isSameStat(a: Stat, b: Stat): boolean {
  return (
    a.czxid === b.czxid && a.ctime === b.ctime && a.mzxid === b.mzxid && a.mtime === b.mtime && a.pzxid === b.pzxid
  );
}
