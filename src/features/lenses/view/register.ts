/** Adds the lenses feature to the UI. */

import { Share2 } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { registerView } from '#app/shared/view/base/views.ts';
import { znodeViewBannerSlot } from '#app/znodes/view/extensions.ts';
import { sensitiveZnodeDetectors } from '#app/values/view/hidden-secrets.ts';
import { treeDecorators } from '#app/tree/view/decorations.ts';
import { viewListRowProviders } from '#app/workbench/view/extensions.ts';
import { pointInTimeChangedListeners } from '#app/sources/view/stores/source-events.ts';
import LensNodeExplanation from './LensNodeExplanation.vue';
import { parseProductTabId, useLensesStore } from './store.ts';
import { useDetectedSidebarRows } from './detected-applications.ts';
import { useLensProblemDecorations } from './use-lens-problem-decorations.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { lensesMessages } from './i18n/en/lenses.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    lenses: typeof lensesMessages;
  }
}

registerMessages('lenses', lensesMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    products: true;
  }
}

znodeViewBannerSlot.add(LensNodeExplanation, { isForAll: true });
treeDecorators.addForAll(useLensProblemDecorations);
sensitiveZnodeDetectors.addForAll((connectionId, path) => useLensesStore().isSecret(connectionId, path));

pointInTimeChangedListeners.add((connectionId) => {
  const lenses = useLensesStore();
  for (const product of lenses.of(connectionId).products)
    if (lenses.getReportState(connectionId, product).report) void lenses.read(connectionId, product);
  void lenses.find(connectionId);
});

registerView('products', {
  title: 'lenses.view.products.name',
  commandTitle: 'lenses.view.products.show',
  keywords: [
    'lens',
    'kafka',
    'clickhouse',
    'dubbo',
    'solr',
    'hadoop',
    'hdfs',
    'yarn',
    'hbase',
    'helix',
    'patroni',
    '解析器',
    '组件',
  ],
  order: 110,
  icon: Share2,
  location: 'tab',
  // The Detected group has a row for each application instead.
  sidebar: 'none',
  each: {
    component: defineAsyncComponent(() => import('./LensReportView.vue')),
    title: (connectionId, subject) => useLensesStore().getProductTitle(connectionId, parseProductTabId(subject)),
  },
  component: defineAsyncComponent(() => import('./DetectedProductsView.vue')),
});

viewListRowProviders.addForAll(useDetectedSidebarRows);
