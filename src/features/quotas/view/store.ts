/** Loads and writes the quotas on a path, its ancestors and its descendants. */

import { computed, ref, watch } from 'vue';
import type { Quota, QuotaLimits } from '../contract.ts';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { getSourceCapabilities, useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

/** Incremented after each quota write from this window, so that all components that show quotas reload them. */
const writeCount = ref(0);

export function useQuotas(connectionId: string, path: () => string) {
  const connection = useConnectionsStore().byId.get(connectionId);
  /**
   * Whether quotas can be read. That is impossible if the connection shows a file, or if a chroot hides
   * /zookeeper/quota.
   */
  const reachable = getSourceCapabilities(connection).servers && (connection?.chroot.length ?? 0) <= 1;
  const { result, failure, load } = useRequest<CommandResult<'quotas.list'>>({ keepsResult: true });
  const quotas = computed(() => result.value?.quotas ?? null);
  const hasMore = computed(() => result.value?.more === true);
  const read = (): unknown => load(() => getBackend().call('quotas.list', { connectionId, path: path() }));
  if (reachable) watch([path, writeCount], read, { immediate: true });

  /**
   * Writes the limits.
   *
   * @param displayedQuota The quota that the user saw. It is used to detect a concurrent change.
   * @throws ApiError
   */
  async function write(limits: QuotaLimits, displayedQuota: Quota | undefined): Promise<void> {
    await getBackend()
      .call('quotas.write', { connectionId, path: path(), limits, shown: displayedQuota?.mzxid ?? null })
      .finally(() => writeCount.value++);
  }
  /**
   * Counts the znodes in the subtree, for a path that has no quota statistics yet. Returns null if the count is not
   * available.
   */
  const countNodes = (): Promise<number | null> =>
    getBackend()
      .call('tree.countNodes', { connectionId, path: path() })
      .then(
        ({ nodes }) => nodes,
        () => null,
      );
  return { quotas, hasMore, failure, reachable, write, countNodes };
}
