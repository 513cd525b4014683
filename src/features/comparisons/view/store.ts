/**
 * Runs the simulations of the Comparisons view. The results of a simulation are discarded when the component that
 * started it is unmounted.
 */

import { shallowReactive, watch } from 'vue';
import {
  COMMIT_PROTOCOL_NAMES,
  type LockHolderFault,
  type LockComparisonResult,
  type SimulatedLeaderFault,
  type CommitProtocolName,
  type ProtocolSimulationResult,
} from '../contract.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';

export function useProtocolComparison(fault: () => SimulatedLeaderFault) {
  const runs = shallowReactive<Partial<Record<CommitProtocolName, ProtocolSimulationResult>>>({});
  // The protocols run concurrently, and `load` would cancel all but the last.
  const { failure, attempt } = useRequest();

  /**
   * Runs one protocol. Replies arrive in the order of the calls, so an older result cannot replace a newer one.
   *
   * @param moment The step at which the fault occurs, or null for the worst case.
   */
  const run = (protocol: CommitProtocolName, moment: number | null): Promise<boolean> =>
    attempt(async () => {
      runs[protocol] = await getBackend().call('comparisons.protocol', { protocol, fault: fault(), moment });
    });

  watch(fault, () => COMMIT_PROTOCOL_NAMES.forEach((protocol) => void run(protocol, null)), { immediate: true });
  return { runs, failure, run, protocols: COMMIT_PROTOCOL_NAMES };
}

export function useLockSafetyComparison(connectionId: string) {
  const { result: race, busy: isRunning, failure, load, clear: reset } = useRequest<LockComparisonResult>();

  function run(holderFault: LockHolderFault): void {
    reset();
    void load((signal) => {
      const raceId = randomId();
      const unsubscribe = getBackend().on('comparisons.race', (event) => {
        if (event.raceId === raceId && !signal.aborted) race.value = event.race;
      });
      return getBackend()
        .call('comparisons.locks', { connectionId, raceId, holderFault }, { signal })
        .finally(unsubscribe);
    });
  }

  return { race, isRunning, failure, run, reset };
}
