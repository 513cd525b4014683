/**
 * Deletes the znodes that the user saw in a preview, children before parents. Each znode is first saved in the undo
 * journal, unless the user has declined that, and is then deleted with the version from the preview. A znode that has changed or gained children since the
 * preview is skipped and reported. A large deletion sends each batch as one multi, and has several in flight.
 *
 * If the connection is lost, the run finds out which of the outstanding deletes were applied, and then stops.
 */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { createFailureReason } from '../../shared/contract/reasons.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import type { DeleteOutcome } from '../../znodes/contract/deletion.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, ZooError, isKeeperError } from '#core/model/errors.ts';
import { findTopmostPaths, getParentPath } from '#core/model/znode-path.ts';
import { isPlaceholderBeforeImage } from '../../history/service/read-before-image.ts';
import type { InProgressJournalOperation } from '../../history/service/journal.ts';
import { toFailure, createFailure } from '../../shared/service/failure.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import { readAfterLostReply } from '../../shared/service/znodes/after-lost-reply.ts';
import { readImagesBeforeDelete, readStatesWithoutData } from './delete-images.ts';
import type { ChangeFeedEntry, Deletion, NodeToDelete } from './change.ts';
import { inspectDelete } from './inspect-operation.ts';
import { DeleteQueue } from '#core/transfer/write/delete-queue.ts';
import { deleteZnodes, deleteZnodesSingly, type ZnodeDeleter } from '#core/transfer/write/delete-znodes.ts';
import { feedMessages } from '#core/messages/feed.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { DeniedWrites, explainDenials, type DeniedWrite } from '#core/client/explain-denial.ts';

export interface DeleteRunDeps {
  /** The session's `bulk` client. */
  readonly client: ZooKeeper;
  readonly clock: Clock;
  /** The operation in which each znode is recorded before it is deleted. */
  readonly record: InProgressJournalOperation;
  readonly signal: CancelSignal;
  /** Receives the number of planned znodes processed so far. */
  readonly onProgress: (done: number) => void;
  readonly onDeleted: (path: string) => void;
}

/** The size limit for a multi of a large deletion. It is far below the default jute.maxbuffer. */
const MAX_MULTI_BYTES = 36 * 1024;
/** The maximum number of znodes that `DeleteOutcome.left` lists as not deleted. */
const MAX_REPORTED_SKIPS = 1_000;

/** The reason why a planned znode is skipped. */
type SkipReason = 'gone' | 'recreated' | 'modified' | 'unreadable';

export class DeleteRun {
  readonly #deps: DeleteRunDeps;
  readonly #planned: readonly NodeToDelete[];
  readonly #preferAtomic: boolean;
  readonly #noArchive: boolean;
  readonly #notDeleted: { path: string; failure: Failure }[] = [];
  /** The ancestors of skipped znodes. They still have children, so deleting them would fail. */
  readonly #blocked = new Set<string>();
  readonly #skipped = new Map<string, SkipReason>();
  /**
   * The znodes that are saved in the undo journal but whose deletion is not confirmed yet. Maps each path to its czxid.
   */
  readonly #recorded = new Map<string, bigint>();
  readonly #lostReplies: { nodes: readonly NodeToDelete[]; error: ZooError }[] = [];
  readonly #unconfirmed: string[] = [];
  readonly #denied = new DeniedWrites();
  #alreadyGone = 0;
  #notDeletedCount = 0;
  #deleted = 0;
  #processed = 0;
  #stopped: Failure | null = null;

  constructor(deps: DeleteRunDeps, deletion: Deletion) {
    const { nodes, undeletable = [], unsavable = [], preferAtomic = false, noArchive = false } = deletion;
    this.#noArchive = noArchive;
    this.#deps = deps;
    this.#planned = nodes;
    this.#preferAtomic = preferAtomic && undeletable.length === 0;
    for (const path of undeletable)
      this.#reportNotDeleted(path, createFailure('server', 'NotEmpty', serviceMessages.childrenUnlistable(), path));
    for (const path of unsavable) this.#reportNotDeleted(path, createUnsavableFailure(path));
  }

  async run(): Promise<DeleteOutcome> {
    const { client } = this.#deps;
    const limits = {
      nodes: BATCHING_THRESHOLDS.interactiveBatchNodes,
      requestBytes: this.#isLarge ? MAX_MULTI_BYTES : Infinity,
      chroot: client.chroot,
    };
    await new DeleteQueue<NodeToDelete>({
      session: client,
      getLimits: () => limits,
      countDataBytes: ({ dataLength }) => dataLength,
      run: (batch) => this.#runBatch(batch),
    }).runAll(this.#planned.toReversed());
    await this.#resolveLostReplies();
    await this.#explainDenials();
    // If every planned znode is known to be deleted, report the run as complete, even if the connection was lost.
    if (this.#deleted + this.#alreadyGone === this.#planned.length) this.#stopped = null;
    // Undo must not recreate a znode that this run did not delete.
    if (!this.#noArchive) for (const path of this.#recorded.keys()) this.#deps.record.discard(path, 'delete');
    return {
      deleted: this.#deleted,
      left: this.#notDeleted,
      cancelled: this.#deps.signal.aborted,
      leftCount: this.#notDeletedCount,
      untouched: this.#planned.length - this.#processed,
      stopped: this.#stopped,
      ...(this.#alreadyGone > 0 && { alreadyGone: this.#alreadyGone }),
      ...(this.#unconfirmed.length > 0 && { unconfirmed: this.#unconfirmed }),
    };
  }

  async #runBatch(batch: readonly NodeToDelete[]): Promise<void> {
    // History lists parents before their children.
    if (!this.#canContinue || !(await this.#recordBatch(batch.toReversed()))) return;
    const isAtomic = this.#preferAtomic && batch.length === this.#planned.length && this.#skipped.size === 0;
    const deleter = { ...this.#deleter, scheduler: this.#deps.client.scheduler };
    await (isAtomic || this.#isLarge ? deleteZnodes : deleteZnodesSingly)(deleter, batch);
  }

  readonly #deleter: Omit<ZnodeDeleter<NodeToDelete>, 'scheduler'> = {
    // The requests have no cancel signal, because cancelling one would leave its outcome unknown.
    send: (request) => request(this.#deps.client),
    isWithdrawn: () => !this.#canContinue,
    select: (nodes) => {
      if (!this.#canContinue) return [];
      const selected = nodes.filter((node) => !this.#skipIfNecessary(node));
      this.#reportProgress(nodes.length - selected.length);
      return selected;
    },
    onDeleted: (nodes) => {
      for (const { path } of nodes) this.#countDeleted(path);
      this.#reportProgress(nodes.length);
    },
    onFailed: (nodes, error) => {
      if (!(error instanceof ZooError)) throw error;
      if (error.category === 'cancelled') return;
      if (isKeeperError(error, 'NoAuth')) for (const { path } of nodes) this.#denied.add({ action: 'delete', path });
      if (error.category === 'transient')
        this.#stopped ??= toFailure(error, nodes.length === 1 ? nodes[0]?.path : undefined);
      if (isKeeperError(error, 'NoNode')) this.#alreadyGone++;
      else if (!error.retrySafe) this.#lostReplies.push({ nodes, error });
      else for (const { path } of nodes) this.#reportNotDeleted(path, toFailure(error, path));
      this.#reportProgress(nodes.length);
    },
  };

  async #explainDenials(): Promise<void> {
    const session = { ...this.#deps, identities: { own: [], reported: null } };
    const explain = async (write: DeniedWrite): Promise<void> => {
      const [denial] = await explainDenials(session, [write]);
      const row = this.#notDeleted.find(({ path }) => path === write.path);
      if (row && denial) row.failure = { ...row.failure, denial };
    };
    await Promise.all(this.#denied.all.map(explain));
  }

  get #canContinue(): boolean {
    return this.#stopped === null && !this.#deps.signal.aborted;
  }

  /** A small deletion uses one request per znode, so that the request log shows every path. */
  get #isLarge(): boolean {
    return this.#planned.length > BATCHING_THRESHOLDS.interactiveBatchNodes;
  }

  /**
   * Reads a batch, checks that its znodes still match the plan, and saves them in the undo journal.
   *
   * @returns Whether the batch was saved. Only then may it be deleted.
   */
  async #recordBatch(nodes: readonly NodeToDelete[]): Promise<boolean> {
    try {
      const { client, signal } = this.#deps;
      const found = await (this.#noArchive
        ? readStatesWithoutData(client, nodes, signal)
        : readImagesBeforeDelete(client, nodes, this.#isLarge, signal));
      const images: ZnodeBeforeImage[] = [];
      nodes.forEach((node, index) => {
        const image = found[index] ?? null;
        const reason = findSkipReason(node, image);
        if (reason !== null) this.#skipped.set(node.path, reason);
        else if (image !== null) images.push(image);
      });
      if (!this.#noArchive) await this.#deps.record.save(images);
      for (const { path, stat } of images) this.#recorded.set(path, stat.czxid);
      return true;
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (error.category !== 'cancelled') this.#stopped ??= toFailure(error);
      return false;
    }
  }

  #reportProgress(count: number): void {
    this.#processed += count;
    this.#deps.onProgress(this.#processed);
  }

  /** Counts or reports a znode that must not be deleted. Returns false for any other znode. */
  #skipIfNecessary({ path }: NodeToDelete): boolean {
    const reason = this.#skipped.get(path);
    if (reason === 'gone') this.#alreadyGone++;
    else if (reason !== undefined) this.#reportNotDeleted(path, toSkipFailure(path, reason));
    else if (this.#blocked.has(path))
      this.#reportNotDeleted(path, createFailure('server', 'NotEmpty', serviceMessages.descendantSkipped(), path));
    else return false;
    return true;
  }

  #countDeleted(path: string): void {
    this.#recorded.delete(path);
    this.#deps.onDeleted(path);
    this.#deleted++;
  }

  /** Records a delete whose outcome is unknown. The znode may be gone, so its entry stays in the undo journal. */
  #countUnconfirmed(path: string): void {
    this.#recorded.delete(path);
    this.#unconfirmed.push(path);
  }

  #reportNotDeleted(path: string, failure: Failure): void {
    this.#notDeletedCount++;
    if (this.#notDeleted.length < MAX_REPORTED_SKIPS) this.#notDeleted.push({ path, failure });
    for (let up = getParentPath(path); up !== null && !this.#blocked.has(up); up = getParentPath(up))
      this.#blocked.add(up);
  }

  /** A multi is atomic, so one znode that still has its czxid proves that none of them was deleted by this run. */
  async #resolveLostReplies(): Promise<void> {
    if (this.#lostReplies.length === 0) return;
    const { client, clock } = this.#deps;
    const lost = this.#lostReplies.flatMap(({ nodes }) => nodes);
    const inspected = await readAfterLostReply(client, clock, (signal) =>
      client.scheduler.map(lost, signal, async ({ path, czxid }) => {
        return [path, await inspectDelete(client, path, czxid ?? this.#recorded.get(path), signal)] as const;
      }),
    );
    const outcomes = new Map(inspected);
    for (const { nodes, error } of this.#lostReplies) {
      const all = nodes.map(({ path }) => outcomes.get(path));
      const isApplied = all.every((outcome) => outcome === 'applied');
      for (const [index, { path }] of nodes.entries()) {
        if (isApplied) this.#countDeleted(path);
        else if (!all.includes('unchanged')) this.#countUnconfirmed(path);
        else if (all[index] === 'applied') this.#alreadyGone++;
        else this.#reportNotDeleted(path, toFailure(error, path));
      }
    }
  }
}

export function describeDeletion(
  { label, nodes }: Deletion,
  { deleted, leftCount = 0 }: DeleteOutcome,
): ChangeFeedEntry {
  const isSingle = deleted === 1 && leftCount === 0 && label.below !== true;
  const formatCommand = (): string =>
    consoleCommandFormatters.on(
      nodes.length === 1 ? 'delete' : 'deleteall',
      findTopmostPaths(new Set(nodes.map(({ path }) => path))),
    );
  return {
    type: label.below ? 'deleteBelow' : 'delete',
    path: label.path,
    detail: isSingle ? null : feedMessages.deleted({ deleted, skipped: leftCount }),
    // After a partial deletion, the command would also delete the znodes that were skipped.
    command: deleted === nodes.length ? formatCommand() : undefined,
  };
}

function findSkipReason(node: NodeToDelete, image: ZnodeBeforeImage | null): SkipReason | null {
  if (image === null) return 'gone';
  const { stat } = image;
  if (isPlaceholderBeforeImage(image) && node.mustRecord === true) return 'unreadable';
  // If not even the stat could be read, the czxid is unknown (0). Changes cannot be detected then, so do not skip the
  // znode.
  if (isPlaceholderBeforeImage(image) && stat.czxid === 0n) return null;
  if (node.czxid !== null && stat.czxid !== node.czxid) return 'recreated';
  // Only a higher version counts as a change. A lower version comes from a server that lags behind.
  const dataChanged = node.version >= 0 && stat.version > node.version;
  return dataChanged || stat.aversion > (node.aversion ?? Infinity) ? 'modified' : null;
}

function createUnsavableFailure(path: string): Failure {
  const reason = createFailureReason('unsavable', {});
  return createFailure('usage', 'NotUndoable', jobMessages.notUndoable({ path }), path, reason);
}

function toSkipFailure(path: string, reason: Exclude<SkipReason, 'gone'>): Failure {
  if (reason === 'recreated') {
    return createFailure('server', 'BadVersion', serviceMessages.recreated(), path);
  }
  return toFailure(new KeeperError(reason === 'modified' ? ErrorCode.BadVersion : ErrorCode.NoAuth, path), path);
}
