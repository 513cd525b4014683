/** The quotas above, at and below a path, for whoever shows them. */

import { ref, shallowReactive, watch } from 'vue';
import type { Quota, QuotaLimits } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { backend, failureOf } from '../../../app/view/stores/backend.ts';
import { abilitiesOf, useConnectionsStore } from '../../../app/view/stores/connections.ts';

/** Grows with each write from this window: all who show quotas read them again. */
const writes = ref(0);

export function useQuotas(connectionId: string, path: () => string) {
  const connection = useConnectionsStore().byId.get(connectionId);
  /** A file has none, and from within a chroot they cannot be seen. */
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

  /** @param shown the quota as it was shown @throws ApiError */
  async function write(limits: QuotaLimits, shown: Quota | undefined): Promise<void> {
    await backend()
      .call('quotas.write', { connectionId, path: path(), limits, shown: shown?.mzxid ?? null })
      .finally(() => writes.value++);
  }
  /** Nodes at and below the path, for one that has no quota to count them; null where that cannot be had. */
  const countNodes = (): Promise<number | null> =>
    backend()
      .call('tree.countNodes', { connectionId, path: path() })
      .then(
        ({ nodes }) => nodes,
        () => null,
      );
  return { state, reachable, write, countNodes };
}
