/** Finds the rows of a list that have just changed or appeared, so that the list can highlight them. */

import { onScopeDispose, shallowReactive, watch, type Ref } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import { getDelayUntilBeat } from '#app/shared/view/base/update-pacer.ts';
import { ROW_HIGHLIGHT_MS, type ChildList } from './child-list.ts';

/** A highlight ends on the next beat after this time, in the frame of the other live updates. */
const MIN_HIGHLIGHT_MS = 1_000;

type RowStats = ReadonlyMap<string, { readonly stat: Stat | null }>;

/** A row without an earlier stat is either new, or has only been scrolled into view. */
function hasChanged(now: Stat, before: Stat | null | undefined, siblings: ChildList | null): boolean {
  if (before != null)
    return now.mzxid !== before.mzxid || now.pzxid !== before.pzxid || now.aversion !== before.aversion;
  const added = siblings?.added;
  return added !== undefined && now.czxid > added.afterZxid && performance.now() - added.atMs < ROW_HIGHLIGHT_MS;
}

/**
 * Returns a reactive test for whether the row of a path is highlighted. Call this inside an effect scope.
 *
 * @param getSiblings Returns the list that contains a znode.
 */
export function trackChangedRows(
  rows: Readonly<Ref<RowStats | null>>,
  getSiblings: (path: string) => ChildList | null,
): (path: string) => boolean {
  /** The rows of one result share a timer, so that the list is drawn once when their highlights end. */
  const timers = shallowReactive(new Map<string, ReturnType<typeof setTimeout>>());
  watch(rows, (now, before) => {
    const changed = [...(now ?? [])].flatMap(([path, { stat }]) =>
      stat !== null && hasChanged(stat, before?.get(path)?.stat, getSiblings(path)) ? [path] : [],
    );
    if (changed.length === 0) return;

    const timer = setTimeout(() => {
      for (const path of changed) if (timers.get(path) === timer) timers.delete(path);
    }, getDelayUntilBeat(MIN_HIGHLIGHT_MS));
    for (const path of changed) timers.set(path, timer);
  });
  onScopeDispose(() => timers.forEach((timer) => clearTimeout(timer)));
  return (path) => timers.has(path);
}
