/** What the job of an undo shares with its dry run: the checks before the first write, the reports and the result. */

import type { Clock } from '#core/base/clock.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { CancelledError, UsageError, ZooError } from '#core/model/errors.ts';
import { HazardRefusal } from '#core/model/hazard-refusal.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { JobNodeResult, JobProgress, JobResult } from '#core/transfer/api.ts';
import type { JobSessionProvider, TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { ControllableJob, TransferJobRun } from '#core/transfer/run.ts';
import type { OnlyCopy } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import { findOnlyCopy } from './only-copies.ts';
import type { UndoPredictionInput } from './predict-undo.ts';
import { measureRequiredSteps } from './required-steps.ts';
import type { UndoPlan } from './undo-plan.ts';
import type { UndoOutcome } from './undo-rules.ts';
import { createPredictionInput, loadUndo, toUndoJobOptions, type PlannedUndo, type UndoOptions } from './undo-setup.ts';
import { findUnequalTables, formatTablePaths } from './undo-table-versions.ts';

export interface UndoRunRequest extends UndoOptions {
  /** The root of the subtree that the operation changed. The undo reports each znode's path relative to this root. */
  readonly path: string;
  /** See `CopyOptions.keepCounters`. */
  readonly keepCounters?: boolean | undefined;
  readonly source: JobSessionProvider;
  /** Whether the user accepts that only a part of an atomic operation is undone. */
  readonly allowsPartial: boolean;
}

export interface UndoJobDeps {
  readonly clock: Clock;
  readonly tools: TransferPlatformUtils;
  readonly onItems: (items: readonly JobNodeResult[]) => void;
  readonly onProgress: (progress: JobProgress) => void;
  readonly observer?: UndoDetailsListener;
}

/** Receives what the results of a job do not include. */
export interface UndoDetailsListener {
  onPlan(plan: UndoPlan): void;
  /** Receives the outcome of each znode that the operation created. The znode is also reported through `onItems`. */
  onCreatedZnode?(outcome: UndoOutcome): void;
  /** Called before the first write if the target of a move must stay. It may throw to end the job. */
  onOnlyCopy?(onlyCopy: OnlyCopy): void;
  /** Called before the first write, with the `metadata` of the tables whose unequal versions the user has accepted. */
  onUnequalTables?(paths: string): void;
  /** Called before the first write. See `UndoPredictionInput.substitutes`. */
  onSubstitutes?(substitutes: readonly KeyedMessage[]): void;
}

const EMPTY_PARENT = { action: 'create', reason: 'emptyParent', message: null } as const;

export abstract class UndoRun<Request extends UndoRunRequest> extends ControllableJob {
  protected readonly request: Request;
  protected readonly endpoint: TransferEnsembleConnection;
  readonly #observer: UndoDetailsListener | undefined;

  constructor(request: Request, { observer, ...deps }: UndoJobDeps) {
    super(new TransferJobRun('', toUndoJobOptions(request), { ...deps, log: null, before: null }, false));
    this.request = request;
    this.#observer = observer;
    this.endpoint = this.jobRun.endpoint({ kind: 'live', source: request.source, path: request.path });
  }

  /** Runs each step, even after an earlier one has failed. The result has the first failure. */
  protected async runSteps(...steps: (() => Promise<void>)[]): Promise<JobResult> {
    const run = this.jobRun;
    const failures: unknown[] = [];
    run.start();
    for (const step of steps) await step().catch((error: unknown) => failures.push(error));

    const endedEarly = run.control.cancelled ? 'cancelled' : 'stopped';
    const state = failures.length === 0 ? 'done' : endedEarly;
    await run.close(state);
    for (const failure of failures) if (!(failure instanceof ZooError)) throw failure;

    const [failure] = failures;
    return {
      state,
      failure: failure instanceof ZooError && !(failure instanceof CancelledError) ? failure : null,
      // The user starts the undo again instead, and the znodes that are already restored are then reported as unchanged.
      resumable: false,
      progress: this.progress,
      zxidBefore: null,
      zxidAfter: null,
      changed: 0,
      counters: run.counters.summary,
      ...(run.atomicity !== undefined && { atomicity: run.atomicity }),
      ...(run.denials.length > 0 && { denials: run.denials }),
    };
  }

  protected async plan(): Promise<PlannedUndo> {
    const undo = await loadUndo(this.request);
    const { plan, operation } = undo;
    this.#observer?.onPlan(plan);

    const failure = { action: 'fail', reason: 'HistoryDamaged' } as const;
    if (this.request.indexes === null && plan.damaged > 0) {
      const entries = `${plan.damaged} corrupt ${plan.damaged === 1 ? 'entry' : 'entries'}`;
      this.reportZnode(this.request.path, { ...failure, message: `the undo history has ${entries} for this change` });
    }
    if (this.request.indexes === null && operation.archive?.isPartial === true)
      this.reportZnode(this.request.path, { ...failure, message: 'the archive lacks some znodes of this change' });

    this.jobRun.begin('running', plan.count());
    return undo;
  }

  /**
   * Connects, and makes the checks that precede the first write.
   *
   * @throws UsageError TooManyCounterSteps or NotConfirmed, and the errors of `TransferEnsembleConnection.prepare`.
   */
  protected async check(undo: PlannedUndo, restoredSourceId: string | undefined): Promise<UndoPredictionInput> {
    const { endpoint } = this;
    const { signal } = endpoint;
    const { tools } = this.jobRun.deps;
    const client = await endpoint.prepare();

    if (this.request.keepCounters === undefined && client.capabilities.cversionCountsChildren)
      (await measureRequiredSteps(undo, (read) => endpoint.read(read), signal)).assertWithinLimit();

    const check = { tools, restoredSourceId, signal };
    const onlyCopy = undo.copies && (await endpoint.read((bulk) => findOnlyCopy(undo, check, bulk)));
    if (onlyCopy !== null) this.#observer?.onOnlyCopy?.(onlyCopy);

    const { identities } = this.request.source;
    const session = {
      tools,
      identities,
      hazards: this.jobRun.hazards,
      readIdentities: () => endpoint.readIdentities(),
    };
    const input = await createPredictionInput(undo, session, onlyCopy !== null);
    this.#observer?.onSubstitutes?.(input.substitutes);
    await this.#checkTables(undo, input);
    return input;
  }

  async #checkTables(undo: PlannedUndo, input: UndoPredictionInput): Promise<void> {
    const { endpoint } = this;
    if (undo.plan.summary.tableEntries.size === 0 || input.hasOnlyCopies) return;

    const paths = await endpoint.read((bulk) => findUnequalTables(undo, input, bulk, endpoint.signal));
    if (paths.length === 0) return;

    try {
      for (const path of paths) input.hazards.raise('unequalTableVersions', path);
    } catch (error) {
      if (!(error instanceof HazardRefusal)) throw error;
      // The gate's text is about an overwrite, and its advice does not apply to an undo.
      throw new UsageError(error.code, jobMessages.undoTableVersions({ paths: formatTablePaths(paths) }));
    }
    this.#observer?.onUnequalTables?.(formatTablePaths(paths));
  }

  protected reportEntry({ path, action, kind, data }: JournalEntry, { denied, ...outcome }: UndoOutcome): void {
    if (denied !== undefined) this.jobRun.noteDenial(this.endpoint, denied);

    const relative = this.#toReportedPath(path);
    const dataLength = data?.length ?? 0;
    const changed = action === 'setAcl' ? 'acl' : 'data';
    const differences = outcome.action === 'change' ? ([changed] as const) : [];
    this.jobRun.report.add({ path: relative, differences, kind, dataLength, ...outcome });
    if (action === 'create') this.#observer?.onCreatedZnode?.(outcome);
    this.jobRun.count(relative, dataLength);
  }

  protected reportCreatedParent(path: string): void {
    this.reportZnode(path, EMPTY_PARENT);
  }

  /** Reports an outcome that belongs to no entry. */
  protected reportZnode(path: string, outcome: Pick<UndoOutcome, 'action' | 'reason' | 'message'>): void {
    const item = { path: this.#toReportedPath(path), differences: [], kind: 'persistent', dataLength: 0 } as const;
    this.jobRun.report.add({ ...item, ...outcome });
  }

  #toReportedPath(path: string): string {
    const { path: top } = this.request;
    return isInSubtree(path, top) ? toRelativePath(top, path) : path;
  }
}
