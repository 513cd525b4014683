/**
 * Applies every change that a user makes to znodes. It checks the expected state, saves the replaced state in the undo
 * journal, sends each write at most once, and updates the connection's feed and caches. A change that needs many
 * requests runs as a task.
 */

import type { Clock } from '#core/base/clock.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { feedMessages } from '#core/messages/feed.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { hasMaskedDigest } from '#core/model/acl.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { CancelledError, KeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import { isProtectedParent } from '#core/model/public-access.ts';
import type { JobHandle, JobResult } from '#core/transfer/api.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { isAtomicOperation, type HistoryOperation, type OperationOrigin } from '../../history/contract/history.ts';
import type {
  InProgressJournalOperation,
  NewHistoryOperationFields,
  UndoJournal,
} from '../../history/service/journal.ts';
import type { JournalOperationWriter } from '../../history/service/operation-writer.ts';
import { isPlaceholderBeforeImage } from '../../history/service/read-before-image.ts';
import { findMoveRoute, reverseMoveRoute } from '../../history/service/move-route.ts';
import type { createUndoJob, UndoJobRequest } from '../../history/service/undo-job.ts';
import type { UndoJobDeps } from '../../history/service/undo-run.ts';
import { findCommonRootOfOperation } from '../../history/core/changes.ts';
import type { Task, TaskManager } from '../../shared/service/shell/tasks.ts';
import type { CreateZnodeResult } from '../../shared/service/znodes/create-once.ts';
import { createWithParents, type CreationWithParents } from '../../shared/service/znodes/create-with-parents.ts';
import type { DeleteOutcome } from '../../znodes/contract/deletion.ts';
import { findUnexpectedZnodes, pinExpectedStates, readBeforeImages, type BeforeImages } from './before-images.ts';
import { ChangeRun, type ChangeRecord } from './change-run.ts';
import {
  CREATE_MODES,
  getWrittenState,
  toChangeLabel,
  type AppliedTransaction,
  type Change,
  type ChangeLabel,
  type ChangeOperation,
  type Deletion,
} from './change.ts';
import { DeleteRun, describeDeletion } from './delete-run.ts';
import { combineUndoRecordsOfMove, noteJobResults, toJournaledJob, type JournaledJob } from './journaled-job.ts';
import { addFeedEntry, type WriteSession } from './session.ts';
import { splitIntoTransactions } from '../core/transactions.ts';

const NO_IDENTITIES: SessionIdentities = { own: [], reported: null };
const KINDS = Object.keys(CREATE_MODES) as (keyof typeof CREATE_MODES)[];

export interface ChangeWriterDeps {
  readonly journal: UndoJournal;
  readonly tools: TransferPlatformUtils;
  readonly clock: Clock;
  readonly tasks: TaskManager;
}

export interface WriteOptions {
  readonly signal: CancelSignal;
  /** The session's identities, by which a written ACL is recognized. */
  readonly identities?: SessionIdentities;
  /** Called when a request that replaces data or an ACL leaves the client, and can no longer be withdrawn. */
  readonly onSend?: () => void;
  /** Called at the end, also after an error, unless the change has certainly written nothing. */
  readonly onWritten?: (record: ChangeRecord) => void;
}

export interface ApplyOptions extends WriteOptions {
  /** The result of `readBeforeImages`, if the caller has read them to show what will be replaced. */
  readonly images?: BeforeImages;
  /** Whether to write unreadable znodes, which undo cannot restore. The caller must have warned about them. */
  readonly allowsUnrecorded?: boolean;
  /** Whether an operation without an expected version also overwrites what was written after its image was read. */
  readonly ignoresLaterWrites?: boolean;
}

/** The result of a change that is not atomic. */
export interface PartialChangeResult {
  /** The path under which History lists the change. */
  readonly path: string;
  /** The znodes that were not in the expected state at the start. If there are any, nothing was sent. */
  readonly unexpected: string[];
  readonly written: number;
  readonly failures: readonly { readonly paths: string[]; readonly error: ZooError }[];
}

export class ChangeWriter {
  readonly #deps: ChangeWriterDeps;

  constructor(deps: ChangeWriterDeps) {
    this.#deps = deps;
  }

  /**
   * Applies a change in one transaction.
   *
   * @throws KeeperError, such as BadVersion or NoNode if a znode is not in the expected state.
   * @throws UsageError MaskedAcl, NotUndoable or FileFailed, before anything is sent.
   * @throws ZooError whose `retrySafe` is false if the change may have been applied.
   */
  async apply(session: WriteSession, change: Change, options: ApplyOptions): Promise<AppliedTransaction> {
    const { operations, feedEntry } = change;
    throwIfAclIsMasked(operations);
    const images = options.images ?? (await readBeforeImages(session.client, operations, options.signal));
    const [problem] = findUnexpectedZnodes(operations, images, options.allowsUnrecorded === true).values();
    if (problem !== undefined) throw problem;
    const hasNothingToRecord = operations.length === 1 && [...images.values()].some(isPlaceholderBeforeImage);
    const record = hasNothingToRecord ? null : await this.#open(session, toChangeLabel(change), [operations]);
    return this.#run(session, record, options, async (run) => {
      await run.saveImages(operations, images);
      return run.send(options.ignoresLaterWrites ? operations : pinExpectedStates(operations, images), feedEntry);
    });
  }

  /**
   * Applies a change of data or of ACLs in as many transactions as it needs. Data is written in order, and stops at the
   * first failure. ACLs are written concurrently, and continue after the server has rejected one.
   *
   * @throws ZooError only if nothing was sent.
   */
  async applyInParts(session: WriteSession, change: Change, options: WriteOptions): Promise<PartialChangeResult> {
    const { operations } = change;
    const label = toChangeLabel(change);
    const isAcl = label.kind === 'setAcl';
    throwIfAclIsMasked(operations);
    return this.#runTask(session, isAcl ? 'setAcl' : 'setData', label.path, options.signal, async (task) => {
      const { signal } = task;
      const images = await readBeforeImages(session.client, operations, signal);
      const unexpected = [...findUnexpectedZnodes(operations, images, false).keys()];
      const result = {
        path: label.path,
        unexpected,
        written: 0,
        failures: [] as { paths: string[]; error: ZooError }[],
      };
      if (unexpected.length > 0) return result;
      const transactions = splitIntoTransactions(
        pinExpectedStates(operations, images),
        session.connection?.profile.juteMaxBuffer,
      );
      const bulk = { ...session, client: session.client.bulk };
      await this.#run(bulk, await this.#open(session, label, transactions), { ...options, signal }, async (run) => {
        await run.saveImages(operations, images);
        let isStopped = false;
        // A ZooError is not thrown, so that the journal's operation ends only after every request has finished.
        const send = async (transaction: readonly ChangeOperation[]): Promise<void> => {
          if (isStopped) return;
          try {
            if (signal.aborted) throw new CancelledError();
            await run.send(transaction);
            task.setProgress((result.written += transaction.length) / operations.length);
          } catch (error) {
            if (!(error instanceof ZooError)) throw error;
            result.failures.push({ paths: transaction.map(({ path }) => path), error });
            isStopped ||= !isAcl || !(error instanceof KeeperError);
          }
        };
        if (isAcl) await session.client.scheduler.map(transactions, undefined, send);
        else for (const transaction of transactions) await send(transaction);
      });
      return result;
    });
  }

  /**
   * Creates a znode and its missing parents. It records those that it created, even if it fails halfway.
   *
   * @param options.recording A create destroys no data, so a caller may let it proceed without the journal.
   * @throws ZooError whose `retrySafe` is false if a znode may have been created.
   */
  async create(
    session: WriteSession,
    creation: CreationWithParents,
    options: WriteOptions & { readonly recording?: 'required' | 'optional' | 'off' },
  ): Promise<CreateZnodeResult & { readonly createdParents: string[] }> {
    const { recording = 'required', signal } = options;
    const { path } = creation.znode;
    const proceedIfOptional = (error: unknown): null => {
      if (recording === 'required' || !(error instanceof ZooError)) throw error;
      return null;
    };
    const record =
      recording === 'off' ? null : await this.#open(session, { kind: 'create', path }).catch(proceedIfOptional);
    const hasPublicParent = !isProtectedParent(creation.ancestor.acl);
    const createdParents: string[] = [];
    const createAll = (run: ChangeRun): Promise<CreateZnodeResult> =>
      createWithParents({ client: session.client, signal }, creation, async (request, parent, isParent) => {
        const parents = createdParents.length > 0;
        const description = isParent
          ? { detail: feedMessages.missingParent() }
          : {
              detail: feedMessages[KINDS.find((kind) => CREATE_MODES[kind] === request.mode) ?? 'persistent'](),
              command: consoleCommandFormatters.create(path, request.data, { ...request, parents, hasPublicParent }),
            };
        const feedEntry = { type: 'create', path: request.path, ...description } as const;
        const applied = await run.send([{ ...request, action: 'create' }], feedEntry, parent);
        if (isParent) createdParents.push(request.path);
        return { ...getWrittenState(applied), path: applied.paths[0] ?? request.path, recovered: applied.recovered };
      });
    return { ...(await this.#run(session, record, options, createAll, true)), createdParents };
  }

  /** Deletes the znodes of a preview, children first. It skips and reports those that have changed since. */
  delete(
    session: WriteSession,
    deletion: Deletion,
    listeners: { readonly signal: CancelSignal; onProgress(done: number): void; onDeleted?(path: string): void },
  ): Promise<{ readonly outcome: DeleteOutcome; readonly operationId: string | null }> {
    const { clock, journal } = this.#deps;
    return this.#runTask(session, 'delete', deletion.label.path, listeners.signal, async ({ signal, setProgress }) => {
      const record = await journal.beginOperation({ ...session.origin, ...deletion.label });
      const onProgress = (done: number): void => {
        setProgress(done / deletion.nodes.length);
        listeners.onProgress(done);
      };
      const onDeleted = (path: string): void => {
        session.connection?.notes.onNodeDeleted(path);
        listeners.onDeleted?.(path);
      };
      const client = session.client.bulk;
      const run = new DeleteRun({ client, clock, record, signal, onProgress, onDeleted }, deletion);
      const outcome = await run.run().catch(async (error: unknown) => {
        await record.end();
        throw error;
      });
      for (const { path, failure } of outcome.left) record.noteResult({ action: 'fail', path, reason: failure.code });
      await record.end(countIncompleteDeletion(outcome));
      if (outcome.deleted > 0) addFeedEntry(session, describeDeletion(deletion, outcome), null);
      return { outcome, operationId: record.nodes > 0 ? record.operationId : null };
    });
  }

  /**
   * Creates a job that records what it overwrites or deletes. Nothing is stored until the job runs.
   *
   * @param operations Empty for a job that does not write. A move between two connections has the source's operation
   *   and then the target's.
   */
  async prepareJob(
    operations: readonly NewHistoryOperationFields[],
    createJob: (record: InProgressJournalOperation | null) => JobHandle,
  ): Promise<JournaledJob> {
    const [first = null, second] = await Promise.all(operations.map((each) => this.#deps.journal.beginOperation(each)));
    const record = first !== null && second !== undefined ? combineUndoRecordsOfMove(first, second) : first;
    return toJournaledJob(createJob(record), record);
  }

  /** Creates a job that undoes an operation, and is itself recorded. */
  async prepareUndo(
    createJob: typeof createUndoJob,
    origin: OperationOrigin & { readonly jobId?: string },
    operation: HistoryOperation,
    request: Omit<UndoJobRequest, 'journal' | 'operationId' | 'path' | 'own'>,
    listeners: Omit<UndoJobDeps, 'clock' | 'tools'>,
  ): Promise<JournaledJob> {
    const { journal, clock, tools } = this.#deps;
    const { operationId } = operation;
    const path = findCommonRootOfOperation(operation);
    const atomic = isAtomicOperation(operation);
    const route = await findMoveRoute(journal, operation, request.moves);
    const own = await journal.beginOperation({
      ...origin,
      kind: 'undo',
      path,
      undoes: operationId,
      ...(route && { route: reverseMoveRoute(route) }),
      ...(atomic && { atomic }),
    });
    const onItems = noteJobResults(own, path, listeners.onItems);
    return toJournaledJob(
      createJob({ ...request, journal, operationId, path, own }, { ...listeners, onItems, clock, tools }),
      own,
    );
  }

  /** Runs a job as a task while its caller waits. The job service has its own tasks, which outlive the call. */
  runJob(
    session: WriteSession,
    { kind, path }: { readonly kind: 'copy' | 'move' | 'setAcl' | 'undo'; readonly path: string },
    job: JournaledJob,
    signal: CancelSignal,
  ): Promise<JobResult> {
    return this.#runTask(session, kind, path, signal, async (task) => {
      const result = await job.run().finally(onCancel(task.signal, () => job.handle.cancel()));
      if (job.operationId !== null) addFeedEntry(session, { type: kind === 'setAcl' ? 'setACL' : kind, path }, null);
      return result;
    });
  }

  /** Opens an operation's file before the first write, so that a failing disk prevents the write. */
  async #open(
    { origin }: WriteSession,
    label: ChangeLabel,
    transactions: readonly (readonly ChangeOperation[])[] = [],
  ): Promise<JournalOperationWriter> {
    const atomic =
      transactions.length === 1 && transactions.flat().filter(({ action }) => action !== 'check').length > 1;
    const record = await this.#deps.journal.beginOperation({ ...origin, ...label, ...(atomic && { atomic }) });
    await record.open();
    return record;
  }

  async #run<T>(
    session: WriteSession,
    record: JournalOperationWriter | null,
    { signal, identities = NO_IDENTITIES, onSend, onWritten }: WriteOptions,
    work: (run: ChangeRun) => Promise<T>,
    isNamedAfterCreate = false,
  ): Promise<T> {
    const run = new ChangeRun({ ...this.#deps, session, client: session.client, identities, signal, onSend }, record);
    try {
      return await work(run);
    } finally {
      const written = await run.end(isNamedAfterCreate);
      if (written !== null) onWritten?.(written);
    }
  }

  #runTask<T>(
    { connection }: WriteSession,
    kind: 'setData' | 'setAcl' | 'delete' | 'copy' | 'move' | 'undo',
    path: string,
    signal: CancelSignal,
    work: (task: Task) => Promise<T>,
  ): Promise<T> {
    const title = prefixMessage(jobMessages[kind](), formatZnodePath(path));
    return this.#deps.tasks.run({ title, signal, ...(connection && { connectionId: connection.id }) }, work);
  }
}

/** Returns undefined if every znode is deleted. */
function countIncompleteDeletion({ deleted, left, leftCount = left.length, untouched = 0 }: DeleteOutcome) {
  const leave = leftCount + untouched;
  return leave === 0 ? undefined : { create: 0, change: 0, remove: deleted, same: 0, leave, fail: 0 };
}

/** A masked digest matches no user, so writing one would lock that user out. */
function throwIfAclIsMasked(operations: readonly ChangeOperation[]): void {
  if (operations.some((operation) => 'acl' in operation && hasMaskedDigest(operation.acl)))
    throw new UsageError('MaskedAcl', serviceMessages.maskedDigests());
}
