/**
 * Compares an archive or a server's files with a live ensemble. ZooKeeper has no ensemble ID, but a zxid together with its time in
 * milliseconds identifies a transaction, and the stat of a znode has both.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import {
  contradictsFingerprint,
  readEnsembleFingerprint,
  type EnsembleMatch,
} from '#core/client/ensemble-fingerprint.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { KeeperError } from '#core/model/errors.ts';
import { getZxidEpoch, MIN_RESTORE_EPOCH_JUMP } from '#core/model/zxid.ts';
import type { ArchiveFingerprint, Manifest, RecoveryPoint } from './manifest.ts';

export interface ComparableArchive {
  readonly manifest: Manifest;
  /** Returns the archived transactions that have some of these zxids, as far as they are cheap to read. */
  readonly findTransactions?: (zxids: readonly bigint[]) => Promise<RecoveryPoint[]>;
}

/** The comparison reads the stat of each top-level znode. */
const MAX_COMPARED_ZNODES = 1_000;
/** The allowed difference between the clocks of two leaders. */
const CLOCK_TOLERANCE_MS = 600_000;
/** Stands for a deleted znode, whose name the archive does not have. */
const MISSING_PATH = '/zookeeper/zooscope-deleted';

/** Reads the creation of the root and its children. `isComplete` is false if some of them could not be read. */
async function readTopZnodes(client: ZooKeeper, signal: CancelSignal) {
  const root = await getStatIfReadable(client, '/', { signal });
  const ignoreServerError = (error: unknown): undefined => {
    if (!(error instanceof KeeperError)) throw error;
  };
  const listing =
    root && root.numChildren <= MAX_COMPARED_ZNODES
      ? await client.bulk.getChildren('/', { signal, stat: root }).catch(ignoreServerError)
      : undefined;
  const paths = listing?.children.map((name) => `/${name}`) ?? [];
  const stats = [
    root,
    ...(await client.scheduler.map(paths, signal, (path) => getStatIfReadable(client.bulk, path, { signal }))),
  ];
  const znodes = ['/', ...paths].flatMap((path, index) => {
    const stat = stats[index];
    return stat && stat.czxid > 0n ? { path, zxid: stat.czxid, timeMs: Number(stat.ctime) } : [];
  });
  return { znodes, isComplete: listing !== undefined && !stats.includes(undefined) };
}

function compareSharedZxids(known: readonly RecoveryPoint[], live: readonly RecoveryPoint[]): EnsembleMatch | null {
  const times = new Map(known.map(({ zxid, timeMs }) => [zxid, timeMs]));
  const shared = live.filter(({ zxid }) => times.has(zxid));
  if (shared.length === 0) return null;
  return shared.every(({ zxid, timeMs }) => times.get(zxid) === timeMs) ? 'same' : 'other';
}

/** In one history, a higher zxid does not have an earlier time. */
function isOutOfOrder(a: RecoveryPoint, b: RecoveryPoint): boolean {
  const earlyMs = a.zxid < b.zxid ? a.timeMs - b.timeMs : b.timeMs - a.timeMs;
  return earlyMs > 0 && (earlyMs > CLOCK_TOLERANCE_MS || getZxidEpoch(a.zxid) === getZxidEpoch(b.zxid));
}

/** A restored ensemble has the znodes of the original, and differs from it only by its epoch. */
export function isSeparatedByRestore({ fingerprint }: Manifest, { lastZxid }: ZooKeeper): boolean {
  const epoch = fingerprint?.epoch;
  return epoch !== undefined && Math.abs(getZxidEpoch(lastZxid) - epoch) >= MIN_RESTORE_EPOCH_JUMP;
}

export function hasSameChroot({ source }: Manifest, { chroot }: ZooKeeper): boolean {
  const parsed = tryParseConnectString(source.label);
  return !parsed.ok || parsed.target.chroot === chroot;
}

/** @throws ZooError if a request fails. */
export async function compareArchiveWithEnsemble(
  { manifest, findTransactions }: ComparableArchive,
  client: ZooKeeper,
  signal: CancelSignal,
): Promise<EnsembleMatch> {
  const { fingerprint, snapshots, logs } = manifest;
  const { znodes: live, isComplete } = await readTopZnodes(client, signal);
  if (isSeparatedByRestore(manifest, client)) return 'other';
  const known = [
    ...(fingerprint?.znodes ?? []),
    ...snapshots.flatMap(({ oldestZnode }) => oldestZnode ?? []),
    ...logs.flatMap(({ first, last }) => [first, last]),
  ];
  const exact =
    compareSharedZxids(known, live) ??
    compareSharedZxids((await findTransactions?.(live.map(({ zxid }) => zxid))) ?? [], live);
  if (exact !== null) return exact;
  if (live.some((znode) => known.some((point) => isOutOfOrder(znode, point)))) return 'other';
  // The ensemble has a transaction at a place where the archive's history continues without one.
  const isSkipped = ({ zxid }: RecoveryPoint): boolean =>
    logs.some(({ previousZxid, first }) => previousZxid !== null && previousZxid < zxid && zxid < first.zxid);
  if (live.some(isSkipped)) return 'other';
  if (fingerprint !== undefined && hasSameChroot(manifest, client)) {
    const path = client.chroot === '' ? MISSING_PATH : '/';
    const deleted = isComplete || path === '/' ? fingerprint.znodes : [];
    const znodes = deleted.map(({ zxid, timeMs }) => ({ path, czxid: String(zxid), ctime: String(timeMs) }));
    if (await contradictsFingerprint(client, { ...fingerprint, znodes }, { signal })) return 'other';
    return deleted.length > 0 ? 'doubtful' : 'plausible';
  }
  return isComplete && client.chroot === '' && snapshots.at(-1)?.oldestZnode != null ? 'doubtful' : 'plausible';
}

/**
 * Returns null if the files and the ensemble have nothing that can be compared.
 *
 * @param sample Reads transactions from the files, if possible one with the newest of these zxids.
 * @throws ZooError if a request or `sample` fails.
 */
export async function compareSourceWithEnsemble(
  sample: (zxids: readonly bigint[]) => Promise<RecoveryPoint[]>,
  client: ZooKeeper,
  signal: CancelSignal,
): Promise<EnsembleMatch | null> {
  const { znodes: live } = await readTopZnodes(client, signal);
  const known = await sample(live.map(({ zxid }) => zxid));

  // A restored ensemble has the znodes of its original.
  const epochs = known.map(({ zxid }) => getZxidEpoch(zxid));
  const epochJump = Math.abs(getZxidEpoch(client.lastZxid) - Math.max(...epochs));
  if (epochs.length > 0 && client.lastZxid > 0n && epochJump >= MIN_RESTORE_EPOCH_JUMP) return 'other';

  const isContradicted = live.some((znode) => known.some((point) => isOutOfOrder(znode, point)));
  return compareSharedZxids(known, live) ?? (isContradicted ? 'other' : null);
}

/** Returns undefined if no znode that identifies the ensemble is readable. @throws ZooError if a request fails. */
export async function readArchiveFingerprint(client: ZooKeeper): Promise<ArchiveFingerprint | undefined> {
  const { pzxid, deletions, znodes } = await readEnsembleFingerprint(client);
  if (znodes.length === 0) return undefined;
  return {
    pzxid,
    deletions,
    znodes: znodes.map(({ czxid, ctime }) => ({ zxid: BigInt(czxid), timeMs: Number(ctime) })),
    epoch: getZxidEpoch(client.lastZxid),
  };
}
