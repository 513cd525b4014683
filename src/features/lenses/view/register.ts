/** Adds the lenses feature to the UI. */

import { nodeBannerSlot, secretDetectors } from '../../../app/view/components/node/extensions.ts';
import { treeDecorators } from '../../../app/view/components/tree/decorations.ts';
import { sourceMovedListeners } from '../../../app/view/stores/source-events.ts';
import NodeMeaning from './NodeMeaning.vue';
import { useLensesStore } from './store.ts';
import { useTroubleDecorations } from './use-trouble-decorations.ts';

nodeBannerSlot.add(NodeMeaning);
treeDecorators.add(useTroubleDecorations);
secretDetectors.add((connectionId, path) => useLensesStore().isSecret(connectionId, path));

sourceMovedListeners.add((connectionId) => {
  const lenses = useLensesStore();
  for (const product of lenses.of(connectionId).products)
    if (lenses.readingOf(connectionId, product).report) void lenses.read(connectionId, product);
  void lenses.find(connectionId);
});
