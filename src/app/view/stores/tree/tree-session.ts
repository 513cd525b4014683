/**
 * The tree of one connection: its listings, expansion state and cursor, and the calls that keep them up to date. Only
 * one call lists a znode at a time, and a listing preserves the expansion state, cursor and scroll position.
 */

import { shallowRef } from 'vue';
import type { EventPayload, Result } from '../../../contract/contract.ts';
import type { Failure } from '../../../contract/shapes.ts';
import type { Stat } from '../../../../core/model/stat.ts';
import { isWithin, parentPath, pathLineage } from '../../../../core/model/zpath.ts';
import { betweenFrames, NewestWork } from '../../base/steps.ts';
import { FlatTree, type Place } from '../../base/tree/flat-tree.ts';
import { Mark, UNKNOWN_COUNT } from '../../base/tree/listing.ts';
import type { Matches } from '../../base/tree/name-filter.ts';
import type { NameOrder } from '../../base/tree/name-order.ts';
import type { Names } from '../../base/tree/names.ts';
import { sortVector } from '../../base/tree/sort-names.ts';
import { backend, failureOf } from '../backend.ts';
import { rowsMoved } from './anchor.ts';
import { mayExist } from './existence.ts';
import { ListingCalls } from './listing-calls.ts';
import { noteOfAnswer, noteOfFailure } from './notes.ts';
import { openWay } from './open-way.ts';
import { Relister } from './relister.ts';
import { Restoring } from './restoring.ts';
import { keyOf, pathOfKey, rowOf } from './row-keys.ts';
import { RowStats } from './row-stats.ts';
import type { TreeSessionOptions } from './tree-options.ts';

const EXPANDED_KEPT_MAX = 100;

export class TreeSession {
  readonly model: FlatTree;
  /** A counter that increases whenever the rows change. */
  readonly version = shallowRef(0);
  /** The key of the row that has the keyboard focus. */
  readonly cursor = shallowRef<string | null>(null);
  /** The number of rows added (negative: removed) above the viewport. The view scrolls by this amount. */
  readonly shift = shallowRef({ rows: 0 });
  /** The key of a row that the view should scroll into view, or null. */
  readonly wanted = shallowRef<string | null>(null);
  readonly #calls = new ListingCalls();
  readonly loading = this.#calls.paths;
  readonly #options: TreeSessionOptions;
  readonly #stats: RowStats;
  readonly #relister: Relister;
  readonly #restoring: Restoring;
  readonly #ordering = new NewestWork();
  readonly #filtering = new NewestWork();
  /** The paths whose children are still being sorted. Their watch events must wait for the sort to finish. */
  readonly #sorting = new Set<string>();
  /** The paths whose listing has no active watch. They are listed again when they are expanded. */
  readonly #stale = new Set<string>();
  /** The znodes with very many children that the user has agreed to list. */
  readonly #agreed = new Set<string>();
  #extraRoots: readonly string[] = [];
  #topRow = 0;
  #started = false;

  constructor(options: TreeSessionOptions) {
    this.#options = options;
    this.model = new FlatTree(options.order);
    this.#restoring = new Restoring(this.model, (path) => this.#open(path));
    this.#stats = new RowStats({
      connectionId: options.connectionId,
      model: this.model,
      isReady: options.isConnected,
      change: (apply) => this.#change(apply),
    });
    this.#relister = new Relister(async (path) => {
      // A listing that is in flight may predate the change that triggered this one, so wait for it first.
      await this.#calls.ended(path);
      await this.list(path);
    });
    this.model.setRoots(['/']);
  }

  /** Restores the saved roots and expanded paths, from the top down. Later calls do nothing. */
  async start(expanded: readonly string[], roots: readonly string[]): Promise<void> {
    if (this.#started) return;
    this.#started = true;
    this.#restoring.begin(expanded);
    this.#setRoots(roots);
    this.#stats.settle();
    await this.#restoring.goOn();
  }

  stop(): void {
    this.#stats.stop();
    this.#relister.stop();
    this.#calls.stop();
  }

  showing(first: number, last: number): void {
    this.#topRow = first;
    this.#stats.show(first, last);
  }

  readonly keyOf = (place: Place): string => keyOf(this.model, place);
  readonly rowOf = (key: string): number => rowOf(this.model, key);

  /** Moves the cursor to a row and scrolls the row into view. */
  select(key: string): void {
    this.point(key);
    this.wanted.value = key;
  }

  point(key: string): void {
    this.cursor.value = key;
    this.#stats.touch();
  }

  pointFirst(): void {
    if (this.cursor.value === null && this.model.rowCount > 0) this.cursor.value = this.keyOf(this.model.at(0));
  }

  takeWanted(): string | null {
    const wanted = this.wanted.value;
    this.wanted.value = null;
    return wanted;
  }

  async expand(place: Place): Promise<void> {
    const path = this.model.pathOf(place);
    const listing = this.model.listingOf(place);
    if (listing !== undefined) {
      this.#change(() => this.model.expand(place));
      this.#relistStaleBelow(path);
      // The cached children are shown immediately. They are listed again only if no watch covers them.
      if (!this.#stale.has(path)) return this.#keep();
    }
    await this.#open(path);
    this.#keep();
  }

  async #open(path: string): Promise<void> {
    await this.list(path);
    const listed = this.model.locate(path);
    if (listed !== null) this.#change(() => this.model.expand(listed));
  }

  collapse(place: Place): void {
    const path = this.model.pathOf(place);
    this.#restoring.closed(path);
    this.#change(() => this.model.collapse(place));
    const cursor = this.cursor.value;
    if (cursor !== null && cursor !== path && isWithin(pathOfKey(cursor), path)) this.cursor.value = path;
    this.#keep();
  }

  collapseAll(): void {
    this.#restoring.closed('/');
    this.#change(() => this.model.collapseAll());
    this.cursor.value = '/';
    this.#keep();
  }

  /** Lists and expands a znode, however many children it has. */
  async listAnyway(path: string): Promise<void> {
    this.#agreed.add(path);
    await this.#open(path);
  }

  /** Lists a znode again and marks its children's counts and flags as stale. */
  async refresh(path: string): Promise<void> {
    const place = this.model.locate(path);
    if (place === null) return;
    const listing = this.model.listingOf(place);
    this.#change(() => {
      if (listing !== undefined) this.model.unknowAll(listing);
      this.model.unknow(place);
    });
    if (listing?.expanded === true) await this.list(path);
    else this.#stale.add(path);
  }

  /** Lists all expanded znodes again, from the top down. Collapsed znodes are listed when they are expanded. */
  async refreshAll(): Promise<void> {
    for (const listing of this.model.listings()) {
      if (!listing.expanded) this.#stale.add(listing.path);
    }
    this.#stats.askAgain();
    const there = await mayExist(this.#options.connectionId, this.#extraRoots);
    if (there.includes(false)) this.#setRoots(this.#extraRoots.filter((_root, i) => there[i]));
    for (const path of this.model.expandedPaths(EXPANDED_KEPT_MAX)) await this.refresh(path);
    // A collapsed row also shows a lock if its last listing was denied.
    for (const { path, note, expanded } of this.model.listings()) {
      if (!expanded && note?.kind === 'denied') this.#relister.request(path);
    }
  }

  /** Retries the listings that failed while the connection was down. Call this after reconnecting. */
  recover(): void {
    this.#stats.askAgain();
    for (const { path, note, expanded } of this.model.listings()) {
      if (expanded && note?.kind === 'failed') this.#relister.request(path);
    }
  }

  /** Changes the sort order. The rows stay unchanged until all listings have been sorted. */
  setOrder(order: NameOrder): Promise<void> {
    this.#options.keep({ order });
    return this.#ordering.run(this.model.prepareOrder(order), (sorted) =>
      this.#change(() => this.model.setOrder(order, sorted)),
    );
  }

  /** Like `setQuery`, but filters in time slices, so that the user can keep typing. */
  setQuerySoon(query: string): Promise<void> {
    return this.#filtering.run(this.model.prepareQuery(query), (matches) => this.setQuery(query, matches));
  }

  setQuery(query: string, prepared?: Matches): void {
    this.#filtering.stop();
    if (query === this.model.query) return;
    this.model.setQuery(query, prepared);
    this.version.value++;
    // When the filter is cleared, the selected row may end up far outside the viewport.
    if (query === '') this.wanted.value = this.cursor.value;
  }

  /**
   * Reveals a znode, listing its ancestors as needed. If an ancestor cannot be listed or has too many children, the
   * znode becomes an extra root. If the znode does not exist, its closest ancestor is selected.
   */
  async reveal(path: string): Promise<void> {
    await this.showCreated(path);
    if (this.model.locate(path) === null && (await mayExist(this.#options.connectionId, [path]))[0] === true)
      this.#setRoots([...this.#extraRoots, path]);
    this.select(pathLineage(path).findLast((ancestor) => this.model.locate(ancestor) !== null) ?? '/');
  }

  /** Expands the tree down to a newly created znode, and selects the znode if it can be listed. */
  async showCreated(path: string): Promise<void> {
    if (this.model.query !== '') this.setQuery('');
    await openWay(this, path);
    this.follow(path);
  }

  follow(path: string): void {
    if (this.model.locate(path) !== null) this.select(path);
  }

  removeRoot(path: string): void {
    this.#setRoots(this.#extraRoots.filter((root) => root !== path));
  }

  isExtraRoot(path: string): boolean {
    return this.#extraRoots.includes(path);
  }

  /** Handles a watch event that reports a change to a znode. */
  stale({ path, what }: Pick<EventPayload<'tree.stale'>, 'path' | 'what'>): void {
    if (what === 'data') return;
    if (this.#sorting.has(path)) return void this.#calls.ended(path).then(() => this.stale({ path, what }));
    const place = this.model.locate(path);
    if (place === null) return;
    if (what === 'deleted') {
      this.#markGone(place, path);
      return;
    }
    const listing = this.model.listingOf(place);
    if (listing !== undefined) this.#stale.add(path);
    if (listing?.expanded !== true || (this.model.query === '' && this.model.rowOf(place) === -1)) {
      this.#change(() => this.model.miscounted(place));
      return;
    }
    if (listing.names.length > this.#options.wideAbove()) {
      this.#change(() => this.model.setNote(listing, { kind: 'stale' }));
      this.model.unknowGone(listing);
    } else {
      this.#relister.request(path);
    }
  }

  /** Applies a stat that was read elsewhere in the UI, which saves a request for the child count. */
  learn(path: string, stat: Pick<Stat, 'numChildren' | 'ephemeralOwner'>): void {
    if (!this.#stats.learn(path, stat)) this.#stale.add(path);
  }

  /** Relists the parent, if it is visible, after this app has created, changed or deleted a znode. */
  nodeChanged(path: string): void {
    const parent = parentPath(path);
    if (parent === null) return;
    this.stale({ path: parent, what: 'children' });
    const place = this.model.locate(path);
    if (place !== null) this.#change(() => this.model.unknow(place));
  }

  /** Lists a znode's children in a single call. The current rows stay visible until the reply arrives. */
  list(path: string): Promise<void> {
    return this.#calls.run(path, (signal) => this.#listNow(path, signal));
  }

  async #listNow(path: string, signal: AbortSignal): Promise<void> {
    const { connectionId, wideAbove, live } = this.#options;
    const watch = live();
    try {
      const limit = this.#agreed.has(path) ? null : wideAbove();
      const answer = await backend().call('tree.children', { connectionId, path, wideAbove: limit, watch }, { signal });
      if (answer.kind === 'listed' && watch) this.#stale.delete(path);
      else this.#stale.add(path);
      this.#sorting.add(path);
      this.#take(
        path,
        answer,
        answer.kind === 'listed' ? await betweenFrames(sortVector(answer.names, this.model.order)) : [],
      );
    } catch (thrown) {
      this.#stale.add(path);
      const failure = failureOf(thrown);
      if (failure.kind !== 'cancelled') this.#refused(path, failure);
    } finally {
      this.#sorting.delete(path);
    }
  }

  #take(path: string, answer: Result<'tree.children'>, names: Names): void {
    const note = noteOfAnswer(answer);
    this.#change(() => {
      const place = this.model.locate(path);
      if (place === null) return;
      this.model.setChildren(place, names, note);
      place.listing.marks[place.index] = (place.listing.marks[place.index] ?? 0) & ~Mark.gone;
      place.listing.counts[place.index] = answer.count;
      // A child that was deleted and recreated may have different children, so list it again.
      for (const child of this.model.listingOf(place)?.open.values() ?? [])
        if (child.expanded && child.note?.kind === 'gone') this.#relister.request(child.path);
    });
    void this.#restoring.goOn();
  }

  #refused(path: string, failure: Failure): void {
    const note = noteOfFailure(failure);
    this.#change(() => {
      const place = this.model.locate(path);
      if (place === null) return;
      const listing = this.model.listingOf(place);
      // Keep the previously listed names visible when the connection fails.
      if (note.kind === 'failed' && listing !== undefined && listing.names.length > 0)
        this.model.setNote(listing, note);
      else this.model.setChildren(place, [], note);
      if (note.kind === 'denied')
        this.model.know(place, (place.listing.marks[place.index] ?? 0) | Mark.locked, UNKNOWN_COUNT, performance.now());
    });
  }

  #markGone(place: Place, path: string): void {
    this.#stale.add(path);
    this.#change(() => {
      this.model.know(place, Mark.gone, UNKNOWN_COUNT, performance.now());
      if (this.model.listingOf(place) !== undefined) this.model.setChildren(place, [], { kind: 'gone' });
    });
    // The parent's own watch also reports the deletion, unless the parent was listed without a watch.
    const parent = parentPath(path);
    if (parent !== null && this.#stale.has(parent)) this.stale({ path: parent, what: 'children' });
  }

  #relistStaleBelow(path: string): void {
    for (const stale of this.#stale) {
      if (stale === path || !isWithin(stale, path)) continue;
      const place = this.model.locate(stale);
      const listing = place === null ? undefined : this.model.listingOf(place);
      if (place === null || listing?.expanded !== true || this.model.rowOf(place) === -1) continue;
      if (listing.note?.kind === 'wide') continue;
      if (listing.names.length > this.#options.wideAbove())
        this.#change(() => this.model.setNote(listing, { kind: 'stale' }));
      else this.#relister.request(stale);
    }
  }

  #setRoots(roots: readonly string[]): void {
    this.#extraRoots = [...new Set(roots)].filter((root) => root !== '/');
    this.#change(() => this.model.setRoots(['/', ...this.#extraRoots]));
    this.#keep();
  }

  #keep(): void {
    if (!this.#started) return;
    const expanded = new Set([...this.model.expandedPaths(EXPANDED_KEPT_MAX), ...this.#restoring.left]);
    this.#options.keep({ expanded: [...expanded].slice(0, EXPANDED_KEPT_MAX), roots: this.#extraRoots });
  }

  /** Applies a change to the model, keeping the visible rows in place when rows above them are added or removed. */
  #change(apply: () => void): void {
    const rows = rowsMoved(this.model, this.#topRow, apply);
    this.version.value++;
    if (rows === 0) return;
    this.#topRow += rows;
    this.shift.value = { rows };
  }
}
