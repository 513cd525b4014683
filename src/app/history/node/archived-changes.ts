/** Gives the journal the jobs of commands, from the data directory and its substitute. */

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { readProfiles } from '../../connections/service/profiles/profiles-service.ts';
import { getUndoId, type HistoryOperation } from '../contract/history.ts';
import type {
  ArchivedChanges,
  ArchivedOperation,
  IndexedEntry,
  Recreation,
  RecreationScope,
} from '../contract/stored-changes.ts';
import { isInScope } from '../core/recreated-znodes.ts';
import type { OpenedArchive } from './archive-entries.ts';
import {
  claimJob,
  findArchive,
  findArchivedJob,
  findJobFolder,
  forgetJob,
  listArchivedJobs,
  loadJobFingerprint,
  setStepStates,
} from './archive-records.ts';
import { toOperations } from './archived-operations.ts';
import { listHistoryHomes } from './history-folders.ts';
import { needsOtherJobs } from './move-halves.ts';
import type { RecordedJob, UndoRecord } from './recorded-job.ts';

const SOURCE_STEP = 0;

const loadArchiveReader = () => import('./archive-entries.ts');

export const createArchivedChanges = (dataDirectory: string): ArchivedChanges => new JobArchives(dataDirectory);

/** What has been read at one revision. */
interface Cache {
  readonly revision: string;
  list?: Promise<HistoryOperation[]>;
  readonly steps: Map<string, Promise<ArchivedOperation[]>>;
}

class JobArchives implements ArchivedChanges {
  readonly #dataDirectory: string;
  #cache: Cache | undefined;
  /**
   * The unfinished jobs that had no archive when they were read, by their IDs. A job writes its record first, and no
   * watched folder changes when its archive gets its first line.
   */
  readonly #awaited = new Map<string, UndoRecord>();
  #begunArchives = 0;
  /** An undo reads its archive several times, and validates it once. */
  #opened: { readonly key: string; readonly archive: OpenedArchive } | undefined;

  constructor(dataDirectory: string) {
    this.#dataDirectory = dataDirectory;
  }

  async list(): Promise<readonly HistoryOperation[]> {
    const cache = await this.#getCache();
    return (cache.list ??= this.#readList());
  }

  async find(operationId: string): Promise<ArchivedOperation | undefined> {
    const steps = await this.#findSteps(getUndoId({ operationId }));
    return steps.find(({ operation }) => operation.operationId === operationId);
  }

  async findChange(undoId: string): Promise<readonly HistoryOperation[]> {
    const job = await this.#findJob(undoId);
    const operations: HistoryOperation[] = [];
    for (const id of job === undefined ? [] : (job.record.together ?? [undoId]))
      for (const { operation } of await this.#findSteps(id)) operations.push(operation);
    return operations;
  }

  /** An archive that is gone or damaged is skipped. Its znodes then look like another client's, which is safe. */
  async *listRecreations(scope: RecreationScope): AsyncGenerator<Recreation> {
    for (const { operationId, undoes, atMs, path } of await this.list()) {
      if (undoes === undefined || atMs < scope.sinceMs || !isInScope(path, scope)) continue;
      try {
        const undo = await this.find(operationId);
        const undone = await this.find(undoes);
        if (undo !== undefined && undone !== undefined) yield* listRecreatedZnodes(undo, undone);
      } catch (error) {
        if (!(error instanceof ZooError)) throw error;
      }
    }
  }

  async readRevision(): Promise<string> {
    const homes = await listHistoryHomes(this.#dataDirectory);
    const folders = homes.flatMap((home) => [join(home, 'undo'), join(home, 'trash')]);
    const stats = await Promise.all(folders.map((folder) => stat(folder).catch(() => null)));
    for (const [id, record] of this.#awaited)
      if ((await findArchive(record)) !== null && this.#awaited.delete(id)) this.#begunArchives++;
    return [...stats.map((each) => each?.mtimeMs), this.#begunArchives].join();
  }

  #noteMissingArchive({ id, record, file, isSuperseded }: RecordedJob): void {
    if (file === null && record.state === 'unfinished' && !isSuperseded) this.#awaited.set(id, record);
  }

  async forget(operationIds: readonly string[] | null): Promise<void> {
    const wanted = operationIds && new Set(operationIds.map((operationId) => getUndoId({ operationId })));
    for (const job of await this.#listJobs()) if (wanted?.has(job.id) ?? true) await forgetJob(job);
    this.#cache = undefined;
  }

  async #getCache(): Promise<Cache> {
    const revision = await this.readRevision();
    if (this.#cache?.revision !== revision) this.#cache = { revision, steps: new Map() };
    return this.#cache;
  }

  async #listJobs(): Promise<RecordedJob[]> {
    const jobs = await Promise.all((await listHistoryHomes(this.#dataDirectory)).map(listArchivedJobs));
    return jobs.flat().sort((a, b) => b.record.atMs - a.record.atMs);
  }

  async #findJob(id: string): Promise<RecordedJob | undefined> {
    for (const home of await listHistoryHomes(this.#dataDirectory)) {
      const job = await findArchivedJob(home, id);
      if (job !== undefined) return job;
    }
    return undefined;
  }

  #readProfiles() {
    return readProfiles(createJsonFileStore(join(this.#dataDirectory, 'profiles.json'))).catch(() => []);
  }

  async #readList(): Promise<HistoryOperation[]> {
    const context = { jobs: await this.#listJobs(), profiles: await this.#readProfiles() };
    this.#awaited.clear();
    for (const job of context.jobs) this.#noteMissingArchive(job);
    return context.jobs.flatMap((job) => (job.file === null ? [] : toOperations(job, context)));
  }

  async #findSteps(id: string): Promise<ArchivedOperation[]> {
    const { steps } = await this.#getCache();
    const found = steps.get(id) ?? this.#readSteps(id);
    steps.set(id, found);
    return found;
  }

  async #readSteps(id: string): Promise<ArchivedOperation[]> {
    const job = await this.#findJob(id);
    if (job === undefined) return [];
    this.#noteMissingArchive(job);

    const folder = await findJobFolder(job);
    const operations = toOperations(job, {
      profiles: await this.#readProfiles(),
      jobs: needsOtherJobs(job) ? await this.#listJobs() : [],
      header: job.file === null ? undefined : await (await loadArchiveReader()).readArchiveHeader(job, job.file),
      fingerprint: job.record.fingerprint ?? (folder === null ? undefined : await loadJobFingerprint(folder)),
    });
    return operations.map((operation, step) => ({
      operation,
      readEntries: (isWanted) => this.#readEntries(job, step, isWanted),
      setState: async (state) => {
        const steps = await this.#listStepsWithState(job, step);
        if (steps.length > 0) await setStepStates(job, steps, state).catch(() => undefined);
        this.#cache = undefined;
      },
      claim: () => claimJob(job).finally(() => (this.#cache = undefined)),
    }));
  }

  /** A move that has deleted nothing has nothing to undo in its source, which follows the target. */
  async #listStepsWithState(job: RecordedJob, step: number): Promise<number[]> {
    if (job.record.steps.length === 1 || (await this.#mayHaveEntries(job, SOURCE_STEP))) return [step];
    return step === SOURCE_STEP ? [] : [SOURCE_STEP, step];
  }

  async #mayHaveEntries(job: RecordedJob, step: number): Promise<boolean> {
    try {
      for await (const batch of this.#readEntries(job, step, () => true)) if (batch.length > 0) return true;
      return false;
    } catch (error) {
      if (error instanceof ZooError) return true;
      throw error;
    }
  }

  async *#readEntries(job: RecordedJob, step: number, isWanted: (index: number) => boolean) {
    const { file, record } = job;
    const recorded = record.steps[step];
    if (file === null || recorded === undefined) throw createLostError(job);

    const { readArchiveEntries } = await loadArchiveReader();
    let index = -1;
    for await (const images of readArchiveEntries(await this.#open(job, file), job, recorded)) {
      const batch: IndexedEntry[] = [];
      for (const image of images) if (isWanted(++index)) batch.push({ index, image });
      if (batch.length > 0) yield batch;
    }
  }

  async #open(job: RecordedJob, file: string): Promise<OpenedArchive> {
    const { size, mtimeMs } = (await stat(file).catch(() => null)) ?? {};
    const key = [file, size, mtimeMs].join();
    const known = this.#opened?.key === key ? this.#opened.archive : undefined;
    if (known !== undefined) return known;

    const archive = await (await loadArchiveReader()).openArchive(job, file);
    this.#opened = { key, archive };
    return archive;
  }
}

const createLostError = ({ id, record }: RecordedJob): UsageError =>
  new UsageError('FileFailed', storedFileMessages.archiveGone({ id, file: record.archive }));

/** An undo that was an import has not noted what its znodes replace, but the operation that it reverts has them. */
async function* listRecreatedZnodes(undo: ArchivedOperation, undone: ArchivedOperation): AsyncGenerator<Recreation> {
  const originals = new Map<string, bigint>();
  for await (const batch of undone.readEntries(() => true))
    for (const { image } of batch)
      if (image !== null && image.action !== 'create') originals.set(image.path, image.stat.czxid);

  for await (const batch of undo.readEntries(() => true))
    for (const { image } of batch) {
      const original = originals.get(image?.path ?? '');
      if (image?.createdIn === undefined || original === undefined) continue;
      const { firstZxid, lastZxid } = image.createdIn;
      const content = { undoes: undone.operation.operationId, dataHash: image.after, acl: image.acl };
      yield {
        ...content,
        path: image.path,
        original,
        firstZxid: lastZxid === null ? original + 1n : firstZxid,
        lastZxid,
      };
    }
}
