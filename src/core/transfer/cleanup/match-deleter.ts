/** Deletes the znodes that a filtered deletion has selected, if their whole stat is still as planned. */

import { CancelledError, isKeeperError, KeeperError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { cancellableSleep, throwIfCancelled } from '../../tasks/cancel.ts';
import { isRetryableError } from '../endpoint.ts';
import { splitRelativePath, toAbsolutePath } from '../../model/relative-path.ts';
import type { PlannedDeletion } from './checkpoint.ts';
import { isSameZnodeVersion, MATCH_SKIP_MESSAGES } from './deletion-planner.ts';
import type { ChildRankingDeps } from './newest-children.ts';
import { estimateUndoBytes } from '../../model/undo-size.ts';
import { DeleteQueue, MAX_DELETES_PER_MULTI } from '../write/delete-queue.ts';
import {
  deleteZnodes,
  deleteZnodesSingly,
  readStatsBeforeDelete,
  type ZnodeDeleter,
  type ZnodeToDelete,
} from '../write/delete-znodes.ts';

const MAX_MULTI_BYTES = 128 * 1024;
const MAX_ATTEMPTS = 8;
const RETRY_DELAY_MS = 200;
const SKIP_REASON_BY_ERROR: Readonly<Record<string, string>> = {
  NoNode: 'vanished',
  BadVersion: 'changed',
  NotEmpty: 'changed',
};

type DeleterDeps = Omit<ChildRankingDeps, 'matcher'>;

type Target = ZnodeToDelete & { readonly dataLength: number; readonly deletion: PlannedDeletion };

export class MatchDeleter {
  readonly #deps: DeleterDeps;

  readonly #kept: Set<string> | undefined;

  /** @param kept See `DeletionArchive.kept`. */
  constructor(deps: DeleterDeps, kept?: Set<string>) {
    this.#kept = kept;
    this.#deps = deps;
  }

  /**
   * Deletes znodes level by level, the deepest first, and reports each outcome. A dry run only reports them. A level
   * waits for the one below it, because the stat of a parent is checked after its children are gone.
   *
   * @param mayBeApplied Whether an interrupted run may have deleted some of them already.
   * @throws CancelledError after the requests in flight have been answered.
   */
  async delete(deletions: readonly PlannedDeletion[], mayBeApplied: boolean): Promise<void> {
    const { run, endpoint, root } = this.#deps;
    if (run.options.dryRun) return deletions.forEach((deletion) => this.#reportDeleted(deletion));
    const { chroot } = await endpoint.client();
    const requestBytes = Math.min(MAX_MULTI_BYTES, endpoint.juteMaxBuffer / 2);
    const levels = new Map<number, Target[]>();
    for (const deletion of deletions) {
      this.#kept?.delete(deletion.path);
      const depth = splitRelativePath(deletion.path).length;
      const level = levels.get(depth) ?? [];
      levels.set(depth, level);
      const { path, version, dataLength } = deletion;
      level.push({ path: toAbsolutePath(root, path), version, dataLength, deletion });
    }
    const queue = new DeleteQueue<Target>({
      session: endpoint,
      getLimits: () => ({ nodes: MAX_DELETES_PER_MULTI, requestBytes, chroot }),
      run: (batch) => this.#runBatch(batch, mayBeApplied),
    });
    for (const [, level] of [...levels].sort(([a], [b]) => b - a)) await queue.runAll(level);
    throwIfCancelled(run.control.signal);
  }

  async #runBatch(batch: readonly Target[], mayBeApplied: boolean): Promise<void> {
    const { control } = this.#deps.run;
    await control.waitWhilePaused();
    if (!control.cancelled) return deleteZnodes(this.#createDeleter(mayBeApplied, 1), batch);
    if (!mayBeApplied) for (const { deletion } of batch) this.#noteKept(deletion.path);
  }

  #noteKept(relative: string): void {
    const { run, root } = this.#deps;
    run.deps.before?.discard?.(toAbsolutePath(root, relative), 'delete');
    this.#kept?.add(relative);
  }

  #createDeleter(mayBeApplied: boolean, attempt: number): ZnodeDeleter<Target> {
    const { run, endpoint, root } = this.#deps;
    const skip = ({ deletion }: Target, cause: string | KeeperError): void =>
      cause === 'vanished' && mayBeApplied
        ? this.#reportDeleted(deletion)
        : this.#reportNotDeleted(deletion, cause, mayBeApplied);
    return {
      send: (request) => endpoint.sendImmediately(request),
      scheduler: endpoint.scheduler,
      isWithdrawn: run.control.createInterruptionCheck(),
      async select(targets) {
        const stats = await readStatsBeforeDelete(endpoint, targets, 'read');
        return targets.filter((target, index) => {
          const reason = findSkipReason(target.deletion, stats[index]);
          if (reason !== null) skip(target, reason);
          return reason === null;
        });
      },
      onDeleted: (targets) => targets.forEach(({ deletion }) => this.#reportDeleted(deletion)),
      onFailed: async (targets, error) => {
        // After a pause, the stats must be checked again.
        if (error instanceof CancelledError) return this.#runBatch(targets, mayBeApplied);
        if (error instanceof KeeperError && !isRetryableError(error))
          return targets.forEach((target) => skip(target, SKIP_REASON_BY_ERROR[error.code] ?? error));
        if (!isRetryableError(error) || attempt === MAX_ATTEMPTS) throw error;
        if (attempt > 2) await cancellableSleep(endpoint.clock, RETRY_DELAY_MS * attempt, endpoint.signal);
        await endpoint.getSyncedZxid(root);
        // Repeated losses can mean that the servers' jute.maxbuffer is lower than the job assumes.
        await (attempt > 2 ? deleteZnodesSingly : deleteZnodes)(this.#createDeleter(true, attempt + 1), targets);
      },
    };
  }

  #reportDeleted({ path, kind, dataLength, warnings }: PlannedDeletion): void {
    const item = { path, action: 'remove', differences: [], reason: null, message: null, kind, dataLength } as const;
    this.#deps.run.report.undoBytes += estimateUndoBytes(1, dataLength);
    this.#deps.run.report.add({ ...item, ...(warnings && { warnings }) });
  }

  /** @param cause The reason for skipping the znode, or the server's error. */
  #reportNotDeleted({ path, kind }: PlannedDeletion, cause: string | KeeperError, mayBeApplied: boolean): void {
    const { run, root, endpoint } = this.#deps;
    if (isKeeperError(cause, 'NoAuth'))
      run.noteDenial(endpoint, { action: 'delete', path: toAbsolutePath(root, path) });
    // After a lost reply, the job may have deleted the znode before another client recreated it.
    if (!mayBeApplied) this.#noteKept(path);
    const item = { path, differences: [], kind, dataLength: 0 };
    if (typeof cause === 'string')
      run.report.add({ ...item, action: 'leave', reason: cause, message: MATCH_SKIP_MESSAGES[cause] ?? null }, true);
    else run.report.add({ ...item, action: 'fail', reason: cause.code, message: cause.message });
  }
}

/** @param stat Null if the znode is missing, or undefined if it has become unreadable. */
function findSkipReason(deletion: PlannedDeletion, stat: Stat | null | undefined): string | null {
  if (stat === null) return 'vanished';
  if (stat === undefined || !isSameZnodeVersion(deletion, stat)) return 'changed';
  // A lower cversion means that a child is left, and a higher one that another client created a child.
  if (stat.numChildren > 0 && stat.cversion < deletion.cversion) return 'hasChildren';
  return stat.cversion === deletion.cversion && stat.numChildren === 0 ? null : 'changed';
}
