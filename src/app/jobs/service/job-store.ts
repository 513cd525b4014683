/**
 * Stores jobs on disk. Each job has a record, the engine's resume log, and a list of skipped and failed items. Previews
 * are not stored.
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { Logger } from '#core/base/logger.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { readJsonVersion } from '#core/base/json-version.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import type { TransferZnodeResult, TransferJob } from '../contract/jobs.ts';
import type { LogFolder } from '../../shared/service/ports.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import type { ReviewSelection } from '../contract/review.ts';
import {
  JOB_RECORD_VERSION,
  parseStoredJobItem,
  parseStoredJob,
  parseStoredSelection,
  serializeStoredJob,
} from './job-record.ts';

/** The maximum number of skipped and failed items that are stored for one job. */
export const MAX_STORED_PROBLEM_ITEMS = 10_000;
const RECORD_SUFFIX = '.job';
const LOG_SUFFIX = '.log';
const ITEMS_SUFFIX = '.items';
const SELECTION_SUFFIX = '.selection';

export class JobStore {
  /** The jobs that `load` omitted, because their records are damaged or from a newer release. */
  readonly omittedIds = new Set<string>();
  readonly #folder: LogFolder;
  readonly #engineLogs = new Map<string, AppendOnlyLog>();
  readonly #logger: Logger;

  constructor(folder: LogFolder, logger: Logger) {
    this.#folder = folder;
    this.#logger = logger;
  }

  /**
   * Loads all stored jobs. A job that was still running when the app exited is returned as interrupted.
   *
   * @param onNewerJob Receives a notice for each job of a newer release. Such a job is omitted, so its files stay.
   */
  async load(onNewerJob?: (notice: KeyedMessage) => void): Promise<TransferJob[]> {
    const jobs: TransferJob[] = [];
    for (const name of await this.#folder.names()) {
      if (!name.endsWith(RECORD_SUFFIX)) continue;
      const log = this.#folder.log(name);
      const file = storedFileMessages.inDataFolder({ name: `jobs/${name}` });
      let job: TransferJob | null = null;
      let cause: KeyedMessage | null = null;
      for await (const line of log.read()) {
        job = parseStoredJob(line) ?? job;
        cause ??= describeNewerFile(file, readJsonVersion(line), JOB_RECORD_VERSION);
      }
      await log.close();
      if (cause !== null || job === null) this.omittedIds.add(name.slice(0, -RECORD_SUFFIX.length));
      if (cause !== null) onNewerJob?.(storedFileMessages.unavailable({ title: storedFileMessages.job(), cause }));
      else if (job === null) this.#logger.log('warn', 'cannot read the record of a job', { name });
      else jobs.push(markInterruptedIfUnfinished(job));
    }
    return jobs;
  }

  /**
   * Returns the log that the transfer engine uses to resume a job after a crash. Repeated calls return the same log
   * object until `closeEngineLog` is called.
   */
  engineLog(jobId: string): AppendOnlyLog {
    const log = this.#engineLogs.get(jobId) ?? this.#folder.log(jobId + LOG_SUFFIX);
    this.#engineLogs.set(jobId, log);
    return log;
  }

  async closeEngineLog(jobId: string): Promise<void> {
    const log = this.#engineLogs.get(jobId);
    this.#engineLogs.delete(jobId);
    await log?.close();
  }

  /** @throws UsageError FileFailed if the record cannot be written. */
  async save(record: TransferJob): Promise<void> {
    const log = this.#folder.log(record.jobId + RECORD_SUFFIX);
    await log.replace([serializeStoredJob(record)]);
    await log.close();
  }

  /** @throws UsageError FileFailed if the items cannot be written. */
  async saveProblemItems(jobId: string, items: readonly TransferZnodeResult[]): Promise<void> {
    if (items.length === 0) return;
    const log = this.#folder.log(jobId + ITEMS_SUFFIX);
    await log.replace(items.map((item) => JSON.stringify(item)));
    await log.close();
  }

  async loadProblemItems(jobId: string): Promise<TransferZnodeResult[]> {
    const items: TransferZnodeResult[] = [];
    const log = this.#folder.log(jobId + ITEMS_SUFFIX);
    for await (const line of log.read()) {
      const item = parseStoredJobItem(line);
      if (item !== null && items.length < MAX_STORED_PROBLEM_ITEMS) items.push(item);
    }
    await log.close();
    return items;
  }

  /** @throws UsageError FileFailed if the selection cannot be written. */
  async saveSelection(jobId: string, selection: ReviewSelection): Promise<void> {
    const log = this.#folder.log(jobId + SELECTION_SUFFIX);
    await log.replace([JSON.stringify(selection)]);
    await log.close();
  }

  async loadSelection(jobId: string): Promise<ReviewSelection | undefined> {
    const log = this.#folder.log(jobId + SELECTION_SUFFIX);
    let selection: ReviewSelection | undefined;
    for await (const line of log.read()) selection = parseStoredSelection(line);
    await log.close();
    return selection;
  }

  /**
   * Deletes all files of a job.
   *
   * @throws UsageError FileFailed if a file cannot be deleted.
   */
  async remove(jobId: string): Promise<void> {
    for (const suffix of [LOG_SUFFIX, SELECTION_SUFFIX, ITEMS_SUFFIX, RECORD_SUFFIX])
      await this.#folder.remove(jobId + suffix);
  }

  /** Deletes the resume log and the selection of a job that can no longer be resumed. */
  async removeLog(jobId: string): Promise<void> {
    for (const suffix of [LOG_SUFFIX, SELECTION_SUFFIX]) await this.#folder.remove(jobId + suffix);
  }
}

/** Marks a job as interrupted if it was still running when the app exited. */
function markInterruptedIfUnfinished(record: TransferJob): TransferJob {
  if (record.endedAtMs !== null) return record;
  return {
    ...record,
    state: 'interrupted',
    resumable: record.work.kind !== 'undo',
    nodesPerSecond: 0,
    remainingMs: null,
  };
}

/** Whether a job is saved to disk. Previews and comparisons are not, because they change nothing. */
export function isPersisted({ dryRun, work }: TransferJob): boolean {
  return !dryRun && work.kind !== 'compare';
}
