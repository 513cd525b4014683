/** Holds the state that all components of a running job share, and emits its progress, results and checkpoints. */

import type { CancelTimer } from '../base/clock.ts';
import { createThrottle, type Throttle } from '../tasks/throttle.ts';
import type { ZooKeeper } from '../client/api.ts';
import { CancelledError, KeeperError } from '../model/errors.ts';
import { ErrorCode } from '../model/error-code.ts';
import { formatId } from '../model/zxid.ts';
import type { JobDeps, JobItem, JobOptions, JobPhase, JobProgress, JobState, LiveSide } from './api.ts';
import { Cautions } from './cautions.ts';
import { Control } from './control.ts';
import { Endpoint, type EndpointSource } from './endpoint.ts';
import { JobLog, zxidOf, type Checkpoint, type Postponed } from './job-log.ts';
import { Meter } from './meter.ts';
import { Report } from './job-report.ts';
import { isLeft, type SourceEntry } from './source.ts';

const PROGRESS_EVERY_MS = 250;

export class JobRun {
  readonly options: JobOptions;
  readonly deps: JobDeps;
  readonly control: Control;
  readonly report: Report;
  readonly cautions = new Cautions();
  readonly meter: Meter;
  readonly log: JobLog;
  readonly #endpoints = new Map<EndpointSource, Endpoint>();
  readonly #throttle: Throttle;
  #tick: CancelTimer = () => undefined;
  #waiting = 0;
  /** Whether this run resumes an interrupted job. */
  resumed = false;
  /** The final state, or null while the job is running. */
  ended: 'done' | 'stopped' | 'cancelled' | null = null;
  phase: JobPhase = 'running';
  zxidBefore: bigint | null = null;
  zxidAfter: bigint | null = null;

  constructor(work: string, options: JobOptions, deps: JobDeps, keeps: boolean) {
    this.options = options;
    this.deps = deps;
    this.control = new Control(deps.clock, options.nodesPerSecondMax, () => this.#tell());
    this.report = new Report(deps.onItems);
    this.meter = new Meter(deps.clock);
    this.log = new JobLog(keeps ? deps.log : null, work);
    this.#throttle = createThrottle(deps.clock, PROGRESS_EVERY_MS, () => this.#tell());
  }

  get state(): JobState {
    if (this.ended !== null) return this.ended;
    if (this.control.paused) return 'paused';
    return this.#waiting > 0 ? 'waiting' : 'running';
  }

  get progress(): JobProgress {
    const { meter } = this;
    const endpoints = [...this.#endpoints.values()];
    const sum = (of: (endpoint: Endpoint) => number): number => endpoints.reduce((total, each) => total + of(each), 0);
    const latencies = endpoints.map(({ pace }) => pace.latencyMs).filter((each) => each !== null);
    return {
      state: this.state,
      phase: this.ended === null ? this.phase : 'finished',
      nodes: meter.nodes,
      nodesTotal: meter.nodesTotal,
      bytes: meter.bytes,
      counts: this.report.counts,
      leftOut: this.report.leftOut,
      nodesPerSecond: meter.nodesPerSecond,
      remainingMs: meter.remainingMs,
      elapsedMs: meter.elapsedMs,
      requests: sum(({ requests }) => requests),
      inFlight: sum(({ pace }) => pace.inFlight),
      latencyMs: latencies.length === 0 ? null : Math.max(...latencies),
      sessionsLost: sum(({ sessionsLost }) => sessionsLost),
      at: meter.at,
    };
  }

  /** Returns the endpoint of a subtree. Subtrees with the same session provider share one endpoint. */
  endpoint(side: LiveSide): Endpoint {
    const known = this.#endpoints.get(side.source);
    if (known !== undefined) return known;
    const endpoint = new Endpoint(side.source, this.deps.clock, this.control.signal, {
      patienceMs: this.deps.patienceMs,
      onWaiting: (waiting) => {
        this.#waiting += waiting ? 1 : -1;
        this.#throttle.request();
      },
    });
    this.#endpoints.set(side.source, endpoint);
    return endpoint;
  }

  /** Connects to a subtree's ensemble. Throws the same errors as `TransferEndpoint.prepare`. */
  prepare(side: LiveSide): Promise<ZooKeeper> {
    return this.endpoint(side).prepare();
  }

  /** Starts a phase and resets the znode count. */
  begin(phase: JobPhase, nodesTotal: number | null, nodes = 0): void {
    this.phase = phase;
    this.meter.begin(nodesTotal, nodes);
    this.#tell();
  }

  /** Returns the number of znodes in a live subtree, or null if the server cannot count them (before 3.6). */
  countOf(side: LiveSide): Promise<number | null> {
    return this.endpoint(side).countAt(side.path);
  }

  /** Counts one processed znode. */
  count(path: string, bytes: number): void {
    this.meter.count(path, bytes);
    this.touch();
  }

  /** Schedules a throttled progress update. */
  touch(): void {
    this.#throttle.request();
  }

  /**
   * A synchronous fast path for `step`, which saves one `await` per znode. If it returns false, the caller must await
   * `step`.
   */
  stepAtOnce(): boolean {
    this.log.throwFailure();
    return this.control.open;
  }

  /**
   * Waits while the job is paused or rate-limited. Rethrows any failure of the job's log.
   *
   * @throws CancelledError if the job is cancelled.
   */
  async step(): Promise<void> {
    if (!this.control.open) await this.control.grant(1);
    this.log.throwFailure();
  }

  /** Starts the timer that emits results and progress periodically. */
  start(): void {
    this.#tick = this.deps.clock.after(PROGRESS_EVERY_MS, () => {
      this.report.flush();
      this.#throttle.request();
      this.start();
    });
  }

  checkpoint(at: string | null, postponed: readonly Postponed[], fileBytes: number | null): void {
    if (!this.log.keeps) return;
    const checkpoint: Checkpoint = {
      ...this.report.state,
      phase: this.phase,
      at,
      nodes: this.meter.nodes,
      bytes: this.meter.bytes,
      zxidBefore: this.zxidBefore === null ? null : formatId(this.zxidBefore),
      postponed,
      fileBytes,
    };
    this.log.checkpoint(checkpoint, this.report.takeLogged());
  }

  /** Restores the state of an interrupted job. */
  restore(checkpoint: Checkpoint, items: readonly JobItem[]): void {
    this.report.restore(checkpoint, items);
    this.phase = checkpoint.phase;
    this.meter.bytes = checkpoint.bytes;
    this.meter.begin(null, checkpoint.nodes);
    this.meter.at = checkpoint.at;
    this.zxidBefore = zxidOf(checkpoint.zxidBefore);
  }

  /** Resets the restored state, because the output of the interrupted job turned out to be unusable. */
  forget(): void {
    this.report.restore({ counts: this.report.none, leftOut: {}, changed: 0 }, []);
    this.meter.bytes = 0;
    this.meter.begin(null);
    this.zxidBefore = null;
  }

  async close(ended: 'done' | 'stopped' | 'cancelled'): Promise<void> {
    this.#tick();
    await Promise.all([...this.#endpoints.values()].map((endpoint) => endpoint.close()));
    this.ended = ended;
    this.report.flush();
    this.#throttle.stop();
    this.#tell();
  }

  #tell(): void {
    this.deps.onProgress(this.progress);
  }
}

/**
 * Passes the entries through, but fails if the root is missing, or is unreadable while `readable` is true.
 *
 * @throws KeeperError NoNode or NoAuth.
 */
export async function* withRoot(
  entries: AsyncIterable<readonly SourceEntry[]>,
  path: string,
  readable: boolean,
): AsyncGenerator<readonly SourceEntry[]> {
  for await (const batch of entries) {
    const first = batch[0];
    if (first !== undefined && first.path === '' && isLeft(first)) {
      if (first.left === 'vanished') throw new KeeperError(ErrorCode.NoNode, path);
      if (first.left === 'unreadable' && readable) throw new KeeperError(ErrorCode.NoAuth, path);
    }
    yield batch;
  }
}

/** Passes the batches through, and requests the next batch while the consumer processes the current one. */
export async function* ahead<T>(batches: AsyncIterable<T>): AsyncGenerator<T> {
  const iterator = batches[Symbol.asyncIterator]();
  let next = iterator.next();
  try {
    for (;;) {
      const { done, value } = await next;
      if (done === true) return;
      next = iterator.next();
      // Avoid an unhandled rejection. The error is thrown when this batch is awaited.
      next.catch(() => undefined);
      yield value;
    }
  } finally {
    await next.catch(() => undefined);
    await iterator.return?.();
  }
}

/** Whether the error was caused by cancelling this job. */
export function isOwnCancel(error: unknown, control: Control): boolean {
  return control.cancelled && error instanceof CancelledError;
}
