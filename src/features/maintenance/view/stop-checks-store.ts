/**
 * Holds the latest stop checks of each connection. A check opens a session on every server, which advances the zxid, so
 * no timer repeats it.
 */

import { defineStore } from 'pinia';
import { effectScope, watch, type EffectScope } from 'vue';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend, isCallCancelledError, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { findServerOutliers } from '#app/ensemble/view/stores/cluster-outliers.ts';
import { usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import type { StopChecks } from '../contract.ts';
import type { StopVerdict } from '../contract/stop-verdict.ts';

/** Polls cannot renew a verdict, because only a transaction shows that a follower still writes to its disk. */
const EXPIRY_MS = 45_000;

interface StopChecksState {
  readonly checks: StopChecks | null;
  readonly failure: Failure | null;
  /** The roles, states and configuration for which the checks were requested. */
  readonly topology: string;
  /** The lags that existed when the checks were requested and have not ended since. */
  readonly checkedLags: readonly string[];
  /** Whether a lag has begun or grown, or the ensemble has changed, since the checks were requested. */
  readonly isWithdrawn: boolean;
  /** When `checks` was received, by the browser's clock. */
  readonly checkedAtMs: number;
}

const summarizeTopology = ({ connectionId, servers, config }: ClusterStatus): string =>
  [
    config,
    summarizeEarlySigns(connectionId),
    ...servers.map(({ server, reach, role, epoch }) => [server, reach, role, role === 'leader' && epoch]),
  ].join();

/** The loss of the session and the exit of a local server show a change before the next poll does. */
const summarizeEarlySigns = (connectionId: string): string =>
  [
    useConnectionsStore().byId.get(connectionId)?.state,
    ...(useEnsembleStatusStore().of(connectionId)?.states ?? []),
  ].join();

/**
 * Returns a key for each lag of a voter. Any lag counts, because it is measured against the zxid of the previous poll.
 * A large lag has a second key, because the checks may have passed while it was small.
 */
function listVoterLags({ servers }: ClusterStatus): string[] {
  return servers
    .filter(({ observes }) => !observes)
    .flatMap((voter) => {
      const outliers = findServerOutliers(voter, servers);
      if (outliers.has('lag') || outliers.has('epoch')) return [voter.server, `${voter.server} large`];
      return (voter.lag ?? 0) > 0 ? [voter.server] : [];
    });
}

/**
 * While a connection has subscribers, calls `update` for each poll, and `withdraw` for each sign of a change between two
 * polls. It calls `clear` after the last subscriber.
 */
function createSubscriptions(
  update: (status: ClusterStatus, force: boolean) => Promise<void>,
  withdraw: (status: ClusterStatus) => void,
  clear: (connectionId: string) => void,
) {
  const cluster = useClusterStore();
  const subscriptions = new Map<string, { count: number; readonly scope: EffectScope }>();

  function follow(connectionId: string): EffectScope {
    const scope = effectScope(true);
    const getPolled = () => cluster.of(connectionId);
    scope.run(() => {
      watch(
        [() => getPolled().status, () => getPolled().busy],
        ([status, isRefreshing]) => void (status !== null && update(status, isRefreshing)),
        { immediate: true },
      );
      watch(
        () => summarizeEarlySigns(connectionId),
        () => {
          const { status } = getPolled();
          if (status !== null) withdraw(status);
        },
      );
    });
    return scope;
  }

  return {
    subscribe(connectionId: string): void {
      const subscription = subscriptions.get(connectionId) ?? { count: 0, scope: follow(connectionId) };
      subscription.count++;
      subscriptions.set(connectionId, subscription);
    },
    unsubscribe(connectionId: string): void {
      const subscription = subscriptions.get(connectionId);
      if (subscription === undefined || --subscription.count > 0) return;
      subscription.scope.stop();
      subscriptions.delete(connectionId);
      clear(connectionId);
    },
  };
}

export const useStopChecksStore = defineStore('stopChecks', () => {
  const requests = new Map<string, AbortController>();
  const { of, put } = usePerConnectionState<StopChecksState>(
    { checks: null, failure: null, topology: '', checkedLags: [], isWithdrawn: false, checkedAtMs: 0 },
    clearRequest,
  );

  function clearRequest(connectionId: string): void {
    requests.get(connectionId)?.abort();
    requests.delete(connectionId);
  }

  /** Whether the last verdicts have been withdrawn, because of their age, a new lag or an early sign of a change. */
  function isOutdated(connectionId: string): boolean {
    const { checks, isWithdrawn, checkedAtMs } = of(connectionId);
    return isWithdrawn || (checks !== null && useAppStore().nowMs - checkedAtMs > EXPIRY_MS);
  }

  /** Runs the checks if `status` shows other roles or members than before, or if `force` is set. */
  async function update(status: ClusterStatus, force: boolean): Promise<void> {
    const { connectionId } = status;
    const { topology: before, checkedLags, isWithdrawn } = of(connectionId);
    const topology = summarizeTopology(status);
    const lags = listVoterLags(status);

    put(connectionId, {
      isWithdrawn: isWithdrawn || lags.some((lag) => !checkedLags.includes(lag)),
      // A lag that has ended is forgotten, so that it counts as new when it returns.
      checkedLags: checkedLags.filter((lag) => lags.includes(lag)),
    });

    if (topology === before && (!force || requests.has(connectionId))) return;
    // A verdict about an earlier state of the ensemble must not stay on the screen.
    if (topology !== before || isOutdated(connectionId)) put(connectionId, { checks: null });

    clearRequest(connectionId);
    const request = new AbortController();
    requests.set(connectionId, request);
    put(connectionId, { topology, checkedLags: lags, isWithdrawn: false, failure: null });

    try {
      const checks = await getBackend().call('maintenance.stopChecks', { connectionId }, { signal: request.signal });
      if (!request.signal.aborted) put(connectionId, { checks, checkedAtMs: Date.now() });
    } catch (error) {
      if (!request.signal.aborted && !isCallCancelledError(error))
        put(connectionId, { checks: null, failure: toUiFailure(error) });
    } finally {
      if (!request.signal.aborted) requests.delete(connectionId);
    }
  }

  /** The next poll checks again. A check opens a session on every server, which each step of an election must not do. */
  function withdraw(status: ClusterStatus): void {
    const { connectionId } = status;
    if (summarizeTopology(status) === of(connectionId).topology) return;
    clearRequest(connectionId);
    put(connectionId, { checks: null, topology: '', isWithdrawn: true });
  }

  function checkAgain(connectionId: string): void {
    const { status } = useClusterStore().of(connectionId);
    if (status !== null) void update(status, true);
  }

  function clear(connectionId: string): void {
    clearRequest(connectionId);
    put(connectionId, { checks: null, failure: null, topology: '', isWithdrawn: false });
  }

  /** Returns undefined while there are no current checks, and null if the address is not a member's. */
  function findVerdict(connectionId: string, address: string): StopVerdict | null | undefined {
    const { checks } = of(connectionId);
    if (checks === null || isOutdated(connectionId)) return undefined;
    return checks.members.find(({ addresses }) => addresses.includes(address))?.verdict ?? checks.fallback;
  }

  return { of, isOutdated, update, checkAgain, findVerdict, ...createSubscriptions(update, withdraw, clear) };
});
