/**
 * Follows the znodes of one connection that the user has opened, watched or made a favourite, and keeps their unread
 * changes. Observations wait briefly, and are then applied in order, after the backend has named the app's own writes.
 */

import { computed, shallowReactive } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import { getParentPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { ObservedChange } from '../../contract/unread.ts';
import {
  applyObservation,
  compareStamps,
  findNewChange,
  followZnode,
  getUnreadChange,
  isSingleWrite,
  markSeen,
  toObservation,
  type FollowedZnode,
  type Observation,
  type UnreadChange,
  type ZnodeStamp,
} from '../../core/unread-changes.ts';

/** A watch event can arrive just before the reply to the write that caused it. */
export const BATCH_MS = 200;
export const MAX_FOLLOWED_ZNODES = 2_000;

export interface TrackerDeps {
  readonly connectionId: string;
  /** Returns null while the favourites are unknown. */
  readonly getFavourites: () => readonly string[] | null;
  /** The open tabs and favourites, which the limit on followed znodes spares. */
  readonly getPolledPaths: () => readonly string[];
  readonly isInFront: (path: string) => boolean;
}

type Step =
  | { readonly path: string; readonly observation: Observation; readonly baseline: ZnodeStamp | null }
  | { readonly path: string; readonly shown: ZnodeStamp | null | undefined };

/** The connection's state already reports a failed call, and the absence of a mark promises nothing. */
export const ignoreFailure = (): undefined => undefined;

function toObservedChange(path: string, before: ZnodeStamp | null, now: ZnodeStamp | null): ObservedChange | null {
  const kind = compareStamps(before, now);
  const stamp = now ?? before;
  return kind && stamp && { path, kind, stamp };
}

const isSameChange = (a: UnreadChange, b: UnreadChange | undefined): boolean =>
  a.changesOften === b?.changesOften && (compareStamps(a.seen, b.seen) ?? compareStamps(a.current, b.current)) === null;

export class UnreadTracker {
  readonly changes = shallowReactive(new Map<string, UnreadChange>());
  /** The changes without those of znodes that change often. */
  readonly markedPaths = computed(() => [...this.changes].flatMap(([path, each]) => (each.changesOften ? [] : path)));
  readonly markedAncestors = computed(
    () => new Set(this.markedPaths.value.flatMap((path) => listPathsFromRoot(path).slice(0, -1))),
  );
  /** A deleted znode has no row, so the row of its parent has the mark. */
  readonly parentsOfDeleted = computed(
    () => new Set([...this.changes].flatMap(([path, { kind }]) => (kind === 'deleted' ? [getParentPath(path)] : []))),
  );
  /** Whether the ensemble of the current session is known. */
  isLoaded = false;

  readonly #deps: TrackerDeps;
  /** The znode that was observed longest ago comes first. */
  readonly #znodes = new Map<string, FollowedZnode>();
  /** What the backend has stored for the favourites. */
  readonly #stored = new Map<string, ZnodeStamp | null>();
  #lineage: string | null = null;
  readonly #steps: Step[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #work = Promise.resolve();

  constructor(deps: TrackerDeps) {
    this.#deps = deps;
  }

  isFollowed(path: string): boolean {
    return this.#znodes.has(path);
  }

  /** Call this for each new session, before its observations. On another ensemble, everything starts again. */
  load(): void {
    this.#flush();
    this.#enqueue(async () => {
      const { connectionId } = this.#deps;
      const knownLineage = this.#lineage;
      this.isLoaded = false;
      const { lineage, favourites } = await getBackend().call('unread.load', { connectionId, knownLineage });
      this.#lineage = lineage;
      this.isLoaded = true;

      if (lineage === knownLineage) {
        for (const [path, znode] of this.#znodes) this.#znodes.set(path, { ...znode, zxid: null });
        return;
      }
      for (const map of [this.#znodes, this.#stored, this.changes]) map.clear();
      for (const { path, stamp } of favourites) {
        this.#stored.set(path, stamp);
        this.#znodes.set(path, followZnode(stamp, Date.now()));
      }
    });
  }

  /** Adds an observation. If the znode is not followed yet, `baseline` counts as seen. */
  follow(path: string, observation: Observation, baseline = observation.stamp): void {
    this.#add({ path, observation, baseline });
  }

  /** Adds a stat that was read anyway, unless the znode is not followed. */
  observe(path: string, stat: Stat): void {
    const znode = this.#znodes.get(path);
    if (znode !== undefined && findNewChange(znode, toObservation(stat)) !== null)
      this.follow(path, toObservation(stat));
  }

  /** @param shown The state that the user has seen, or undefined if the tab could not show any. */
  leave(path: string, shown: ZnodeStamp | null | undefined): void {
    this.#add({ path, shown });
  }

  dismiss(paths: readonly string[] = [...this.changes.keys()]): void {
    for (const path of paths) this.#update(path, markSeen);
    this.#saveFavourites();
  }

  /** Removes the marks of the app's own writes whose replies arrived long after their watch events. */
  recheckOwnWrites(isAffected: (path: string) => boolean): void {
    this.#enqueue(async () => {
      const changes = [...this.changes.keys()].filter(isAffected).flatMap((path) => {
        const znode = this.#znodes.get(path);
        return znode && isSingleWrite(znode) ? (toObservedChange(path, znode.seen, znode.current) ?? []) : [];
      });
      const own = await this.#findOwn(changes);
      this.dismiss(Array.from(own, ({ path }) => path));
    });
  }

  onFavouritesChanged(): void {
    for (const path of this.changes.keys()) this.#update(path, (znode) => znode);
    this.#saveFavourites();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #add(step: Step): void {
    this.#steps.push(step);
    this.#timer ??= setTimeout(() => this.#flush(), BATCH_MS);
  }

  #enqueue(task: () => Promise<void>): void {
    this.#work = this.#work.then(task).catch(ignoreFailure);
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const steps = this.#steps.splice(0);
    if (steps.length > 0) this.#enqueue(() => this.#apply(steps));
  }

  async #apply(steps: readonly Step[]): Promise<void> {
    // Without the stored state, a favourite's current state would count as seen.
    if (!this.isLoaded) return;
    const changes = this.#predictChanges(steps);
    const own = await this.#findOwn([...changes.values()]);

    const nowMs = Date.now();
    for (const step of steps) {
      const { path } = step;
      if ('shown' in step) {
        this.#update(path, (znode) => markSeen(znode, step.shown));
        continue;
      }
      const change = changes.get(step);
      const isOwn = change !== undefined && own.has(change);
      const before = this.#znodes.get(path) ?? followZnode(step.baseline, nowMs);
      const after = applyObservation(before, step.observation, { nowMs, isOwn });
      this.#znodes.delete(path);
      this.#set(path, isOwn && this.#deps.isInFront(path) ? markSeen(after) : after);
    }

    this.#dropOldest();
    this.#saveFavourites();
  }

  /** Returns the change that each step will make. It does not depend on the authors of the earlier ones. */
  #predictChanges(steps: readonly Step[]): Map<Step, ObservedChange> {
    const predicted = new Map<string, FollowedZnode>();
    const changes = new Map<Step, ObservedChange>();
    for (const step of steps) {
      if ('shown' in step) continue;
      const { path, observation, baseline } = step;
      const before = predicted.get(path) ?? this.#znodes.get(path) ?? followZnode(baseline, 0);
      const after = applyObservation(before, observation, { nowMs: 0, isOwn: false });
      predicted.set(path, after);
      const change = toObservedChange(path, before.current, after.current);
      if (change !== null) changes.set(step, change);
    }
    return changes;
  }

  async #findOwn(changes: ObservedChange[]): Promise<Set<ObservedChange>> {
    if (changes.length === 0 || isViewer()) return new Set();
    const isOwn = await getBackend().call('unread.findOwn', { connectionId: this.#deps.connectionId, changes });
    return new Set(changes.filter((_, index) => isOwn[index]));
  }

  #update(path: string, step: (znode: FollowedZnode) => FollowedZnode): void {
    const znode = this.#znodes.get(path);
    if (znode !== undefined) this.#set(path, step(znode));
  }

  #set(path: string, znode: FollowedZnode): void {
    this.#znodes.set(path, znode);
    const change = getUnreadChange(znode, this.#deps.getFavourites()?.includes(path) === true);
    if (change === null) this.changes.delete(path);
    else if (!isSameChange(change, this.changes.get(path))) this.changes.set(path, change);
  }

  /** A recursive watch can report any number of znodes. Those without a mark are dropped first. */
  #dropOldest(): void {
    const excess = this.#znodes.size - MAX_FOLLOWED_ZNODES;
    if (excess <= 0) return;
    const spared = new Set([...this.#deps.getPolledPaths(), ...(this.#deps.getFavourites() ?? [])]);
    const { unmarked = [], marked = [] } = Object.groupBy(
      this.#znodes.keys().filter((path) => !spared.has(path)),
      (path) => (this.changes.has(path) ? 'marked' : 'unmarked'),
    );
    for (const path of [...unmarked, ...marked].slice(0, excess)) {
      this.#znodes.delete(path);
      this.changes.delete(path);
    }
  }

  /** Sends only what has changed, so that this window does not overwrite what the user has seen in another. */
  #saveFavourites(): void {
    const favourites = this.#deps.getFavourites();
    const lineage = this.#lineage;
    if (favourites === null || lineage === null) return;

    const seen = favourites.flatMap((path) => {
      const stamp = this.#znodes.get(path)?.seen;
      const stored = this.#stored.get(path);
      if (stamp === undefined) return [];
      return stored !== undefined && compareStamps(stored, stamp) === null ? [] : { path, stamp };
    });
    const forgotten = [...new Set(this.#stored.keys()).difference(new Set(favourites))];
    if (seen.length + forgotten.length === 0) return;

    for (const { path, stamp } of seen) this.#stored.set(path, stamp);
    for (const path of forgotten) this.#stored.delete(path);
    const { connectionId } = this.#deps;
    getBackend().call('unread.save', { connectionId, lineage, seen, forgotten }).catch(ignoreFailure);
  }
}
