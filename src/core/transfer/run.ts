/** Holds the state that all components of a running job share, and emits its progress, results and checkpoints. */

import type { CancelTimerFn } from '../base/clock.ts';
import { createThrottle, type Throttle } from '../tasks/throttle.ts';
import type { ZooKeeper } from '../client/api.ts';
import type { Feature } from '../model/capabilities.ts';
import type { Atomicity } from '../model/atomicity.ts';
import { CancelledError, KeeperError } from '../model/errors.ts';
import { ErrorCode } from '../model/error-code.ts';
import type { ExportConsistency } from '../model/export-consistency.ts';
import type { JobWarning } from '../model/job-warnings.ts';
import { formatHexId } from '../model/zxid.ts';
import type { FilterPreviewCollector } from '../filter/preview.ts';
import type {
  TransferJobDeps,
  JobHandle,
  JobNodeResult,
  JobResult,
  JobOptions,
  JobPhase,
  JobProgress,
  JobState,
  LiveSubtreeRef,
} from './api.ts';
import { TransferWarningCollector } from './notices.ts';
import { CounterTally } from './counters/counter-tally.ts';
import { JobController } from './control.ts';
import { TransferEnsembleConnection, type JobSessionProvider } from './endpoint.ts';
import { JobExclusions } from './exclusions.ts';
import { HazardGate } from './hazard-gate.ts';
import { JobResumeLog, parseCheckpointZxid, type JobCheckpoint, type DeferredNodeAction } from './job-log.ts';
import { JobProgressMeter } from './meter.ts';
import { JobResultCollector } from './job-report.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from './source.ts';
import { addUnknownWrite, type UnknownWrite, type UnknownWrites } from './unknown-writes.ts';
import { DeniedWrites, explainDenials, type DeniedWrite } from '../client/explain-denial.ts';
import type { KeyedMessage } from '../base/keyed-message.ts';

const PROGRESS_INTERVAL_MS = 250;

export class TransferJobRun {
  readonly options: JobOptions;
  readonly deps: TransferJobDeps;
  readonly control: JobController;
  readonly report: JobResultCollector;
  readonly cautions = new TransferWarningCollector();
  readonly meter: JobProgressMeter;
  readonly log: JobResumeLog;
  readonly exclusions: JobExclusions;
  readonly hazards: HazardGate;
  readonly #endpoints = new Map<JobSessionProvider, TransferEnsembleConnection>();
  /** The real job, if this run is its plan. */
  readonly #parent: TransferJobRun | undefined;
  #isRateLimited = true;
  readonly #throttle: Throttle;
  #tick: CancelTimerFn = () => undefined;
  #waiting = 0;
  /** Whether this run resumes an interrupted job. */
  resumed = false;
  /** The final state, or null while the job is running. */
  ended: 'done' | 'stopped' | 'cancelled' | null = null;
  phase: JobPhase = 'running';
  counters = new CounterTally();
  /** Set in the dry run of a filtered deletion. */
  filterPreview: FilterPreviewCollector | null = null;
  zxidBefore: bigint | null = null;
  zxidAfter: bigint | null = null;
  consistency: ExportConsistency | null = null;
  /** See `JobResult.mayMixStates`. */
  mayMixStates = false;
  lacksTransactions = false;
  targetNodes: number | undefined;
  atomicity: Atomicity | undefined;
  unknownWrites: UnknownWrites | undefined;
  /** See `JobResult.largeValueBytes`. */
  largeValueBytes = 0;
  readonly createdParents: string[] = [];
  readonly deletedParents: string[] = [];
  /** Why the first denied writes were denied. It is set when the run closes. */
  readonly denials: KeyedMessage[] = [];
  readonly #denied = new Map<TransferEnsembleConnection, DeniedWrites>();

  constructor(
    fingerprint: string,
    options: JobOptions,
    deps: TransferJobDeps,
    usesLog: boolean,
    parent?: TransferJobRun,
  ) {
    this.#parent = parent;
    this.options = options;
    this.deps = deps;
    this.exclusions = parent?.exclusions ?? new JobExclusions(options.exclude);
    this.hazards = new HazardGate(options, deps, parent?.hazards);
    this.control =
      parent?.control ?? new JobController(deps.clock, options.nodesPerSecondMax, () => this.#emitProgress());
    this.report = new JobResultCollector(deps.onItems);
    this.meter = new JobProgressMeter(deps.clock);
    this.log = new JobResumeLog(usesLog ? deps.log : null, fingerprint);
    this.#throttle = createThrottle(deps.clock, PROGRESS_INTERVAL_MS, () => this.#emitProgress());
  }

  /** Returns a dry run on this job's sessions. It has its own results, and needs no closing. */
  createDryRun(onItems: TransferJobDeps['onItems'], isRateLimited: boolean): TransferJobRun {
    const run = new TransferJobRun('', { ...this.options, dryRun: true }, { ...this.deps, onItems }, false, this);
    run.#isRateLimited = isRateLimited;
    return run;
  }

  /** The warnings of a run that has seen all znodes. */
  get warnings(): JobWarning[] {
    const paths = [...this.exclusions.unmatched.keys()];
    const { warnings } = this.report;
    return paths.length === 0 ? warnings : [...warnings, { kind: 'unmatchedExclusion', count: paths.length, paths }];
  }

  /** See `JobResumeLog.startZxid`. A plan has no log, and takes it from its job. */
  get startZxid(): bigint | null | undefined {
    return (this.#parent ?? this).log.startZxid;
  }

  get state(): JobState {
    if (this.ended !== null) return this.ended;
    if (this.control.paused) return 'paused';
    return this.#waiting > 0 ? 'waiting' : 'running';
  }

  get progress(): JobProgress {
    const { meter } = this;
    const endpoints = [...this.#endpoints.values()];
    const sum = (of: (endpoint: TransferEnsembleConnection) => number): number =>
      endpoints.reduce((total, each) => total + of(each), 0);
    const latencies = endpoints.map(({ scheduler }) => scheduler.latencyMs).filter((each) => each !== null);
    // The total is the size of the source, so a job that deletes extra znodes can pass it.
    const isTotalKnown = meter.nodes <= (meter.nodesTotal ?? 0) || this.ended !== null;
    return {
      state: this.state,
      phase: this.ended === null ? this.phase : 'finished',
      nodes: meter.nodes,
      nodesTotal: isTotalKnown ? meter.nodesTotal : null,
      bytes: meter.bytes,
      counts: this.report.counts,
      leftOut: this.report.leftOut,
      nodesPerSecond: meter.nodesPerSecond,
      remainingMs: isTotalKnown ? meter.remainingMs : null,
      elapsedMs: meter.elapsedMs,
      requests: sum(({ requests }) => requests),
      inFlight: sum(({ scheduler }) => scheduler.inFlight),
      latencyMs: latencies.length === 0 ? null : Math.max(...latencies),
      sessionsLost: sum(({ sessionsLost }) => sessionsLost),
      at: meter.at,
    };
  }

  /** Returns the endpoint of a subtree. Subtrees with the same session provider share one endpoint. */
  endpoint(subtree: LiveSubtreeRef): TransferEnsembleConnection {
    const known = this.#parent?.endpoint(subtree) ?? this.#endpoints.get(subtree.source);
    if (known !== undefined) return known;
    const endpoint = new TransferEnsembleConnection(subtree.source, this.deps.clock, this.control.signal, {
      patienceMs: this.deps.patienceMs,
      onReadOnlyServer: () => this.report.warn('readOnlyServer', subtree.path),
      onWaiting: (waiting) => {
        this.#waiting += waiting ? 1 : -1;
        this.#throttle.request();
      },
    });
    endpoint.control = this.control;
    this.#endpoints.set(subtree.source, endpoint);
    return endpoint;
  }

  /** Connects to a subtree's ensemble. Throws the same errors as `TransferEnsembleConnection.prepare`. */
  prepare(subtree: LiveSubtreeRef, expected?: Feature): Promise<ZooKeeper> {
    return this.endpoint(subtree).prepare(expected);
  }

  /** Starts a phase and resets the znode count. */
  begin(phase: JobPhase, nodesTotal: number | null, nodes = 0): void {
    this.phase = phase;
    this.meter.begin(nodesTotal, nodes);
    this.#emitProgress();
  }

  /** Returns the number of znodes in a live subtree, or null if the server cannot count them (before 3.6). */
  countSubtree(subtree: LiveSubtreeRef): Promise<number | null> {
    return this.endpoint(subtree).countSubtree(subtree.path);
  }

  /** Counts one processed znode. */
  count(path: string, bytes: number): void {
    if (this.#parent !== undefined) return this.#parent.count(path, 0);
    this.meter.count(path, bytes);
    this.scheduleProgress();
  }

  /** Records a write that has finally failed with NoAuth, or that would in a dry run. */
  noteDenial(endpoint: TransferEnsembleConnection, write: DeniedWrite): void {
    if (!this.#denied.has(endpoint)) this.#denied.set(endpoint, new DeniedWrites());
    this.#denied.get(endpoint)?.add(write);
  }

  noteUnknownWrite(write: UnknownWrite): void {
    this.unknownWrites = addUnknownWrite(this.unknownWrites, write);
  }

  /** Lets a job that its plan has ended explain the writes that the plan found forbidden. */
  adoptDenials(plan: TransferJobRun): void {
    for (const [endpoint, denied] of plan.#denied) this.#denied.set(endpoint, denied);
  }

  async #explainDenials(): Promise<void> {
    for (const [endpoint, denied] of this.#denied) {
      const { ready: client, clock, signal, source } = endpoint;
      if (client === null) continue;
      const session = { client, clock, signal, identities: { own: source.identities, reported: null } };
      const denials = await endpoint.sendImmediately(() => explainDenials(session, denied.all));
      this.denials.push(...denials.map(({ text }) => text));
    }
  }

  /** Schedules a throttled progress update. */
  scheduleProgress(): void {
    this.#throttle.request();
  }

  /**
   * Returns whether the job can process the next znode without waiting. If the result is false, the caller must await
   * `step`. This synchronous check saves one `await` per znode.
   */
  canStepImmediately(): boolean {
    this.log.throwFailure();
    return this.#isRateLimited ? this.control.isUnthrottled : !this.control.cancelled;
  }

  /**
   * Waits while the job is paused or rate-limited. Rethrows any failure of the job's log.
   *
   * @throws CancelledError if the job is cancelled.
   */
  async step(): Promise<void> {
    if (!this.control.isUnthrottled) await this.control.acquire(1);
    this.log.throwFailure();
  }

  /** Starts the timer that emits results and progress periodically. */
  start(): void {
    this.#tick = this.deps.clock.after(PROGRESS_INTERVAL_MS, () => {
      this.report.flush();
      this.#throttle.request();
      this.start();
    });
  }

  checkpoint(
    at: string | null,
    postponed: readonly DeferredNodeAction[],
    fileBytes: number | null,
    fields: Partial<Pick<JobCheckpoint, 'nodes' | 'deletion'>> = {},
  ): void {
    if (!this.log.isEnabled) return;
    const checkpoint: JobCheckpoint = {
      ...this.report.state,
      phase: this.phase,
      at,
      nodes: this.meter.nodes,
      bytes: this.meter.bytes,
      zxidBefore: this.zxidBefore === null ? null : formatHexId(this.zxidBefore),
      postponed,
      fileBytes,
      counters: this.counters.summary,
      ...fields,
    };
    this.log.checkpoint(checkpoint, this.report.takeItemsToLog());
  }

  /** Restores the state of an interrupted job. */
  restore(checkpoint: JobCheckpoint, items: readonly JobNodeResult[]): void {
    this.report.restore(checkpoint, items);
    this.phase = checkpoint.phase;
    this.counters = new CounterTally(checkpoint.counters);
    this.meter.bytes = checkpoint.bytes;
    this.meter.begin(null, checkpoint.nodes);
    this.meter.at = checkpoint.at;
    this.zxidBefore = parseCheckpointZxid(checkpoint.zxidBefore);
  }

  /** Resets the restored state, because the output of the interrupted job turned out to be unusable. */
  discardResumeState(): void {
    this.report.restore({ counts: this.report.emptyCounts, leftOut: {}, changed: 0 }, []);
    this.meter.bytes = 0;
    this.meter.begin(null);
    this.zxidBefore = null;
  }

  async close(ended: 'done' | 'stopped' | 'cancelled'): Promise<void> {
    this.#tick();
    if (this.#denied.size > 0) await this.#explainDenials();
    await Promise.all([...this.#endpoints.values()].map((endpoint) => endpoint.close()));
    this.ended = ended;
    this.report.flush();
    this.#throttle.stop();
    this.#emitProgress();
  }

  #emitProgress(): void {
    this.deps.onProgress((this.#parent ?? this).progress);
  }
}

/** Gives a job the progress and the controls of its run. */
export abstract class ControllableJob implements JobHandle {
  protected readonly jobRun: TransferJobRun;

  constructor(jobRun: TransferJobRun) {
    this.jobRun = jobRun;
  }

  abstract run(): Promise<JobResult>;

  get progress(): JobProgress {
    return this.jobRun.progress;
  }

  pause(): void {
    this.jobRun.control.pause();
  }

  resume(): void {
    this.jobRun.control.resume();
  }

  cancel(): void {
    this.jobRun.control.cancel();
  }

  setNodesPerSecondMax(limit: number | null): void {
    this.jobRun.control.setNodesPerSecondMax(limit);
  }
}

/**
 * Yields the entries unchanged, but throws if the root of the subtree cannot be used.
 *
 * @param readable Whether the root must be readable, in addition to existing.
 * @throws KeeperError NoNode if the root is missing, or NoAuth if `readable` is true and the root is unreadable.
 */
export async function* throwIfSubtreeRootMissing(
  entries: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  path: string,
  readable: boolean,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  for await (const batch of entries) {
    const first = batch[0];
    if (first !== undefined && first.path === '' && isSkippedEntry(first)) {
      if (first.left === 'vanished') throw new KeeperError(ErrorCode.NoNode, path);
      if (first.left === 'unreadable' && readable) throw new KeeperError(ErrorCode.NoAuth, path);
    }
    yield batch;
  }
}

/** Passes the batches through, and requests the next batch while the consumer processes the current one. */
export async function* prefetchBatches<T>(batches: AsyncIterable<T>): AsyncGenerator<T> {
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
export function isJobCancellation(error: unknown, control: JobController): boolean {
  return control.cancelled && error instanceof CancelledError;
}
