/**
 * Exports a live subtree to a file. The file gets its final name only when it is complete, and an interrupted export
 * can be resumed. A consistent export then rewrites the file with the znodes that changed during the walk.
 */

import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { InconsistencyReason } from '../../model/export-consistency.ts';
import type { JobSpec } from '../api.ts';
import { SubtreeWatch } from '../consistent/subtree-watch.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { ExportReader } from '../format/read.ts';
import type { ExportOutput, Sha256Hasher } from '../ports.ts';
import { createSelectionWalkFilter, openSubtreeForReading } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { ExportWriter, reportExportedEntry } from './export-writer.ts';
import { reportBackupGaps } from './report-skipped.ts';

type ExportSpec = Extract<JobSpec, { kind: 'export' }>;

/**
 * An export that must be consistent starts again after a lost connection, up to this number of walks. The report lists
 * znodes as they are read, so it can then repeat one, although the file does not.
 */
const MAX_WALKS = 3;

export async function runExportJob(
  run: TransferJobRun,
  spec: ExportSpec,
  checkpoint: JobCheckpoint | null,
): Promise<void> {
  if (run.options.dryRun && spec.to.preview === undefined) return previewExport(run, spec);
  try {
    if (spec.consistency === 'require') return await exportOrFail(run, spec);
    const partial = await resumePartialExport(run, spec.to, checkpoint);
    const isTried = triesConsistency(spec);
    const problem = await writeExport(run, spec, partial, isTried && partial === null);
    const reason = partial === null ? problem : 'resumed';
    if (isTried && reason !== null) run.consistency = { consistent: false, reason };
  } finally {
    await spec.to.close();
  }
}

/** A tree that was rebuilt from files does not change, and its files determine whether it is exact. */
export const triesConsistency = ({ consistency, from }: ExportSpec): boolean =>
  consistency === 'try' && from.source.asOfMs === undefined;

/** Whether a finished walk may show a state that never existed. Without a working watch, any change counts. */
export async function mayMixStates({ report }: TransferJobRun, watch: SubtreeWatch | null): Promise<boolean> {
  // A walk that has met no changed or vanished znode shows the subtree as it was at its start.
  if (report.changed + (report.leftOut['vanished'] ?? 0) === 0) return false;
  return (await watch?.judgeWalk()) !== 'unchanged';
}

async function previewExport(run: TransferJobRun, spec: ExportSpec): Promise<void> {
  const { from, only = null } = spec;
  const options = toReadOptions(run, spec);
  const opened = await openSubtreeForReading(run, from, { ...options, data: false });
  run.begin('running', only === null ? opened.nodesTotal : null);
  reportBackupGaps(run, opened, options.within);
  for await (const batch of opened.source.read(null)) {
    for (const entry of batch) {
      await run.step();
      reportExportedEntry(run, from.path, entry);
    }
  }
  run.zxidAfter = await run.endpoint(from).getSyncedZxid(from.path);
}

function toReadOptions({ options: { acl, ephemerals } }: TransferJobRun, { only = null }: ExportSpec) {
  return { data: true, acl, ephemerals, needsRoot: true, within: createSelectionWalkFilter(only) };
}

/** @throws UsageError NotConsistent if consistency cannot be proved. No partial file remains. */
async function exportOrFail(run: TransferJobRun, spec: ExportSpec): Promise<void> {
  const startOver = async (): Promise<void> => {
    run.discardResumeState();
    await spec.to.begin(0);
  };
  await startOver();
  for (let walk = 1; ; walk++) {
    const reason = await writeExport(run, spec, null, true).catch(async (error: unknown) => {
      await spec.to.begin(0).catch(() => undefined);
      throw error;
    });
    if (reason === null) return;
    await startOver();
    if (reason !== 'disconnected' || walk === MAX_WALKS) {
      run.consistency = { consistent: false, reason };
      throw new UsageError('NotConsistent', jobMessages.notConsistent({ cause: describeInconsistency(reason) }));
    }
  }
}

/** Says why an export is not consistent, and what to do about it. */
export const describeInconsistency = (reason: InconsistencyReason) =>
  ({
    unsupported: jobMessages.consistencyUnsupported,
    busy: jobMessages.consistencyBusy,
    unreadable: jobMessages.consistencyUnreadable,
    disconnected: jobMessages.consistencyDisconnected,
    resumed: jobMessages.consistencyResumed,
  })[reason]();

/**
 * Walks the subtree and completes the file. If consistency is required and not proved, the file stays unfinished.
 *
 * An output that cannot be rewritten, such as a pipe, has the watch only to learn that no exported znode has changed.
 *
 * @returns Why the watch could not prove consistency. It is null if it could, or if there was no watch.
 */
async function writeExport(
  run: TransferJobRun,
  spec: ExportSpec,
  partial: PartialExport | null,
  isWatched: boolean,
): Promise<InconsistencyReason | null> {
  const { from, only = null } = spec;
  const options = toReadOptions(run, spec);
  const watch = isWatched ? await SubtreeWatch.start(run, from, options.within) : null;
  const hasFailed = (): boolean => spec.consistency === 'require' && watch?.problem !== null;
  const writer = new ExportWriter(run, spec, watch, partial);
  try {
    const opened = await openSubtreeForReading(run, from, {
      ...options,
      since: partial === null ? null : run.zxidBefore,
      nodesTotal: watch?.nodesTotal,
      syncedZxid: watch?.syncedZxid,
    });
    const { source, nodesTotal } = opened;
    run.begin('running', only === null ? nodesTotal : null, partial?.nodes ?? 0);
    if (partial === null) {
      reportBackupGaps(run, opened, options.within);
      await writer.writeHeader(source.kinds);
    }
    for await (const batch of source.read(partial?.last ?? null)) {
      await writer.writeNodes(batch);
      if (hasFailed()) break;
    }
    const canRewrite = spec.to.rewrite !== undefined;
    if (canRewrite && watch?.problem === null) run.phase = 'verifying';
    const settled = canRewrite && watch !== null ? await watch.settle() : null;
    if (settled !== null) {
      await writer.rewrite(source.kinds, settled);
      run.consistency = { consistent: true, zxid: settled.zxid };
    } else if (!hasFailed()) {
      run.zxidAfter = await run.endpoint(from).getSyncedZxid(from.path);
      run.mayMixStates = triesConsistency(spec) && (await mayMixStates(run, watch));
      await writer.finish();
    }

    if (watch === null || settled !== null) return null;
    return watch.problem ?? 'unsupported';
  } finally {
    watch?.stop();
    if (spec.consistency !== 'require') writer.listChangedNodes();
  }
}

interface PartialExport {
  readonly last: string | null;
  readonly nodes: number;
  readonly bytes: number;
  readonly sum: Sha256Hasher;
}

/**
 * Continues the output of an earlier run from its last checkpoint. Returns null if there is no usable output, in which
 * case the export starts over.
 */
async function resumePartialExport(
  run: TransferJobRun,
  to: ExportOutput,
  checkpoint: JobCheckpoint | null,
): Promise<PartialExport | null> {
  const bytes = checkpoint?.fileBytes ?? 0;
  const reader = bytes === 0 ? null : await readPartialExport(run, to, bytes);
  // A checkpoint describes the file of the walk, and never its rewritten version.
  const isUsable = reader?.takenBytes === bytes && reader.last === checkpoint?.at && reader.header?.consistent !== true;
  if (!isUsable) {
    if (checkpoint !== null) run.discardResumeState();
    await to.begin(0);
    return null;
  }
  await to.begin(bytes);
  run.zxidBefore = reader.header?.zxid ?? run.zxidBefore;
  return { last: reader.last, nodes: reader.nodes, bytes, sum: reader.sum };
}

/** Parses the first `bytes` bytes of an unfinished export. Returns null if they are invalid. */
export async function readPartialExport(
  run: TransferJobRun,
  to: ExportOutput,
  bytes: number,
): Promise<ExportReader | null> {
  const reader = new ExportReader(run.deps.tools);
  let left = bytes;
  run.begin('checking', null);
  try {
    for await (const chunk of to.readPartial()) {
      reader.push(chunk.subarray(0, left));
      left -= Math.min(left, chunk.length);
      run.meter.nodes = reader.nodes;
      run.scheduleProgress();
      if (left === 0) break;
    }
  } catch (error) {
    if (error instanceof UsageError && error.code === 'BadExport') return null;
    throw error;
  }
  return reader;
}
