/** Loads and writes the quotas on a path, its ancestors and its descendants. */

import { ref, shallowReactive, watch } from 'vue';
import type { Quota, QuotaLimits } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { backend, failureOf } from '../../../app/view/stores/backend.ts';
import { abilitiesOf, useConnectionsStore } from '../../../app/view/stores/connections.ts';

/** Incremented after each quota write from this window, so that all components that show quotas reload them. */
const writes = ref(0);

export function useQuotas(connectionId: string, path: () => string) {
  const connection = useConnectionsStore().byId.get(connectionId);
  /** Quotas are not available for an opened file, and are not visible inside a chroot. */
  const reachable = abilitiesOf(connection).servers && (connection?.chroot.length ?? 0) <= 1;
  const state = shallowReactive<{ quotas: readonly Quota[] | null; more: boolean; failure: Failure | null }>({
    quotas: null,
    more: false,
    failure: null,
  });
  let readings = 0;

  async function read(): Promise<void> {
    if (!reachable) return;
    const mine = ++readings;
    const answer = await backend()
      .call('quotas.list', { connectionId, path: path() })
      .catch((thrown: unknown) => ({ failure: failureOf(thrown) }));
    if (mine === readings) Object.assign(state, { failure: null }, answer);
  }
  watch([path, writes], read, { immediate: true });

  /**
   * Writes the limits.
   *
   * @param displayedQuota The quota that the user saw. It is used to detect a concurrent change.
   * @throws ApiError
   */
  async function write(limits: QuotaLimits, shown: Quota | undefined): Promise<void> {
    await backend()
      .call('quotas.write', { connectionId, path: path(), limits, shown: shown?.mzxid ?? null })
      .finally(() => writes.value++);
  }
  /**
   * Counts the znodes in the subtree, for a path that has no quota statistics yet. Returns null if the count is not
   * available.
   */
  const countNodes = (): Promise<number | null> =>
    backend()
      .call('tree.countNodes', { connectionId, path: path() })
      .then(
        ({ nodes }) => nodes,
        () => null,
      );
  return { state, reachable, write, countNodes };
}
