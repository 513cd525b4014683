/** Subscribes to the sorted names of a znode's children. A very wide znode is listed only on request. */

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
  /** The latest listing, or null if there are too many children and they were never listed. */
  readonly listed: { readonly names: ChildNames; readonly stat: Stat } | null;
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
  /** Lists the children again. Too many children are listed only if `all` is true now or has been before. */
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
  let listsAllNext = false;
  const subscription: ZnodeSubscription<ChildList> = new ZnodeSubscription<ChildList>({
    ...options,
    async read(param, signal) {
      const wideAbove = listsAllNext ? null : app.settings.wideNodeChildren;
      listsAllNext = false;
      const params = { connectionId: options.connectionId, path, wideAbove, subscription: param };
      const reply = await getBackend().call('tree.children', params, { signal });
      const { count, stat } = reply;
      if (reply.kind === 'listed') {
        const names = await runTimeSlicedTask(sortJuteNameVector(reply.names, getOrder()));
        return { count, listed: { names, stat }, isOutdated: false, added: findAdditions(subscription.value.value) };
      }
      const listed = subscription.value.value?.listed ?? null;
      return { count, listed, isOutdated: listed !== null && hasAspectChanged('children', listed.stat, stat) };
    },
  });
  return {
    subscription,
    refresh(all = false) {
      listsAllNext = isConfirmed ||= all;
      return subscription.refresh();
    },
  };
}
