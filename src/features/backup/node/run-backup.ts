/** Runs a backup, once or continuously. */

import { resolve } from 'node:path';
import { getErrorText } from '#core/base/keyed-message.ts';
import { onCancel } from '#core/base/signal.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { nodeJsClock as clock } from '#platform/runtime/node-clock.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { backupRunErrors as errors } from '../contract/run-errors.ts';
import { ArchiveAudit } from '../core/archive-audit.ts';
import { createCaptureTarget } from '../core/capture-target.ts';
import type { CopyDeps } from '../core/copy/context.ts';
import { FileCopier, POLL_INTERVAL_MS } from '../core/copy/file-copier.ts';
import { listArchivedFiles, omitDamagedFiles, type Manifest } from '../core/manifest.ts';
import { computeRecoveryOverview } from '../core/recovery-windows.ts';
import { getRetentionCutoffMs, pruneArchive } from '../core/retention.ts';
import type { BackupEvent, BackupRunOptions, BackupRunResult } from '../core/run-options.ts';
import type { RunStatus } from '../core/run-status.ts';
import type { BackupSource, CaptureSource, CaptureTarget } from '../core/source.ts';
import {
  describeNewerDocument,
  findManifest,
  readRunStatus,
  readVerificationRecord,
  STATUS_FILE,
} from './archive-documents.ts';
import { findArchivePathProblem } from './archive-folder.ts';
import { DiskArchiveStore } from './archive-store.ts';
import { startAutomaticVerification } from './automatic-verification.ts';
import { createArchiveEncryption, type ArchiveEncryption } from './encryption.ts';
import { HookRunner } from './hook-runner.ts';
import { SourceFreshness } from './source-freshness.ts';
import { StatusReporter } from './status-reporter.ts';
import { checkArchiveVolume } from './unattended-host.ts';

export interface BackupRunDeps {
  /** The run closes the source. */
  readonly source: BackupSource;
  /** The entry script of the `zooscope` command, which runs the automatic verification. */
  readonly cliEntry: string;
  readonly signal: AbortSignal;
  readonly onEvent: (event: BackupEvent) => void;
}

export type BackupRun = BackupRunOptions & BackupRunDeps;

const PROGRESS_INTERVAL_MS = 250;
const MAX_COPY_RETRY_DELAY_MS = 4_000;
const CAPTURE_RETRY_DELAY_MS = 60_000;

/** A follower retries every other error, because a lost connection or a full disk can end without a restart. */
const isFatal = (error: unknown): boolean =>
  !(error instanceof ZooError) || error.code === 'OtherEnsemble' || error.code === 'DataDirLocked';

/** Returns how long a source without logs must still be left alone. */
function getRemainingPauseMs(source: BackupSource, status: RunStatus | null): number {
  if (!('capture' in source) || status?.lastRequestMs === undefined) return 0;
  return Math.min(source.minIntervalMs, status.lastRequestMs + source.minIntervalMs - Date.now());
}

/** Fails early for a mistyped source, so that it leaves no empty archive behind. */
async function checkBeforeStart({ archive, source, signal, follow }: BackupRun): Promise<void> {
  const pathProblem = await findArchivePathProblem(archive);
  if (pathProblem !== null) throw new UsageError('BadFileName', pathProblem);
  const newerFile = await describeNewerDocument(archive, STATUS_FILE);
  if (newerFile !== null) throw new UsageError('BadDataDirectory', newerFile);
  if ('list' in source && (await findManifest(archive)) === null && (await source.list(signal)).files.length === 0)
    throw new UsageError('BadDataDirectory', errors.noSourceFiles({ source: source.label }));
  const pauseMs = getRemainingPauseMs(source, await readRunStatus(archive));
  if (!follow && pauseMs > 0)
    throw new UsageError('Busy', errors.tooSoon({ source: source.label, seconds: Math.ceil(pauseMs / 1000) }));
}

class BackupSession {
  readonly #freshness: SourceFreshness | undefined;
  #needsFullAudit = false;
  #isSourceDown = false;
  readonly #audit: ArchiveAudit;
  readonly #deps: CopyDeps;
  readonly #pass: () => Promise<boolean>;
  readonly #run: BackupRun;
  readonly #store: DiskArchiveStore;
  readonly #reporter: StatusReporter;
  readonly #hooks: HookRunner | null;
  readonly #totals = { newFiles: 0, newBytes: 0, newGaps: 0, damagedFiles: 0, unreadable: 0, maskedAcls: 0 };
  #progress = { bytes: 0, atMs: -Infinity };
  /** The manifest for which `synced` was last reported. */
  #synced: Manifest | null = null;

  constructor(run: BackupRun, store: DiskArchiveStore, reporter: StatusReporter) {
    this.#run = run;
    this.#store = store;
    this.#reporter = reporter;
    if (store.manifestProblem !== null) this.#totals.damagedFiles++;
    this.#deps = this.#createDeps();
    const { source, snapshotIntervalMs, keepMs } = run;
    if ('capture' in source) {
      this.#audit = new ArchiveAudit(this.#deps);
      this.#pass = () => this.#capture(source, createCaptureTarget(source.label, this.#deps));
    } else {
      // Logs can be removed only up to a snapshot, so a short retention needs more snapshots.
      const copier = new FileCopier(source, this.#deps, Math.min(snapshotIntervalMs, keepMs ?? Infinity));
      this.#audit = copier.audit;
      const freshness = (this.#freshness = new SourceFreshness(source, this.#deps, reporter.status.sourceState));
      this.#pass = () => freshness.observe(() => copier.sync());
    }
    this.#hooks =
      run.hook === null
        ? null
        : new HookRunner({
            command: run.hook,
            archive: run.archive,
            getManifest: () => omitDamagedFiles(store.manifest),
            keepFilesDuring: (work) => store.keepFilesDuring(work),
            hookedSerial: Math.min(reporter.status.hookedSerial, store.manifest.serial),
            retries: run.follow,
            signal: run.signal,
            onResult(hookedSerial, message) {
              reporter.update({ hookedSerial });
              if (reporter.setProblem('hookError', message) && message !== null)
                run.onEvent({ event: 'hookFailed', message });
            },
          });
  }

  onCommit(before: Manifest, after: Manifest): void {
    const known = new Set(listArchivedFiles(before).map(({ path }) => path));
    for (const file of listArchivedFiles(after).filter(({ path }) => !known.has(path))) {
      this.#totals.newFiles++;
      this.#totals.newBytes += file.bytes;
      const kind = 'first' in file ? 'log' : 'zxid' in file ? 'snapshot' : 'export';
      this.#run.onEvent({ event: 'file', kind, path: file.path, bytes: file.bytes });
    }

    // A dropped export lacks the same znodes as the one that it has confirmed.
    const latest = after.exports.at(-1);
    if (latest !== undefined && latest !== before.exports.at(-1)) {
      this.#totals.unreadable = latest.unreadable;
      this.#totals.maskedAcls = latest.maskedAcls ?? 0;
    }
    void this.#hooks?.runPending();
  }

  /** After a failed verification, the next pass checks every file. */
  requestFullAudit(): void {
    this.#needsFullAudit = true;
  }

  /** Repeats passes until a single run is complete, or a follower is stopped. */
  async copy(onSynced: () => void): Promise<void> {
    const { source, follow, signal } = this.#run;
    let delayMs = getRemainingPauseMs(source, this.#reporter.status);
    for (let failures = 0, wasSettled = true; ;) {
      if (delayMs > 0) await cancellableSleep(clock, delayMs, signal);
      const startedMs = clock.monotonicMs();
      try {
        if (this.#needsFullAudit) {
          this.#needsFullAudit = false;
          this.#audit.restart(true);
          await this.#store.repairManifest();
        }
        const isSettled: boolean = await this.#pass().catch(async (error: unknown) => {
          // The retention may be what frees a full disk. A source that is refused or unreachable removes nothing.
          if (error instanceof UsageError && error.code === 'FileFailed') await this.#prune();
          throw error;
        });
        await this.#prune();
        failures = 0;
        if (isSettled) this.#reportSuccess(onSynced);
        if (isSettled && !follow) return;
        const intervalMs = 'capture' in source ? Math.max(source.intervalMs, source.minIntervalMs) : POLL_INTERVAL_MS;
        delayMs = intervalMs - (isSettled || !wasSettled ? clock.monotonicMs() - startedMs : 0);
        wasSettled = isSettled;
      } catch (error) {
        if (!follow || signal.aborted || isFatal(error)) throw error;
        const message = getErrorText(error);
        if (this.#reporter.setProblem('error', message)) this.#run.onEvent({ event: 'error', message });
        this.#synced = null;
        delayMs =
          'capture' in source
            ? Math.max(source.minIntervalMs, Math.min(source.intervalMs, CAPTURE_RETRY_DELAY_MS))
            : Math.min(POLL_INTERVAL_MS * ++failures, MAX_COPY_RETRY_DELAY_MS);
      }
      void this.#hooks?.runPending();
    }
  }

  /** Waits for the hook, which has been stopped if the run was interrupted. */
  async waitForHooks(): Promise<void> {
    await this.#hooks?.runPending();
  }

  getResult(state: BackupRunResult['state']): BackupRunResult {
    return {
      state,
      ...this.#totals,
      sourceState: this.#freshness?.state,
      mayLackData: this.#freshness?.mayLackData === true,
      hookFailed: this.#reporter.status.hookError !== null,
    };
  }

  #createDeps(): CopyDeps {
    const { signal, onEvent } = this.#run;
    return {
      store: this.#store,
      clock,
      gzip: nodeGzip,
      signal,
      emit: (event) => {
        if (event.event === 'gap') this.#totals.newGaps++;
        if (event.event === 'damaged') this.#totals.damagedFiles++;
        onEvent(event);
      },
      onCopied: (file, bytes) => {
        this.#progress.bytes += bytes;
        if (clock.monotonicMs() - this.#progress.atMs < PROGRESS_INTERVAL_MS) return;
        this.#progress.atMs = clock.monotonicMs();
        onEvent({ event: 'progress', file, bytes: this.#progress.bytes });
      },
    };
  }

  /** A request that the server has refused, or never received, does not count towards the rate limit. */
  async #capture(source: CaptureSource, target: CaptureTarget): Promise<true> {
    const previousMs = this.#reporter.status.lastRequestMs;
    const attempt = { hasSnapshot: false };
    const addSnapshot: CaptureTarget['addSnapshot'] = (zxid, chunks) => {
      attempt.hasSnapshot = true;
      return target.addSnapshot(zxid, chunks);
    };
    if (source.minIntervalMs > 0) await this.#reporter.recordRequest(Date.now());
    try {
      await source.capture({ ...target, addSnapshot }, this.#run.signal);
      await this.#audit.run();
      return true;
    } catch (error) {
      if (!attempt.hasSnapshot && error instanceof ZooError && error.retrySafe)
        await this.#reporter.recordRequest(previousMs);
      throw error;
    }
  }

  async #prune(): Promise<void> {
    const { keepMs, onEvent } = this.#run;
    if (keepMs === null) return;
    const removed = await pruneArchive(this.#deps, getRetentionCutoffMs(this.#store.manifest, Date.now(), keepMs));
    if (removed.length === 0) return;
    onEvent({ event: 'pruned', files: removed.length, bytes: removed.reduce((sum, { bytes }) => sum + bytes, 0) });
  }

  #reportSuccess(onSynced: () => void): void {
    const { source, onEvent } = this.#run;
    const { logs, snapshots } = this.#store.manifest;
    const state = this.#freshness?.state;
    this.#reporter.recordSuccess(state, Math.max(logs.at(-1)?.last.timeMs ?? 0, snapshots.at(-1)?.timeMs ?? 0));
    if (state === 'down' && !this.#isSourceDown)
      onEvent({ event: 'sourceDown', message: errors.sourceDown({ source: source.label }) });
    this.#isSourceDown = state === 'down';
    onSynced();
    if (this.#synced === this.#store.manifest) return;
    this.#synced = this.#store.manifest;
    const { windows, provisionalFromZxid } = computeRecoveryOverview(this.#synced);
    this.#run.onEvent({ event: 'synced', latest: windows.at(-1)?.last ?? null, provisionalFromZxid });
  }
}

async function runLocked(
  run: BackupRun,
  encryption: ArchiveEncryption | null,
  stop: () => void,
): Promise<BackupRunResult> {
  const { archive, source, follow, signal, onEvent } = run;
  const subtree = 'capture' in source ? source.subtree : undefined;
  let session: BackupSession | null = null;
  const store = await DiskArchiveStore.open({
    archive,
    source: { kind: source.kind, label: source.label, ...(subtree !== undefined && { subtree }) },
    encryption,
    onStop: stop,
    onCommit: (before, after) => session?.onCommit(before, after),
  });

  const intervalMs = follow && 'capture' in source ? source.intervalMs : null;
  const previous = await readRunStatus(archive);
  const reporter = new StatusReporter(run, intervalMs, previous, (text) => store.writeDocument(STATUS_FILE, text));
  session = new BackupSession(run, store, reporter);

  const verified = (await readVerificationRecord(archive))?.results.at(-1);
  if (verified?.outcome === 'failed' && verified.finishedMs >= (previous?.lastSuccessMs ?? 0))
    session.requestFullAudit();

  const verification = follow
    ? startAutomaticVerification({
        archive,
        cliEntry: run.cliEntry,
        temporaryIdentity: encryption?.temporary?.identity ?? null,
        onResult(result) {
          if (result.outcome === 'failed') session.requestFullAudit();
          onEvent({ event: 'verification', ...result });
        },
        signal,
      })
    : null;

  let state: 'finished' | 'stopped' | 'failed' = 'failed';
  try {
    onEvent({ event: 'started', source: source.label, archive, follow, keepMs: run.keepMs });
    if (store.manifestProblem !== null) onEvent({ event: 'warning', message: store.manifestProblem });
    if (store.hasFilesWithOldKeys) onEvent({ event: 'warning', message: errors.keysChanged({ archive }) });
    // Until the status is `running`, a file that is not listed yet would make the manifest look outdated.
    await reporter.waitUntilWritten();
    await session.copy(() => verification?.request());
    await session.waitForHooks();
    return session.getResult((state = signal.aborted ? 'stopped' : 'finished'));
  } catch (error) {
    if (signal.aborted) return session.getResult((state = 'stopped'));
    reporter.setProblem('error', getErrorText(error));
    // The files that were copied before the failure should still reach the hook.
    if (!follow) await session.waitForHooks();
    throw error;
  } finally {
    stop();
    await verification?.stop();
    await reporter.finish(state);
    await store.close();
  }
}

/**
 * Locks the archive and copies the source into it. A follower returns only when its signal is aborted, or when
 * `askLockHolderToStop` is called for the archive.
 *
 * @throws ZooError if the run cannot start, if a single run fails, or if a follower cannot continue.
 */
export async function runBackup(options: BackupRun): Promise<BackupRunResult> {
  const stopping = new AbortController();
  const stopListening = onCancel(options.signal, () => stopping.abort());
  const run = { ...options, archive: resolve(options.archive), signal: stopping.signal };
  try {
    const encryption = await createArchiveEncryption(run.encryptTo, run.follow);
    await checkArchiveVolume(run);
    await checkBeforeStart(run);
    return await runLocked(run, encryption, () => stopping.abort());
  } finally {
    stopListening();
    await run.source.close();
  }
}
