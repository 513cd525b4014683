/** Adds the overview feature to the UI. */

import { defineAsyncComponent } from 'vue';
import { bindComponentProps } from '#app/shared/view/base/bound-component.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { connectionHomePageProviders, viewListBadgeProviders } from '#app/workbench/view/extensions.ts';
import { bulkZnodeChangeListeners } from '#app/sources/view/stores/source-events.ts';
import { configRootPathProviders } from '../../configuration/view/extensions.ts';
import { useCoordinationStore } from '../../coordination/view/store.ts';
import { detectedApplicationProviders } from '../../lenses/view/extensions.ts';
import { useLensesStore } from '../../lenses/view/store.ts';
import { applicationPathProviders } from '../../sessions/view/extensions.ts';
import { useOverviewStore } from './store.ts';
import { listUsageApplications } from './usage-applications.ts';
import { useViewCountBadges } from './use-view-count-badges.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { overviewMessages } from './i18n/en/overview.ts';
import { detectedMessages } from './i18n/en/detected.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    overview: typeof overviewMessages;
    detected: typeof detectedMessages;
  }
}

registerMessages('overview', overviewMessages);
registerMessages('detected', detectedMessages);

bulkZnodeChangeListeners.add((connectionId) => void useOverviewStore().refresh(connectionId));
configRootPathProviders.add((connectionId) => {
  const { usages } = useOverviewStore().of(connectionId);
  return (usages ?? []).filter(({ kind }) => kind === 'config').map(({ path }) => path);
});
applicationPathProviders.add((connectionId) => [
  ...useLensesStore()
    .of(connectionId)
    .products.map(({ root }) => root),
  ...(useOverviewStore().of(connectionId).usages ?? []).flatMap(({ kind, path }) => (kind === 'config' ? [] : path)),
]);

const OverviewView = defineAsyncComponent(() => import('./OverviewView.vue'));

connectionHomePageProviders.addForAll(({ connectionId, source }) =>
  source ? undefined : bindComponentProps(OverviewView, { connectionId }),
);
viewListBadgeProviders.add(useViewCountBadges);

/** The usages of a remote ensemble are polled rarely, so they are older than the time in the Overview's header. */
function addReadTime(connectionId: string, text: string): string {
  const { atMs, failure } = useOverviewStore().of(connectionId);
  const connection = useConnectionsStore().byId.get(connectionId);
  const isRecent = connection?.environment === 'local' && connection.state === 'connected' && failure === null;
  if (atMs === 0 || connection?.source !== undefined || isRecent) return text;
  return useText().t('lenses.dated', { text, time: useFormat().shortTime(atMs, useAppStore().nowMs) });
}

detectedApplicationProviders.add({
  list: (connectionId) =>
    listUsageApplications(
      useOverviewStore().of(connectionId),
      useCoordinationStore().of(connectionId).report,
      useLensesStore()
        .of(connectionId)
        .products.filter(({ ordinary }) => !ordinary),
    ).map((application) => ({ ...application, summary: addReadTime(connectionId, application.summary) })),
  scan: (connectionId) =>
    Promise.all([useOverviewStore().refresh(connectionId), useCoordinationStore().refresh(connectionId)]),
});
