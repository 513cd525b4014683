/**
 * Deletes what a preview showed: children before parents, each with the version that was seen, and each written down
 * in the journal before. What changed or gained children since is left alone and reported. A lost connection stops
 * it, after finding out what became of the requests that were under way.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { Op } from '../../../core/client/op.ts';
import { statIfShown } from '../../../core/client/presence.ts';
import type { Failure } from '../../contract/shapes.ts';
import type { DeleteOutcome } from '../../contract/deletion.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError, ZooError, isAnswer } from '../../../core/model/errors.ts';
import { parentPath } from '../../../core/model/zpath.ts';
import { imageOrPlaceholder, isPlaceholder } from '../history/image-of.ts';
import type { OpenOperation } from '../history/journal.ts';
import { toFailure, makeFailure } from '../failure.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { BeforeImage } from '../../../core/transfer/api.ts';
import { readAfterLostReply } from './after-lost-reply.ts';
import type { PlannedNode } from './delete-preview.ts';

/** The session that deletes, and who is told of each node that went. */
export interface Deleter {
  readonly client: ZooKeeper;
  readonly ended: boolean;
  readonly notes: { deleted(path: string): void };
}

const DELETES_AT_ONCE_MAX = 32;
/** Data and ACL. */
const REQUESTS_PER_IMAGE = 2;
/** So many nodes, or so much data of theirs, go to the journal's disk at once. */
const KEPT_AT_ONCE_MAX = 256;
const KEPT_BYTES_MAX = 4 * 1024 * 1024;
/** The most paths that `left` names. */
const LEFT_MAX = 1_000;

/** Why a planned znode must not be deleted after all. */
type SkipReason = 'gone' | 'recreated' | 'modified' | 'unreadable';

/**
 * Runs the deletion.
 *
 * @param planned parents before children, as the preview found them
 * @param closed nodes that are not in the plan, because they have descendants that cannot be listed
 * @param onProgress told how many of the plan are through
 * @param journal where each node goes before it is deleted
 * @param together nodes that were chosen together go in one transaction, where they fit into one and none has changed
 */
export async function deletePlanned(
  connection: Deleter,
  clock: Clock,
  planned: readonly PlannedNode[],
  closed: readonly string[],
  signal: CancelSignal,
  onProgress: (done: number) => void,
  journal: OpenOperation,
  together: boolean,
): Promise<DeleteOutcome> {
  const run = new DeleteRun(connection, clock, planned, signal, onProgress, journal);
  for (const path of closed) run.leaveClosed(path);
  return run.run(together && closed.length === 0);
}

class DeleteRun {
  readonly #connection: Deleter;
  readonly #clock: Clock;
  readonly #planned: readonly PlannedNode[];
  readonly #signal: CancelSignal;
  readonly #onProgress: (done: number) => void;
  readonly #journal: OpenOperation;
  readonly #left: { path: string; failure: Failure }[] = [];
  /** Ancestors of what was left: they have children still, so that trying them would be in vain. */
  readonly #blocked = new Set<string>();
  readonly #skipped = new Map<string, SkipReason>();
  /** The czxid of each znode that is in the journal and not yet known to be deleted. */
  readonly #recorded = new Map<string, bigint>();
  readonly #lostReplies: { node: PlannedNode; error: ZooError }[] = [];
  readonly #unconfirmed: string[] = [];
  #alreadyGone = 0;
  #leftCount = 0;
  #deleted = 0;
  #through = 0;
  #stopped: Failure | null = null;

  constructor(
    connection: Deleter,
    clock: Clock,
    planned: readonly PlannedNode[],
    signal: CancelSignal,
    onProgress: (done: number) => void,
    journal: OpenOperation,
  ) {
    this.#connection = connection;
    this.#clock = clock;
    this.#planned = planned;
    this.#signal = signal;
    this.#onProgress = onProgress;
    this.#journal = journal;
  }

  leaveClosed(path: string): void {
    this.#leave(path, makeFailure('answer', 'NotEmpty', 'it has children that cannot be listed', path));
  }

  async run(together: boolean): Promise<DeleteOutcome> {
    // One session's requests are carried out in the order sent, so that going through the plan backwards puts
    // every child before its parent, however many are under way.
    let end = this.#planned.length;
    while (end > 0 && this.#stopped === null && !this.#signal.aborted) {
      const start = this.#batchStart(end);
      if (!(await this.#keep(this.#planned.slice(start, end)))) continue;
      const isWhole = end - start === this.#planned.length;
      end = together && isWhole && (await this.#deleteAsOne()) ? 0 : await this.#deleteBatch(start, end);
    }
    await this.#resolveLostReplies();
    // A lost connection has stopped nothing if every planned znode is known to be gone.
    if (this.#deleted + this.#alreadyGone === this.#planned.length) this.#stopped = null;
    // Undo must not recreate a znode that this run did not delete.
    for (const path of this.#recorded.keys()) this.#journal.withdraw(path, 'delete');
    return {
      deleted: this.#deleted,
      left: this.#left,
      cancelled: this.#signal.aborted,
      leftCount: this.#leftCount,
      untouched: end,
      stopped: this.#stopped,
      ...(this.#alreadyGone > 0 && { alreadyGone: this.#alreadyGone }),
      ...(this.#unconfirmed.length > 0 && { unconfirmed: this.#unconfirmed }),
    };
  }

  /** Where a batch that ends here begins. */
  #batchStart(end: number): number {
    let start = end;
    let bytes = 0;
    do bytes += (this.#planned[--start] as PlannedNode).dataLength;
    while (start > 0 && end - start < KEPT_AT_ONCE_MAX && bytes < KEPT_BYTES_MAX);
    return start;
  }

  /** Writes nodes down as they are. @returns false when that is not possible: then nothing of them may be deleted */
  async #keep(nodes: readonly PlannedNode[]): Promise<boolean> {
    const read = (node: PlannedNode) => this.#readBeforeDelete(node);
    try {
      const found = await mapPooled(nodes, DELETES_AT_ONCE_MAX / REQUESTS_PER_IMAGE, this.#signal, read);
      const images = found.filter((image) => image !== null);
      await this.#journal.keep(images);
      for (const { path, stat } of images) this.#recorded.set(path, stat.czxid);
      return true;
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (error.kind !== 'cancelled') this.#stopped ??= toFailure(error);
      return false;
    }
  }

  /** Checks that a znode is still the planned one. @returns its image, or null if it is skipped */
  async #readBeforeDelete(node: PlannedNode): Promise<BeforeImage | null> {
    const image = await imageOrPlaceholder(this.#connection.client, node.path, 'delete', this.#signal);
    const reason = findSkipReason(node, image);
    if (reason === null) return image;
    this.#skipped.set(node.path, reason);
    return null;
  }

  /** @returns false when it was refused: nothing is deleted, and one by one it shows which node stands in the way */
  async #deleteAsOne(): Promise<boolean> {
    if (this.#skipped.size > 0 || this.#signal.aborted) return false;
    try {
      await this.#connection.client.multi(
        this.#planned.toReversed().map(({ path, version }) => Op.delete(path, version)),
      );
      for (const { path } of this.#planned) this.#countDeleted(path);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (error.kind !== 'weather' || error.retrySafe) return false;
      await this.#resolveLostMulti(error);
    }
    this.#onProgress(this.#planned.length);
    return true;
  }

  /** @returns how many of the plan are still to be tried */
  async #deleteBatch(start: number, end: number): Promise<number> {
    let next = end - 1;
    const worker = async (): Promise<void> => {
      while (next >= start && this.#stopped === null && !this.#signal.aborted) {
        const node = this.#planned[next--] as PlannedNode;
        await this.#deleteOne(node);
        this.#through++;
        this.#onProgress(this.#through);
      }
    };
    await Promise.all(Array.from({ length: Math.min(DELETES_AT_ONCE_MAX, end - start) }, worker));
    return next + 1;
  }

  /** Not cancelled once it is sent: then its outcome would not be known. */
  async #deleteOne(node: PlannedNode): Promise<void> {
    const { path, version } = node;
    const reason = this.#skipped.get(path);
    if (reason === 'gone') {
      this.#alreadyGone++;
      return;
    }
    if (reason !== undefined) return this.#leave(path, skipFailure(path, reason));
    if (this.#blocked.has(path)) {
      return this.#leave(path, makeFailure('answer', 'NotEmpty', 'something below it was left alone', path));
    }
    try {
      await this.#connection.client.delete(path, version);
      this.#countDeleted(path);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (error.kind === 'weather') this.#stopped ??= toFailure(error, path);
      if (isAnswer(error, 'NoNode')) this.#alreadyGone++;
      else if (error.kind === 'weather' && !error.retrySafe) this.#lostReplies.push({ node, error });
      else this.#leave(path, toFailure(error, path));
    }
  }

  #countDeleted(path: string): void {
    this.#recorded.delete(path);
    this.#connection.notes.deleted(path);
    this.#deleted++;
  }

  /** The image stays in the journal, because the znode may have been deleted. */
  #countUnconfirmed(path: string): void {
    this.#recorded.delete(path);
    this.#unconfirmed.push(path);
  }

  #leave(path: string, failure: Failure): void {
    this.#leftCount++;
    if (this.#left.length < LEFT_MAX) this.#left.push({ path, failure });
    for (let up = parentPath(path); up !== null && !this.#blocked.has(up); up = parentPath(up)) this.#blocked.add(up);
  }

  async #resolveLostReplies(): Promise<void> {
    if (this.#lostReplies.length === 0) return;
    const survivors = await this.#findSurvivors(this.#lostReplies.map(({ node }) => node));
    for (const { node, error } of this.#lostReplies) {
      if (survivors === null) this.#countUnconfirmed(node.path);
      else if (survivors.has(node.path)) this.#leave(node.path, toFailure(error, node.path));
      else this.#countDeleted(node.path);
    }
  }

  /** A multi is atomic, so one surviving znode proves that it was not applied. */
  async #resolveLostMulti(error: ZooError): Promise<void> {
    const survivors = await this.#findSurvivors(this.#planned);
    if (survivors?.size !== 0) this.#stopped = toFailure(error);
    for (const { path } of this.#planned) {
      if (survivors === null) this.#countUnconfirmed(path);
      else if (survivors.size === 0) this.#countDeleted(path);
      else if (survivors.has(path)) this.#leave(path, toFailure(error, path));
      else this.#alreadyGone++;
    }
  }

  /**
   * Finds the znodes that still exist. One that another client has recreated has a new czxid, and does not count.
   *
   * @returns null if the server could not be read in time
   */
  async #findSurvivors(nodes: readonly PlannedNode[]): Promise<Set<string> | null> {
    const { client, ended } = this.#connection;
    if (ended) return null;
    return readAfterLostReply(client, this.#clock, async (signal) => {
      const survivors = await mapPooled(nodes, DELETES_AT_ONCE_MAX, signal, async ({ path, czxid }) => {
        const stat = await statIfShown(client, path, { signal });
        const original = czxid ?? this.#recorded.get(path);
        const recreated = stat != null && original !== undefined && original !== 0n && stat.czxid !== original;
        return stat === null || recreated ? [] : [path];
      });
      return new Set(survivors.flat());
    });
  }
}

function findSkipReason(node: PlannedNode, image: BeforeImage | null): SkipReason | null {
  if (image === null) return 'gone';
  const { stat } = image;
  if (isPlaceholder(image) && node.mustRecord === true) return 'unreadable';
  // The placeholder of a znode that hides its stat has no czxid to compare.
  if (isPlaceholder(image) && stat.czxid === 0n) return null;
  if (node.czxid !== null && stat.czxid !== node.czxid) return 'recreated';
  // A lower version comes from a server that lags behind. The versioned delete decides in that case.
  const dataChanged = node.version >= 0 && stat.version > node.version;
  return dataChanged || stat.aversion > (node.aversion ?? Infinity) ? 'modified' : null;
}

function skipFailure(path: string, reason: Exclude<SkipReason, 'gone'>): Failure {
  if (reason === 'recreated') {
    return makeFailure('answer', 'BadVersion', 'it was deleted and made anew since the preview', path);
  }
  return toFailure(new KeeperError(reason === 'modified' ? ErrorCode.BadVersion : ErrorCode.NoAuth, path), path);
}
