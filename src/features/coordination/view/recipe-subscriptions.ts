/** Subscribes to the recipes of a connection, and to the whole wait queue of one lock. */

import type { RecipeReport } from '../contract.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { ZnodeSubscription, type SubscriptionOptions } from '#app/subscriptions/view/znode-subscription.ts';

const TABLE_INTERVAL_MS = 3_000;
const DETAIL_INTERVAL_MS = 250;
const MIN_SESSIONS_AGE_MS = 3_000;

/** Returns how old the session details may be. A larger tree suggests that the servers take longer to list them. */
function getSessionsMaxAgeMs(connectionId: string, table: RecipeReport | null): number {
  const maxAgeMs = Math.max(15_000, (table?.requests ?? 0) * 100);
  return useConnectionsStore().byId.get(connectionId)?.environment === 'local' ? maxAgeMs / 5 : maxAgeMs;
}

/** A call can get session details that are already old, so it is repeated after half their lifetime. A file has none. */
const repeatForSessions = (connectionId: string, getAgeMs: () => number) =>
  useConnectionsStore().byId.get(connectionId)?.source ? {} : { getMaxAgeMs: () => getAgeMs() / 2 };

export function subscribeToRecipes(
  options: Omit<SubscriptionOptions<RecipeReport>, 'read'>,
  getExtraPaths: () => string[],
): ZnodeSubscription<RecipeReport> {
  const { connectionId } = options;
  const getAgeMs = (): number => getSessionsMaxAgeMs(connectionId, recipes.value.value);
  const recipes: ZnodeSubscription<RecipeReport> = new ZnodeSubscription({
    ...options,
    ignoresAutoRefresh: true,
    minIntervalMs: TABLE_INTERVAL_MS,
    ...repeatForSessions(connectionId, getAgeMs),
    read(param, signal) {
      // Opening the view and Refresh also wait for the budget, instead of failing.
      const subscription = param && { ...param, isAutomatic: true };
      const params = { connectionId, path: null, also: getExtraPaths(), sessionsMaxAgeMs: getAgeMs(), subscription };
      return getBackend().call('coordination.find', params, { signal });
    },
  });
  return recipes;
}

/** Whether a participant has joined since the servers last listed their sessions. */
const hasNewSession = ({ found, gap }: RecipeReport): boolean =>
  gap === null &&
  found.some(({ holders, waiting }) =>
    [...holders, ...waiting].some(({ session, connected }) => session !== null && connected === null),
  );

/** The value's `report` is null while the lock has no participants. Call this inside an effect scope. */
export function subscribeToLock(
  connectionId: string,
  path: string,
  isShown: () => boolean,
  getTable: () => RecipeReport | null,
) {
  function getAgeMs(): number {
    const report = lock.value.value?.report;
    return report == null || hasNewSession(report)
      ? MIN_SESSIONS_AGE_MS
      : getSessionsMaxAgeMs(connectionId, getTable());
  }
  const lock: ZnodeSubscription<{ readonly report: RecipeReport | null }> = new ZnodeSubscription({
    connectionId,
    isShown,
    ignoresAutoRefresh: true,
    minIntervalMs: DETAIL_INTERVAL_MS,
    ...repeatForSessions(connectionId, getAgeMs),
    async read(subscription, signal) {
      const params = { connectionId, path, sessionsMaxAgeMs: getAgeMs(), subscription };
      return { report: await getBackend().call('coordination.read', params, { signal }) };
    },
  });
  return lock;
}
