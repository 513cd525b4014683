/**
 * Runs jobs on many znodes and emits their records to all renderers. A job outlives the renderer that started it,
 * journals data before overwriting it, and is left resumable when the app exits.
 */

import type {
  AnyTransferWork,
  TransferAction,
  TransferItem,
  TransferJob,
  TransferWork,
} from '../../contract/jobs.ts';
import { UsageError, ZooError } from '../../../core/model/errors.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { Tell } from '../context.ts';
import { toFailure } from '../failure.ts';
import type { Journal, OpenOperation } from '../history/journal.ts';
import type { Ports } from '../ports.ts';
import type { Notices } from '../shell/notices.ts';
import type { CreateJob, Job, JobEnd, JobItem, JobProgress } from '../../../core/transfer/api.ts';
import { describeJob, mapProfileIds, reconnectWork, refuseReadOnly } from './job-connections.ts';
import { feedEntriesOf } from './job-feed.ts';
import { JobItems } from './job-items.ts';
import { beginJournalOperation } from './job-journal.ts';
import { newRecord, withEnd, withProgress, type JobFacts } from './job-record.ts';
import { JobStore, TROUBLES_MAX } from './job-store.ts';
import type { SessionParts } from './job-sessions.ts';
import { engineWork, jobOptionsOf, type WorkParts } from './works.ts';

/** Jobs are limited because each one has up to two sessions and adds load to the servers. */
export const RUNNING_MAX = 4;
/** How many finished jobs are retained. Previews are held in memory only. */
const ENDED_MAX = 100;
const PREVIEWS_MAX = 16;

export interface TransferParts extends SessionParts {
  readonly ports: Ports;
  readonly connections: ConnectionsService;
  readonly journal: Journal;
  readonly notices: Notices;
  readonly tell: Tell;
  readonly createJob: CreateJob;
  readonly pastTree: WorkParts['pastTree'];
}

interface Entry {
  record: TransferJob;
  /** Maps connection ids to profile ids. */
  profiles: Readonly<Record<string, string>>;
  readonly items: JobItems;
  /** Whether items from an earlier run of the app have yet to be loaded from disk. */
  itemsOnDisk: boolean;
  job: Job | null;
  /** Resolves when the job has ended and its result is saved. */
  over: Promise<void>;
  operation: OpenOperation | null;
}

/** Creates a job that does not run on the transfer engine, such as an undo. */
export type MakeJob = (tools: {
  readonly onItems: (items: readonly JobItem[]) => void;
  readonly onProgress: (progress: JobProgress) => void;
}) => { readonly job: Job; readonly operation: OpenOperation | null };

export class TransferService {
  readonly #parts: TransferParts;
  readonly #store: JobStore;
  readonly #entries = new Map<string, Entry>();
  #loading: Promise<void> | null = null;
  #closed = false;
  /** The number of jobs that are being prepared but are not running yet. */
  #beginnings = 0;

  constructor(parts: TransferParts) {
    this.#parts = parts;
    this.#store = new JobStore(parts.ports.transfer.jobs, parts.ports.logger);
  }

  /** Returns all jobs: running jobs first, then newest first. */
  async list(): Promise<TransferJob[]> {
    await this.#load();
    const order = (job: TransferJob): number => (job.endedAtMs === null && job.state !== 'interrupted' ? 0 : 1);
    return [...this.#entries.values()]
      .map(({ record }) => record)
      .sort((a, b) => order(a) - order(b) || b.startedAtMs - a.startedAtMs);
  }

  /** @throws UsageError UnknownJob if there is no job with this id. */
  async get(jobId: string): Promise<TransferJob> {
    return (await this.#entry(jobId)).record;
  }

  /**
   * Starts a job.
   *
   * @throws UsageError TooManyJobs, UnknownConnection, ReadOnlyConnection, BadFileName or FileFailed.
   */
  async start(work: TransferWork, dryRun: boolean, nodesPerSecondMax: number | null): Promise<TransferJob> {
    await this.#load();
    if (!dryRun) refuseReadOnly(this.#parts.connections, work);
    const entry = this.#newEntry(describeJob(this.#parts, work, dryRun, nodesPerSecondMax));
    await this.#beginning(() => this.#launch(entry, work, false));
    return entry.record;
  }

  /** Starts a job that does not use the transfer engine. @throws UsageError TooManyJobs or FileFailed. */
  async startOwn(work: AnyTransferWork, make: MakeJob): Promise<TransferJob> {
    await this.#load();
    const entry = this.#newEntry(describeJob(this.#parts, work, false, null));
    await this.#beginning(() => {
      const { job, operation } = make(this.#listeners(entry));
      entry.operation = operation;
      return this.#begin(entry, job);
    });
    return entry.record;
  }

  async items(
    jobId: string,
    actions: readonly TransferAction[] | null,
    from: number,
    count: number,
  ): Promise<{ items: TransferItem[]; total: number; cutAt?: number }> {
    const entry = await this.#entry(jobId);
    if (entry.itemsOnDisk) {
      entry.itemsOnDisk = false;
      entry.items.add(await this.#store.troubles(jobId));
    }
    return entry.items.page(actions, from, count);
  }

  /** @throws UsageError UnknownJob, NotResumable, TooManyJobs, ReadOnlyConnection or UnknownProfile. */
  async control(jobId: string, action: 'pause' | 'resume' | 'cancel' | 'forget'): Promise<void> {
    const entry = await this.#entry(jobId);
    if (action === 'pause') entry.job?.pause();
    else if (action === 'cancel') entry.job?.cancel();
    else if (action === 'forget') await this.#forget(entry);
    else if (entry.job !== null) entry.job.resume();
    else await this.#goOn(entry);
  }

  async setRate(jobId: string, nodesPerSecondMax: number | null): Promise<void> {
    const entry = await this.#entry(jobId);
    entry.job?.setNodesPerSecondMax(nodesPerSecondMax);
    this.#update(entry, { ...entry.record, nodesPerSecondMax });
  }

  /** Cancels the running jobs and waits until they are saved in a resumable state. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const { job } of this.#entries.values()) job?.cancel();
    await Promise.all([...this.#entries.values()].map(({ over }) => over));
  }

  get #workParts(): WorkParts {
    const { ports, connections } = this.#parts;
    return {
      ...this.#parts,
      files: ports.transfer.files,
      connection: (id) => connections.get(id),
    };
  }

  /** Counts a starting job towards the limit while `begin` runs. @throws UsageError TooManyJobs or Closed. */
  async #beginning(begin: () => Promise<void>): Promise<void> {
    if (this.#closed) throw closing();
    const running = [...this.#entries.values()].filter(({ job }) => job !== null).length + this.#beginnings;
    if (running >= RUNNING_MAX) {
      throw new UsageError('TooManyJobs', `${running} jobs are running: wait for one of them, or cancel it`, {
        key: 'reason.limit.jobs',
        params: { most: RUNNING_MAX },
      });
    }
    this.#beginnings++;
    try {
      await begin();
    } finally {
      this.#beginnings--;
    }
  }

  async #launch(entry: Entry, work: TransferWork, goesOn: boolean): Promise<void> {
    await this.#begin(entry, await this.#made(entry, work, goesOn));
  }

  async #made(entry: Entry, work: TransferWork, goesOn: boolean): Promise<Job> {
    const { ports, createJob } = this.#parts;
    const { record } = entry;
    const engine = await engineWork(this.#workParts, work, goesOn);
    const operation = record.dryRun ? null : await beginJournalOperation(this.#parts, work);
    entry.operation = operation;
    const kept = isKept(record);
    return createJob(engine, jobOptionsOf(work, record.dryRun, record.nodesPerSecondMax), {
      clock: ports.clock,
      tools: ports.transfer.tools,
      log: kept ? this.#store.engineLog(record.jobId) : null,
      before: operation,
      ...this.#listeners(entry),
    });
  }

  async #begin(entry: Entry, job: Job): Promise<void> {
    if (isKept(entry.record)) await this.#store.save(entry);
    // `close` would not wait for this job. If it was saved, the next run shows it as interrupted.
    if (this.#closed) throw closing();
    this.#entries.set(entry.record.jobId, entry);
    entry.job = job;
    this.#parts.tell('jobs.changed', entry.record);
    entry.over = this.#run(entry, job);
  }

  async #run(entry: Entry, job: Job): Promise<void> {
    const { ports, tell, notices } = this.#parts;
    const end = await job.run().catch((error: unknown): JobEnd => {
      ports.logger.log('error', 'a transfer failed by a bug', { error });
      return {
        state: 'stopped',
        failure: null,
        resumable: false,
        progress: job.progress,
        zxidBefore: null,
        zxidAfter: null,
        changed: 0,
      };
    });
    entry.job = null;
    entry.record = withEnd(entry.record, end, ports.clock.wallMs());
    if (end.state === 'stopped' && end.failure === null)
      entry.record = { ...entry.record, failure: toFailure(new TypeError('see the log')) };
    try {
      await this.#settle(entry);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      notices.add('error', error.code, `What became of a transfer could not be written down: ${error.message}`);
    }
    for (const [connectionId, told] of feedEntriesOf(entry.record))
      this.#parts.connections.find(connectionId)?.feed.add(told);
    if (!this.#closed) tell('jobs.changed', entry.record);
  }

  /** Ends the job's journal operation and saves its result. */
  async #settle(entry: Entry): Promise<void> {
    const { operation } = entry;
    await operation?.end();
    if (operation !== null && operation.nodes > 0)
      entry.record = { ...entry.record, operationId: operation.operationId };
    if (isKept(entry.record)) await this.#writeDown(entry);
    await this.#dropOld();
  }

  async #writeDown(entry: Entry): Promise<void> {
    const { jobId, resumable } = entry.record;
    await this.#store.saveTroubles(jobId, entry.items.troubles(TROUBLES_MAX));
    await this.#store.closeEngineLog(jobId);
    if (!resumable) await this.#store.removeLog(jobId);
    await this.#store.save(entry);
  }

  async #goOn(entry: Entry): Promise<void> {
    const { record, profiles } = entry;
    if (!record.resumable || record.work.kind === 'undo')
      throw new UsageError('NotResumable', 'this job cannot be gone on with');
    const { work } = record;
    // Update the record before the first await, so that a second resume request is rejected.
    entry.record = { ...record, state: 'running', phase: 'running', endedAtMs: null, failure: null, resumable: false };
    try {
      await this.#beginning(() => this.#relaunch(entry, work));
    } catch (error) {
      entry.record = record;
      entry.profiles = profiles;
      throw error;
    }
  }

  async #relaunch(entry: Entry, former: TransferWork): Promise<void> {
    const work = await reconnectWork(this.#parts.connections, entry.profiles, former);
    refuseReadOnly(this.#parts.connections, work);
    entry.record = { ...entry.record, work };
    entry.profiles = mapProfileIds(this.#parts.connections, work);
    const job = await this.#made(entry, work, true);
    entry.items.clear();
    entry.itemsOnDisk = false;
    await this.#begin(entry, job);
  }

  #listeners(entry: Entry): Parameters<MakeJob>[0] {
    return {
      onItems: (items) => entry.items.add(items.map((item) => ({ ...item, differences: [...item.differences] }))),
      onProgress: (progress) => {
        // Only the final record announces the end, because it also carries the failure, warnings and History entry.
        const hasEnded = ['done', 'stopped', 'cancelled'].includes(progress.state);
        if (entry.job !== null && !hasEnded) this.#update(entry, withProgress(entry.record, progress));
      },
    };
  }

  #update(entry: Entry, record: TransferJob): void {
    entry.record = record;
    if (!this.#closed) this.#parts.tell('jobs.changed', record);
  }

  #newEntry(facts: JobFacts): Entry {
    return {
      record: newRecord(facts),
      profiles: mapProfileIds(this.#parts.connections, facts.work),
      items: new JobItems(),
      itemsOnDisk: false,
      job: null,
      over: Promise.resolve(),
      operation: null,
    };
  }

  async #entry(jobId: string): Promise<Entry> {
    await this.#load();
    const entry = this.#entries.get(jobId);
    if (entry === undefined) throw new UsageError('UnknownJob', 'there is no such job any more');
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
    for (const { record, profiles } of await this.#store.load()) {
      const entry: Entry = {
        record,
        profiles,
        items: new JobItems(),
        itemsOnDisk: true,
        job: null,
        over: Promise.resolve(),
        operation: null,
      };
      this.#entries.set(record.jobId, entry);
    }
  }

  async #forget(entry: Entry): Promise<void> {
    const { jobId } = entry.record;
    const begins = entry.record.endedAtMs === null && entry.record.state !== 'interrupted';
    if (entry.job !== null || begins) throw new UsageError('JobRuns', 'the job is running: cancel it first');
    this.#entries.delete(jobId);
    if (isKept(entry.record)) await this.#store.remove(jobId);
    this.#parts.tell('jobs.forgotten', { jobId });
  }

  async #dropOld(): Promise<void> {
    const ended = [...this.#entries.values()].filter(
      ({ job, record }) => job === null && record.state !== 'interrupted',
    );
    ended.sort((a, b) => a.record.startedAtMs - b.record.startedAtMs);
    const drop = async (entries: readonly Entry[], max: number): Promise<void> => {
      for (const entry of entries.slice(0, Math.max(0, entries.length - max))) await this.#forget(entry);
    };
    await drop(
      ended.filter(({ record }) => isKept(record)),
      ENDED_MAX,
    );
    await drop(
      ended.filter(({ record }) => !isKept(record)),
      PREVIEWS_MAX,
    );
  }
}

const closing = (): UsageError => new UsageError('Closed', 'the app is closing');

/** Previews and comparisons are not saved to disk, because they change nothing and are quick to repeat. */
function isKept({ dryRun, work }: TransferJob): boolean {
  return !dryRun && work.kind !== 'compare';
}
