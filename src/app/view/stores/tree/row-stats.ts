/**
 * Loads the child counts and flags of the visible tree rows with the `tree.stats` call, after scrolling has stopped.
 * Only one call runs at a time. A call is cancelled when its rows leave the screen, and a row is not reloaded within
 * STAT_TTL_MS.
 *
 * Nothing is loaded while the user does not use the tree, except for one reload shortly after connecting.
 */

import type { CommandResult } from '../../../contract/contract.ts';
import type { Stat } from '../../../../core/model/stat.ts';
import { STATUS_NOTE_ROW_INDEX, type FlatTree, type TreeNodeRef } from '../../base/tree/flat-tree.ts';
import { TreeNodeFlag, UNKNOWN_CHILD_COUNT } from '../../base/tree/listing.ts';
import { getBackend } from '../backend.ts';

const SCROLL_DEBOUNCE_MS = 80;
const MAX_PATHS_PER_CALL = 60;
/**
 * How long a cached child count stays valid. Counts are not watched, so an older count is reloaded when the user next
 * interacts with the tree.
 */
const STAT_TTL_MS = 30_000;
/**
 * The delay after connecting or reconnecting until the child counts are reloaded once. A restarted ensemble still has
 * the ephemeral znodes of earlier sessions. The counts change when those sessions expire.
 */
const RECHECK_AFTER_CONNECT_MS = 45_000;

type RowStat = CommandResult<'tree.stats'>[number];

export interface VisibleRowStatLoaderOptions {
  readonly connectionId: string;
  readonly model: FlatTree;
  /** Returns whether requests can be sent now. */
  readonly isReady: () => boolean;
  /** Applies a change to the model and updates the display. */
  readonly change: (apply: () => void) => void;
}

export class VisibleRowStatLoader {
  readonly #options: VisibleRowStatLoaderOptions;
  #first = 0;
  #last = -1;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #recheckTimer: ReturnType<typeof setTimeout> | undefined;
  #running: { readonly paths: ReadonlySet<string>; readonly abort: AbortController } | null = null;
  #stopped = false;

  constructor(options: VisibleRowStatLoaderOptions) {
    this.#options = options;
  }

  /** Sets the inclusive range of visible rows. Also call this when the content of those rows changes. */
  setVisibleRows(first: number, last: number): void {
    this.#first = first;
    this.#last = last;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#loadVisibleRows(), SCROLL_DEBOUNCE_MS);
  }

  /** Reports a user interaction with the tree, which reloads the stale visible rows. */
  touch(): void {
    this.setVisibleRows(this.#first, this.#last);
  }

  /** Schedules another reload of the stale visible rows. It runs a short time after the client has connected. */
  scheduleRecheck(): void {
    clearTimeout(this.#recheckTimer);
    this.#recheckTimer = setTimeout(() => this.touch(), RECHECK_AFTER_CONNECT_MS);
  }

  /** Marks every row's counts and flags as stale, because changes may have been missed. */
  invalidateAll(): void {
    const { model, change } = this.#options;
    change(() => {
      model.invalidateChildren(model.roots);
      for (const listing of model.listings()) model.invalidateChildren(listing);
    });
    this.touch();
    this.scheduleRecheck();
  }

  /**
   * Updates a tree row from a stat that another part of the UI has read.
   *
   * @returns False if the number of listed children differs from the stat's `numChildren`.
   */
  applyStat(path: string, stat: Pick<Stat, 'numChildren' | 'ephemeralOwner'>): boolean {
    const { model, change } = this.#options;
    const node = model.locate(path);
    if (node === null) return true;
    const { listing, index } = node;
    const before = { marks: listing.marks[index] ?? 0, count: listing.counts[index] };
    const marks = (before.marks & TreeNodeFlag.locked) | (stat.ephemeralOwner === 0n ? 0 : TreeNodeFlag.ephemeral);
    const update = (): void => {
      model.setNodeInfo(node, marks, stat.numChildren, performance.now());
      // The `locked` flag marks an unreadable znode, and a stat cannot confirm it. If the flag was stale before this
      // update, mark it as stale again.
      if ((before.marks & (TreeNodeFlag.locked | TreeNodeFlag.known)) === TreeNodeFlag.locked)
        model.invalidateNodeInfo(node);
    };
    if (before.count === stat.numChildren && (before.marks & ~TreeNodeFlag.known) === marks) update();
    else change(update);
    const childListing = model.listingOf(node);
    return (
      childListing === undefined || childListing.note?.kind === 'wide' || childListing.names.length === stat.numChildren
    );
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#recheckTimer);
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#running?.abort.abort();
  }

  #loadVisibleRows(): void {
    this.#timer = null;
    const shown = this.#getStalePaths();
    const running = this.#running;
    if (running !== null) {
      // Let the running call finish if any of its rows are still visible. The remaining rows are loaded afterwards.
      if (!shown.some((path) => running.paths.has(path))) running.abort.abort();
      return;
    }
    if (shown.length > 0 && !this.#stopped && this.#options.isReady())
      void this.#fetchStats(shown.slice(0, MAX_PATHS_PER_CALL));
  }

  #getStalePaths(): string[] {
    const { model } = this.#options;
    const out: string[] = [];
    const nowMs = performance.now();
    for (let row = this.#first; row <= this.#last && row < model.rowCount; row++) {
      const node = model.at(row);
      if (node.index !== STATUS_NOTE_ROW_INDEX && !isFresh(node, nowMs)) out.push(model.pathOf(node));
    }
    return out;
  }

  async #fetchStats(paths: string[]): Promise<void> {
    const abort = new AbortController();
    this.#running = { paths: new Set(paths), abort };
    let answered = false;
    try {
      const { connectionId } = this.#options;
      const stats = await getBackend().call('tree.stats', { connectionId, paths }, { signal: abort.signal });
      answered = true;
      this.#options.change(() => paths.forEach((path, i) => this.#storeStat(path, stats[i])));
    } catch {
      // The counts are optional and the user did not request them, so a failure is not reported.
    } finally {
      this.#running = null;
    }
    // Continue with the remaining visible rows, or with rows that were scrolled into view in the meantime.
    if (!this.#stopped && (answered || abort.signal.aborted)) this.#loadVisibleRows();
  }

  #storeStat(path: string, row: RowStat | undefined): void {
    const node = this.#options.model.locate(path);
    if (node === null || row === undefined) return;
    const { stat, locked, error } = row;
    let marks = 0;
    if (stat !== null && stat.ephemeralOwner !== 0n) marks |= TreeNodeFlag.ephemeral;
    if (locked === true || error === 'NoAuth') marks |= TreeNodeFlag.locked;
    if (error === 'NoNode') marks |= TreeNodeFlag.gone;
    this.#options.model.setNodeInfo(node, marks, stat?.numChildren ?? UNKNOWN_CHILD_COUNT, performance.now());
  }
}

function isFresh({ listing, index }: TreeNodeRef, nowMs: number): boolean {
  return (
    ((listing.marks[index] ?? 0) & TreeNodeFlag.known) !== 0 &&
    nowMs - (listing.requestedAtMs[index] ?? 0) < STAT_TTL_MS
  );
}
