/** Provides the counts of sessions, locks and services that are shown next to the view names. */

import { computed, watch, type ComputedRef } from 'vue';
import type { ConnectionState } from '../../../app/contract/connections.ts';
import { HOME_VIEW } from '../../../app/view/base/views.ts';
import type { BadgesByViewName } from '../../../app/view/components/workbench/extensions.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useClusterStore } from '../../../app/view/stores/cluster.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import { useCoordinationStore } from '../../coordination/view/store.ts';
import { useSessionsStore } from '../../sessions/view/store.ts';
import { countConnectedSessions, useOverviewStore } from './store.ts';
import { computeViewBadgeCounts } from './view-counts.ts';

export function useViewCountBadges(connection: () => ConnectionState): ComputedRef<BadgesByViewName> {
  const { t, count } = useText();
  const { number } = useFormat();
  const cluster = useClusterStore();
  const coordination = useCoordinationStore();
  const overview = useOverviewStore();
  const sessions = useSessionsStore();
  const workbench = useWorkbenchStore();

  // The counts come from the Overview's data, so load that data even if the Overview tab is not active.
  watch(
    () => connection().state,
    () => {
      const { connectionId, source } = connection();
      const active = workbench.activeTab(connectionId) ?? HOME_VIEW;
      if (active !== HOME_VIEW && source === undefined && overview.of(connectionId).atMs === 0)
        void overview.refresh(connectionId);
    },
    { immediate: true },
  );

  return computed(() => {
    const { connectionId } = connection();
    const { held, waiting, services } = computeViewBadgeCounts(
      overview.of(connectionId),
      coordination.of(connectionId).report,
    );
    // Take the session count from the servers' status, because the Sessions view refreshes its list only while it is
    // open.
    const connected = countConnectedSessions(cluster.of(connectionId).status?.servers ?? []);
    const clients = sessions.of(connectionId).report === null ? 0 : (connected ?? 0);
    const locks = [
      count('overview.count.held', held),
      ...(waiting > 0 ? [count('overview.count.waiting', waiting)] : []),
    ].join(t('common.list'));
    return {
      ...(clients > 0 && { sessions: { figure: clients, note: count('overview.facts.sessions', clients) } }),
      ...(held > 0 && { locks: { figure: held, note: locks } }),
      ...(services > 0 && { services: { figure: services, note: number(services) } }),
    };
  });
}
