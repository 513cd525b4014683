/**
 * Builds the sidebar rows for detected applications: at most three, plus one row for the rest. Detection starts when
 * the connection is established.
 */

import { computed, watch, type ComputedRef } from 'vue';
import type { ConnectionState } from '../../../app/contract/connections.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { subjectOf, useLensesStore } from './store.ts';
import { worded } from './lens-text.ts';
import { useProductStatus } from './use-product-status.ts';

const SHOWN_MAX = 3;

export interface ProductRow {
  readonly tab: 'products' | `products:${string}`;
  readonly name: string;
  /** The result and time of the application's last check. */
  readonly note: string;
  /** The number of problems, or, in the overflow row, the number of applications that are not listed. */
  readonly figure: number;
  readonly troubled: boolean;
}

/** Call this in the component that lists the views of a connection. */
export function useProductRows(connection: () => ConnectionState): ComputedRef<ProductRow[]> {
  const { t } = useText();
  const { number } = useFormat();
  const lenses = useLensesStore();
  const describeStatus = useProductStatus();

  watch(
    () => ['connected', 'connectedReadOnly'].includes(connection().state),
    (isUp) => {
      if (isUp) lenses.glance(connection().connectionId);
    },
    { immediate: true },
  );
  // Detect again when a data directory moves to another point in time.
  watch(
    () => connection().source?.zxid,
    () => {
      lenses.forgetReadings(connection().connectionId);
      void lenses.find(connection().connectionId);
    },
  );

  return computed(() => {
    const { connectionId } = connection();
    const products = lenses.of(connectionId).products.filter(({ ordinary }) => !ordinary);
    const rows = products.slice(0, SHOWN_MAX).map((product): ProductRow => {
      const { verdict, problems, isStale } = describeStatus(connectionId, product);
      return {
        tab: `products:${subjectOf(product)}`,
        name: worded(lenses.titleOf(connectionId, product)),
        note: verdict,
        figure: problems,
        troubled: !isStale,
      };
    });
    const figure = products.length - SHOWN_MAX;
    return figure > 0
      ? [...rows, { tab: 'products', name: t('lenses.more'), note: number(figure), figure, troubled: false }]
      : rows;
  });
}
