/** Keeps one subscription for each child list in a tree, and applies its results to the rows. */

import { effectScope, shallowReactive, shallowRef, watch, type EffectScope, type ShallowRef } from 'vue';
import type { FlatTree } from '../rows/flat-tree.ts';
import type { ChildListingStatusRow } from '../rows/listing.ts';
import { subscribeToChildList, type ChildList, type ChildListSubscription } from './child-list.ts';
import type { ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';

export interface TreeListingsDeps {
  readonly connectionId: string;
  readonly model: FlatTree;
  readonly isShown: () => boolean;
  /** Applies a change to the model and updates the display. */
  readonly change: (apply: () => void) => void;
  readonly onListed: () => void;
}

interface SubscribedListing extends ChildListSubscription {
  readonly scope: EffectScope;
  /** Whether the znode and all its ancestors are expanded, or the znode is being expanded. */
  readonly isNeeded: ShallowRef<boolean>;
  /** Applies the latest result to the model. */
  readonly apply: () => void;
}

/** Chooses the status row that is shown above, or instead of, a znode's children. */
function getStatusRow({ value, failure, awaitsRefresh }: ZnodeSubscription<ChildList>): ChildListingStatusRow | null {
  const { count = 0, bytes = 0, listed, isOutdated } = value.value ?? {};
  if (awaitsRefresh.value) return { kind: 'stale' };
  const code = failure.value?.code;
  if (code === 'NoAuth') return { kind: 'denied' };
  if (code !== undefined) return code === 'NoNode' ? { kind: 'gone' } : { kind: 'failed', why: code };
  if (listed === null) return { kind: 'wide', count, bytes };
  if (isOutdated === true) return { kind: 'stale', bytes };
  return count === 0 ? { kind: 'empty' } : null;
}

export class TreeListings {
  /** The paths that are expanded as soon as their children have been listed. */
  readonly opening = shallowReactive(new Set<string>());
  readonly #deps: TreeListingsDeps;
  readonly #byPath = shallowReactive(new Map<string, SubscribedListing>());

  constructor(deps: TreeListingsDeps) {
    this.#deps = deps;
  }

  /** Returns the subscription of a znode whose children have rows or are about to get them. */
  find(path: string): ChildListSubscription | undefined {
    const listing = this.#byPath.get(path);
    return listing?.isNeeded.value === true ? listing : undefined;
  }

  /**
   * Adds znodes to `opening` and lists their children. With `all`, it does so however many there are. A znode needs no
   * row yet, so the levels of a path can be listed concurrently.
   */
  async open(paths: readonly string[], { all = false, isAutomatic = false } = {}): Promise<void> {
    for (const path of paths) this.opening.add(path);
    this.reconcile();
    const lists = paths.flatMap((path) => this.find(path) ?? []);
    await Promise.all(lists.map((list) => (all ? list.refresh(true) : list.subscription.update({ isAutomatic }))));
  }

  /** Gives a znode the children that were listed before it had a row. */
  attach(path: string): void {
    const { model } = this.#deps;
    if (model.locateAll(path).some((node) => model.listingOf(node) === undefined)) this.#byPath.get(path)?.apply();
  }

  listNeeded(): ChildListSubscription[] {
    return [...this.#byPath.values()].filter(({ isNeeded }) => isNeeded.value);
  }

  /** Matches the subscriptions to the expanded znodes. Call this after every change to the model or to `opening`. */
  reconcile(): void {
    const { model } = this.#deps;
    const needed = new Set([...model.expandedPaths(Infinity), ...this.opening]);
    const loaded = new Set(Array.from(model.listings(), ({ path }) => path));
    for (const path of needed) if (!this.#byPath.has(path)) this.#byPath.set(path, this.#subscribe(path));
    for (const [path, { isNeeded, scope }] of this.#byPath) {
      isNeeded.value = needed.has(path);
      // A collapsed znode keeps its idle subscription, so that a million unchanged children are not listed again.
      if (needed.has(path) || loaded.has(path)) continue;
      scope.stop();
      this.#byPath.delete(path);
    }
  }

  stop(): void {
    for (const { scope } of this.#byPath.values()) scope.stop();
  }

  #subscribe(path: string): SubscribedListing {
    const { connectionId, model, isShown, change, onListed } = this.#deps;
    const scope = effectScope(true);
    const isNeeded = shallowRef(true);
    let applied: ChildList['listed'] = null;
    const apply = (): void => {
      const listed = list.subscription.value.value?.listed ?? null;
      const note = getStatusRow(list.subscription);
      const nodes = model.locateAll(path);
      const update = (): void => {
        for (const node of nodes) {
          const listing = model.listingOf(node);
          if (listing !== undefined && listed === applied) model.setNote(listing, note);
          else model.setChildren(node, listed?.names ?? [], note);
        }
      };
      // A first listing changes no row until its znode is expanded.
      if (nodes.every((node) => model.listingOf(node) === undefined)) update();
      else change(update);
      applied = listed;
      onListed();
    };
    const list = scope.run(() =>
      subscribeToChildList({
        connectionId,
        path,
        isShown: () => isShown() && isNeeded.value,
        // Many lists can appear at once. `open` requests the one that the user has asked for.
        isShownAutomatically: () => true,
        getOrder: () => model.order,
        onValue: apply,
        onFailure: apply,
      }),
    ) as ChildListSubscription;
    scope.run(() => watch(list.subscription.awaitsRefresh, (awaitsRefresh) => awaitsRefresh && apply()));
    return { ...list, scope, isNeeded, apply };
  }
}
