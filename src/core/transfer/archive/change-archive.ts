/**
 * Writes the archive of an import, a copy, a move or a recursive delete. It receives the same before-images as the undo
 * history. Each batch is on disk, and its end is in the job's log, before the job sends the writes of that batch.
 */

import { invariant } from '../../base/invariant.ts';
import type { Stat } from '../../model/stat.ts';
import type { JobSpec, UndoBeforeImageStore, ZnodeBeforeImage } from '../api.ts';
import { createLostArchiveError, DeletionArchive } from '../cleanup/deletion-archive.ts';
import { MOVE_ARCHIVE_SUBTREES, type ArchiveTarget } from '../format/layout.ts';
import type { ExportOutput } from '../ports.ts';
import type { ArchivedWrite, NodeRecord } from '../record.ts';
import { toRelativePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';
import { createImpliedParentRecord } from '../third-party/node-sorter.ts';
import { readArchiveTarget } from './archive-target.ts';

const MAX_PATHS_PER_SUMMARY = 1_000;

type ArchivedJobSpec = Extract<JobSpec, { kind: 'write' | 'move' | 'delete' }>;

export class ChangeArchive implements UndoBeforeImageStore {
  readonly isArchive = true;
  readonly #spec: ArchivedJobSpec;
  readonly #output: ExportOutput;
  #opened: { readonly run: TransferJobRun; readonly file: DeletionArchive } | null = null;
  /** Planning and retries save concurrently. After a failed write, every later one fails too. */
  #queue: Promise<void> = Promise.resolve();
  /** The size of the file when this run began. */
  #runId = 0;
  /**
   * The absolute paths of the saved creates and data updates that were not made. A run that is killed writes no summary,
   * so its restore can revert another client's identical write.
   */
  readonly #unwritten = new Set<string>();
  /**
   * The archive's paths of the deletes and ACL updates that the job has discarded. A missing confirmation proves nothing
   * for these, because a resumed job makes the postponed ones without saving them again.
   */
  readonly #unapplied = new Set<string>();
  #created: { first: Stat; last: Stat } | 'unknown' | null = null;

  private constructor(spec: ArchivedJobSpec, output: ExportOutput) {
    this.#spec = spec;
    this.#output = output;
  }

  /** Returns null if the job has no archive, or writes its own as a filtered deletion does. */
  static create(spec: JobSpec): ChangeArchive | null {
    if (spec.kind !== 'write' && spec.kind !== 'move' && spec.kind !== 'delete') return null;
    return spec.archive === undefined ? null : new ChangeArchive(spec, spec.archive);
  }

  /**
   * Starts or continues the file, runs the job, and completes the file if the job reaches its end.
   *
   * @throws UsageError FileFailed if the file cannot be written, or if that of the interrupted run is lost.
   */
  async record(run: TransferJobRun, runJob: () => Promise<void>): Promise<void> {
    const spec = this.#spec;
    // A job refuses to delete or move the root before it connects, which the archive would do first.
    const removesRoot = spec.kind !== 'write' && (spec.kind === 'move' ? spec.from : spec.at).path === '/';
    if (run.options.dryRun || removesRoot) return runJob();

    const { bytes, isComplete } = run.log.archive;
    const at = spec.kind === 'delete' ? spec.at : spec.to;
    const targets = bytes === 0 ? await this.#readTargets(run) : [];
    this.#runId = bytes;
    const file = await DeletionArchive.open(run, at, this.#output, bytes, { changes: spec.kind, targets });
    // The file has no temporary name any more if the interrupted run had already completed it.
    if (file === null && isComplete) return;
    if (file === null) throw createLostArchiveError(this.#output);

    this.#opened = { run, file };

    try {
      if (!isComplete)
        await runJob().catch(async (error: unknown) => {
          const summaries = this.#summarize();
          if (summaries.length > 0) await this.#append(() => summaries).catch(() => undefined);
          throw error;
        });
      await file.write(this.#summarize());
      await run.log.recordArchive({ bytes: file.fileBytes, isComplete: true });
      await file.finish();
    } finally {
      await this.#queue.catch(() => undefined);
      await file.close();
    }
  }

  save(images: readonly ZnodeBeforeImage[]): Promise<void> {
    for (const image of images) {
      if (image.action === 'create' || image.action === 'setData') this.#unwritten.add(image.path);
      else if (this.#unapplied.size > 0) this.#unapplied.delete(this.#toArchivePath(image));
    }
    return this.#append(() => this.#toRecords(images));
  }

  discard(path: string, action: ZnodeBeforeImage['action']): void {
    if (action === 'delete' || action === 'setAcl') this.#unapplied.add(this.#toArchivePath({ path, action }));
  }

  /** Records an ancestor of the target that the job has created. */
  saveParent({ czxid }: Stat): Promise<void> {
    const write = { action: 'summary', run: this.#runId, parent: `${czxid}` } as const;
    return this.#append(() => [{ ...createImpliedParentRecord(''), write }]);
  }

  confirm(path: string, created?: Stat | null): void {
    this.#unwritten.delete(path);
    if (created === null) this.#created = 'unknown';
    if (!created || this.#created === 'unknown') return;
    this.#created ??= { first: created, last: created };
    if (created.czxid < this.#created.first.czxid) this.#created.first = created;
    if (created.czxid > this.#created.last.czxid) this.#created.last = created;
  }

  async #readTargets(run: TransferJobRun): Promise<ArchiveTarget[]> {
    const spec = this.#spec;
    if (spec.kind !== 'move') return [await readArchiveTarget(run, spec.kind === 'delete' ? spec.at : spec.to, '')];
    const { from, to } = MOVE_ARCHIVE_SUBTREES;
    return [await readArchiveTarget(run, spec.to, to), await readArchiveTarget(run, spec.from, from)];
  }

  #summarize(): NodeRecord[] {
    const parts: Pick<ArchivedWrite, 'created' | 'unwritten' | 'unapplied'>[] = [];
    if (this.#created !== null && this.#created !== 'unknown') {
      const { first, last } = this.#created;
      parts.push({ created: { firstZxid: `${first.czxid}`, lastZxid: `${last.czxid}`, firstTime: `${first.ctime}` } });
    }
    const paths = [...this.#unwritten].map((path) => this.#toArchivePath({ path, action: 'create' }));
    while (paths.length > 0) parts.push({ unwritten: paths.splice(0, MAX_PATHS_PER_SUMMARY) });
    const unapplied = [...this.#unapplied];
    while (unapplied.length > 0) parts.push({ unapplied: unapplied.splice(0, MAX_PATHS_PER_SUMMARY) });
    const root = createImpliedParentRecord('');
    return parts.map((part) => ({ ...root, write: { action: 'summary', run: this.#runId, ...part } }));
  }

  #append(createRecords: () => readonly NodeRecord[]): Promise<void> {
    invariant(this.#opened !== null, 'the archive is not open');
    const { run, file } = this.#opened;
    this.#queue = this.#queue.then(async () => {
      const records = createRecords();
      if (records.length === 0) return;
      await file.write(records);
      await run.log.recordArchive({ bytes: file.fileBytes, isComplete: false });
    });
    return this.#queue;
  }

  #toRecords(images: readonly ZnodeBeforeImage[]): NodeRecord[] {
    const records = new Map<string, NodeRecord>();
    for (const image of images) {
      const { data, acl, aclMasked, kind, ttlMs } = image;
      const path = this.#toArchivePath(image);
      const stat = image.action === 'create' ? null : image.stat;
      // The data and the ACL of one znode have an image each, but share a line.
      const write = { ...records.get(path)?.write, ...toArchivedWrite(image), run: this.#runId };
      const record = { path, data, acl, aclMasked, kind, ttlMs, stat, changed: false, write };
      records.set(path, record);
    }
    return [...records.values()];
  }

  #toArchivePath({ path, action }: Pick<ZnodeBeforeImage, 'path' | 'action'>): string {
    const spec = this.#spec;
    if (spec.kind !== 'move') return toRelativePath((spec.kind === 'delete' ? spec.at : spec.to).path, path);
    // A move deletes only in its source, and writes only in its target.
    const side = action === 'delete' ? 'from' : 'to';
    const relative = toRelativePath(spec[side].path, path);
    return `${MOVE_ARCHIVE_SUBTREES[side]}${relative === '' ? '' : '/'}${relative}`;
  }
}

function toArchivedWrite({ action, after, again }: ZnodeBeforeImage): ArchivedWrite {
  const hash = after ?? undefined;
  if (action === 'setAcl') return { action: 'update', aclHash: hash, retry: again };
  return { action: action === 'setData' ? 'update' : action, dataHash: hash, retry: again };
}
