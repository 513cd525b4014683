/**
 * Runs background jobs, such as exports, and reports their state to all windows. A job continues if its window closes.
 * It saves data for undo before overwriting it, and can be resumed after an app restart.
 */

import { addCustomFormatGuard } from '../../values/service/format-guard.ts';
import { loadFormatsAndRunner } from '../../values/service/load-formats.ts';
import { InvariantError } from '#core/base/invariant.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import { onCancel } from '#core/base/signal.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import type {
  AnyTransferJobSpec,
  JobItemOrder,
  ReviewableJobSpec,
  JobConsent,
  TransferAction,
  TransferZnodeResult,
  TransferJob,
  TransferJobSpec,
} from '../contract/jobs.ts';
import type { ReviewSelection } from '../contract/review.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { UndoJournal } from '../../history/service/journal.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import { toFailure } from '../../shared/service/failure.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import type { Task, TaskGroup, TaskManager } from '../../shared/service/shell/tasks.ts';
import type { CreateDryRunFn } from './review-plans.ts';
import type { JobFactory, JobHandle, JobResult, JobNodeResult, JobProgress } from '#core/transfer/api.ts';
import {
  createJobStartInfo,
  bindJobConnections,
  reopenJobConnections,
  createJobWriteCheck,
} from './job-connections.ts';
import { DeferredSettings } from './deferred-settings.ts';
import { createEventFeedEntriesForJob, describeJob } from './job-feed.ts';
import { TransferJobItemList } from './job-items.ts';
import { listJournalOperations, listUndoneJobIds, mayEndByUndo } from './job-journal.ts';
import { createJobRecord, withJobResult, withJobProgress, withoutResume, type InitialJobFields } from './job-record.ts';
import { isPersisted, JobStore, MAX_STORED_PROBLEM_ITEMS } from './job-store.ts';
import { OpenPlans } from './open-plans.ts';
import type { JobSessionDeps } from '../../connections/service/job-sessions.ts';
import {
  createLocalDeletionCheck,
  toTransferEngineJobSpec,
  toJobOptions,
  toStoredWork,
  type JobSpecConversionDeps,
  type ReviewInput,
} from './job-work.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';
import type { JournaledJob } from '../../writes/service/journaled-job.ts';

/** The maximum number of concurrent jobs. Each job has up to two sessions and adds load to the servers. */
export const MAX_RUNNING_JOBS = 4;
/** The maximum number of finished jobs in the job list. Previews are limited separately and not saved to disk. */
const MAX_FINISHED_JOBS = 100;
const MAX_PREVIEWS = 16;
const MAX_COMPARISONS = 8;

const JOB_TASKS: TaskGroup = {
  limit: {
    max: MAX_RUNNING_JOBS,
    createError: () =>
      new UsageError('TooManyJobs', jobMessages.tooManyJobs({ n: MAX_RUNNING_JOBS }), {
        key: 'reason.limit.jobs',
        params: { most: MAX_RUNNING_JOBS },
      }),
  },
};

export interface JobServiceDeps extends JobSessionDeps {
  readonly ports: PlatformAdapters;
  readonly connections: ConnectionsService;
  readonly tasks: TaskManager;
  readonly writer: ChangeWriter;
  readonly journal: UndoJournal;
  readonly notices: UserNotificationService;
  readonly emit: ServiceEventEmitFn;
  readonly createJob: JobFactory;
  readonly pastTree: JobSpecConversionDeps['pastTree'];
  readonly hooks: JobSpecConversionDeps['hooks'];
}

interface JobEntry {
  record: TransferJob;
  /** Throws if the job's writes would be refused now. It is set while a job that writes is running or paused. */
  checkWrites?: (() => void) | undefined;
  readonly items: TransferJobItemList;
  /** Only a dry run has them. */
  readonly deferredSettings?: DeferredSettings | undefined;
  /** Whether the job ran before the app was restarted, and its per-znode results are not loaded from disk yet. */
  itemsOnDisk: boolean;
  job: JournaledJob['handle'] | null;
}

/** Creates a job that does not run on the transfer engine, such as an undo. */
export type NonTransferJobFactory = (
  listeners: {
    readonly onItems: (items: readonly JobNodeResult[]) => void;
    readonly onProgress: (progress: JobProgress) => void;
  },
  jobId: string,
) => Promise<JournaledJob>;

export class JobService {
  readonly plans = new OpenPlans();
  readonly #deps: JobServiceDeps;
  readonly #store: JobStore;
  readonly #entries = new Map<string, JobEntry>();
  #loading: Promise<void> | null = null;

  constructor(deps: JobServiceDeps) {
    this.#deps = deps;
    this.#store = new JobStore(deps.ports.transfer.jobs, deps.ports.logger);
  }

  get hooks(): JobServiceDeps['hooks'] {
    return this.#deps.hooks;
  }

  /** Returns all jobs: running jobs first, then newest first. */
  async list(): Promise<TransferJob[]> {
    await this.#load();
    await this.#endUndoneJobs();
    const order = (job: TransferJob): number => (job.endedAtMs === null && job.state !== 'interrupted' ? 0 : 1);
    return [...this.#entries.values()]
      .map(({ record }) => record)
      .sort((a, b) => order(a) - order(b) || b.startedAtMs - a.startedAtMs);
  }

  /** Whether a job exists on disk, but `list` has omitted it as unreadable. Its files must be kept. */
  isOmitted(jobId: string): boolean {
    return this.#store.omittedIds.has(jobId);
  }

  /** @throws UsageError UnknownJob if there is no job with this id. */
  async get(jobId: string): Promise<TransferJob> {
    return (await this.#entry(jobId)).record;
  }

  /** Starts a job. @throws UsageError TooManyJobs, UnknownConnection, ReadOnlyConnection, BadFileName or FileFailed. */
  async start(
    work: TransferJobSpec,
    dryRun: boolean,
    rate: number | null,
    { selection, accepts = [] }: JobConsent = {},
  ): Promise<TransferJob> {
    await this.#load();
    const stored = dryRun ? work : toStoredWork(work);
    const entry = this.#newEntry({ ...createJobStartInfo(this.#deps, stored, dryRun, rate), accepts });
    await this.#launch(entry, async () => {
      const job = await this.#buildJob(entry, work, false, selection);
      if (selection !== undefined) await this.#store.saveSelection(entry.record.jobId, selection);
      return job;
    });
    return entry.record;
  }

  /** Creates the dry run of a review that is saved as a plan. It is not listed. */
  async createPlanDryRun(
    work: ReviewableJobSpec,
    ...[recorder, onItems]: Parameters<CreateDryRunFn>
  ): Promise<JobHandle> {
    const { clock, transfer } = this.#deps.ports;
    const info = createJobStartInfo(this.#deps, work, true, null);
    const spec = await this.#toEngineSpec(work, false, info);
    const deps = { clock, tools: transfer.tools, log: null, before: null, onItems, onProgress: () => undefined };
    // The new plan does not refer to one that the review follows.
    const unplanned = { savedPlan: undefined, keepIgnored: undefined };
    const recorded = spec.kind === 'write' ? { ...spec, ...unplanned, recorder } : spec;
    return this.#deps.createJob(recorded, toJobOptions(work, info), deps);
  }

  async #toEngineSpec(work: TransferJobSpec, isResume: boolean, job: InitialJobFields, review: ReviewInput = {}) {
    const { ports, connections } = this.#deps;
    const spec = await toTransferEngineJobSpec(this.#engineDeps, work, isResume, job, review);
    const profileId = work.kind === 'write' ? connections.get(work.connectionId).profile.id : null;
    return addCustomFormatGuard(spec, profileId, () => loadFormatsAndRunner(ports));
  }

  /** Starts a job that does not use the transfer engine. @throws UsageError TooManyJobs or FileFailed. */
  async startCustomJob(work: AnyTransferJobSpec, createCustomJob: NonTransferJobFactory): Promise<TransferJob> {
    await this.#load();
    const entry = this.#newEntry(createJobStartInfo(this.#deps, work, false, null));
    await this.#launch(entry, () => {
      entry.checkWrites = createJobWriteCheck(this.#deps.connections, work);
      return createCustomJob(this.#listeners(entry), entry.record.jobId);
    });
    return entry.record;
  }

  async items(
    jobId: string,
    actions: readonly TransferAction[] | null,
    from: number,
    count: number,
    order?: JobItemOrder,
  ): Promise<{ items: TransferZnodeResult[]; total: number; cutAt?: number }> {
    const entry = await this.#entry(jobId);
    if (entry.itemsOnDisk) {
      entry.itemsOnDisk = false;
      entry.items.add(await this.#store.loadProblemItems(jobId));
    }
    return entry.items.page(actions, from, count, order);
  }

  /** @throws UsageError UnknownJob. */
  async getDeferredSettings(jobId: string): Promise<DeferredSettings> {
    return (await this.#entry(jobId)).deferredSettings ?? new DeferredSettings();
  }

  /** @throws UsageError UnknownJob, NotResumable, TooManyJobs, ReadOnlyConnection, UnknownProfile or a target error. */
  async control(jobId: string, action: 'pause' | 'resume' | 'cancel' | 'forget', confirmTarget = false): Promise<void> {
    const entry = await this.#entry(jobId);
    if (action === 'resume' && entry.job !== null) entry.checkWrites?.();
    if (action === 'pause') entry.job?.pause();
    else if (action === 'cancel') entry.job?.cancel();
    else if (action === 'forget') await this.#forget(entry);
    else if (entry.job !== null) entry.job.resume();
    else await this.#resume(entry, confirmTarget);
  }

  async setRate(jobId: string, nodesPerSecondMax: number | null): Promise<void> {
    const entry = await this.#entry(jobId);
    entry.job?.setNodesPerSecondMax(nodesPerSecondMax);
    this.#update(entry, { ...entry.record, nodesPerSecondMax });
  }

  get #engineDeps(): JobSpecConversionDeps {
    const { ports, connections } = this.#deps;
    return {
      ...this.#deps,
      files: ports.transfer.files,
      plans: this.plans,
      connection: (id) => connections.get(id),
    };
  }

  /** Prepares a job and starts it in the background. @throws UsageError TooManyJobs or Closed. */
  async #launch(entry: JobEntry, prepare: () => Promise<JournaledJob>): Promise<void> {
    const { jobId, dryRun } = entry.record;
    const task = this.#deps.tasks.start({
      title: dryRun ? null : describeJob(entry.record),
      group: JOB_TASKS,
      id: jobId,
    });
    // Quitting waits until a running job is saved in a resumable state, but not for one that is still being prepared.
    const stopListening = onCancel(task.signal, task.end);
    let job: JournaledJob;
    try {
      job = await prepare();
      if (isPersisted(entry.record)) await this.#store.save(entry.record);
      // The app's next run shows this job as interrupted.
      if (task.signal.aborted) throw new UsageError('Closed', jobMessages.shuttingDown());
      this.#entries.set(jobId, entry);
      entry.job = job.handle;
    } catch (error) {
      task.end();
      throw error;
    }
    stopListening();
    onCancel(task.signal, () => entry.job?.cancel());
    this.#deps.emit('jobs.changed', entry.record);
    void this.#run(entry, job, task).finally(task.end);
  }

  async #buildJob(
    entry: JobEntry,
    work: TransferJobSpec,
    isResume: boolean,
    selection?: ReviewSelection,
  ): Promise<JournaledJob> {
    const { ports, createJob, connections, writer } = this.#deps;
    const { record, deferredSettings } = entry;
    if (!record.dryRun) entry.checkWrites = createJobWriteCheck(this.#deps.connections, work);
    entry.checkWrites?.();
    const engine = await this.#toEngineSpec(work, isResume, record, { selection, deferredSettings });
    const operations = record.dryRun ? [] : listJournalOperations(connections, work, record.jobId, selection);
    return writer.prepareJob(operations, (before) =>
      createJob(engine, toJobOptions(work, record), {
        clock: ports.clock,
        tools: ports.transfer.tools,
        log: isPersisted(record) ? this.#store.engineLog(record.jobId) : null,
        before,
        askAboutHazards: createLocalDeletionCheck(work),
        ...this.#listeners(entry),
      }),
    );
  }

  async #run(entry: JobEntry, job: JournaledJob, task: Task): Promise<void> {
    const { ports, emit, notices } = this.#deps;
    const end = await job.run().catch((error: unknown): JobResult => {
      ports.logger.log('error', 'a job failed with an internal error', { error });
      return {
        state: 'stopped',
        failure: null,
        resumable: false,
        progress: job.handle.progress,
        zxidBefore: null,
        zxidAfter: null,
        changed: 0,
      };
    });
    entry.job = null;
    entry.checkWrites = undefined;
    entry.record = withJobResult(entry.record, end, ports.clock.wallMs());
    if (end.state === 'stopped' && end.failure === null)
      entry.record = {
        ...entry.record,
        failure: toFailure(new InvariantError('the job failed unexpectedly. See the Zooscope log for details')),
      };
    if (job.operationId !== null) entry.record = { ...entry.record, operationId: job.operationId };
    try {
      if (isPersisted(entry.record)) await this.#persist(entry);
      if (entry.record.work.kind === 'undo') await this.#endUndoneJobs();
      await this.#evictOldJobs();
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      notices.add('error', error.code, jobMessages.resultNotSaved({ cause: getErrorText(error) }));
    }
    for (const [connectionId, feedEntry] of createEventFeedEntriesForJob(entry.record))
      this.#deps.connections.find(connectionId)?.feed.add(feedEntry);
    if (!task.signal.aborted) emit('jobs.changed', entry.record);
  }

  async #persist(entry: JobEntry): Promise<void> {
    const { jobId, resumable } = entry.record;
    await this.#store.saveProblemItems(jobId, entry.items.listSkippedAndFailed(MAX_STORED_PROBLEM_ITEMS));
    await this.#store.closeEngineLog(jobId);
    if (!resumable) await this.#store.removeLog(jobId);
    await this.#store.save(entry.record);
  }

  /** A job resumes after its checkpoint, so it would not repeat the writes that an undo has reverted. */
  async #endUndoneJobs(): Promise<void> {
    const { journal, ports, emit } = this.#deps;
    const stopped = [...this.#entries.values()].filter(({ record }) => mayEndByUndo(record));
    if (stopped.length === 0) return;

    try {
      const undoneIds = await listUndoneJobIds(
        journal,
        stopped.map(({ record }) => record),
      );
      for (const entry of stopped.filter(({ record }) => mayEndByUndo(record) && undoneIds.has(record.jobId))) {
        entry.record = withoutResume(entry.record, ports.clock.wallMs());
        emit('jobs.changed', entry.record);
        await this.#persist(entry);
      }
    } catch (error) {
      // The jobs must still be listed. Without a readable journal, none of these can be resumed anyway.
      if (!(error instanceof ZooError)) throw error;
      ports.logger.log('warn', 'cannot end the jobs that have been undone', { reason: error.message });
    }
  }

  async #resume(entry: JobEntry, confirmTarget: boolean): Promise<void> {
    await this.#endUndoneJobs();
    const { record } = entry;
    if (!record.resumable || record.work.kind === 'undo')
      throw new UsageError('NotResumable', jobMessages.notResumable());
    const { work } = record;
    // No await may come between the check and this update, so that a second resume request is rejected.
    entry.record = { ...record, state: 'running', phase: 'running', endedAtMs: null, failure: null, resumable: false };
    try {
      await this.#launch(entry, () => this.#rebuildJob(entry, work, confirmTarget));
    } catch (error) {
      entry.record = record;
      throw error;
    }
  }

  async #rebuildJob(entry: JobEntry, previousSpec: TransferJobSpec, confirmTarget: boolean): Promise<JournaledJob> {
    const { connections } = this.#deps;
    const work = await reopenJobConnections(this.#deps, entry.record, previousSpec, confirmTarget);
    entry.record = { ...entry.record, work, ...bindJobConnections(connections, work) };
    const job = await this.#buildJob(entry, work, true, await this.#store.loadSelection(entry.record.jobId));
    entry.items.clear();
    entry.itemsOnDisk = false;
    return job;
  }

  #listeners(entry: JobEntry): Parameters<NonTransferJobFactory>[0] {
    return {
      onItems: (items) => entry.items.add(items.map((item) => ({ ...item, differences: [...item.differences] }))),
      onProgress: (progress) => {
        // Ignore the progress update for the job's end. The end is reported later, together with any failure, the
        // warnings and the History entry.
        const hasEnded = ['done', 'stopped', 'cancelled'].includes(progress.state);
        if (entry.job !== null && !hasEnded) this.#update(entry, withJobProgress(entry.record, progress));
      },
    };
  }

  #update(entry: JobEntry, record: TransferJob): void {
    entry.record = record;
    const task = this.#deps.tasks.find(JOB_TASKS, record.jobId);
    task?.setPaused(record.state === 'paused');
    task?.setProgress(record.nodesTotal === null ? null : record.nodes / record.nodesTotal);
    if (task?.signal.aborted !== true) this.#deps.emit('jobs.changed', record);
  }

  #newEntry(info: InitialJobFields): JobEntry {
    return {
      record: { ...createJobRecord(info), ...bindJobConnections(this.#deps.connections, info.work) },
      items: new TransferJobItemList(),
      deferredSettings: info.dryRun ? new DeferredSettings() : undefined,
      itemsOnDisk: false,
      job: null,
    };
  }

  async #entry(jobId: string): Promise<JobEntry> {
    await this.#load();
    const entry = this.#entries.get(jobId);
    if (entry === undefined) throw new UsageError('UnknownJob', jobMessages.unknownJob());
    return entry;
  }

  #load(): Promise<void> {
    this.#loading ??= this.#read().catch((error: unknown) => {
      this.#loading = null;
      throw error;
    });
    return this.#loading;
  }

  async #read(): Promise<void> {
    const jobs = await this.#store.load((notice) => this.#deps.notices.add('error', 'StoredDocumentNewer', notice));
    for (const record of jobs) {
      const entry: JobEntry = { record, items: new TransferJobItemList(), itemsOnDisk: true, job: null };
      this.#entries.set(record.jobId, entry);
    }
  }

  async #forget(entry: JobEntry): Promise<void> {
    const { jobId } = entry.record;
    const isStarting = entry.record.endedAtMs === null && entry.record.state !== 'interrupted';
    if (entry.job !== null || isStarting) throw new UsageError('JobRunning', jobMessages.stillRunning());
    this.#entries.delete(jobId);
    if (isPersisted(entry.record)) await this.#store.remove(jobId);
    this.#deps.emit('jobs.forgotten', { jobId });
  }

  async #evictOldJobs(): Promise<void> {
    const ended = [...this.#entries.values()].filter(
      ({ job, record }) => job === null && record.state !== 'interrupted',
    );
    ended.sort((a, b) => a.record.startedAtMs - b.record.startedAtMs);
    // Comparisons have their own limit, so that the previews of their copies cannot evict them.
    const groups = [
      [ended.filter(({ record }) => isPersisted(record)), MAX_FINISHED_JOBS],
      [ended.filter(({ record }) => record.dryRun), MAX_PREVIEWS],
      [ended.filter(({ record }) => !record.dryRun && !isPersisted(record)), MAX_COMPARISONS],
    ] as const;
    for (const [entries, max] of groups) for (const entry of entries.slice(0, -max)) await this.#forget(entry);
  }
}
