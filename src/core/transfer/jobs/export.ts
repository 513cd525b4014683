/**
 * Exports a live subtree to a file. The file gets its final name only when it is complete, and an interrupted export
 * can be resumed.
 */

import { encodeUtf8 } from '../../base/text.ts';
import { UsageError } from '../../model/errors.ts';
import { escapeNonAscii } from '../../model/report-json.ts';
import type { LiveSide, Work } from '../api.ts';
import type { Checkpoint } from '../job-log.ts';
import { FORMAT_VERSION } from '../format/layout.ts';
import { ExportReader } from '../format/read.ts';
import { headerLine, nodeLine, trailerLine } from '../format/write.ts';
import type { ExportOutput, Sha256 } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { leadsTo, openSide } from '../read-side.ts';
import type { JobRun } from '../run.ts';
import { isLeft, type RecordSource, type SourceEntry } from '../source.ts';
import { noteLeft } from './export-notes.ts';

/**
 * A checkpoint is written when both minimums are reached, or after the maximum interval. That limits the work that a
 * crash loses.
 */
const MARK_NODES = 1_000;
const MARK_MS = 500;
const MARK_MS_MAX = 5_000;

export async function runExport(
  run: JobRun,
  { from, to, only = null }: Extract<Work, { kind: 'export' }>,
  checkpoint: Checkpoint | null,
): Promise<void> {
  const { acl, ephemerals, dryRun } = run.options;
  const within = leadsTo(only);
  if (dryRun) {
    const { source, nodesTotal } = await openSide(run, from, { data: false, acl, ephemerals, needsRoot: true, within });
    run.begin('running', only === null ? nodesTotal : null);
    for await (const batch of source.read(null)) for (const entry of batch) await takeNote(run, entry);
    run.zxidAfter = await run.endpoint(from).syncedZxid(from.path);
    return;
  }
  try {
    const begun = await goOn(run, to, checkpoint);
    const since = begun === null ? null : run.zxidBefore;
    const { source, nodesTotal } = await openSide(run, from, {
      data: true,
      acl,
      ephemerals,
      needsRoot: true,
      since,
      within,
    });
    run.begin('running', only === null ? nodesTotal : null, begun?.nodes ?? 0);
    const writer = new ExportWriter(run, to, begun?.sum ?? run.deps.tools.sha256(), begun?.bytes ?? 0);
    if (begun === null) await writer.begin(from, source);
    await writer.nodes(from.path, source.read(begun?.last ?? null));
    run.zxidAfter = await run.endpoint(from).syncedZxid(from.path);
    await writer.end();
  } finally {
    await to.close();
  }
}

interface Begun {
  readonly last: string | null;
  readonly nodes: number;
  readonly bytes: number;
  readonly sum: Sha256;
}

/**
 * Continues the output of an earlier run from its last checkpoint. Returns null if there is no usable output, in which
 * case the export starts over.
 */
async function goOn(run: JobRun, to: ExportOutput, checkpoint: Checkpoint | null): Promise<Begun | null> {
  const bytes = checkpoint?.fileBytes ?? 0;
  const reader = bytes === 0 ? null : await readKept(run, to, bytes);
  if (reader === null || checkpoint === null || reader.takenBytes !== bytes || reader.last !== checkpoint.at) {
    if (checkpoint !== null) run.forget();
    await to.begin(0);
    return null;
  }
  await to.begin(bytes);
  run.zxidBefore = reader.header?.zxid ?? run.zxidBefore;
  return { last: reader.last, nodes: reader.nodes, bytes, sum: reader.sum };
}

async function readKept(run: JobRun, to: ExportOutput, bytes: number): Promise<ExportReader | null> {
  const reader = new ExportReader(run.deps.tools);
  let left = bytes;
  run.begin('checking', null);
  try {
    for await (const chunk of to.kept()) {
      reader.push(chunk.subarray(0, left));
      left -= Math.min(left, chunk.length);
      run.meter.nodes = reader.nodes;
      run.touch();
      if (left === 0) break;
    }
  } catch (error) {
    if (error instanceof UsageError && error.code === 'BadExport') return null;
    throw error;
  }
  return reader;
}

class ExportWriter {
  readonly #run: JobRun;
  readonly #to: ExportOutput;
  readonly #sum: Sha256;
  /** The number of bytes written, before compression. */
  #bytes: number;
  #unmarked = 0;
  #markedAtMs: number;

  constructor(run: JobRun, to: ExportOutput, sum: Sha256, bytes: number) {
    this.#run = run;
    this.#to = to;
    this.#sum = sum;
    this.#bytes = bytes;
    this.#markedAtMs = run.deps.clock.monotonicMs();
  }

  async begin(from: LiveSide, source: RecordSource): Promise<void> {
    const { options, deps, zxidBefore } = this.#run;
    const { server } = await this.#run.endpoint(from).client();
    const header = headerLine({
      version: FORMAT_VERSION,
      source: from.source.name,
      server: server === null || from.source.asOfMs !== undefined ? null : `${server.host}:${server.port}`,
      root: from.path,
      atMs: from.source.asOfMs ?? deps.clock.wallMs(),
      zxid: zxidBefore,
      options: {
        ephemerals: options.ephemerals,
        acl: options.acl,
        kinds: source.kinds ? 'data-directory' : 'protocol',
      },
    });
    await this.#write(header);
  }

  async nodes(root: string, batches: AsyncIterable<readonly SourceEntry[]>): Promise<void> {
    for await (const batch of batches) {
      // With a rate limit, each znode is written separately. Otherwise lines are combined into larger writes.
      let text = '';
      for (const entry of batch) {
        if (!this.#run.stepAtOnce()) await this.#run.step();
        text += this.#line(entry);
        if (!isLeft(entry)) this.#run.cautions.exported(root, entry);
        if (text.length < 64 * 1024 && this.#run.control.open) continue;
        await this.#write(text);
        text = '';
      }
      await this.#write(text);
      await this.#mark(batch);
    }
  }

  async end(): Promise<void> {
    const { meter, report, zxidAfter } = this.#run;
    const { ephemeral = 0, system = 0, unreadable = 0, vanished = 0 } = report.leftOut;
    const left = { ephemeral, system, unreadable, vanished };
    const { nodes, bytes } = this.#written;
    const trailer = trailerLine({ nodes, bytes, changed: report.changed, left, zxid: zxidAfter }, this.#sum);
    await this.#to.write(encodeUtf8(trailer));
    await this.#to.finish();
    meter.nodesTotal = meter.nodes;
  }

  get #written(): { readonly nodes: number; readonly bytes: number } {
    return { nodes: this.#run.report.counts.create, bytes: this.#run.meter.bytes };
  }

  #line(entry: SourceEntry): string {
    note(this.#run, entry);
    return isLeft(entry) ? '' : nodeLine(entry, this.#run.deps.tools.base64);
  }

  async #write(text: string): Promise<void> {
    if (text === '') return;
    const bytes = encodeUtf8(this.#to.prefersAscii === true ? escapeNonAscii(text) : text);
    this.#sum.update(bytes);
    this.#bytes += bytes.length;
    await this.#to.write(bytes);
  }

  async #mark(batch: readonly SourceEntry[]): Promise<void> {
    const last = batch[batch.length - 1];
    this.#unmarked += batch.length;
    const sinceMs = this.#run.deps.clock.monotonicMs() - this.#markedAtMs;
    const due = (this.#unmarked >= MARK_NODES && sinceMs >= MARK_MS) || sinceMs >= MARK_MS_MAX;
    // Resuming compares the checkpoint with the last znode in the file, so a checkpoint cannot be at a skipped znode.
    if (!due || last === undefined || isLeft(last) || !this.#run.log.keeps) return;
    this.#unmarked = 0;
    this.#markedAtMs = this.#run.deps.clock.monotonicMs();
    await this.#to.checkpoint();
    this.#run.checkpoint(last.path, [], this.#bytes);
  }
}

/** Counts a znode. It also emits a result if the znode is notable or if this is a dry run. */
function note(run: JobRun, entry: SourceEntry): void {
  if (isLeft(entry)) return noteLeft(run, entry);
  const { path, kind } = entry;
  const dataLength = lengthOf(entry);
  const { dryRun } = run.options;
  if (entry.changed) run.report.changed++;
  if (entry.changed || entry.aclMasked || dryRun) {
    const reason = entry.changed ? 'changed' : entry.aclMasked ? 'aclMasked' : null;
    run.report.add({ path, action: 'create', differences: [], reason, message: null, kind, dataLength });
  } else run.report.count('create');
  run.count(path, dataLength);
}

async function takeNote(run: JobRun, entry: SourceEntry): Promise<void> {
  await run.step();
  note(run, entry);
}

const lengthOf = ({ data, stat }: NodeRecord): number => data?.length ?? stat?.dataLength ?? 0;
