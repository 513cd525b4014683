/** The rows of a comparison or a review: which ones are shown, which are checked, and which change a marked setting. */

import { computed, ref, shallowRef } from 'vue';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import type { MarkedChange } from '#core/model/value-details.ts';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import type { SelectionState } from '../../shared/view/components/patterns/use-row-selection.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import { createZnodeRow, listLeaves, listShownRows, type CompareRow, type RowRules } from './compare-rows.ts';
import { isSecretOnAnySide, listValueOrigins, type ComparisonSide } from './compare-sides.ts';
import { canCheckDifference } from './difference-selection.ts';
import {
  assignMarkedChanges,
  changeTicks,
  NO_TICKS,
  resolveTicks,
  type SelectableRows,
  type TickChange,
} from './row-selection.ts';

const NOTHING_EXPECTED = new IgnoredFieldMatcher([]);

export interface DifferenceSource {
  /** All loaded differences, in tree order. */
  readonly items: () => readonly TransferZnodeResult[];
  readonly sides: () => readonly ComparisonSide[];
  /** The marks whose rows are folded. */
  readonly expected?: () => IgnoredFieldMatcher;
  /** Whether a znode is one choice, although its settings are shown. */
  readonly keepsZnodesWhole?: () => boolean;
  /** Returns the test for the znodes whose ACL difference is folded. */
  readonly foldsAcl?: () => RowRules['foldsAcl'];
  /** Returns what a write does to a znode, if that is not its own action. */
  readonly getAction?: (item: TransferZnodeResult) => string;
  readonly isShown?: (item: TransferZnodeResult) => boolean;
}

export function useZnodeRows({ items, sides, expected, keepsZnodesWhole, foldsAcl }: DifferenceSource) {
  const app = useAppStore();
  const formats = useCustomFormatsStore();
  return computed(() => {
    // Reactive reads and calls of a store are too slow to repeat for each row.
    const bothSides = sides();
    const { hideSecrets } = app.settings;
    const hasFormats = listValueOrigins(bothSides, '').some(
      (each) => each && formats.list(each.connectionId).length > 0,
    );
    const rules: RowRules = {
      expected: expected?.() ?? NOTHING_EXPECTED,
      keepsWhole: keepsZnodesWhole?.() === true,
      foldsAcl: foldsAcl?.(),
      hasCustomFormat: (path) =>
        hasFormats &&
        listValueOrigins(bothSides, path).some((each) => each && formats.find(each.connectionId, each.path)),
      isMasked: (path) => hideSecrets && isSecretOnAnySide(bothSides, path),
    };
    return items().map((item) => createZnodeRow(item, rules));
  });
}

/** Only a plan sees inside both values, so the marked rows are known once a plan has included them. */
function useMarkedRows(getZnodes: () => SelectableRows['znodes']) {
  const changesByPath = shallowRef<ReadonlyMap<string, readonly MarkedChange[]>>(new Map());
  const marked = computed(() => {
    const entries = [...changesByPath.value].flatMap(([path, changes]) => {
      const znode = getZnodes().get(path);
      return znode === undefined ? [] : [...assignMarkedChanges(znode, changes)];
    });
    return new Map(entries);
  });

  function noteMarked(planned: readonly TransferZnodeResult[]): void {
    const next = new Map(changesByPath.value);
    for (const { path, review } of planned) {
      const all = [...(next.get(path) ?? []), ...(review?.values?.marked ?? [])];
      if (all.length > 0)
        next.set(path, [...new Map(all.map((each) => [`${each.settingId} ${each.key}`, each])).values()]);
    }
    if (next.size > 0) changesByPath.value = next;
  }

  return { marked, noteMarked, forgetMarked: () => void (changesByPath.value = new Map()) };
}

export type DifferenceRows = ReturnType<typeof useDifferenceRows>;

export function useDifferenceRows(source: DifferenceSource) {
  const { getAction = ({ action }) => action, isShown = () => true } = source;
  const znodes = useZnodeRows(source);
  const pathFilter = ref<string>('');
  const showsExpected = ref<boolean>(false);
  const showsAcls = ref<boolean>(false);
  function listRows(withAcls: boolean): CompareRow[] {
    const text = pathFilter.value.trim().toLowerCase();
    const listed = znodes.value.filter(({ item }) => isShown(item));
    return listShownRows(listed, { text, showsExpected: showsExpected.value, showsAcls: withAcls });
  }
  const rows = computed(() => listRows(showsAcls.value));
  const foldedAcls = computed(() => znodes.value.flatMap(listLeaves).filter(({ isFoldedAcl }) => isFoldedAcl));

  const writable = computed(
    () => new Map(znodes.value.filter(({ item }) => canCheckDifference(item)).map((row) => [row.path, row])),
  );
  const marks = useMarkedRows(() => writable.value);
  const selectable = computed((): SelectableRows => {
    const marked = marks.marked.value;
    return {
      znodes: writable.value,
      writes: [...writable.value.values()].map(({ path, item }) => ({ path, action: getAction(item) })),
      isMarked: ({ id, isExpected, isQuiet }) => marked.has(id) || (isExpected && !isQuiet),
    };
  });

  const ticks = shallowRef(NO_TICKS);
  const checked = computed(() => resolveTicks(selectable.value, ticks.value));
  /** The checked rows of each znode, by its path. */
  const selected = computed(() => {
    const byPath = new Map<string, readonly CompareRow[]>();
    for (const znode of checked.value.size === 0 ? [] : writable.value.values()) {
      const leaves = listLeaves(znode).filter(({ id }) => checked.value.has(id));
      if (leaves.length > 0) byPath.set(znode.path, leaves);
    }
    return byPath;
  });
  const hiddenCount = computed(() => checked.value.size - rows.value.filter(({ id }) => checked.value.has(id)).length);

  /** The rows that can be checked together with others. */
  const inBulk = computed(() => resolveTicks(selectable.value, { ...NO_TICKS, ids: new Set(writable.value.keys()) }));
  const isInSelectAll = (row: CompareRow): boolean => listLeaves(row).some(({ id }) => inBulk.value.has(id));

  /** Returns undefined for a row without a checkbox. That of a znode does not stand for its marked settings. */
  function getCheckState(row: CompareRow): SelectionState | undefined {
    const leaves = listLeaves(row);
    if (row.isDetail || !canCheckDifference(row.item)) return undefined;
    if (leaves[0] === row) return checked.value.has(row.id) ? 'all' : 'none';

    const targets = leaves.filter(({ id }) => inBulk.value.has(id));
    if (targets.length === 0) return undefined;
    if (targets.every(({ id }) => checked.value.has(id))) return 'all';
    return leaves.some(({ id }) => checked.value.has(id)) ? 'some' : 'none';
  }

  const check = (change: TickChange): void => void (ticks.value = changeTicks(selectable.value, ticks.value, change));
  const clear = (): void => void (ticks.value = NO_TICKS);

  const shown = { znodes, writable, rows, listRows, pathFilter, showsExpected, showsAcls, foldedAcls };
  return { ...shown, ...marks, ticks, checked, selected, hiddenCount, isInSelectAll, getCheckState, check, clear };
}
