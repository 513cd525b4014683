/**
 * Detects that an address leads to another ensemble than before, as a reused port forward does. ZooKeeper has no
 * ensemble ID, so the creation zxids and times of a few long-lived znodes stand in for one. An ensemble that was
 * restored from another's data files has the same znodes, so a match alone never proves that two ensembles are one.
 */

import { KeeperError } from '../model/errors.ts';
import type { Stat } from '../model/stat.ts';
import type { CallOptions, ZooKeeper } from './api.ts';
import { getStatIfReadable } from './znode-existence.ts';

/** The zxids and times are decimal strings, so that a fingerprint can be stored as JSON. */
export interface EnsembleFingerprint {
  pzxid: string;
  deletions: number;
  znodes: { path: string; czxid: string; ctime: string }[];
}

const MAX_SAMPLED_ZNODES = 4;
/** A wider root is not listed, because the reply could be large. */
const MAX_LISTED_CHILDREN = 1_000;

/** Both a create and a delete increase cversion. The result is offset by the system znodes. */
export const countDeletedChildren = ({ cversion, numChildren }: Stat): number => (cversion - numChildren) / 2;

type Creation = Pick<Stat, 'czxid' | 'ctime'> | null | undefined;

/** Whether one transaction created both znodes. Those that a server starts with are identical on every ensemble. */
export const isSameZnode = (a: Creation, b: Creation): boolean =>
  a != null && a.czxid !== 0n && a.czxid === b?.czxid && a.ctime === b.ctime;

function ignoreServerError(error: unknown): undefined {
  if (error instanceof KeeperError) return undefined;
  throw error;
}

/**
 * Reads the fingerprint of a session's ensemble. Returns undefined if the root is missing or unreadable.
 *
 * @throws ZooError if a request fails.
 */
export async function readEnsembleFingerprint(client: ZooKeeper): Promise<EnsembleFingerprint | undefined> {
  const root = await getStatIfReadable(client, '/');
  if (!root) return undefined;
  const isListed = client.chroot === '' && root.numChildren <= MAX_LISTED_CHILDREN;
  const listing = isListed ? await client.getChildren('/').catch(ignoreServerError) : undefined;
  const paths = (listing?.children ?? [])
    .filter((name) => name !== 'zookeeper')
    .slice(0, MAX_SAMPLED_ZNODES)
    .map((name) => `/${name}`);
  const stats = [root, ...(await Promise.all(paths.map((path) => getStatIfReadable(client, path))))];
  const znodes = ['/', ...paths].flatMap((path, index) => {
    const stat = stats[index];
    // The znodes that a server starts with are identical on every ensemble.
    return !stat || stat.czxid === 0n ? [] : { path, czxid: String(stat.czxid), ctime: String(stat.ctime) };
  });
  return { pzxid: String(root.pzxid), deletions: countDeletedChildren(root), znodes };
}

/**
 * Returns true if no sequence of writes leads from the fingerprint to what the session sees now. The session is then on
 * another ensemble, or on one whose data was replaced.
 *
 * @throws ZooError if a request fails.
 */
export async function contradictsFingerprint(
  client: ZooKeeper,
  fingerprint: EnsembleFingerprint | undefined,
  options?: CallOptions,
): Promise<boolean> {
  if (fingerprint === undefined) return false;
  const check = async (): Promise<boolean> => {
    // The root is read last, so that it reflects each deletion that the other reads saw.
    const paths = [...fingerprint.znodes.map(({ path }) => path), '/'];
    const stats = await Promise.all(paths.map((path) => getStatIfReadable(client, path, options)));
    const root = stats.pop();
    return isContradiction(fingerprint, root, stats);
  };
  if (!(await check())) return false;
  // The server may only lag behind the one that supplied the fingerprint.
  await client.sync('/', options).catch(ignoreServerError);
  return check();
}

type ReadStat = Stat | null | undefined;

function isContradiction(
  { pzxid, deletions, znodes }: EnsembleFingerprint,
  root: ReadStat,
  stats: ReadStat[],
): boolean {
  const pairs = znodes.map(({ czxid, ctime }, at) => ({ czxid: BigInt(czxid), ctime: BigInt(ctime), now: stats[at] }));
  if (!root || pairs.some(({ czxid, ctime, now }) => now?.czxid === czxid && now.ctime === ctime)) return false;
  // If this is the same ensemble, each readable znode of the fingerprint was deleted, and perhaps created again later.
  if (root.pzxid < BigInt(pzxid)) return true;
  if (pairs.some(({ ctime, now }) => now && (now.czxid < BigInt(pzxid) || now.ctime < ctime))) return true;
  if (pairs.some(({ czxid, now }) => now?.czxid === czxid)) return true;
  const isChroot = root.czxid !== 0n;
  return !isChroot && countDeletedChildren(root) < deletions + stats.filter((stat) => stat !== undefined).length;
}
