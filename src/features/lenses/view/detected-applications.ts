/** Lists a connection's detected applications, with exactly one entry for each. */

import { Share2 } from '@lucide/vue';
import { computed, watch, type ComputedRef } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import type { ViewBadge } from '#app/workbench/view/extensions.ts';
import type { ViewTabId } from '#app/shared/view/i18n/command-name.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { detectedApplicationProviders, type DetectedApplication } from './extensions.ts';
import { localizeLensText } from './lens-text.ts';
import { describeWithheldReport } from './report-offer.ts';
import type { DetectedProduct } from '../contract.ts';
import { toProductTabId, useLensesStore } from './store.ts';
import { useDetectedProductStatus } from './use-detected-product-status.ts';

/**
 * Returns the applications of a connection.
 *
 * @param includeZooKeeper Whether to list the lens on `/zookeeper`, which every ensemble has.
 */
export function useDetectedApplications(
  getConnectionId: () => string,
  includeZooKeeper = false,
): ComputedRef<readonly DetectedApplication[]> {
  const lenses = useLensesStore();
  const describeStatus = useDetectedProductStatus();
  return computed(() => {
    const connectionId = getConnectionId();
    const products = lenses
      .of(connectionId)
      .products.filter(({ ordinary }) => includeZooKeeper || !ordinary)
      .map((product): DetectedApplication => {
        const { verdict, summary, problems, isStale } = describeStatus(connectionId, product);
        const { report, withheld } = lenses.getReportState(connectionId, product);
        return {
          id: `products:${toProductTabId(product)}`,
          name: localizeLensText(lenses.getProductTitle(connectionId, product)),
          icon: Share2,
          summary,
          status: (report ?? withheld) === null ? '' : verdict,
          confidence: product.certain ? 'confirmed' : 'inferred',
          paths: [product.root],
          tab: `products:${toProductTabId(product)}`,
          badge: { note: verdict, figure: problems, troubled: !isStale },
          action: getReportAction(connectionId, product),
        };
      });
    const others = detectedApplicationProviders.items.flatMap(({ list }) => list(connectionId));
    return [...others.filter(({ tab }) => tab !== null), ...products, ...others.filter(({ tab }) => tab === null)];
  });
}

function getReportAction(connectionId: string, product: DetectedProduct): DetectedApplication['action'] {
  const lenses = useLensesStore();
  const { withheld, isRequested, running } = lenses.getReportState(connectionId, product);
  if (isRequested) return { label: useText().t('search.walk.stop'), run: () => running?.abort() };
  const label = withheld && describeWithheldReport(product.name, withheld).action;
  if (!label) return undefined;
  return {
    label,
    run: () => void lenses.read(connectionId, product, true),
  };
}

export function openDetectedApplication(connectionId: string, { tab, paths }: DetectedApplication): void {
  if (tab === null) useLensesStore().showNode(connectionId, paths[0] ?? '/');
  else useWorkbenchStore().openView(connectionId, tab);
}

/** Returns the rows of the rail's Apps menu, and starts the detection when the connection is established. */
export function useDetectedSidebarRows(
  connection: () => ConnectionState,
): ComputedRef<(ViewBadge & { readonly tab: ViewTabId; readonly name: string })[]> {
  const { t } = useText();
  const lenses = useLensesStore();
  const applications = useDetectedApplications(() => connection().connectionId);

  watch(
    [() => connection().connectionId, () => ['connected', 'connectedReadOnly'].includes(connection().state)],
    ([connectionId, isConnected]) => {
      if (isConnected) lenses.findIfStale(connectionId);
    },
    { immediate: true },
  );
  // Detect the applications again when the user selects another point in time of a data directory.
  watch([() => connection().connectionId, () => connection().source?.zxid], ([connectionId], [previousId]) => {
    if (connectionId !== previousId) return;
    lenses.clearReports(connectionId);
    void lenses.find(connectionId);
  });

  return computed(() => {
    const rows = applications.value.flatMap(({ tab, name, badge }) => (tab === null ? [] : [{ tab, name, ...badge }]));
    return [...rows, { tab: 'products', name: t('lenses.findMore') }];
  });
}
