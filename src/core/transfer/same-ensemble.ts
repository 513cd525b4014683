/**
 * Determines whether two connect strings lead to the same ensemble, even if they use different servers or host names. A
 * move that mistook its source for the copy would delete the data, so any doubt must result in "same ensemble".
 */

import { statIfShown } from '../client/presence.ts';
import type { Stat } from '../model/stat.ts';
import { parentPath } from '../model/zpath.ts';
import type { LiveSide } from './api.ts';
import { Endpoint } from './endpoint.ts';
import { realPath, type Place } from './rules.ts';

/** A subtree together with its endpoint. */
export interface End {
  readonly endpoint: Endpoint;
  readonly side: LiveSide;
}

/**
 * Connects `from` and checks whether it reaches the same ensemble as `to`. Creating a session is a transaction. So in
 * one ensemble, the synced zxids of `to`, `from` and `to` again must increase in that order. If sessions are not
 * transactions (localSessionsEnabled), a znode that both can see is compared instead. Throws the same errors as
 * `TransferEndpoint.prepare`.
 *
 * @param from Must not be connected yet, unless it shares the session of `to`.
 */
export async function isSameEnsemble(from: End, to: End): Promise<boolean> {
  if (from.endpoint === to.endpoint) return true;
  const before = await zxidOf(to);
  await from.endpoint.prepare();
  if (from.endpoint.capabilities.product !== to.endpoint.capabilities.product) return false;
  const between = await zxidOf(from);
  const after = await zxidOf(to);
  if (between !== before) return before < between && between <= after;
  // The zxids are equal, either by coincidence or because sessions are not transactions. Opening another session shows
  // which.
  await openOne(from);
  const now = await zxidOf(from);
  return now === between ? seeTheSame(from, to) : now <= (await zxidOf(to));
}

const zxidOf = ({ endpoint, side }: End): Promise<bigint> => endpoint.syncedZxid(side.path);

async function openOne({ endpoint: { source, clock, signal } }: End): Promise<void> {
  const endpoint = new Endpoint(source, clock, signal);
  try {
    await endpoint.client();
  } finally {
    await endpoint.close();
  }
}

async function seeTheSame(from: End, to: End): Promise<boolean> {
  const [a, b] = await Promise.all([placeOf(from), placeOf(to)]);
  const realA = realPath(a);
  const realB = realPath(b);
  // Start with the deeper path, which is the one that can be inside both chroots.
  for (let path: string | null = realA.length > realB.length ? realA : realB; path !== null; path = parentPath(path)) {
    if (!isWithinReach(a, path) || !isWithinReach(b, path)) return true;
    const [here, there] = await Promise.all([statAt(from, a, path), statAt(to, b, path)]);
    if ((here === null) !== (there === null)) return false;
    // If the znode is missing on both sides, or hidden from one session, compare its parent instead.
    if (here && there) return isSame(here, there);
  }
  return true;
}

const placeOf = async ({ endpoint, side }: End): Promise<Place> => ({
  client: await endpoint.client(),
  path: side.path,
});

const isWithinReach = ({ client: { chroot } }: Place, path: string): boolean =>
  path === chroot || path.startsWith(`${chroot}/`);

/** @returns The stat, null if the znode does not exist, or undefined if the session may not see it. */
function statAt({ endpoint }: End, { client: { chroot } }: Place, path: string): Promise<Stat | null | undefined> {
  return endpoint.read('read', (client) => statIfShown(client, path === chroot ? '/' : path.slice(chroot.length)));
}

function isSame(a: Stat, b: Stat): boolean {
  return (
    a.czxid === b.czxid && a.ctime === b.ctime && a.mzxid === b.mzxid && a.mtime === b.mtime && a.pzxid === b.pzxid
  );
}
