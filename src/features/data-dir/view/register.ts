/** Adds the data-dir feature to the UI. */

import { defineAsyncComponent } from 'vue';
import { nodeTabs } from '../../../app/view/components/node/extensions.ts';
import { treeDecorators } from '../../../app/view/components/tree/decorations.ts';
import { fileOpenedListeners } from '../../../app/view/stores/source-events.ts';
import { useSinceThenDecorations } from './since-then.ts';
import { useDataDirStore } from './store.ts';

nodeTabs.add({
  id: 'life',
  label: 'dataDir.life.tab',
  component: defineAsyncComponent(() => import('./LifeTab.vue')),
  when: ({ source }) => source?.dataDir !== undefined,
  isPreferred: true,
});
treeDecorators.add(useSinceThenDecorations);

fileOpenedListeners.add(({ connectionId, source }, from) => {
  // What is found in the files goes back to where somebody came from, unless they choose otherwise.
  if (source?.dataDir && !from.source) useDataDirStore().of(connectionId).targetProfileId ??= from.profileId;
});
