/** A data directory that is open in the app, at one moment. Must hold: one move at a time; a tree that was lent never moves. */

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

/** A replay of more than this is slower than a snapshot, and could not be cancelled. */
const IN_PLACE_TXNS_MAX = 100_000n;

export class OpenDataDir {
  readonly dir: DataDir;
  readonly sessions: PastSessions;
  readonly openedMs: number;
  #shown: PastTree;
  #lent = false;
  #turn: Promise<unknown> = Promise.resolve();
  /** A preview, its differences and its job read the same. */
  #other: { readonly key: string; readonly found: BeforeDeeds } | null = null;

  constructor(dir: DataDir, shown: PastTree, sessions: PastSessions, openedMs: number) {
    this.dir = dir;
    this.#shown = shown;
    this.sessions = sessions;
    this.openedMs = openedMs;
  }

  /** It may be on its way: nodes are read by `inTurn`. */
  get shown(): PastTree {
    return this.#shown;
  }

  /** Runs after the moves that were asked for before. */
  inTurn<T>(work: (shown: PastTree) => T | Promise<T>): Promise<T> {
    const result = this.#turn.then(() => work(this.#shown));
    this.#turn = result.catch(() => undefined);
    return result;
  }

  /** @returns false where there is no further step @throws as treeAt; it stays where it was then */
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

  /** A tree that stands still, for a job. @throws as treeAt, beforeDeeds */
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

/** The tree that a job's side names. @throws as treeAt, beforeDeeds */
export async function treeFor(dir: DataDir, at: bigint | SessionDeeds, watch: ReadWatch): Promise<BeforeDeeds> {
  return typeof at === 'bigint'
    ? { past: await treeAt(dir, at, watch), touched: new Set() }
    : beforeDeeds(dir, at, watch);
}
