/** Subscribes to the sorted names of a znode's children. A very wide znode is listed only on request. */

import { isWideParent, TYPICAL_NAME_BYTES } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { hasAspectChanged } from '#core/model/znode-aspect.ts';
import { runTimeSlicedTask } from '#app/shared/view/base/time-slicing.ts';
import type { ChildNames } from '#app/shared/view/names/child-names.ts';
import type { NameSortOrder } from '#app/shared/view/names/name-order.ts';
import { sortJuteNameVector } from '#app/shared/view/names/sort-names.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { ZnodeSubscription, type SubscriptionOptions } from '#app/subscriptions/view/znode-subscription.ts';

export const ROW_HIGHLIGHT_MS = 1_500;

export interface ChildList {
  /** The current number of children. */
  readonly count: number;
  /** The approximate size of the current list. */
  readonly bytes: number;
  /** The latest listing, or null if there are too many children and they were never listed. */
  readonly listed: { readonly names: ChildNames; readonly stat: Stat; readonly atMs: number } | null;
  /** Whether the children have changed since `listed`, and are too many to list automatically. */
  readonly isOutdated: boolean;
  /** Children with a higher czxid are recent additions, as of `atMs`. The first listing has none. */
  readonly added?: { readonly afterZxid: bigint; readonly atMs: number } | undefined;
}

interface ChildListOptions extends Omit<SubscriptionOptions<ChildList>, 'read'> {
  readonly path: string;
  readonly getOrder: () => NameSortOrder;
}

export interface ChildListSubscription {
  readonly subscription: ZnodeSubscription<ChildList>;
  /**
   * Lists the children again. Pass `all` only after showing the list's size. It lifts the user's own limit from then on,
   * but lists a wide parent only once.
   */
  readonly refresh: (all?: boolean) => Promise<void>;
}

/** Several listings can arrive before the stats of their rows, so listings in quick succession share one zxid. */
function findAdditions(before: ChildList | null): ChildList['added'] {
  if (before?.listed == null) return undefined;
  const atMs = performance.now();
  const isRecent = before.added !== undefined && atMs - before.added.atMs < ROW_HIGHLIGHT_MS / 2;
  return isRecent ? before.added : { afterZxid: before.listed.stat.pzxid, atMs };
}

export function subscribeToChildList({ path, getOrder, ...options }: ChildListOptions): ChildListSubscription {
  const app = useAppStore();
  let isConfirmed = false;
  let nextLimit: number | null | undefined;
  let nameBytes = TYPICAL_NAME_BYTES;
  const subscription: ZnodeSubscription<ChildList> = new ZnodeSubscription<ChildList>({
    ...options,
    async read(param, signal, isAutomatic) {
      const wideAbove = nextLimit === undefined ? app.settings.wideNodeChildren : nextLimit;
      nextLimit = undefined;
      const isOptional = isAutomatic && subscription.value.value?.listed == null;
      const optionalFor = isOptional ? ('view' as const) : undefined;
      const params = { connectionId: options.connectionId, path, wideAbove, optionalFor, subscription: param };
      const reply = await getBackend().call('tree.children', params, { signal });
      const { count, stat } = reply;
      if (reply.kind === 'listed') {
        const bytes = reply.names.length;
        if (count > 0) nameBytes = bytes / count;
        const names = await runTimeSlicedTask(sortJuteNameVector(reply.names, getOrder()));
        const listed = { names, stat, atMs: Date.now() };
        return { count, bytes, listed, isOutdated: false, added: findAdditions(subscription.value.value) };
      }
      const listed = subscription.value.value?.listed ?? null;
      const isOutdated = listed !== null && hasAspectChanged('children', listed.stat, stat);
      return { count, bytes: Math.round(count * nameBytes), listed, isOutdated };
    },
  });
  return {
    subscription,
    refresh(all = false) {
      isConfirmed ||= all;
      if (all && isWideParent(subscription.value.value?.count ?? 0)) nextLimit = null;
      else if (isConfirmed && nextLimit === undefined) nextLimit = Number.MAX_SAFE_INTEGER;
      return subscription.refresh();
    },
  };
}
