/**
 * Builds the sidebar rows for detected products such as Kafka: at most three, plus one row for the rest. Detection
 * starts when the connection is established.
 */

import { computed, watch, type ComputedRef } from 'vue';
import type { ConnectionState } from '../../../app/contract/connections.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { toProductTabId, useLensesStore } from './store.ts';
import { localizeLensText } from './lens-text.ts';
import { useDetectedProductStatus } from './use-product-status.ts';

const MAX_PRODUCT_ROWS = 3;

export interface ProductSidebarRow {
  readonly tab: 'products' | `products:${string}`;
  readonly name: string;
  /** The result and time of the product's last check. */
  readonly note: string;
  /**
   * The number shown in the row. For a product, it is the number of problems. For the "More products" row, it is the
   * number of products that have no row of their own.
   */
  readonly figure: number;
  readonly troubled: boolean;
}

/**
 * Returns the sidebar rows for a connection's detected products. Call this in the component that lists the connection's
 * views.
 */
export function useProductSidebarRows(connection: () => ConnectionState): ComputedRef<ProductSidebarRow[]> {
  const { t } = useText();
  const { number } = useFormat();
  const lenses = useLensesStore();
  const describeStatus = useDetectedProductStatus();

  watch(
    () => ['connected', 'connectedReadOnly'].includes(connection().state),
    (isConnected) => {
      if (isConnected) lenses.findIfStale(connection().connectionId);
    },
    { immediate: true },
  );
  // Detect the products again when the user selects another point in time of a data directory.
  watch(
    () => connection().source?.zxid,
    () => {
      lenses.clearReports(connection().connectionId);
      void lenses.find(connection().connectionId);
    },
  );

  return computed(() => {
    const { connectionId } = connection();
    const products = lenses.of(connectionId).products.filter(({ ordinary }) => !ordinary);
    const rows = products.slice(0, MAX_PRODUCT_ROWS).map((product): ProductSidebarRow => {
      const { verdict, problems, isStale } = describeStatus(connectionId, product);
      return {
        tab: `products:${toProductTabId(product)}`,
        name: localizeLensText(lenses.getProductTitle(connectionId, product)),
        note: verdict,
        figure: problems,
        troubled: !isStale,
      };
    });
    const hiddenCount = products.length - MAX_PRODUCT_ROWS;
    return hiddenCount > 0
      ? [
          ...rows,
          { tab: 'products', name: t('lenses.more'), note: number(hiddenCount), figure: hiddenCount, troubled: false },
        ]
      : rows;
  });
}
