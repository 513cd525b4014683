/** Provides the session count in the rail, and loads the data from which the Apps menu is built. */

import { computed, watch, type ComputedRef } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import { HOME_VIEW } from '#app/shared/view/base/views.ts';
import type { BadgesByViewName } from '#app/workbench/view/extensions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { countConnectedSessions, useOverviewStore } from './store.ts';

export function useViewCountBadges(connection: () => ConnectionState): ComputedRef<BadgesByViewName> {
  const { count } = useText();
  const cluster = useClusterStore();
  const overview = useOverviewStore();
  const workbench = useWorkbenchStore();

  // The Overview loads the usages itself while it is shown. A file has no Overview, and its tree changes with the zxid.
  watch(
    [() => connection().connectionId, () => connection().state, () => connection().source?.zxid],
    () => {
      const { connectionId, source } = connection();
      const isOverviewShown = (workbench.activeTab(connectionId) ?? HOME_VIEW) === HOME_VIEW;
      if (source !== undefined || (!isOverviewShown && overview.of(connectionId).atMs === 0))
        void overview.refresh(connectionId);
    },
    { immediate: true },
  );

  return computed(() => {
    // Take the session count from the servers' status, because the Sessions view refreshes its list only while it is
    // open.
    const sessions = countConnectedSessions(cluster.of(connection().connectionId).status?.servers ?? []) ?? 0;
    return sessions > 0 ? { sessions: { figure: sessions, note: count('detected.sessions', sessions) } } : {};
  });
}
