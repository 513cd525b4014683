/** Runs the simulations of the Comparisons view. Their state lives as long as the component that started them. */

import { onScopeDispose, shallowReactive, watch } from 'vue';
import {
  PROTOCOL_NAMES,
  type HolderFate,
  type LockRace,
  type ProtocolFault,
  type ProtocolName,
  type ProtocolRun,
} from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { randomId } from '../../../app/view/base/random-id.ts';
import { backend, failureOf } from '../../../app/view/stores/backend.ts';

export function useProtocolRuns(fault: () => ProtocolFault) {
  const state = shallowReactive<{ runs: Partial<Record<ProtocolName, ProtocolRun>>; failure: Failure | null }>({
    runs: {},
    failure: null,
  });

  /**
   * Runs one protocol. Replies arrive in the order of the calls, so an older result cannot replace a newer one.
   *
   * @param moment The step at which the fault occurs, or null for the worst case.
   */
  async function run(protocol: ProtocolName, moment: number | null): Promise<void> {
    try {
      const answer = await backend().call('comparisons.protocol', { protocol, fault: fault(), moment });
      Object.assign(state, { runs: { ...state.runs, [protocol]: answer }, failure: null });
    } catch (thrown) {
      state.failure = failureOf(thrown);
    }
  }

  watch(fault, () => PROTOCOL_NAMES.forEach((protocol) => void run(protocol, null)), { immediate: true });
  return { state, run, protocols: PROTOCOL_NAMES };
}

export function useLockRace(connectionId: string) {
  const state = shallowReactive<{ race: LockRace | null; running: AbortController | null; failure: Failure | null }>({
    race: null,
    running: null,
    failure: null,
  });

  function reset(): void {
    state.running?.abort();
    Object.assign(state, { race: null, running: null, failure: null });
  }

  async function run(fate: HolderFate): Promise<void> {
    reset();
    const running = (state.running = new AbortController());
    const raceId = randomId();
    const stop = backend().on('comparisons.race', (told) => {
      if (told.raceId === raceId && state.running === running) state.race = told.race;
    });
    const end = await backend()
      .call('comparisons.locks', { connectionId, raceId, fate }, { signal: running.signal })
      .then(
        (race) => ({ race }),
        (thrown: unknown) => ({ race: null, failure: failureOf(thrown) }),
      );
    stop();
    if (state.running === running) Object.assign(state, { running: null }, end);
  }

  onScopeDispose(reset);
  return { state, run, reset };
}
