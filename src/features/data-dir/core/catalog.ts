/** Identifies the snapshots and logs of a directory by their content, and lists the files that are not used. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { SkippedFile } from '../contract.ts';
import { SnapshotCodecs } from '../../../server/log/compression.ts';
import { logName, snapshotName } from '../../../server/log/file-names.ts';
import { readNamelessSnapshot } from '../../../server/log/snapshot-reader.ts';
import { StorageError } from '../../../server/log/storage-error.ts';
import type { Chunks } from '../../../server/log/stream-codec.ts';
import type { SnapshotTarget } from '../../../server/txn/snapshot-content.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { SuspectLog } from './suspect-logs.ts';
import { throwIfCancelled } from '../../../core/tasks/cancel.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { findSuspectLogs } from './log/continuity.ts';
import { IndexedLog } from './log/indexed-log.ts';
import { probeLogRange, readFirstHeader } from './log/log-range.ts';
import { resolveOverlaps, type RangedLog } from './log/overlaps.ts';
import type { DataFile, DataFiles } from './ports.ts';
import { parseCompression, parseServerName } from './server-names.ts';

export interface SnapshotFile {
  readonly file: DataFile;
  /**
   * The zxid at which the snapshot began, taken from the file name. For a renamed file, it is the zxid at which the
   * snapshot ended.
   */
  readonly zxid: bigint;
}

export interface Catalog {
  /** The snapshots, oldest first. */
  readonly snapshots: readonly SnapshotFile[];
  /** The transaction logs, oldest first. */
  readonly logs: readonly IndexedLog[];
  /** Files that are named like logs, so a server reads them, but that are not in `logs`. */
  readonly unusedLogs: readonly IndexedLog[];
  readonly skipped: readonly SkippedFile[];
  /** The entries of `logs` that may be from another server or ensemble. */
  readonly suspectLogs: readonly SuspectLog[];
}

const MAX_CONCURRENCY = 8;
/** Matches the server files that hold no znodes. */
const BOOKKEEPING = /^(?:myid|(?:current|accepted)Epoch(?:\.tmp)?|updatingEpoch|initialize|zookeeper_server\.pid)$/;

const ignore = (): void => undefined;
export const DISCARDING_TARGET: SnapshotTarget = {
  addSession: ignore,
  addAcl: ignore,
  addNode: ignore,
  finish: ignore,
  replay: ignore,
  awaitedDigest: null,
};

const byZxid = (a: { readonly zxid: bigint }, b: { readonly zxid: bigint }): number => Number(a.zxid - b.zxid);
const describeSkipped = ({ name }: Pick<DataFile, 'name'>, reason: SkippedFile['reason']): SkippedFile => ({
  name,
  reason,
  other: '',
  confidence: 'confirmed',
});

/** Returns the file name that a server expects for a snapshot with this zxid and compression. */
export function formatSnapshotName({ file: { name, content }, zxid }: SnapshotFile): string {
  const compression = content.kind === 'snapshot' ? content.compression : parseCompression(name);
  return snapshotName(zxid, compression === null ? '' : `.${compression}`);
}

/** Streams the uncompressed bytes of a snapshot. */
export const unpackSnapshot = ({ gzip }: DataFiles, file: DataFile): Chunks =>
  new SnapshotCodecs(gzip).unpack(formatSnapshotName({ file, zxid: 0n }), file.chunks());

/** @returns 0 for a damaged snapshot. `inspect` reports the damage later. */
async function readSnapshotZxid(files: DataFiles, file: DataFile, signal: CancelSignal): Promise<bigint> {
  const target = { ...DISCARDING_TARGET, addNode: () => throwIfCancelled(signal) };
  return readNamelessSnapshot(unpackSnapshot(files, file), target).catch((error: unknown) => {
    if (error instanceof StorageError) return 0n;
    throw error;
  });
}

async function identifySnapshots(files: DataFiles, candidates: readonly DataFile[], signal: CancelSignal) {
  const snapshots: SnapshotFile[] = [];
  const renamed: DataFile[] = [];
  for (const file of candidates) {
    const zxid = parseServerName(file.name, 'snapshot');
    if (zxid === null) renamed.push(file);
    else snapshots.push({ file, zxid });
  }
  // If the server's own snapshots are present, skip renamed ones. Their origin is unknown, so they must not replace the
  // server's tree.
  const skipped = snapshots.length === 0 ? [] : renamed.map((file) => describeSkipped(file, 'extraSnapshot'));
  if (snapshots.length === 0)
    for (const file of renamed) snapshots.push({ file, zxid: await readSnapshotZxid(files, file, signal) });
  return { snapshots: snapshots.sort(byZxid), skipped };
}

/** An unreadable log stays in the catalog, so that only the commands that need it fail. */
function ignoreFileFailure(error: unknown): null {
  if (error instanceof UsageError) return null;
  throw error;
}

async function identifyLogs(candidates: readonly DataFile[], snapshots: readonly SnapshotFile[], signal: CancelSignal) {
  const probed = await mapPooled(candidates, MAX_CONCURRENCY, signal, async (file) => {
    const first = await readFirstHeader(file).catch(ignoreFileFailure);
    const log = new IndexedLog(file, first?.zxid ?? parseServerName(file.name, 'log') ?? 0n, first !== null);
    const range = first && candidates.length > 1 && (await probeLogRange(log, first, signal).catch(ignoreFileFailure));
    return { log, zxid: log.zxid, range };
  });
  const ranged = probed
    .sort(byZxid)
    .flatMap(({ log, range }): RangedLog[] =>
      range ? [{ ...range, log, hasOwnName: log.file.name === logName(log.zxid) }] : [],
    );
  const snapshotZxids = snapshots.map(({ zxid }) => zxid);
  const skipped = await resolveOverlaps(ranged, snapshotZxids, signal);
  const used = ranged.filter(({ log }) => !skipped.has(log));
  const suspects = await findSuspectLogs(used, snapshotZxids, signal).catch(ignoreFileFailure);
  return { all: probed.map(({ log }) => log), skipped, suspects: suspects ?? [] };
}

/**
 * @throws UsageError FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function identifyFiles(files: DataFiles, signal: CancelSignal): Promise<Catalog> {
  const candidates = { snapshot: [] as DataFile[], log: [] as DataFile[] };
  const unusedLogs: IndexedLog[] = [];
  const skipped: SkippedFile[] = [];
  for (const file of files.files) {
    const { kind, compression } = file.content;
    const logZxid = parseServerName(file.name, 'log');
    if (kind === 'snapshot') candidates.snapshot.push(file);
    else if (kind === 'log' ? compression === null : kind === 'unreadable' && logZxid !== null) {
      candidates.log.push(file);
      continue;
    } else if (kind === 'log') skipped.push(describeSkipped(file, 'compressedLog'));
    else if (parseServerName(file.name, 'snapshot') !== null) candidates.snapshot.push(file);
    else if (!BOOKKEEPING.test(file.name))
      skipped.push(
        describeSkipped(file, kind === 'unreadable' ? 'unreadable' : file.bytes === 0 ? 'empty' : 'unrecognised'),
      );
    if (logZxid !== null) unusedLogs.push(new IndexedLog(file, logZxid, false));
  }
  const snapshots = await identifySnapshots(files, candidates.snapshot, signal);
  const logs = await identifyLogs(candidates.log, snapshots.snapshots, signal);
  unusedLogs.push(...[...logs.skipped.keys()].filter(({ file }) => parseServerName(file.name, 'log') !== null));
  return {
    snapshots: snapshots.snapshots,
    logs: logs.all.filter((log) => !logs.skipped.has(log)),
    unusedLogs,
    suspectLogs: logs.suspects,
    skipped: [
      ...logs.skipped.values(),
      ...snapshots.skipped,
      ...skipped,
      ...files.elsewhere.map((name) => describeSkipped({ name }, 'otherFolder')),
    ],
  };
}
