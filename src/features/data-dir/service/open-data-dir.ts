/**
 * A data directory that is open in the app and shows its tree at one point in time. Only one seek runs at a time, and a
 * tree that a job has borrowed is never modified.
 */

import type { MomentWish } from '../contract.ts';
import type { SessionDeeds } from '../../../app/contract/jobs.ts';
import { firstChange } from '../core/changes.ts';
import { ZXID_MAX, type DataDir } from '../core/data-dir.ts';
import { newestTree, treeAt, zxidAtTime } from '../core/moments.ts';
import type { PastTree } from '../core/past-tree.ts';
import type { ReadWatch } from '../core/ports.ts';
import { beforeDeeds, type BeforeDeeds } from '../core/put-back.ts';
import { createCancel, throwIfCancelled } from '../../../core/tasks/cancel.ts';
import type { PastSessions } from './past-sessions.ts';

/** Replaying more transactions than this in place is slower than loading a snapshot, and cannot be cancelled. */
const IN_PLACE_TXNS_MAX = 100_000n;

export class OpenDataDir {
  readonly dir: DataDir;
  readonly sessions: PastSessions;
  readonly openedMs: number;
  #shown: PastTree;
  #lent = false;
  #turn: Promise<unknown> = Promise.resolve();
  /**
   * The tree that was last loaded for a job. It is cached because the preview, its diffs and the job itself all read
   * the same tree.
   */
  #other: { readonly key: string; readonly found: BeforeDeeds } | null = null;

  constructor(dir: DataDir, shown: PastTree, sessions: PastSessions, openedMs: number) {
    this.dir = dir;
    this.#shown = shown;
    this.sessions = sessions;
    this.openedMs = openedMs;
  }

  /** The current tree. A seek may be modifying it, so read znodes through `runExclusive`. */
  get shown(): PastTree {
    return this.#shown;
  }

  /** Runs `work` on the current tree after all earlier seeks and reads have finished. */
  inTurn<T>(work: (shown: PastTree) => T | Promise<T>): Promise<T> {
    const result = this.#turn.then(() => work(this.#shown));
    this.#turn = result.catch(() => undefined);
    return result;
  }

  /**
   * Moves the tree to another point in time.
   *
   * @returns False if there is no next or previous change to step to.
   * @throws UsageError (NoSuchMoment, FileFailed) or CancelledError. The position is then unchanged.
   */
  move(wish: MomentWish, watch: ReadWatch): Promise<boolean> {
    return this.inTurn(async (shown) => {
      throwIfCancelled(watch.signal);
      const zxid = await this.#zxidOf(wish, watch);
      if (zxid === null) return false;
      if (await this.#isJustAhead(zxid, watch)) await shown.advance(this.dir, zxid, { signal: createCancel().signal });
      if (shown.zxid === zxid) return true;
      this.#shown = await (wish.to === 'newest' ? newestTree(this.dir, watch) : treeAt(this.dir, zxid, watch));
      this.#lent = false;
      return true;
    });
  }

  /**
   * Returns a tree for a job. Later seeks do not modify it.
   *
   * @throws The same errors as `loadTreeForJob`.
   */
  lend(at: bigint | SessionDeeds, watch: ReadWatch): Promise<BeforeDeeds> {
    return this.inTurn(async (shown) => {
      if (at === shown.zxid) {
        this.#lent = true;
        return { past: shown, touched: new Set<string>() };
      }
      const key =
        typeof at === 'bigint' ? String(at) : [at.session, at.firstZxid, at.lastZxid, at.onlyDeletions, at.path].join();
      if (this.#other?.key !== key) this.#other = { key, found: await treeFor(this.dir, at, watch) };
      return this.#other.found;
    });
  }

  async #isJustAhead(zxid: bigint, watch: ReadWatch): Promise<boolean> {
    const ahead = zxid - this.#shown.zxid;
    if (this.#lent || this.#shown.precision !== 'exact' || ahead <= 0n || ahead > IN_PLACE_TXNS_MAX) return false;
    let reached = this.#shown.zxid;
    for await (const [block] of this.dir.blocks(reached, zxid, false, watch))
      if (block.firstZxid <= reached + 1n) reached = block.lastZxid;
    return reached >= zxid;
  }

  async #zxidOf(wish: MomentWish, watch: ReadWatch): Promise<bigint | null> {
    if (wish.to === 'newest') return ZXID_MAX;
    if (wish.to === 'zxid') return wish.zxid;
    if (wish.to === 'time') return zxidAtTime(this.dir, wish.atMs, watch);
    const { back, path } = wish;
    const range = back ? { lastZxid: this.#shown.zxid - 1n } : { firstZxid: this.#shown.zxid + 1n };
    return (await firstChange(this.dir, { ...range, back, path, exact: true }, watch))?.header.zxid ?? null;
  }
}

/**
 * Loads the tree at a zxid, or the tree as it was before the given changes of a session.
 *
 * @throws UsageError if that state cannot be reconstructed, or CancelledError.
 */
export async function treeFor(dir: DataDir, at: bigint | SessionDeeds, watch: ReadWatch): Promise<BeforeDeeds> {
  return typeof at === 'bigint'
    ? { past: await treeAt(dir, at, watch), touched: new Set() }
    : beforeDeeds(dir, at, watch);
}
