/**
 * A data directory that is open in the app. It shows the znode tree at one point in time. A seek moves the tree to
 * another point in time, and only one seek runs at a time. A tree that a job is reading is never modified.
 */

import type { PointInTimeRequest } from '../contract.ts';
import type { SessionChangeSelector } from '#app/jobs/contract/jobs.ts';
import { findFirstTransaction } from '../core/log-search.ts';
import type { DataDir } from '../core/data-dir.ts';
import { rebuildLatestTree, rebuildTreeAtZxid, findZxidAtTime } from '../core/point-in-time.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import type { DataDirReadOptions } from '../core/ports.ts';
import { rebuildStateBeforeSessionChanges, type StateBeforeSessionChanges } from '../core/undo-session.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { createCancelSource, throwIfCancelled } from '#core/tasks/cancel.ts';
import type { PastSessionResolver } from './past-sessions.ts';

/**
 * When the user moves forward in time, up to this many transactions are replayed onto the current tree. For a longer
 * distance, the tree is rebuilt from a snapshot. That is faster than a long replay, and a replay onto the current tree
 * cannot be cancelled.
 */
const MAX_IN_PLACE_REPLAY_TXNS = 100_000n;

export class OpenedDataDir {
  readonly dir: DataDir;
  readonly sessions: PastSessionResolver;
  readonly openedMs: number;
  /** The zxid of the latest tree that the files could reproduce when they were opened. */
  readonly newestZxid: bigint;
  #shown: ReplayedTree;
  /** The signals of the jobs that have borrowed the shown tree. A job reads the tree until its signal is cancelled. */
  #borrowers: CancelSignal[] = [];
  #queue: Promise<unknown> = Promise.resolve();
  /**
   * The tree that was last loaded for a restore job. It is cached because the job's preview, the diffs in the preview,
   * and the job itself all read the same tree.
   */
  #cachedTree: { readonly key: string; readonly found: StateBeforeSessionChanges } | null = null;

  constructor(dir: DataDir, latest: ReplayedTree, sessions: PastSessionResolver, openedMs: number) {
    this.dir = dir;
    this.#shown = latest;
    this.newestZxid = latest.zxid;
    this.sessions = sessions;
    this.openedMs = openedMs;
  }

  /**
   * The tree at the selected point in time. A running `seek` may be modifying the tree, so read znodes only inside
   * `runExclusive`.
   */
  get shown(): ReplayedTree {
    return this.#shown;
  }

  /**
   * Runs `work` on the current tree, after all earlier calls of this method have finished. This includes the calls that
   * `seek` makes.
   */
  runExclusive<T>(work: (shown: ReplayedTree) => T | Promise<T>): Promise<T> {
    const result = this.#queue.then(() => work(this.#shown));
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /**
   * Moves the tree to another point in time.
   *
   * @returns False if there is no next or previous change to step to.
   * @throws UsageError (BadPointInTime, FileFailed) or CancelledError. The position is then unchanged.
   */
  seek(target: PointInTimeRequest, readOptions: DataDirReadOptions): Promise<boolean> {
    return this.runExclusive(async (shown) => {
      throwIfCancelled(readOptions.signal);
      const zxid = await this.#resolveZxid(target, readOptions);
      if (zxid === null) return false;
      if (zxid < shown.zxid) this.#rewindInPlace(zxid);
      else if (await this.#canReplayInPlace(zxid, readOptions))
        await shown.advance(this.dir, zxid, { signal: createCancelSource().signal });
      if (shown.zxid === zxid) return true;
      this.#shown = await (target.to === 'newest'
        ? rebuildLatestTree(this.dir, readOptions)
        : rebuildTreeAtZxid(this.dir, zxid, readOptions));
      this.#borrowers = [];
      return true;
    });
  }

  /**
   * Returns a past state of the tree for a job to read. The returned tree does not change when the user later selects
   * another point in time, until `readOptions.signal` is cancelled.
   *
   * @throws The same errors as `loadHistoricalTreeForJob`.
   */
  borrowTree(at: bigint | SessionChangeSelector, readOptions: DataDirReadOptions): Promise<StateBeforeSessionChanges> {
    return this.runExclusive(async (shown) => {
      if (at === shown.zxid) {
        this.#borrowers = [...this.#borrowers.filter(({ aborted }) => !aborted), readOptions.signal];
        return { past: shown, touched: new Set<string>() };
      }
      const key =
        typeof at === 'bigint' ? String(at) : [at.session, at.firstZxid, at.lastZxid, at.onlyDeletions, at.path].join();
      if (this.#cachedTree?.key !== key)
        this.#cachedTree = { key, found: await loadHistoricalTreeForJob(this.dir, at, readOptions) };
      return this.#cachedTree.found;
    });
  }

  get #isTreeShared(): boolean {
    return this.#borrowers.some(({ aborted }) => !aborted);
  }

  /** Undoes the transactions after `zxid` if that is possible. Otherwise the tree is unchanged. */
  #rewindInPlace(zxid: bigint): void {
    const shown = this.#shown;
    if (this.#isTreeShared) return;
    const point = this.dir.files.history?.findPoint(zxid);
    if (point !== undefined && (point.zxid !== zxid || !point.snapshots.includes(shown.snapshot?.file.name ?? '')))
      return;
    if (shown.rewind(this.dir, zxid)) shown.atMs = point?.atMs ?? shown.atMs;
  }

  async #canReplayInPlace(zxid: bigint, readOptions: DataDirReadOptions): Promise<boolean> {
    const ahead = zxid - this.#shown.zxid;
    if (this.#isTreeShared || this.#shown.precision !== 'exact' || ahead <= 0n) return false;
    // Transactions that were undone can be replayed again, even across an election.
    if (zxid <= this.#shown.rewoundFromZxid)
      return (await this.dir.blocks(zxid, zxid, false, readOptions).next()).done !== true;
    if (ahead > MAX_IN_PLACE_REPLAY_TXNS) return false;
    let reached = this.#shown.zxid;
    for await (const [block] of this.dir.blocks(reached, zxid, false, readOptions))
      if (block.firstZxid <= reached + 1n) reached = block.lastZxid;
    return reached >= zxid;
  }

  async #resolveZxid(target: PointInTimeRequest, readOptions: DataDirReadOptions): Promise<bigint | null> {
    if (target.to === 'newest') return this.newestZxid;
    if (target.to === 'zxid') return target.zxid;
    if (target.to === 'time') return findZxidAtTime(this.dir, target.atMs, readOptions);
    const { back, path } = target;
    const range = back ? { lastZxid: this.#shown.zxid - 1n } : { firstZxid: this.#shown.zxid + 1n };
    return (
      (await findFirstTransaction(this.dir, { ...range, back, path, exact: true }, readOptions))?.header.zxid ?? null
    );
  }
}

/**
 * Loads the tree that a restore job reads. If `at` is a zxid, this is the tree at that zxid. If `at` selects a
 * session's changes, it is the tree before those changes.
 *
 * @throws UsageError if that state cannot be reconstructed, or CancelledError.
 */
export async function loadHistoricalTreeForJob(
  dir: DataDir,
  at: bigint | SessionChangeSelector,
  readOptions: DataDirReadOptions,
): Promise<StateBeforeSessionChanges> {
  return typeof at === 'bigint'
    ? { past: await rebuildTreeAtZxid(dir, at, readOptions), touched: new Set() }
    : rebuildStateBeforeSessionChanges(dir, at, readOptions);
}
