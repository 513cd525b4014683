/** Reads the values of the visible rows of a comparison. */

import { onScopeDispose, shallowReactive, watch } from 'vue';
import { useAppStore } from '../../shared/view/stores/app.ts';
import type { CompareRow } from './compare-rows.ts';
import { choosePathForMasks, isSecretOnAnySide, type ComparisonSide } from './compare-sides.ts';
import { summarizeDifference, type ZnodePair, type ZnodeSummary } from './difference-summary.ts';

const MAX_CACHED_SUMMARIES = 500;
const UNKNOWN = { a: { kind: 'unknown' }, b: { kind: 'unknown' } } as const;

/** Reads both sides of a row's znode. Returns null if they are unknown. */
export type ValuesReader = (row: CompareRow) => Promise<ZnodePair | null>;

/** Returns the summaries by row ID. Rows that scroll out of view before their turn are not read. */
export function useDifferenceSummaries(
  getReader: () => ValuesReader | undefined,
  sides: () => readonly ComparisonSide[],
  visibleRows: () => readonly CompareRow[],
): ReadonlyMap<string, Record<'a' | 'b', ZnodeSummary>> {
  const app = useAppStore();
  const summaries = shallowReactive(new Map<string, Record<'a' | 'b', ZnodeSummary>>());
  const inFlight = new Set<string>();
  let generation = 0;
  let isDisposed = false;

  async function read(row: CompareRow): Promise<void> {
    const { id, path, differences } = row;
    const current = generation;
    inFlight.add(id);
    const pair = (await getReader()?.(row).catch(() => null)) ?? null;
    inFlight.delete(id);
    if (current === generation && !isDisposed) {
      const masks = { isWholeValue: isSecretOnAnySide(sides(), path), path: choosePathForMasks(sides(), path) };
      const hidden = app.settings.hideSecrets ? masks : null;
      if (summaries.size >= MAX_CACHED_SUMMARIES) summaries.clear();
      summaries.set(id, pair === null ? UNKNOWN : summarizeDifference(pair, differences, hidden));
    }
    readNext();
  }

  function readNext(): void {
    const rows = isDisposed ? [] : visibleRows();
    for (const row of rows) {
      if (inFlight.size >= rows.length) return;
      if (!summaries.has(row.id) && !inFlight.has(row.id)) void read(row);
    }
  }

  watch([getReader, () => app.settings.hideSecrets], () => {
    generation++;
    summaries.clear();
    readNext();
  });
  watch(visibleRows, readNext, { immediate: true });
  onScopeDispose(() => (isDisposed = true));
  return summaries;
}
