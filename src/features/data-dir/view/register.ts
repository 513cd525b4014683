/** Adds the data-dir feature to the UI. */

import { Clock } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { pointProviders } from '#app/history/view/extensions.ts';
import { bindComponentProps } from '#app/shared/view/base/bound-component.ts';
import { isDataDirConnection, registerView } from '#app/shared/view/base/views.ts';
import { znodeViewTabExtensions } from '#app/znodes/view/extensions.ts';
import { treeDecorators } from '#app/tree/view/decorations.ts';
import { connectionHomePageProviders, offlineSourceBarSlot } from '#app/workbench/view/extensions.ts';
import { fileOpenedListeners } from '#app/sources/view/stores/source-events.ts';
import { useChangedInLiveEnsembleBadges } from './use-changed-in-live-ensemble-badges.ts';
import { listPointActions } from './point-actions.ts';
import { useDataDirStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { dataDirMessages } from './i18n/en/data-dir.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    dataDir: typeof dataDirMessages;
  }
}

registerMessages('dataDir', dataDirMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    changes: true;
  }
}

znodeViewTabExtensions.add({
  id: 'life',
  label: 'dataDir.nodeHistory.tab',
  component: defineAsyncComponent(() => import('./NodeHistoryTab.vue')),
  when: ({ source }) => source?.dataDir !== undefined,
  isPreferred: true,
});
pointProviders.add({
  // Each open data directory is a source.
  getRevision: () => useConnectionsStore().list.filter(isDataDirConnection).length,
  listActions: listPointActions,
});
treeDecorators.add(useChangedInLiveEnsembleBadges);

fileOpenedListeners.add(({ connectionId, source }, from) => {
  // The user has opened a data directory while viewing a live connection. Make that connection the default target for
  // restoring znodes from the directory.
  if (source?.dataDir && !from.source) useDataDirStore().of(connectionId).targetProfileId ??= from.profileId;
});

registerView('changes', {
  title: 'dataDir.view.changes.name',
  commandTitle: 'dataDir.view.changes.show',
  keywords: ['zxid', 'txnlog', 'transaction', 'log', 'audit', 'restore', 'recover', '事务日志', '审计', '恢复'],
  order: 45,
  icon: Clock,
  location: 'tab',
  isAvailable: isDataDirConnection,
  component: defineAsyncComponent(() => import('./TxnLogSearchView.vue')),
});

const DataDirView = defineAsyncComponent(() => import('./DataDirView.vue'));
const DataDirTimeline = defineAsyncComponent(() => import('./DataDirTimeline.vue'));

connectionHomePageProviders.add(
  ({ connectionId, source }) => source && bindComponentProps(DataDirView, { connectionId, source }),
);
offlineSourceBarSlot.add(DataDirTimeline, { when: ({ source }) => source.dataDir !== undefined });
