/** Restores a recovery point of an archive as the data directory of a server. */

import { readdir } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatHexId, getZxidEpoch, makeZxid } from '#core/model/zxid.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { toFileError } from '#platform/files/file-error.ts';
import type { ByteChunks } from '#server/log/stream-codec.ts';
import { dataDirErrors } from '../../data-dir/contract/errors.ts';
import { DataDir } from '../../data-dir/core/data-dir.ts';
import { createDataDirFilesAtEpoch, resetConfigZnode, throwIfEpochTooLow } from '../../data-dir/core/new-data-dir.ts';
import { findZxidAtTime, rebuildLatestTree, rebuildTreeAtZxid } from '../../data-dir/core/point-in-time.ts';
import type { DataDirReadOptions } from '../../data-dir/core/ports.ts';
import type { ReplayedTree } from '../../data-dir/core/replayed-tree.ts';
import { writeDataDirFiles } from '../../data-dir/node/data-dir-file-system.ts';
import { findRestoreWarnings } from '../../lenses/core/restore-warnings.ts';
import { createLensSourceForDataDir } from '../../lenses/service/lens-source.ts';
import { restoreMessages } from '../contract/restore-messages.ts';
import type { StoredFile } from '../core/manifest.ts';
import { ArchiveHistory, describeOmissions } from '../core/restore/archive-history.ts';
import { dropSessions, listEphemeralPaths, readMemberLines } from '../core/restore/prepare-tree.ts';
import { chooseRestoreEpoch } from '../core/restore/restore-epoch.ts';
import { DamagedArchiveError, IncompleteArchiveError, listRemainingSteps } from '../core/restore/restore-plan.ts';
import type { RestorePlan, RestoreResult } from '../core/restore/restore-plan.ts';
import { inspectManifest } from './archive-documents.ts';
import { openArchiveFileSet } from './archive-file-set.ts';
import { findChecksumProblem } from './archive-files.ts';
import type { ArchiveReader } from './archive-reader.ts';
import { readRestoreRecords, recordRestore } from './restore-records.ts';

export interface RestoreOptions {
  /** The recovery point. The default is the newest one. */
  readonly at?: { readonly zxid: bigint } | { readonly atMs: number } | undefined;
  readonly identityFile?: string | undefined;
  readonly keepSessions?: boolean | undefined;
  /** Whether to restore an export of a chroot, or one that lacks znodes or password hashes. */
  readonly acceptsIncomplete?: boolean | undefined;
  readonly epoch?: number | undefined;
  readonly signal: CancelSignal;
  /** Receives an estimate of the progress, from 0 to 1. */
  readonly onProgress?: ((fraction: number) => void) | undefined;
}

async function rebuildTree(dir: DataDir, at: RestoreOptions['at'], options: DataDirReadOptions): Promise<ReplayedTree> {
  if (at === undefined) return rebuildLatestTree(dir, options);
  return rebuildTreeAtZxid(dir, 'zxid' in at ? at.zxid : await findZxidAtTime(dir, at.atMs, options), options);
}

/** Rebuilds the tree from files whose checksums match. A damaged snapshot is bypassed if an older one can be used. */
async function readRecoveryPoint(archive: string, { at, identityFile, epoch, signal, onProgress }: RestoreOptions) {
  const problems: MessageText[] = [];
  const checks = new Map<StoredFile, Promise<boolean>>();
  const check = async (reader: ArchiveReader, file: StoredFile): Promise<boolean> => {
    const problem = await findChecksumProblem(reader, file, signal);
    if (problem !== null) problems.push(problem);
    return problem === null;
  };
  const files = await openArchiveFileSet(archive, {
    signal,
    identityFile,
    mayRead: (reader, file) => checks.set(file, checks.get(file) ?? check(reader, file)).get(file) as Promise<boolean>,
  });
  const { manifest } = files.reader;
  const znodes = Math.max(1, ...[...manifest.snapshots, ...manifest.exports].map((file) => file.znodes));
  try {
    if (epoch !== undefined) throwIfEpochTooLow(epoch, manifest.highestEpoch);
    const replayed = await rebuildTree(await DataDir.open(files, signal), at, {
      signal,
      onNodes: (count) => onProgress?.((0.4 * count) / znodes),
      onPart: (part) => onProgress?.(0.4 + 0.5 * part),
    });
    if (replayed.hasDigestMismatch)
      throw new DamagedArchiveError(restoreMessages.restoreDigestMismatch({ zxid: formatHexId(replayed.zxid) }));
    return { replayed, manifest, problems, history: files.history };
  } catch (error) {
    throwIfCancelled(signal);
    if (problems[0] !== undefined) throw new DamagedArchiveError(problems[0]);
    throw error instanceof UsageError && error.code === 'BadDataDirectory'
      ? new DamagedArchiveError(error.text)
      : error;
  } finally {
    await files.close();
  }
}

async function prepareRestore(archive: string, options: RestoreOptions, target: string | null = null) {
  const { at, keepSessions = false, signal } = options;
  const { replayed, manifest, problems, history } = await readRecoveryPoint(archive, options);
  const { zxid, atMs, horizon, database, omissions } = replayed;
  if (manifest.source.subtree !== undefined)
    throw new IncompleteArchiveError(describeOmissions(omissions), omissions?.root ?? '/', zxid, false);

  const highestEpoch = Math.max(manifest.highestEpoch, getZxidEpoch(zxid), getZxidEpoch(horizon));
  const earlier = await readRestoreRecords(archive);
  const request = { atMs: Date.now(), zxid, keepSessions, target };
  const { epoch, warnings } = chooseRestoreEpoch(highestEpoch, earlier.records, request, options.epoch);
  const { problem: manifestProblem } = await inspectManifest(archive);
  throwIfEpochTooLow(epoch, highestEpoch);

  const isExport = manifest.exports.length > 0;
  const exact = replayed.precision === 'exact' && !isExport;
  const found = {
    sessions: database.sessions.size,
    ephemerals: listEphemeralPaths(database).length,
    members: readMemberLines(replayed),
    products: await findRestoreWarnings(createLensSourceForDataDir(replayed, signal)),
  };

  if (!keepSessions) dropSessions(database, makeZxid(epoch, 0));
  resetConfigZnode(replayed);

  const plan: RestorePlan = {
    zxid,
    atMs,
    provisional: history instanceof ArchiveHistory && history.isProvisional(zxid),
    exact,
    isIncomplete: describeOmissions(replayed.omissions).length > 0,
    znodes: replayed.nodes,
    keepSessions,
    highestEpoch,
    epoch,
    ...found,
    warnings: [
      ...(history?.listCaveats(zxid, at !== undefined && 'atMs' in at ? at.atMs : undefined) ?? []),
      ...(exact || isExport ? [] : [restoreMessages.inexact()]),
      ...(keepSessions ? [restoreMessages.keptSessions()] : []),
      ...warnings,
      ...earlier.warnings,
      ...(manifestProblem === null ? [] : [manifestProblem]),
      ...problems.map((problem) => restoreMessages.bypassed({ problem })),
    ],
  };
  return { plan, replayed, record: { ...request, epoch } };
}

/** Describes what `restoreArchive` would write, without writing. It throws the same errors about the archive. */
export async function planArchiveRestore(archive: string, options: RestoreOptions): Promise<RestorePlan> {
  return (await prepareRestore(archive, options)).plan;
}

async function checkTarget(archive: string, folder: string): Promise<void> {
  if (join(folder, '/').startsWith(join(resolve(archive), '/')))
    throw new UsageError('BadFileName', restoreMessages.insideArchive({ folder }));
  if (basename(folder) === 'version-2') throw new UsageError('BadFileName', dataDirErrors.outputInVersion2({ folder }));
  const directory = join(folder, 'version-2');
  const names = await readdir(directory).catch((error: unknown) => {
    if (getSystemErrorCode(error) === 'ENOENT') return [];
    throw toFileError(directory, error);
  });
  // A killed restore can leave an unfinished file, and a mount point has lost+found.
  if (names.some((name) => !/^(?:unfinished-|lost\+found$)/.test(name)))
    throw new UsageError('FileExists', restoreMessages.hasData({ directory }));
}

async function* stopWhenCancelled(chunks: ByteChunks, signal: CancelSignal): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    throwIfCancelled(signal);
    yield chunk;
  }
}

/**
 * Writes `version-2` in the folder `to`, completely or not at all. The snapshot appears atomically and first, and it is
 * sufficient: if the process is killed before the epoch files exist, a server derives them from the snapshot's name.
 *
 * @throws DamagedArchiveError if a needed file is damaged.
 * @throws IncompleteArchiveError if the point has only a part of the tree, and that was not accepted.
 * @throws UsageError BadPointInTime if the point cannot be restored, FileExists if the target has data, BadOptions if
 *   the epoch is too low, or another code if the archive or the target cannot be used.
 * @throws CancelledError if the signal is cancelled.
 */
export async function restoreArchive(
  archive: string,
  options: RestoreOptions & { readonly to: string },
): Promise<RestoreResult> {
  const folder = resolve(options.to);
  await checkTarget(archive, folder);
  const { plan, replayed, record } = await prepareRestore(archive, options, `${hostname()}:${folder}`);
  if (plan.isIncomplete && options.acceptsIncomplete !== true)
    throw new IncompleteArchiveError(describeOmissions(replayed.omissions), replayed.omissions?.root ?? '/', plan.zxid);

  const files = [...createDataDirFilesAtEpoch(replayed, plan.epoch, plan.highestEpoch)];
  // A server may have been started while the tree was rebuilt.
  await checkTarget(archive, folder);
  try {
    await writeDataDirFiles(
      folder,
      new Map(files.map(([name, chunks]) => [name, stopWhenCancelled(chunks, options.signal)])),
    );
  } catch (error) {
    throwIfCancelled(options.signal);
    throw error;
  }
  const directory = join(folder, 'version-2');
  const unrecorded = await recordRestore(archive, record);
  return {
    ...plan,
    warnings: [...plan.warnings, ...unrecorded.filter(({ key }) => !plan.warnings.some((each) => each.key === key))],
    directory,
    files: files.map(([name]) => basename(name)),
    steps: listRemainingSteps(plan, directory),
  };
}
