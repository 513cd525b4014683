/** Adds the configuration feature to the UI. */

import { nodeWatchSlot } from '../../../app/view/components/node/extensions.ts';
import { sourceMovedListeners } from '../../../app/view/stores/source-events.ts';
import { editingViews } from '../../../app/view/stores/unsaved.ts';
import { useConfigurationStore } from './store.ts';

nodeWatchSlot.addLazy(() => import('./SettingWatchers.vue'));
editingViews.add({
  view: 'configuration',
  listUnsavedPaths: (connectionId) => [...useConfigurationStore().of(connectionId).edits.keys()],
});

sourceMovedListeners.add((connectionId) => {
  const configuration = useConfigurationStore();
  if (configuration.of(connectionId).here !== null) void configuration.read(connectionId, 'here');
});
