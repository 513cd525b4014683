/** Combines the columns of a table with their measurements and the user's choices. */

import { computed, shallowRef, watch, type ComputedRef } from 'vue';
import { NO_COLUMN_CHOICES, useColumnChoicesStore, type ColumnChoices } from './column-choices.ts';
import { findFirstColumnIndex, getColumnKind, type Column, type ColumnKind } from './column.ts';
import { fitColumns, type ColumnDemand, type ColumnFit } from './fit-columns.ts';
import type { ColumnMeasurements } from './use-column-measurements.ts';

const MIN_CHOSEN_PX = 40;
const NO_WIDTHS: ReadonlyMap<string, number> = new Map();

export interface PlacedColumn {
  readonly column: Column<never>;
  readonly kind: ColumnKind;
  readonly isPinned: boolean;
  readonly isShown: boolean;
  readonly isHiddenByUser: boolean;
  readonly widthPx: number;
}

export interface ColumnLayout {
  readonly placed: ComputedRef<readonly PlacedColumn[]>;
  /** This is null until the columns have been measured. */
  readonly fit: ComputedRef<ColumnFit | null>;
  readonly hasChoices: ComputedRef<boolean>;
  readonly resize: (at: number, widthPx: number) => void;
  readonly fitToContent: (at: number) => void;
  readonly setShown: (key: string, isShown: boolean) => void;
  readonly reset: () => void;
}

/** The choices for a table without an ID last only as long as the table. */
function useChoices(getTableId: () => string | null) {
  const store = useColumnChoicesStore();
  const unsaved = shallowRef(NO_COLUMN_CHOICES);
  return computed<ColumnChoices>({
    get() {
      const tableId = getTableId();
      return tableId === null ? unsaved.value : store.of(tableId);
    },
    set(choices) {
      const tableId = getTableId();
      if (tableId === null) unsaved.value = choices;
      else store.save(tableId, choices);
    },
  });
}

const getChosenWidth = ({ widths }: ColumnChoices, key: string): number | undefined =>
  Object.hasOwn(widths, key) ? widths[key] : undefined;

/** A column with a set width stays until the table gets narrower, so that it cannot vanish during a drag. */
function getIsChosen(choices: ColumnChoices, key: string, roomPx: number): boolean | undefined {
  const keepsWidth = Object.hasOwn(choices.widths, key) && roomPx >= choices.roomPx;
  return choices.shown[key] ?? (keepsWidth ? true : undefined);
}

/** Returns the widths to remember when the user resizes a column, before that column's new width is added. */
function listKeptWidths(choices: ColumnChoices, placed: readonly PlacedColumn[]): Record<string, number> {
  const kept = { ...choices.widths };
  for (const { column, isShown, isHiddenByUser, widthPx } of placed) {
    if (!Object.hasOwn(kept, column.key) || isHiddenByUser) continue;
    if (isShown) kept[column.key] = widthPx;
    else delete kept[column.key];
  }
  return kept;
}

/** @param widthPx This is null for a column without room, and undefined until the table has been measured. */
function placeColumn(column: Column<never>, demand: ColumnDemand, widthPx: number | null | undefined): PlacedColumn {
  const { kind, isPinned, isChosen } = demand;
  const isHiddenByUser = isChosen === false;
  const isShown = widthPx !== null && !isHiddenByUser;
  return { column, kind, isPinned, isHiddenByUser, isShown, widthPx: widthPx ?? 0 };
}

export function useColumnLayout(
  getTableId: () => string | null,
  getColumns: () => readonly Column<never>[],
  { byKey, roomPx, remeasure }: ColumnMeasurements,
): ColumnLayout {
  const choices = useChoices(getTableId);
  /**
   * The columns before a resized one hold their widths, so that its edge follows the pointer. The user has not chosen
   * these widths, so they last only until the room changes.
   */
  const heldWidths = shallowRef(NO_WIDTHS);
  watch([roomPx, getTableId], () => (heldWidths.value = NO_WIDTHS), { flush: 'sync' });

  const demands = computed(() =>
    getColumns().map(({ key, spare = false, importance = 0 }, at, columns): ColumnDemand => ({
      ...(byKey.value.get(key) ?? { headingPx: 0, contentPx: 0, plainPx: 0 }),
      kind: getColumnKind(columns, at),
      spare,
      importance,
      isPinned: at <= findFirstColumnIndex(columns),
      chosenPx: heldWidths.value.get(key) ?? getChosenWidth(choices.value, key),
      chosenScale: roomPx.value < choices.value.roomPx ? roomPx.value / choices.value.roomPx : 1,
      isChosen: heldWidths.value.has(key) || getIsChosen(choices.value, key, roomPx.value),
    })),
  );
  const fit = computed(() => (byKey.value.size === 0 ? null : fitColumns(demands.value, roomPx.value)));
  const placed = computed(() =>
    getColumns().map((column, at) => placeColumn(column, demands.value[at] as ColumnDemand, fit.value?.widths[at])),
  );

  function resize(at: number, widthPx: number): void {
    const { key, spare } = getColumns()[at] as Column<never>;
    const before = placed.value.slice(0, at).filter(({ isShown, kind }) => isShown && kind !== 'buttons');
    const widths = {
      ...listKeptWidths(choices.value, placed.value),
      [key]: Math.max(MIN_CHOSEN_PX, Math.round(widthPx)),
    };
    const couldVanish = spare === true || placed.value[at]?.kind === 'decoration';

    heldWidths.value = new Map(before.map((each) => [each.column.key, each.widthPx]));
    choices.value = {
      widths,
      roomPx: roomPx.value,
      shown: { ...choices.value.shown, ...(couldVanish && { [key]: true }) },
    };
  }

  function fitToContent(at: number): void {
    remeasure();
    const { headingPx, contentPx } = demands.value[at] as ColumnDemand;
    resize(at, Math.max(headingPx, contentPx));
  }

  function setShown(key: string, isShown: boolean): void {
    heldWidths.value = NO_WIDTHS;
    choices.value = { ...choices.value, shown: { ...choices.value.shown, [key]: isShown } };
  }

  function reset(): void {
    heldWidths.value = NO_WIDTHS;
    choices.value = NO_COLUMN_CHOICES;
    remeasure();
  }

  return {
    placed,
    fit,
    hasChoices: computed(() => Object.keys({ ...choices.value.widths, ...choices.value.shown }).length > 0),
    resize,
    fitToContent,
    setShown,
    reset,
  };
}
