/**
 * Detects that an address leads to another ensemble than before, as a reused port forward does. ZooKeeper has no
 * ensemble ID, so the creation zxids and times of a few long-lived znodes stand in for one. An ensemble that was
 * restored from another's data files has the same znodes, so callers compare the addresses too.
 */

import { KeeperError } from '../model/errors.ts';
import type { Stat } from '../model/stat.ts';
import { listPathsFromRoot } from '../model/znode-path.ts';
import type { CallOptions, ZooKeeper } from './api.ts';
import { getStatIfReadable } from './znode-existence.ts';

/** The zxids and times are decimal strings, so that a fingerprint can be stored as JSON. */
export interface EnsembleFingerprint {
  pzxid: string;
  deletions: number;
  znodes: { path: string; czxid: string; ctime: string }[];
  /** Further znodes at any depth. Their absence proves nothing, because the root does not reflect it. */
  nested?: EnsembleFingerprint['znodes'] | undefined;
  serverRun?: string | undefined;
}

/** With `plausible`, there is nothing to compare. With `doubtful`, all recorded top-level znodes are gone. */
export type EnsembleMatch = 'same' | 'plausible' | 'doubtful' | 'other';

const MAX_SAMPLED_ZNODES = 4;
/** Four names are not worth a longer list. Writes wait for the fingerprint, so its reads are never automatic ones. */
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
 * Identifies one run of one server. A session ID begins with the server's ID and the millisecond at which it began to
 * serve (SessionTrackerImpl.initializeNextSessionId). ClickHouse Keeper only counts sessions.
 */
const getServerRun = ({ sessionId }: ZooKeeper): string | undefined =>
  sessionId >> 16n === 0n ? undefined : String(sessionId >> 16n);

export const listFingerprintZnodes = (fingerprint: EnsembleFingerprint | undefined) => [
  ...(fingerprint?.znodes ?? []),
  ...(fingerprint?.nested ?? []),
];

/** Whether both fingerprints have recorded the same znode, so that neither contradicts the other's ensemble. */
export const haveCommonZnode = (a: EnsembleFingerprint, b: EnsembleFingerprint): boolean =>
  a.znodes.some((x) => b.znodes.some((y) => x.path === y.path && x.czxid === y.czxid && x.ctime === y.ctime));

const toRecordedZnode = (path: string, stat: Stat | null | undefined): EnsembleFingerprint['znodes'] =>
  !stat || stat.czxid === 0n ? [] : [{ path, czxid: String(stat.czxid), ctime: String(stat.ctime) }];

async function sampleZnodes(client: ZooKeeper, paths: readonly string[]): Promise<EnsembleFingerprint['znodes']> {
  const read = async (path: string) => toRecordedZnode(path, await getStatIfReadable(client, path));
  return (await Promise.all(paths.slice(0, MAX_SAMPLED_ZNODES).map(read))).flat();
}

/**
 * Reads the fingerprint of a session's ensemble.
 *
 * @param usedPath A path whose znodes are recorded if no top-level znode is readable.
 * @param known This session's previous fingerprint, which saves requests while the root has the same children.
 * @throws ZooError if a request fails.
 */
export async function readEnsembleFingerprint(
  client: ZooKeeper,
  usedPath = '/',
  known?: EnsembleFingerprint,
): Promise<EnsembleFingerprint> {
  const root = await getStatIfReadable(client, '/');
  // The values for a missing or unreadable root contradict no ensemble.
  const pzxid = String(root?.pzxid ?? 0n);
  const deletions = root ? countDeletedChildren(root) : Number.MIN_SAFE_INTEGER;
  let znodes = known?.pzxid === pzxid ? known.znodes : undefined;
  if (znodes === undefined) {
    const isListed = root && client.chroot === '' && root.numChildren <= MAX_LISTED_CHILDREN;
    const listing = isListed ? await client.getChildren('/', { stat: root }).catch(ignoreServerError) : undefined;
    const paths = (listing?.children ?? []).filter((name) => name !== 'zookeeper').map((name) => `/${name}`);
    znodes = [...toRecordedZnode('/', root), ...(await sampleZnodes(client, paths))];
  }
  const nested = znodes.length > 0 ? [] : await sampleZnodes(client, listPathsFromRoot(usedPath).slice(1));
  return { pzxid, deletions, znodes, ...(nested.length > 0 && { nested }), serverRun: getServerRun(client) };
}

/**
 * Adds the znode that a job uses. Another login for the same job can read it, but perhaps none of the top-level znodes.
 *
 * @throws ZooError if the request fails.
 */
export async function addZnodeToFingerprint(
  client: ZooKeeper,
  fingerprint: EnsembleFingerprint,
  path: string,
): Promise<EnsembleFingerprint> {
  if (listFingerprintZnodes(fingerprint).some((znode) => znode.path === path)) return fingerprint;

  const added = await sampleZnodes(client, [path]);
  return added.length === 0 ? fingerprint : { ...fingerprint, nested: [...(fingerprint.nested ?? []), ...added] };
}

/**
 * Compares a fingerprint with what a session sees now. `same` needs evidence: a recorded znode, or the same run of a
 * server. `other` means that no sequence of writes leads from the fingerprint to here.
 *
 * @throws ZooError if a request fails.
 */
export async function compareWithFingerprint(
  client: ZooKeeper,
  fingerprint: EnsembleFingerprint | undefined,
  options?: CallOptions,
): Promise<EnsembleMatch> {
  if (fingerprint === undefined) return 'plausible';
  const { znodes, serverRun } = fingerprint;
  const recorded = listFingerprintZnodes(fingerprint);
  const compare = async (): Promise<EnsembleMatch> => {
    // The root is read last, so that it reflects each deletion that the other reads saw.
    const paths = [...recorded.map(({ path }) => path), '/'];
    const stats = await Promise.all(paths.map((path) => getStatIfReadable(client, path, options)));
    const creations = recorded.map(({ czxid, ctime }) => ({ czxid: BigInt(czxid), ctime: BigInt(ctime) }));
    const firstSame = creations.findIndex((creation, at) => isSameZnode(creation, stats[at]));
    const isContradicted = isContradiction(fingerprint, stats.at(-1), stats.slice(0, znodes.length));
    // A clone from an old backup may have a nested znode, and lack all the recorded top-level ones.
    const isOldClone = isContradicted && znodes.length > 0 && firstSame >= znodes.length;
    if (firstSame !== -1 && !isOldClone) return 'same';
    if (isContradicted) return 'other';
    if (serverRun !== undefined && serverRun === getServerRun(client)) return 'same';
    return znodes.length > 0 ? 'doubtful' : 'plausible';
  };
  const match = await compare();
  if (match === 'same' || (match === 'plausible' && recorded.length === 0)) return match;
  // The server may only lag behind the one that supplied the fingerprint.
  await client.sync('/', options).catch(ignoreServerError);
  return compare();
}

export const contradictsFingerprint = async (...args: Parameters<typeof compareWithFingerprint>): Promise<boolean> =>
  (await compareWithFingerprint(...args)) === 'other';

type ReadStat = Stat | null | undefined;

function isContradiction(
  { pzxid, deletions, znodes }: EnsembleFingerprint,
  root: ReadStat,
  stats: ReadStat[],
): boolean {
  const pairs = znodes.map(({ czxid, ctime }, at) => ({ czxid: BigInt(czxid), ctime: BigInt(ctime), now: stats[at] }));
  if (!root) return false;
  // If this is the same ensemble, each readable znode of the fingerprint was deleted, and perhaps created again later.
  if (root.pzxid < BigInt(pzxid)) return true;
  if (pairs.some(({ ctime, now }) => now && (now.czxid < BigInt(pzxid) || now.ctime < ctime))) return true;
  if (pairs.some(({ czxid, now }) => now?.czxid === czxid)) return true;
  const isChroot = root.czxid !== 0n;
  return !isChroot && countDeletedChildren(root) < deletions + stats.filter((stat) => stat !== undefined).length;
}
