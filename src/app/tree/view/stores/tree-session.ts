/**
 * Holds one connection's znode tree in the UI: the loaded child lists, the expanded znodes and the focused row. A
 * change on the server keeps the expansion, focus and scroll position.
 */

import { computed, onScopeDispose, shallowRef } from 'vue';
import { getParentPath, isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import { LatestOnlyTaskRunner } from '#app/shared/view/base/time-slicing.ts';
import { FlatTree, STATUS_NOTE_ROW_INDEX, type TreeNodeRef } from '../rows/flat-tree.ts';
import type { NameMatchCache } from '#app/shared/view/names/name-filter.ts';
import type { NameSortOrder } from '#app/shared/view/names/name-order.ts';
import type { ChildList } from './child-list.ts';
import { subscribeToVisibleRows, type RowsByPath } from './visible-rows.ts';
import { getStaleResultAtMs, type ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';
import { applyChangeAndMeasureRowShift } from './scroll-anchor.ts';
import { checkWhichZnodesMayExist } from './existence.ts';
import { expandAncestors } from './expand-ancestors.ts';
import { TreeExpansionRestorer } from './expansion-restorer.ts';
import { getTreeRowKey, getZnodePathFromRowKey, findRowByKey, locateMissingRowByKey } from './row-keys.ts';
import { TreeListings } from './tree-listings.ts';
import type { ConnectionTreeOptions } from './tree-options.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { trackChangedRows } from './changed-rows.ts';
import { TreeReadAhead } from './read-ahead.ts';
import { TreeMatchExpander } from './match-expander.ts';

const MAX_SAVED_EXPANDED = 100;
const MAX_CHAIN_LENGTH = 16;

interface TreeNodeInfo {
  /** The number of children, or null if it is unknown. */
  readonly count: number | null;
  readonly ephemeral: boolean;
  readonly locked: boolean;
  readonly gone: boolean;
  readonly loading: boolean;
}

interface OpenOptions {
  readonly all?: boolean;
  readonly isAutomatic?: boolean;
  readonly skipsLeaf?: boolean;
  /** Tells the rows apart if the znode also has one below an extra root. */
  readonly depth?: number;
  /** Resolves when the znode's ancestors have been expanded. */
  readonly after?: Promise<unknown> | undefined;
}

export class ZnodeTreeController {
  readonly model: FlatTree;
  /** A counter that increases whenever the rows change. */
  readonly version = shallowRef(0);
  /** The key of the row that has the keyboard focus. */
  readonly cursor = shallowRef<string | null>(null);
  /** The number of rows added (negative: removed) above the viewport. The view scrolls by this amount. */
  readonly shift = shallowRef({ rows: 0 });
  /** The key of a row that the view should scroll into view, or null. */
  readonly scrollTarget = shallowRef<string | null>(null);
  /** The number of views that have the tree on screen. Without one, the tree does not follow the server. */
  readonly shownViews = shallowRef(0);
  readonly isStale = computed(() => [this.#rows, ...this.#lists].some(({ status }) => status.value === 'stale'));
  readonly staleResultAtMs = computed(() => getStaleResultAtMs([this.#rows, ...this.#lists]));
  readonly isDelayed = computed(() => this.#rows.isDelayed.value);
  readonly visibleRange = shallowRef({ first: 0, last: -1 });
  /** A counter that increases when the tree drops its filter to reveal a znode. */
  readonly filterResets = shallowRef(0);
  readonly matches: TreeMatchExpander;
  readonly readAhead: TreeReadAhead;
  readonly hasJustChanged: (path: string) => boolean;
  readonly #options: ConnectionTreeOptions;
  readonly #listings: TreeListings;
  readonly #rows: ZnodeSubscription<RowsByPath<'tree.stats'>>;
  readonly #restorer: TreeExpansionRestorer;
  readonly #ordering = new LatestOnlyTaskRunner();
  readonly #filtering = new LatestOnlyTaskRunner();
  #extraRoots: readonly string[] = [];
  #topRow = 0;
  #started = false;

  /** The tree's subscriptions end with the current effect scope. */
  constructor(options: ConnectionTreeOptions) {
    this.#options = options;
    this.model = new FlatTree(options.order);
    this.#restorer = new TreeExpansionRestorer(this.model, (path, after) =>
      this.#open(path, { after, isAutomatic: true }),
    );

    const { connectionId } = options;
    const isShown = (): boolean => this.shownViews.value > 0;
    this.#listings = new TreeListings({
      connectionId,
      model: this.model,
      isShown,
      change: (apply) => this.#change(apply),
      onListed: () => void this.#restorer.resume(),
    });
    onScopeDispose(() => this.#listings.stop());

    this.#rows = subscribeToVisibleRows(
      'tree.stats',
      connectionId,
      isShown,
      () => this.listVisiblePaths(),
      () => this.#lists,
    );
    this.hasJustChanged = trackChangedRows(this.#rows.value, (path) =>
      this.getChildList(listPathsFromRoot(path).at(-2) ?? ''),
    );

    const getChildList = (path: string): ChildList | null => this.getChildList(path);
    this.readAhead = new TreeReadAhead({ connectionId, model: this.model, rows: this.#rows.value, getChildList });
    this.matches = new TreeMatchExpander(this.model, (paths) => this.#openAll(paths));

    this.model.setRoots(['/']);
  }

  get #lists(): ZnodeSubscription<ChildList>[] {
    return this.#listings.listNeeded().map(({ subscription }) => subscription);
  }

  /** Restores the saved roots and expanded paths, from the top down, and shows the cursor. Later calls do nothing. */
  async start(expanded: readonly string[], roots: readonly string[]): Promise<void> {
    if (this.#started) return;
    this.#started = true;
    this.#restorer.enqueue(expanded);
    this.#setRoots(roots);
    await this.#restorer.resume();
    this.scrollTarget.value = this.cursor.value;
  }

  setVisibleRows(first: number, last: number): void {
    this.#topRow = first;
    this.visibleRange.value = { first, last };
  }

  /** Returns the children of an expanded znode. */
  getChildList(path: string): ChildList | null {
    return this.#listings.find(path)?.subscription.value.value ?? null;
  }

  /** Returns the stat of a visible znode. */
  getStat(path: string): Stat | null {
    return this.#rows.value.value?.get(path)?.stat ?? null;
  }

  /** Returns what is known about a visible or expanded znode. */
  getNodeInfo(path: string): TreeNodeInfo {
    const row = this.#rows.value.value?.get(path);
    const list = this.#listings.find(path)?.subscription;
    const error = list?.failure.value?.code ?? row?.error;
    return {
      count: row?.stat?.numChildren ?? list?.value.value?.count ?? null,
      ephemeral: isEphemeralStat(row?.stat),
      locked: row?.locked === true || error === 'NoAuth',
      gone: error === 'NoNode',
      loading: list?.isRefreshing.value === true,
    };
  }

  readonly keyOf = (node: TreeNodeRef): string => getTreeRowKey(this.model, node);
  readonly rowOf = (key: string): number => findRowByKey(this.model, key);

  /** Moves the cursor to a row and scrolls the row into view. */
  select(key: string): void {
    this.moveCursor(key);
    this.scrollTarget.value = key;
  }

  moveCursor(key: string): void {
    this.cursor.value = key;
  }

  /**
   * Puts the cursor on the first row if it has none, so that no key acts on a row that the filter has hidden. It stays
   * on a deleted znode, which still marks the user's place, and on one whose parent is still being listed.
   */
  ensureCursor(): void {
    const key = this.cursor.value;
    if (key !== null && this.#listings.opening.has(getParentPath(getZnodePathFromRowKey(key)) ?? '')) return;
    const hasRow = key !== null && (this.rowOf(key) >= 0 || locateMissingRowByKey(this.model, key) !== null);
    if (!hasRow && this.model.rowCount > 0) this.cursor.value = this.keyOf(this.model.at(0));
  }

  takeScrollTarget(): string | null {
    const target = this.scrollTarget.value;
    this.scrollTarget.value = null;
    return target;
  }

  /** Expands a znode, and resolves when its children are current. Children that were listed before appear immediately. */
  async expand(node: TreeNodeRef): Promise<void> {
    const path = this.model.pathOf(node);
    this.model.exemptFromFilter(path);
    if (this.model.listingOf(node) !== undefined) this.#change(() => this.model.expand(node));
    await this.#open(path, { depth: node.listing.depth });
    this.#saveState();
  }

  /**
   * Expands a znode, and then each descendant that is an only child and has children itself.
   *
   * @param skipsLeaf Whether a znode whose stat has not arrived stays collapsed if it turns out to have no children.
   */
  async expandChain(node: TreeNodeRef, skipsLeaf: boolean): Promise<void> {
    let path = this.model.pathOf(node);
    this.model.exemptFromFilter(path);
    await (this.getNodeInfo(path).count === null && skipsLeaf ? this.#open(path, { skipsLeaf }) : this.expand(node));
    for (let length = 1; length < MAX_CHAIN_LENGTH; length++) {
      const parent = this.rowOf(path) < 0 ? null : this.model.locate(path);
      const listing = parent === null ? undefined : this.model.listingOf(parent);
      if (listing?.expanded !== true || listing.names.length !== 1) break;
      path = this.model.pathOf({ listing, index: 0 });
      await this.#open(path, { skipsLeaf: true });
    }
    this.#saveState();
  }

  /** Lists a znode immediately, and expands it once `after` has given it a row. */
  async expandAfter(path: string, after: Promise<unknown>): Promise<void> {
    await this.#open(path, { after });
    this.#saveState();
  }

  async #open(path: string, { skipsLeaf = false, depth, after, ...kind }: OpenOptions = {}): Promise<void> {
    await Promise.all([this.#listings.open([path], kind), after]);
    // The user may have collapsed the znode meanwhile.
    if (!this.#listings.opening.has(path)) return;
    this.#listings.attach(path);
    this.#listings.opening.delete(path);
    const node = this.model.locateAll(path).find(({ listing }) => listing.depth === (depth ?? listing.depth));
    const isSkipped = skipsLeaf && this.getChildList(path)?.count === 0;
    this.#change(() => node && !isSkipped && this.model.expand(node));
  }

  async #openAll(paths: readonly string[]): Promise<void> {
    await this.#listings.open(paths, { isAutomatic: true });
    const nodes = paths
      .filter((path) => this.#listings.opening.delete(path))
      .flatMap((path) => this.model.locate(path) ?? []);
    this.#change(() => nodes.forEach((node) => this.model.expand(node)));
  }

  collapse(node: TreeNodeRef): void {
    const path = this.model.pathOf(node);
    this.#restorer.cancelSubtree(path);
    for (const each of this.#listings.opening) if (isInSubtree(each, path)) this.#listings.opening.delete(each);
    this.#change(() => this.model.collapse(node));
    const cursor = this.cursor.value;
    if (cursor !== null && cursor !== path && isInSubtree(getZnodePathFromRowKey(cursor), path))
      this.cursor.value = path;
    this.#saveState();
  }

  /** Collapses the znodes that were expanded to show search results, except those that lead to the cursor. */
  collapseMatches(): void {
    const paths = this.matches.release(this.cursor.value && getZnodePathFromRowKey(this.cursor.value));
    for (const path of paths) this.#listings.opening.delete(path);
    if (paths.length > 0)
      this.#change(() =>
        paths.flatMap((path) => this.model.locate(path) ?? []).forEach((node) => this.model.collapse(node)),
      );
    this.#saveState();
  }

  collapseAll(): void {
    this.matches.release(null);
    this.#restorer.cancelSubtree('/');
    this.#listings.opening.clear();
    this.#change(() => this.model.collapseAll());
    this.cursor.value = '/';
    // The root alone would show nothing, so the top-level znodes stay.
    void this.#open('/').then(() => this.#saveState());
  }

  /** Lists and expands a znode, however many children it has. */
  listAnyway(path: string): Promise<void> {
    return this.#open(path, { all: true });
  }

  /** Reads the children of an expanded znode again, and the details of the visible rows. */
  async refresh(path: string): Promise<void> {
    await Promise.all([this.#listings.find(path)?.refresh(), this.#rows.refresh()]);
  }

  /** Reads everything again, the lists within the budget, and removes the extra roots that no longer exist. */
  async refreshAll(): Promise<void> {
    const roots = this.#extraRoots;
    const exists = await checkWhichZnodesMayExist(this.#options.connectionId, roots);
    for (const root of roots.filter((_root, i) => exists[i] === false)) this.removeRoot(root);
    await Promise.all([...this.#lists.map((list) => list.refresh({ isAutomatic: true })), this.#rows.refresh()]);
  }

  /** Changes the sort order. The rows stay unchanged until all listings have been sorted. */
  setOrder(order: NameSortOrder): Promise<void> {
    this.#options.saveState({ order });
    return this.#ordering.run(this.model.prepareOrder(order), (sorted) =>
      this.#change(() => this.model.setOrder(order, sorted)),
    );
  }

  /** Like `setQuery`, but filters in time slices, so that the user can keep typing. */
  setQueryInBackground(query: string): Promise<void> {
    return this.#filtering.run(this.model.prepareQuery(query), (matches) => this.setQuery(query, matches));
  }

  setQuery(query: string, prepared?: NameMatchCache): void {
    this.#filtering.stop();
    if (query === this.model.query) return;
    if (query === '') this.collapseMatches();
    this.model.setQuery(query, prepared);
    this.version.value++;
    // Clearing the filter may move the selected row out of view, so scroll back to it.
    if (query === '') this.scrollTarget.value = this.cursor.value;
  }

  /**
   * Reveals a znode, listing its ancestors as needed. If an ancestor cannot be listed or has too many children, the
   * znode becomes an extra root. If the znode does not exist, its closest ancestor is selected.
   */
  async reveal(path: string): Promise<void> {
    await this.showCreated(path);
    if (
      this.model.locate(path) === null &&
      (await checkWhichZnodesMayExist(this.#options.connectionId, [path]))[0] === true
    )
      this.#setRoots([...this.#extraRoots, path]);
    this.select(listPathsFromRoot(path).findLast((ancestor) => this.model.locate(ancestor) !== null) ?? '/');
  }

  /** Expands the tree down to a newly created znode, and selects the znode if it can be listed. */
  async showCreated(path: string): Promise<void> {
    await this.expandTo(path);
    this.selectIfListed(path);
  }

  /** Gives a znode a row if it can be listed, and clears a filter that would hide it. */
  expandTo(path: string): Promise<void> {
    if (this.model.query !== '' && this.rowOf(path) < 0) {
      this.setQuery('');
      this.filterResets.value++;
    }
    return expandAncestors(this, path);
  }

  selectIfListed(path: string): void {
    if (this.model.locate(path) !== null) this.select(path);
  }

  removeRoot(path: string): void {
    this.#setRoots(this.#extraRoots.filter((root) => root !== path));
  }

  isExtraRoot(path: string): boolean {
    return this.#extraRoots.includes(path);
  }

  listVisiblePaths(): string[] {
    void this.version.value;
    const { first, last } = this.visibleRange.value;
    const length = this.#started ? Math.min(last + 1, this.model.rowCount) - first : 0;
    return Array.from({ length }, (_, offset) => this.model.at(first + offset))
      .filter(({ index }) => index !== STATUS_NOTE_ROW_INDEX)
      .map((node) => this.model.pathOf(node));
  }

  #setRoots(roots: readonly string[]): void {
    this.#extraRoots = [...new Set(roots)].filter((root) => root !== '/');
    this.#change(() => this.model.setRoots(['/', ...this.#extraRoots]));
    this.#saveState();
  }

  #saveState(): void {
    if (!this.#started) return;
    const byUser = this.model.expandedPaths(Infinity).filter((path) => !this.matches.has(path));
    const expanded = new Set([...byUser, ...this.#restorer.pendingPaths]);
    this.#options.saveState({ expanded: [...expanded].slice(0, MAX_SAVED_EXPANDED), roots: this.#extraRoots });
  }

  /** Applies a change to the model, keeping the visible rows in place when rows above them are added or removed. */
  #change(apply: () => void): void {
    const rows = applyChangeAndMeasureRowShift(this.model, this.#topRow, apply);
    this.#listings.reconcile();
    this.version.value++;
    if (rows === 0) return;
    this.#topRow += rows;
    this.shift.value = { rows };
  }
}
