/** Brings an archive up to date with a server's files. A single run and a follower repeat the same pass. */

import { UsageError } from '#core/model/errors.ts';
import { backupRunErrors as errors } from '../../contract/run-errors.ts';
import { ArchiveAudit } from '../archive-audit.ts';
import { isDamaged, lacksLogs, omitDamagedFiles, type ArchivedLog, type StoredFile } from '../manifest.ts';
import { computeRecoveryOverview } from '../recovery-windows.ts';
import type { FileSource } from '../source.ts';
import {
  getNewestZxid,
  listSource,
  type CopyContext,
  type CopyDeps,
  type ListedFile,
  type SourceState,
} from './context.ts';
import { copyNewTransactions, type LogCopyResult } from './copy-logs.ts';
import { addEmptySnapshotIfNeeded, copySnapshot, copySnapshotAgain, selectSnapshot } from './copy-snapshots.ts';
import { planCompaction, rewriteLogs } from './rewrite-logs.ts';
import { getCachedScan } from './source-snapshots.ts';
import { closeWindow, showsSkippedTransactions } from './withdraw.ts';

export const POLL_INTERVAL_MS = 1_000;

export class FileCopier {
  readonly audit: ArchiveAudit;
  readonly #context: CopyContext;
  readonly #snapshotIntervalMs: number;
  #source: SourceState = { snapshots: [], logs: [], acceptedEpoch: null };
  #logs: LogCopyResult = { isComplete: true, damage: null };
  #logsCopiedAtMs = 0;
  #wantsNewestSnapshot: boolean;
  /** The snapshots that were ahead of the logs in the previous pass. */
  #snapshotsAhead: readonly string[] = [];
  /** The archived logs that cannot be rewritten, and the snapshots of the source that are of no use. */
  readonly #skipped = new Set<string>();

  constructor(source: FileSource, deps: CopyDeps, snapshotIntervalMs: number) {
    this.#context = { ...deps, source, buffers: [], scans: new Map() };
    this.audit = new ArchiveAudit(deps);
    this.#snapshotIntervalMs = snapshotIntervalMs;
    this.#wantsNewestSnapshot = deps.store.manifest.snapshots.length === 0 || deps.store.temporaryRecipient !== null;
  }

  /**
   * Copies everything that is new.
   *
   * @returns False if the source was in the middle of a change, so that another pass should follow after a poll interval.
   * @throws ZooError if the source or the archive fails. The next pass continues where this one stopped.
   */
  async sync(): Promise<boolean> {
    await this.#copyLogs();
    const isSettled = this.#logs.isComplete && (await this.#copySnapshotAhead());

    await this.audit.run(this.#catchUp);
    await this.#repair();
    await addEmptySnapshotIfNeeded(this.#context, this.#source);
    await this.#copySnapshots();
    await this.#rewriteLogs();

    // A repair can make the newest point rely on files that have not been read yet.
    const { manifest } = this.#context.store;
    await this.audit.run();
    if (manifest !== this.#context.store.manifest) return false;

    const { store, source } = this.#context;
    const epoch = this.#source.acceptedEpoch ?? 0;
    if (epoch > store.manifest.highestEpoch) await store.commit({ ...store.manifest, highestEpoch: epoch });

    if (!isSettled) return false;
    if (this.#logs.damage !== null)
      throw new UsageError('LogCorrupt', errors.damagedSourceLog({ ...this.#logs.damage, source: source.label }));
    // A new server looks like one whose dataLogDir was forgotten. A follower recovers when the first log appears.
    if (this.#source.logs.length === 0 || lacksLogs(store.manifest))
      throw new UsageError('BadDataDirectory', errors.noLogs({ source: source.label }));

    const latest = computeRecoveryOverview(store.manifest).windows.at(-1)?.last.zxid;
    const lostZxid = store.manifest.snapshots.findLast(isDamaged)?.zxid ?? 0n;
    if (latest === undefined || latest < lostZxid || latest < (store.manifest.logs.at(-1)?.last.zxid ?? 0n))
      throw new UsageError('SnapshotMissing', errors.noRecoveryPoint({ source: source.label }));
    return true;
  }

  async #copyLogs(): Promise<void> {
    const context = this.#context;
    this.#source = await listSource(context);
    if (this.#source.logs.length + this.#source.snapshots.length === 0) {
      const { snapshots, logs } = context.store.manifest;
      const describe = snapshots.length + logs.length > 0 ? errors.sourceEmptied : errors.noSourceFiles;
      throw new UsageError('BadDataDirectory', describe({ source: context.source.label }));
    }
    this.#logs = await copyNewTransactions(context, this.#source);
    this.#logsCopiedAtMs = context.clock.monotonicMs();
  }

  /** Long work calls this method regularly, so that it does not delay new transactions. */
  readonly #catchUp = async (isRequired = false): Promise<void> => {
    if (isRequired || this.#context.clock.monotonicMs() - this.#logsCopiedAtMs >= POLL_INTERVAL_MS)
      await this.#copyLogs();
  };

  /** Copies damaged files again, as far as the source still has them. */
  async #repair(): Promise<void> {
    const context = this.#context;
    for (;;) {
      const { snapshots, logs } = context.store.manifest;
      const file = [...snapshots, ...logs].findLast((each) => isDamaged(each) && !this.#skipped.has(each.path));
      if (file === undefined) return;
      const isCopied = await ('first' in file
        ? rewriteLogs(context, [file])
        : copySnapshotAgain(context, this.#source, file));
      if (isCopied) context.emit({ event: 'repaired', path: file.path });
      else this.#skipped.add(file.path);
      await this.#catchUp();
    }
  }

  #listUsableSnapshots(): ListedFile[] {
    const { truncated } = this.#context.store.manifest;
    return this.#source.snapshots.filter(
      (file) =>
        !this.#skipped.has(file.name) &&
        typeof getCachedScan(this.#context, file) !== 'string' &&
        (truncated === undefined || file.zxid < truncated.firstZxid || file.zxid > truncated.lastZxid),
    );
  }

  async #copySnapshot(file: ListedFile): Promise<boolean> {
    const context = this.#context;
    if (await copySnapshot(context, this.#source, file, this.#catchUp)) return true;
    const scan = getCachedScan(context, file);
    if (typeof scan === 'object') this.#skipped.add(file.name);
    if (scan === 'damaged')
      context.emit({
        event: 'warning',
        message: errors.damagedSourceSnapshot({ file: file.name, source: context.source.label }),
      });
    return false;
  }

  /**
   * Handles the snapshots that are newer than everything in the logs, as after a SNAP sync.
   *
   * @returns False if it is too early to tell. A server can finish a small snapshot before it has flushed its log.
   */
  async #copySnapshotAhead(): Promise<boolean> {
    const context = this.#context;
    const { cursor, snapshots } = context.store.manifest;
    const newest = getNewestZxid(context.store.manifest);
    const isAhead = ({ zxid }: ListedFile): boolean => zxid > newest && zxid > (cursor?.zxid ?? -1n);
    const ahead = this.#source.snapshots.filter(isAhead);

    const isSettled = cursor === null || ahead.every(({ name }) => this.#snapshotsAhead.includes(name));
    this.#snapshotsAhead = ahead.map(({ name }) => name);
    if (!isSettled) return false;

    const endsWithLog = cursor !== null && (snapshots.at(-1)?.zxid ?? -1n) <= cursor.zxid;
    let hasSkipped = false;
    for (const file of ahead)
      hasSkipped ||=
        newest < 0n || (await showsSkippedTransactions(context, file, endsWithLog ? cursor.zxid : newest, false));
    if (!hasSkipped) return true;

    await closeWindow(context, this.#source, this.#logs.damage === null ? 'snapshotSync' : 'damaged');
    for (const file of this.#listUsableSnapshots().filter(isAhead).reverse()) if (await this.#copySnapshot(file)) break;
    return true;
  }

  #lacksTemporaryKey(file: StoredFile): boolean {
    const { temporaryRecipient } = this.#context.store;
    return temporaryRecipient !== null && file.temporaryRecipient !== temporaryRecipient;
  }

  async #copySnapshots(): Promise<void> {
    const { store } = this.#context;
    const tried = new Set<string>();
    // Snapshots that appear during this loop wait for the next pass, so that the loop ends at any write rate.
    const listed = new Set(this.#source.snapshots.map(({ name }) => name));
    for (;;) {
      const files = this.#listUsableSnapshots().filter(({ name }) => listed.has(name) && !tried.has(name));
      const base = store.manifest.snapshots.at(-1);
      const file =
        selectSnapshot(omitDamagedFiles(store.manifest), files, this.#snapshotIntervalMs, this.#wantsNewestSnapshot) ??
        files.find(({ zxid }) => zxid === base?.zxid && this.#lacksTemporaryKey(base));
      if (file === undefined) break;
      tried.add(file.name);
      await this.#copySnapshot(file);
    }
    const base = store.manifest.snapshots.at(-1);
    this.#wantsNewestSnapshot = base === undefined || this.#lacksTemporaryKey(base);
  }

  /** Merges small logs, and copies again those that the automatic verification needs but cannot decrypt. */
  async #rewriteLogs(): Promise<void> {
    const { store } = this.#context;
    const lastZxid = store.manifest.logs.at(-1)?.last.zxid ?? -1n;
    const canRewrite = (log: ArchivedLog): boolean =>
      log.last.zxid <= lastZxid &&
      !this.#skipped.has(log.path) &&
      this.#source.logs.some(({ name }) => name === log.first.file);
    for (;;) {
      const { logs, snapshots } = store.manifest;
      const baseZxid = snapshots.at(-1)?.zxid ?? lastZxid;
      const unreadable = logs.filter((log) => log.last.zxid >= baseZxid && this.#lacksTemporaryKey(log));
      const group = [...planCompaction(store.manifest), ...unreadable.map((log) => [log])].find((each) =>
        each.every(canRewrite),
      );
      if (group === undefined) return;
      if (!(await rewriteLogs(this.#context, group))) for (const { path } of group) this.#skipped.add(path);
      await this.#catchUp();
    }
  }
}
