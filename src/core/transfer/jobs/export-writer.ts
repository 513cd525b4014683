/** Writes the lines of an export, and counts its znodes in the job's report. */

import type { LocalFileChanges } from '../../model/local-file-changes.ts';
import { isMostOfTarget } from '../../model/mass-deletion.ts';
import { concatBytes } from '../../base/bytes.ts';
import { invariant } from '../../base/invariant.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { escapeNonAscii } from '../../model/report-json.ts';
import { throwIfCancelled } from '../../tasks/cancel.ts';
import type { JobNodeResult, LiveSubtreeRef, JobSpec } from '../api.ts';
import { patchDraft } from '../consistent/patch-draft.ts';
import type { SettledSubtree, SubtreeWatch } from '../consistent/subtree-watch.ts';
import { CHANGE_ARCHIVE_VERSION, EXPORT_FORMAT_VERSION, type ExportPurpose } from '../format/layout.ts';
import { formatExportHeaderLine, formatExportNodeLine, formatExportTrailerLine } from '../format/write.ts';
import type { Sha256Hasher } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { reportSkippedNode, toSkippedNodeResult } from './report-skipped.ts';

const MAX_NAMED_FILES = 10;

/**
 * An export writes a checkpoint when it has exported MIN_CHECKPOINT_NODES znodes or MIN_CHECKPOINT_BYTES, and
 * MIN_CHECKPOINT_INTERVAL_MS has passed. It also writes one after MAX_CHECKPOINT_INTERVAL_MS, however little it has
 * exported. Checkpoints limit the work that is lost in a crash.
 */
const MIN_CHECKPOINT_NODES = 1_000;
const MIN_CHECKPOINT_BYTES = 1024 * 1024;
const MIN_CHECKPOINT_INTERVAL_MS = 500;
const MAX_CHECKPOINT_INTERVAL_MS = 5_000;

const WRITE_BYTES = 64 * 1024;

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
  settled?: Pick<SettledSubtree, 'atMs'>,
): Promise<string> {
  const { options, deps, zxidBefore } = run;
  const { server } = await run.endpoint(from).client();
  const isChangeArchive = purpose.changes !== undefined;
  return formatExportHeaderLine({
    version: isChangeArchive ? CHANGE_ARCHIVE_VERSION : EXPORT_FORMAT_VERSION,
    source: from.source.name,
    server: server === null || from.source.asOfMs !== undefined ? null : `${server.host}:${server.port}`,
    root: from.path,
    atMs: from.source.asOfMs ?? settled?.atMs ?? deps.clock.wallMs(),
    zxid: zxidBefore,
    ...(settled !== undefined && { consistent: true }),
    options: {
      ephemerals: options.ephemerals,
      acl: options.acl || isChangeArchive || purpose.deletion === true,
      kinds: hasKinds ? 'data-directory' : 'protocol',
      ...purpose,
    },
  });
}

export class ExportWriter {
  readonly #run: TransferJobRun;
  readonly #spec: Extract<JobSpec, { kind: 'export' }>;
  readonly #watch: SubtreeWatch | null;
  #hash: Sha256Hasher;
  /** The number of bytes written, before compression. */
  #bytes: number;
  /** The sum of `numChildren` over the written znodes. */
  #children = 0;
  /** The results for changed and vanished znodes. They are not listed while a rewrite may still correct them. */
  #changed: JobNodeResult[] = [];
  #nodesSinceCheckpoint = 0;
  #bytesSinceCheckpoint = 0;
  #lastCheckpointMs: number;

  /** @param partial The output of an earlier run, which this writer continues. */
  constructor(
    run: TransferJobRun,
    spec: Extract<JobSpec, { kind: 'export' }>,
    watch: SubtreeWatch | null,
    partial: { readonly sum: Sha256Hasher; readonly bytes: number } | null,
  ) {
    this.#run = run;
    this.#spec = spec;
    this.#watch = watch;
    this.#hash = partial?.sum ?? run.deps.tools.sha256();
    this.#bytes = partial?.bytes ?? 0;
    this.#lastCheckpointMs = run.deps.clock.monotonicMs();
  }

  async writeHeader(hasKinds: boolean, settled?: SettledSubtree): Promise<void> {
    const { from, only = null } = this.#spec;
    const { exclude } = this.#run.options;
    const purpose: ExportPurpose =
      only !== null ? { selection: true } : exclude ? { selection: true, excluded: exclude } : {};
    await this.#write(this.#encode(await formatLiveExportHeader(this.#run, from, hasKinds, purpose, settled)));
  }

  async writeNodes(batch: readonly ZnodeRecordOrSkippedEntry[]): Promise<void> {
    // If the job has a rate limit, each znode's line is written to the file immediately. Otherwise lines are collected
    // and written in larger blocks.
    let text = '';
    for (const entry of batch) {
      if (!this.#run.canStepImmediately()) await this.#run.step();
      this.#watch?.observe(entry);
      reportExportedEntry(this.#run, this.#spec.from.path, entry, this.#watch?.problem === null ? this.#changed : null);
      if (!isSkippedEntry(entry)) text += this.#formatNode(entry);
      if (text.length < WRITE_BYTES && this.#run.control.isUnthrottled) continue;
      await this.#write(this.#encode(text));
      text = '';
    }
    await this.#write(this.#encode(text));
    await this.#checkpointIfDue(batch);
  }

  /** Lists the changed and vanished znodes that no rewrite has corrected. */
  listChangedNodes(): void {
    for (const item of this.#changed.splice(0)) this.#run.report.list(item);
  }

  /** Replaces the written lines with the subtree at one zxid, and finishes the file. */
  async rewrite(hasKinds: boolean, settled: SettledSubtree): Promise<void> {
    const run = this.#run;
    const { to, only = null } = this.#spec;
    invariant(to.rewrite !== undefined, 'a consistent export needs an output that can be rewritten');

    this.#hash = run.deps.tools.sha256();
    this.#changed = [];
    run.zxidBefore = run.zxidAfter = settled.zxid;
    let nodes = run.report.counts.create;

    await to.rewrite(async (draft) => {
      await this.writeHeader(hasKinds, settled);
      for await (const batch of patchDraft(draft, settled.patches)) {
        throwIfCancelled(run.control.signal);
        const lines = batch.map((line) => {
          if (line instanceof Uint8Array) return line;
          if (line.patch !== null) nodes++;
          if (line.previous !== null) nodes--;
          return this.#encode(this.#replaceNode(line.previous, line.patch));
        });
        await this.#write(concatBytes(lines));
      }
    });

    const { counts, leftOut, warnings } = run.report.state;
    const { system = 0, ephemeral: seen = 0, excluded = 0 } = leftOut;
    // Readers compare these counts with the stats. Unless znodes were selected, each other child is a skipped ephemeral.
    const ephemeral = only === null && run.options.exclude === undefined ? this.#children - (nodes - 1) - system : seen;
    const skipped = {
      ...(ephemeral > 0 && { ephemeral }),
      ...(system > 0 && { system }),
      ...(excluded > 0 && { excluded }),
    };

    const finalCounts = { ...counts, create: nodes, leave: ephemeral + system + excluded };
    run.report.restore({ counts: finalCounts, leftOut: skipped, changed: 0, warnings: warnings ?? [] }, []);
    run.meter.nodes = nodes;
    await this.finish();
  }

  async finish(): Promise<void> {
    const { meter, report, zxidAfter } = this.#run;
    const { ephemeral = 0, system = 0, unreadable = 0, vanished = 0 } = report.leftOut;
    const left = { ephemeral, system, unreadable, vanished };
    const totals = { nodes: report.counts.create, bytes: meter.bytes, changed: report.changed, left, zxid: zxidAfter };
    const mayBeOutdated = report.warnings.some(({ kind }) => kind === 'readOnlyServer');
    const trailer = formatExportTrailerLine({ ...totals, ...(mayBeOutdated && { mayBeOutdated }) }, this.#hash);
    await this.#spec.to.write(encodeUtf8(trailer));
    await this.#spec.to.finish(this.#run.control.signal, (changes) => confirmDeletedFiles(this.#run, changes));
    meter.nodesTotal = meter.nodes;
  }

  #replaceNode(previous: NodeRecord | null, next: NodeRecord | null): string {
    this.#run.meter.bytes += (next?.data?.length ?? 0) - (previous?.data?.length ?? 0);
    this.#children -= previous?.stat?.numChildren ?? 0;
    const isListedAsMasked = previous?.aclMasked === true && !previous.changed;
    if (next?.aclMasked === true && !isListedAsMasked) this.#run.report.list(toExportedNodeResult(next));
    const root = this.#spec.from.path;
    if (previous?.aclMasked === true)
      this.#run.report.retractWarning('aclNotSaved', toAbsolutePath(root, previous.path));
    if (next?.aclMasked === true) this.#run.report.warn('aclNotSaved', toAbsolutePath(root, next.path));
    return next === null ? '' : this.#formatNode(next);
  }

  #formatNode(record: NodeRecord): string {
    this.#children += record.stat?.numChildren ?? 0;
    this.#run.cautions.recordExported(this.#spec.from.path, record);
    return formatExportNodeLine(record);
  }

  #encode(text: string): Uint8Array {
    return encodeUtf8(this.#spec.to.prefersAscii === true ? escapeNonAscii(text) : text);
  }

  async #write(bytes: Uint8Array): Promise<void> {
    if (bytes.length === 0) return;
    this.#hash.update(bytes);
    this.#bytes += bytes.length;
    this.#bytesSinceCheckpoint += bytes.length;
    await this.#spec.to.write(bytes);
  }

  async #checkpointIfDue(batch: readonly ZnodeRecordOrSkippedEntry[]): Promise<void> {
    const last = batch[batch.length - 1];
    this.#nodesSinceCheckpoint += batch.length;

    const sinceMs = this.#run.deps.clock.monotonicMs() - this.#lastCheckpointMs;
    const isMuch =
      this.#nodesSinceCheckpoint >= MIN_CHECKPOINT_NODES || this.#bytesSinceCheckpoint >= MIN_CHECKPOINT_BYTES;
    const due = sinceMs >= (isMuch ? MIN_CHECKPOINT_INTERVAL_MS : MAX_CHECKPOINT_INTERVAL_MS);
    // Do not write a checkpoint if the batch ends with a skipped znode. A resumed export checks that the checkpoint's
    // znode is the last one in the file, and a skipped znode is not in the file.
    if (!due || last === undefined || isSkippedEntry(last) || !this.#run.log.isEnabled) return;
    // These exports always start from the beginning.
    if (this.#spec.consistency === 'require' || this.#spec.format === 'dir') return;

    this.#nodesSinceCheckpoint = 0;
    this.#bytesSinceCheckpoint = 0;
    this.#lastCheckpointMs = this.#run.deps.clock.monotonicMs();
    await this.#spec.to.checkpoint();
    this.#run.checkpoint(last.path, [], this.#bytes);
  }
}

/**
 * Counts an exported znode in the job's report. The report also lists the znode if it was skipped, if it changed during
 * the export, or if the server hid the digest hashes in its ACL. In a dry run, every znode is listed.
 *
 * @param changed If given, it receives the results for changed and vanished znodes, which are then not listed.
 */
export function reportExportedEntry(
  run: TransferJobRun,
  root: string,
  entry: ZnodeRecordOrSkippedEntry,
  changed: JobNodeResult[] | null = null,
): void {
  if (isSkippedEntry(entry)) {
    if (changed === null || entry.left !== 'vanished') return reportSkippedNode(run, entry);
    changed.push(toSkippedNodeResult(entry));
    return run.report.count('leave', entry.left);
  }
  run.report.count('create');
  if (entry.changed) run.report.changed++;
  if (entry.aclMasked) run.report.warn('aclNotSaved', toAbsolutePath(root, entry.path));
  if (entry.changed && changed !== null) changed.push(toExportedNodeResult(entry));
  else if (entry.changed || entry.aclMasked || run.options.dryRun) run.report.list(toExportedNodeResult(entry));
  run.count(entry.path, getDataLength(entry));
}

function toExportedNodeResult(record: NodeRecord): JobNodeResult {
  const { path, kind, changed, aclMasked } = record;
  const reason = changed ? 'changed' : aclMasked ? 'aclMasked' : null;
  return { path, action: 'create', differences: [], reason, message: null, kind, dataLength: getDataLength(record) };
}

const getDataLength = ({ data, stat }: NodeRecord): number => data?.length ?? stat?.dataLength ?? 0;

/** Asks before an export deletes most of the files in its folder. */
async function confirmDeletedFiles({ hazards }: TransferJobRun, { deleted, total }: LocalFileChanges): Promise<void> {
  if (deleted === undefined || !isMostOfTarget({ deleted: deleted.count, total })) return;

  const paths = deleted.paths.slice(0, MAX_NAMED_FILES);
  hazards.add([{ kind: 'deletesMostFiles', count: deleted.count, paths, total }]);
  await hazards.settle();
}
