/** Holds the latest stop checks of each connection. */

import { defineStore } from 'pinia';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { getBackend, isCallCancelledError, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { findServerOutliers } from '#app/ensemble/view/stores/cluster-outliers.ts';
import { usePerConnectionState } from '#app/connections/view/stores/connection-state.ts';
import type { StopChecks } from '../contract.ts';
import type { StopVerdict } from '../contract/stop-verdict.ts';
import { checkMessages } from '../core/check-messages.ts';

/** A check opens a session on every server, so it is repeated less often than the servers are polled. */
const MAX_AGE_MS = 30_000;
const MAX_AGE_WHILE_UNHEALTHY_MS = 10_000;
/** Without polls, nothing would withdraw a verdict. It is then shown as unknown after this time. */
const EXPIRY_MS = 45_000;

interface StopChecksState {
  readonly checks: StopChecks | null;
  readonly failure: Failure | null;
  /** The roles and the configuration for which the checks were requested. */
  readonly topology: string;
  /** The lags that existed when the checks were requested and have not ended since. */
  readonly checkedLags: readonly string[];
  /** Whether the latest poll shows a lag that began, or became large, after the checks were requested. */
  readonly hasNewLag: boolean;
  readonly requestedAtMs: number;
  /** When `checks` was received, by the browser's clock. */
  readonly checkedAtMs: number;
}

const summarizeTopology = ({ servers, config }: ClusterStatus): string =>
  [
    config,
    ...servers.map(({ server, reach, role, epoch }) => [server, reach, role, role === 'leader' && epoch]),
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

export const useStopChecksStore = defineStore('stopChecks', () => {
  const requests = new Map<string, AbortController>();
  const { of, put } = usePerConnectionState<StopChecksState>(
    { checks: null, failure: null, topology: '', checkedLags: [], hasNewLag: false, requestedAtMs: 0, checkedAtMs: 0 },
    clearRequest,
  );

  function clearRequest(connectionId: string): void {
    requests.get(connectionId)?.abort();
    requests.delete(connectionId);
  }

  /** Repeats the checks if `status` shows a change or a new lag, if they are old, or if `force` is set. */
  async function update(status: ClusterStatus, force: boolean): Promise<void> {
    const { connectionId } = status;
    const { checks, topology: before, checkedLags, requestedAtMs } = of(connectionId);
    const topology = summarizeTopology(status);
    const isAllSafe = checks?.members.every(({ verdict }) => verdict.verdict === 'safe') === true;
    const lags = listVoterLags(status);
    const maxAgeMs = isAllSafe && lags.length === 0 ? MAX_AGE_MS : MAX_AGE_WHILE_UNHEALTHY_MS;
    const isOld = Date.now() - requestedAtMs >= maxAgeMs;
    const hasNewLag = lags.some((lag) => !checkedLags.includes(lag));
    // A lag that has ended is forgotten, so that it counts as new when it returns.
    put(connectionId, { hasNewLag, checkedLags: checkedLags.filter((lag) => lags.includes(lag)) });
    // A verdict about an earlier state of the ensemble must not stay on the screen.
    if (topology !== before || hasNewLag) put(connectionId, { checks: null });
    // A lag that comes and goes does not cancel a request, because no request would then finish.
    if (topology === before && (requests.has(connectionId) || !(force || isOld || hasNewLag))) return;
    clearRequest(connectionId);
    const request = new AbortController();
    requests.set(connectionId, request);
    put(connectionId, { topology, checkedLags: lags, hasNewLag: false, requestedAtMs: Date.now() });
    try {
      const result = await getBackend().call('maintenance.stopChecks', { connectionId }, { signal: request.signal });
      // The result may predate a lag that began during the request. The next poll then repeats the checks.
      if (!request.signal.aborted && !of(connectionId).hasNewLag)
        put(connectionId, { checks: result, failure: null, checkedAtMs: Date.now() });
    } catch (error) {
      if (!request.signal.aborted && !isCallCancelledError(error))
        put(connectionId, { checks: null, failure: toUiFailure(error) });
    } finally {
      if (!request.signal.aborted) requests.delete(connectionId);
    }
  }

  function clear(connectionId: string): void {
    clearRequest(connectionId);
    put(connectionId, { checks: null, failure: null, topology: '' });
  }

  /** Returns undefined while no checks have run, and null if the address is not a member's. */
  function findVerdict(connectionId: string, address: string): StopVerdict | null | undefined {
    const { checks, checkedAtMs } = of(connectionId);
    if (checks === null) return undefined;
    const found = checks.members.find(({ addresses }) => addresses.includes(address))?.verdict ?? checks.fallback;
    if (found === null || useAppStore().nowMs - checkedAtMs <= EXPIRY_MS) return found;
    return {
      ...found,
      verdict: 'unknown',
      checks: found.checks.map(({ name }) => ({ name, state: 'unknown', detail: checkMessages.expired() })),
    };
  }

  return { of, update, clear, findVerdict };
});
