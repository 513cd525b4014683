/** Keeps status.json up to date while a run lasts. */

import { hostname } from 'node:os';
import { toEnglish, toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import type { BackupRunOptions } from '../core/run-options.ts';
import { HEARTBEAT_INTERVAL_MS, type BackupProblem, type RunStatus } from '../core/run-status.ts';

export class StatusReporter {
  #status: RunStatus;
  readonly #write: (text: string) => Promise<void>;
  readonly #timer: NodeJS.Timeout;
  #writing = Promise.resolve();
  #isQueued = false;
  /** The problems of an earlier run stay in the status, but this run has not reported them yet. */
  readonly #reported = { error: '', hookError: '' };

  constructor(
    run: BackupRunOptions,
    intervalMs: number | null,
    previous: RunStatus | null,
    write: (text: string) => Promise<void>,
  ) {
    const now = Date.now();
    this.#write = write;
    this.#status = {
      version: 1,
      follow: run.follow,
      state: 'running',
      host: hostname(),
      pid: process.pid,
      startedMs: now,
      heartbeatMs: now,
      lastSuccessMs: previous?.lastSuccessMs ?? null,
      sourceState: previous?.sourceState,
      lastRequestMs: previous?.lastRequestMs,
      intervalMs,
      snapshotIntervalMs: run.snapshotIntervalMs,
      keepMs: run.keepMs,
      error: previous?.error ?? null,
      hookError: run.hook === null ? null : (previous?.hookError ?? null),
      hookedSerial: previous?.hookedSerial ?? 0,
    };
    this.#timer = setInterval(() => this.#flush(), HEARTBEAT_INTERVAL_MS);
    this.#flush();
  }

  get status(): RunStatus {
    return this.#status;
  }

  /** Resolves when the status has been written, or its write has failed. */
  waitUntilWritten(): Promise<void> {
    return this.#writing;
  }

  /** The change is written with the next heartbeat. */
  update(change: Partial<RunStatus>): void {
    this.#status = { ...this.#status, ...change };
  }

  /** Writes the time immediately, so that the rate limit also holds if the run is killed. */
  async recordRequest(lastRequestMs: number | undefined): Promise<void> {
    this.update({ lastRequestMs });
    this.#flush();
    await this.#writing;
  }

  /** @param newestMs The time of the newest recovery point. A server that is down was still serving then. */
  recordSuccess(sourceState: RunStatus['sourceState'], newestMs: number): void {
    const before = this.#status;
    const previousMs = before.lastSuccessMs ?? 0;
    const lastSuccessMs = Math.min(Date.now(), sourceState === 'down' ? Math.max(previousMs, newestMs) : Infinity);
    this.update({ lastSuccessMs, sourceState });
    this.setProblem('error', null);
    const isFirst = previousMs < before.startedMs && lastSuccessMs > previousMs;
    if (isFirst || sourceState !== before.sourceState) this.#flush();
  }

  /** @returns Whether the message differs from the previous one of this run. */
  setProblem(field: 'error' | 'hookError', message: MessageText | null): boolean {
    const before = this.#status[field];
    const problem: BackupProblem | null =
      message === null ? null : { ...toTextFields('message', message), sinceMs: before?.sinceMs ?? Date.now() };
    this.update({ [field]: problem });
    if (before?.message !== problem?.message) this.#flush();
    const text = toEnglish(message ?? '');
    const isNew = text !== this.#reported[field];
    this.#reported[field] = text;
    return isNew;
  }

  async finish(state: RunStatus['state']): Promise<void> {
    clearInterval(this.#timer);
    this.update({ state });
    this.#flush();
    await this.#writing;
  }

  /**
   * A failure is ignored: it does not harm the archive, and readers notice the missing heartbeat. If the run is then
   * killed while it stores a file, that file is reported as newer than the manifest, but no recovery point is lost.
   */
  #flush(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#writing = this.#writing.then(() => {
      this.#isQueued = false;
      return this.#write(`${JSON.stringify({ ...this.#status, heartbeatMs: Date.now() })}\n`).catch(() => undefined);
    });
  }
}
