/**
 * Exports a live subtree to a file. The file gets its final name only when it is complete, and an interrupted export
 * can be resumed.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import { UsageError } from '../../model/errors.ts';
import { escapeNonAscii } from '../../model/report-json.ts';
import type { LiveSubtreeRef, JobSpec } from '../api.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { CHANGE_ARCHIVE_VERSION, EXPORT_FORMAT_VERSION, type ExportPurpose } from '../format/layout.ts';
import { ExportReader } from '../format/read.ts';
import { formatExportHeaderLine, formatExportNodeLine, formatExportTrailerLine } from '../format/write.ts';
import type { ExportOutput, Sha256Hasher } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { createSelectionWalkFilter, openSubtreeForReading } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type NodeRecordSource, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { reportSkippedNode } from './report-skipped.ts';

/**
 * An export writes a checkpoint when it has exported MIN_CHECKPOINT_NODES znodes and MIN_CHECKPOINT_INTERVAL_MS has
 * passed. It also writes one after MAX_CHECKPOINT_INTERVAL_MS, however few znodes it has exported. Checkpoints limit
 * the work that is lost in a crash.
 */
const MIN_CHECKPOINT_NODES = 1_000;
const MIN_CHECKPOINT_INTERVAL_MS = 500;
const MAX_CHECKPOINT_INTERVAL_MS = 5_000;

export async function runExportJob(
  run: TransferJobRun,
  { from, to, only = null }: Extract<JobSpec, { kind: 'export' }>,
  checkpoint: JobCheckpoint | null,
): Promise<void> {
  const { acl, ephemerals, dryRun } = run.options;
  const within = createSelectionWalkFilter(only);
  if (dryRun) {
    const { source, nodesTotal } = await openSubtreeForReading(run, from, {
      data: false,
      acl,
      ephemerals,
      needsRoot: true,
      within,
    });
    run.begin('running', only === null ? nodesTotal : null);
    for await (const batch of source.read(null)) for (const entry of batch) await throttleAndReport(run, entry);
    run.zxidAfter = await run.endpoint(from).getSyncedZxid(from.path);
    return;
  }
  try {
    const partial = await resumePartialExport(run, to, checkpoint);
    const since = partial === null ? null : run.zxidBefore;
    const { source, nodesTotal } = await openSubtreeForReading(run, from, {
      data: true,
      acl,
      ephemerals,
      needsRoot: true,
      since,
      within,
    });
    run.begin('running', only === null ? nodesTotal : null, partial?.nodes ?? 0);
    const writer = new ExportWriter(run, to, partial?.sum ?? run.deps.tools.sha256(), partial?.bytes ?? 0);
    if (partial === null) await writer.begin(from, source, only === null ? {} : { selection: true });
    await writer.nodes(from.path, source.read(partial?.last ?? null));
    run.zxidAfter = await run.endpoint(from).getSyncedZxid(from.path);
    await writer.end();
  } finally {
    await to.close();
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
  if (reader === null || checkpoint === null || reader.takenBytes !== bytes || reader.last !== checkpoint.at) {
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

/**
 * Formats the header of an export of a live subtree.
 *
 * @param hasKinds Whether the export distinguishes container and TTL znodes.
 */
export async function formatLiveExportHeader(
  run: TransferJobRun,
  from: LiveSubtreeRef,
  hasKinds: boolean,
  purpose: ExportPurpose,
): Promise<string> {
  const { options, deps, zxidBefore } = run;
  const { server } = await run.endpoint(from).client();
  const isChangeArchive = purpose.changes !== undefined;
  return formatExportHeaderLine({
    version: isChangeArchive ? CHANGE_ARCHIVE_VERSION : EXPORT_FORMAT_VERSION,
    source: from.source.name,
    server: server === null || from.source.asOfMs !== undefined ? null : `${server.host}:${server.port}`,
    root: from.path,
    atMs: from.source.asOfMs ?? deps.clock.wallMs(),
    zxid: zxidBefore,
    options: {
      ephemerals: options.ephemerals,
      acl: options.acl || isChangeArchive,
      kinds: hasKinds ? 'data-directory' : 'protocol',
      ...purpose,
    },
  });
}

class ExportWriter {
  readonly #run: TransferJobRun;
  readonly #to: ExportOutput;
  readonly #hash: Sha256Hasher;
  /** The number of bytes written, before compression. */
  #bytes: number;
  #nodesSinceCheckpoint = 0;
  #lastCheckpointMs: number;

  constructor(run: TransferJobRun, to: ExportOutput, sum: Sha256Hasher, bytes: number) {
    this.#run = run;
    this.#to = to;
    this.#hash = sum;
    this.#bytes = bytes;
    this.#lastCheckpointMs = run.deps.clock.monotonicMs();
  }

  async begin(from: LiveSubtreeRef, source: NodeRecordSource, purpose: ExportPurpose): Promise<void> {
    await this.#write(await formatLiveExportHeader(this.#run, from, source.kinds, purpose));
  }

  async nodes(root: string, batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>): Promise<void> {
    for await (const batch of batches) {
      // If the job has a rate limit, each znode's line is written to the file immediately. Otherwise lines are
      // collected and written in larger blocks.
      let text = '';
      for (const entry of batch) {
        if (!this.#run.canStepImmediately()) await this.#run.step();
        text += this.#formatEntry(entry);
        if (!isSkippedEntry(entry)) this.#run.cautions.recordExported(root, entry);
        if (text.length < 64 * 1024 && this.#run.control.isUnthrottled) continue;
        await this.#write(text);
        text = '';
      }
      await this.#write(text);
      await this.#checkpointIfDue(batch);
    }
  }

  async end(): Promise<void> {
    const { meter, report, zxidAfter } = this.#run;
    const { ephemeral = 0, system = 0, unreadable = 0, vanished = 0 } = report.leftOut;
    const left = { ephemeral, system, unreadable, vanished };
    const { nodes, bytes } = this.#written;
    const trailer = formatExportTrailerLine(
      { nodes, bytes, changed: report.changed, left, zxid: zxidAfter },
      this.#hash,
    );
    await this.#to.write(encodeUtf8(trailer));
    await this.#to.finish();
    meter.nodesTotal = meter.nodes;
  }

  get #written(): { readonly nodes: number; readonly bytes: number } {
    return { nodes: this.#run.report.counts.create, bytes: this.#run.meter.bytes };
  }

  #formatEntry(entry: ZnodeRecordOrSkippedEntry): string {
    reportEntry(this.#run, entry);
    return isSkippedEntry(entry) ? '' : formatExportNodeLine(entry, this.#run.deps.tools.base64);
  }

  async #write(text: string): Promise<void> {
    if (text === '') return;
    const bytes = encodeUtf8(this.#to.prefersAscii === true ? escapeNonAscii(text) : text);
    this.#hash.update(bytes);
    this.#bytes += bytes.length;
    await this.#to.write(bytes);
  }

  async #checkpointIfDue(batch: readonly ZnodeRecordOrSkippedEntry[]): Promise<void> {
    const last = batch[batch.length - 1];
    this.#nodesSinceCheckpoint += batch.length;
    const sinceMs = this.#run.deps.clock.monotonicMs() - this.#lastCheckpointMs;
    const due =
      (this.#nodesSinceCheckpoint >= MIN_CHECKPOINT_NODES && sinceMs >= MIN_CHECKPOINT_INTERVAL_MS) ||
      sinceMs >= MAX_CHECKPOINT_INTERVAL_MS;
    // Do not write a checkpoint if the batch ends with a skipped znode. A resumed export checks that the checkpoint's
    // znode is the last one in the file, and a skipped znode is not in the file.
    if (!due || last === undefined || isSkippedEntry(last) || !this.#run.log.isEnabled) return;
    this.#nodesSinceCheckpoint = 0;
    this.#lastCheckpointMs = this.#run.deps.clock.monotonicMs();
    await this.#to.checkpoint();
    this.#run.checkpoint(last.path, [], this.#bytes);
  }
}

/**
 * Counts an exported znode in the job's report. The report also lists the znode if it was skipped, if it changed during
 * the export, or if the server hid the digest hashes in its ACL. In a dry run, every znode is listed.
 */
function reportEntry(run: TransferJobRun, entry: ZnodeRecordOrSkippedEntry): void {
  if (isSkippedEntry(entry)) return reportSkippedNode(run, entry);
  const { path, kind } = entry;
  const dataLength = getDataLength(entry);
  const { dryRun } = run.options;
  if (entry.changed) run.report.changed++;
  if (entry.changed || entry.aclMasked || dryRun) {
    const reason = entry.changed ? 'changed' : entry.aclMasked ? 'aclMasked' : null;
    run.report.add({ path, action: 'create', differences: [], reason, message: null, kind, dataLength });
  } else run.report.count('create');
  run.count(path, dataLength);
}

async function throttleAndReport(run: TransferJobRun, entry: ZnodeRecordOrSkippedEntry): Promise<void> {
  await run.step();
  reportEntry(run, entry);
}

const getDataLength = ({ data, stat }: NodeRecord): number => data?.length ?? stat?.dataLength ?? 0;
