/**
 * Loads the child counts and flags of the visible tree rows with `tree.stats`, once scrolling has stopped. One call
 * runs at a time, and it is cancelled when its rows leave the screen. A row is not reloaded within STAT_TTL_MS. While
 * the tree is idle nothing is loaded, except for one recheck after connecting.
 */

import type { Result } from '../../../contract/contract.ts';
import type { Stat } from '../../../../core/model/stat.ts';
import { NOTE_ROW, type FlatTree, type Place } from '../../base/tree/flat-tree.ts';
import { Mark, UNKNOWN_COUNT } from '../../base/tree/listing.ts';
import { backend } from '../backend.ts';

const SETTLE_MS = 80;
const PATHS_MAX = 60;
/** No watch covers a child count, so a count older than this is reloaded when the user next interacts with the tree. */
const FRESH_MS = 30_000;
/**
 * Counts are reloaded once, this long after connecting or reconnecting. A restarted ensemble still has the ephemeral
 * znodes of earlier sessions, which disappear when those sessions expire.
 */
const SETTLED_AFTER_MS = 45_000;

type RowStat = Result<'tree.stats'>[number];

export interface RowStatsOptions {
  readonly connectionId: string;
  readonly model: FlatTree;
  /** Returns whether requests can be sent now. */
  readonly isReady: () => boolean;
  /** Applies a change to the model and updates the display. */
  readonly change: (apply: () => void) => void;
}

export class RowStats {
  readonly #options: RowStatsOptions;
  #first = 0;
  #last = -1;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #settling: ReturnType<typeof setTimeout> | undefined;
  #running: { readonly paths: ReadonlySet<string>; readonly abort: AbortController } | null = null;
  #stopped = false;

  constructor(options: RowStatsOptions) {
    this.#options = options;
  }

  /** Sets the inclusive range of visible rows. Also call this when the content of those rows changes. */
  show(first: number, last: number): void {
    this.#first = first;
    this.#last = last;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#settled(), SETTLE_MS);
  }

  /** Reports a user interaction with the tree, which reloads the stale visible rows. */
  touch(): void {
    this.show(this.#first, this.#last);
  }

  /** Schedules the delayed recheck that follows a connect. */
  settle(): void {
    clearTimeout(this.#settling);
    this.#settling = setTimeout(() => this.touch(), SETTLED_AFTER_MS);
  }

  /** Marks every row's counts and flags as stale, because changes may have been missed. */
  askAgain(): void {
    const { model, change } = this.#options;
    change(() => {
      model.unknowAll(model.roots);
      for (const listing of model.listings()) model.unknowAll(listing);
    });
    this.touch();
    this.settle();
  }

  /**
   * Applies a stat that was read elsewhere in the UI.
   *
   * @returns False if the znode's listing has a different number of children than the stat.
   */
  learn(path: string, stat: Pick<Stat, 'numChildren' | 'ephemeralOwner'>): boolean {
    const { model, change } = this.#options;
    const place = model.locate(path);
    if (place === null) return true;
    const { listing, index } = place;
    const before = { marks: listing.marks[index] ?? 0, count: listing.counts[index] };
    const marks = (before.marks & Mark.locked) | (stat.ephemeralOwner === 0n ? 0 : Mark.ephemeral);
    const know = (): void => {
      model.know(place, marks, stat.numChildren, performance.now());
      // A stat does not show whether the znode is readable, so a `locked` flag that was stale must stay stale.
      if ((before.marks & (Mark.locked | Mark.known)) === Mark.locked) model.unknow(place);
    };
    if (before.count === stat.numChildren && (before.marks & ~Mark.known) === marks) know();
    else change(know);
    const own = model.listingOf(place);
    return own === undefined || own.note?.kind === 'wide' || own.names.length === stat.numChildren;
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#settling);
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#running?.abort.abort();
  }

  #settled(): void {
    this.#timer = null;
    const shown = this.#unknownPaths();
    const running = this.#running;
    if (running !== null) {
      // Let the running call finish if any of its rows are still visible. The remaining rows are loaded afterwards.
      if (!shown.some((path) => running.paths.has(path))) running.abort.abort();
      return;
    }
    if (shown.length > 0 && !this.#stopped && this.#options.isReady()) void this.#ask(shown.slice(0, PATHS_MAX));
  }

  #unknownPaths(): string[] {
    const { model } = this.#options;
    const out: string[] = [];
    const nowMs = performance.now();
    for (let row = this.#first; row <= this.#last && row < model.rowCount; row++) {
      const place = model.at(row);
      if (place.index !== NOTE_ROW && !isFresh(place, nowMs)) out.push(model.pathOf(place));
    }
    return out;
  }

  async #ask(paths: string[]): Promise<void> {
    const abort = new AbortController();
    this.#running = { paths: new Set(paths), abort };
    let answered = false;
    try {
      const { connectionId } = this.#options;
      const stats = await backend().call('tree.stats', { connectionId, paths }, { signal: abort.signal });
      answered = true;
      this.#options.change(() => paths.forEach((path, i) => this.#take(path, stats[i])));
    } catch {
      // The counts are optional and the user did not request them, so a failure is not reported.
    } finally {
      this.#running = null;
    }
    // Continue with the remaining visible rows, or with rows that were scrolled into view in the meantime.
    if (!this.#stopped && (answered || abort.signal.aborted)) this.#settled();
  }

  #take(path: string, row: RowStat | undefined): void {
    const place = this.#options.model.locate(path);
    if (place === null || row === undefined) return;
    const { stat, locked, error } = row;
    let marks = 0;
    if (stat !== null && stat.ephemeralOwner !== 0n) marks |= Mark.ephemeral;
    if (locked === true || error === 'NoAuth') marks |= Mark.locked;
    if (error === 'NoNode') marks |= Mark.gone;
    this.#options.model.know(place, marks, stat?.numChildren ?? UNKNOWN_COUNT, performance.now());
  }
}

function isFresh({ listing, index }: Place, nowMs: number): boolean {
  return ((listing.marks[index] ?? 0) & Mark.known) !== 0 && nowMs - (listing.askedAtMs[index] ?? 0) < FRESH_MS;
}
