/** Omits columns of a table until it fits its frame. The widths depend on the host names, zxids and language. */

import { useResizeObserver } from '@vueuse/core';
import { nextTick, onScopeDispose, shallowRef, type ShallowRef } from 'vue';

/**
 * Returns the columns to hide.
 *
 * @param optional The columns that may be hidden, beginning with the least important.
 */
export function useFittingColumns<Column>(
  table: Readonly<ShallowRef<HTMLElement | null>>,
  optional: readonly Column[],
): Readonly<ShallowRef<readonly Column[]>> {
  const hidden = shallowRef<readonly Column[]>([]);
  let request = 0;

  // Every step is a microtask, so only the result is painted.
  async function fit(): Promise<void> {
    for (let count = 0; count <= optional.length; count++) {
      hidden.value = optional.slice(0, count);
      await nextTick();
      const frame = table.value?.parentElement;
      if (!frame || frame.scrollWidth <= frame.clientWidth) return;
    }
  }

  // Resizing the table inside the callback would raise a ResizeObserver loop error.
  useResizeObserver(
    () => [table.value, table.value?.parentElement],
    () => {
      cancelAnimationFrame(request);
      request = requestAnimationFrame(() => void fit());
    },
  );
  onScopeDispose(() => cancelAnimationFrame(request));
  return hidden;
}
