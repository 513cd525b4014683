/** Combines the columns of a table with their measurements and the user's choices. */

import { computed, shallowRef, type ComputedRef } from 'vue';
import { NO_COLUMN_CHOICES, useColumnChoicesStore, type ColumnChoices } from './column-choices.ts';
import { findFirstColumnIndex, getColumnKind, type Column, type ColumnKind } from './column.ts';
import { fitColumns, type ColumnDemand, type ColumnFit } from './fit-columns.ts';
import type { ColumnMeasurements } from './use-column-measurements.ts';

const MIN_CHOSEN_PX = 40;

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

/** Returns the widths that the user has set, reduced if the table has become narrower since. */
function scaleWidths(choices: ColumnChoices, roomPx: number): ReadonlyMap<string, number> {
  const scale = roomPx < choices.roomPx ? roomPx / choices.roomPx : 1;
  return new Map(Object.entries(choices.widths).map(([key, px]) => [key, Math.round(px * scale)]));
}

/** A column with a set width stays until the table gets narrower, so that it cannot vanish during a drag. */
function getIsChosen(choices: ColumnChoices, key: string, roomPx: number): boolean | undefined {
  const keepsWidth = Object.hasOwn(choices.widths, key) && roomPx >= choices.roomPx;
  return choices.shown[key] ?? (keepsWidth ? true : undefined);
}

export function useColumnLayout(
  getTableId: () => string | null,
  getColumns: () => readonly Column<never>[],
  { byKey, roomPx, remeasure }: ColumnMeasurements,
): ColumnLayout {
  const choices = useChoices(getTableId);
  const chosenWidths = computed(() => scaleWidths(choices.value, roomPx.value));

  const demands = computed(() =>
    getColumns().map(({ key, spare = false, importance = 0 }, at, columns): ColumnDemand => ({
      ...(byKey.value.get(key) ?? { headingPx: 0, contentPx: 0, plainPx: 0 }),
      kind: getColumnKind(columns, at),
      spare,
      importance,
      isPinned: at <= findFirstColumnIndex(columns),
      chosenPx: chosenWidths.value.get(key),
      isChosen: getIsChosen(choices.value, key, roomPx.value),
    })),
  );
  const fit = computed(() => (byKey.value.size === 0 ? null : fitColumns(demands.value, roomPx.value)));
  const placed = computed(() =>
    getColumns().map((column, at): PlacedColumn => {
      const { kind, isPinned, isChosen } = demands.value[at] as ColumnDemand;
      const widthPx = fit.value?.widths[at];
      const isHiddenByUser = isChosen === false;
      return {
        column,
        kind,
        isPinned,
        isHiddenByUser,
        isShown: widthPx !== null && !isHiddenByUser,
        widthPx: widthPx ?? 0,
      };
    }),
  );

  /** The columns before the resized one keep their widths, so that its edge follows the pointer. */
  function resize(at: number, widthPx: number): void {
    const { key, spare } = getColumns()[at] as Column<never>;
    const before = placed.value.slice(0, at).filter(({ isShown, kind }) => isShown && kind !== 'buttons');
    const omitted = placed.value.filter(({ isShown, isHiddenByUser }) => !isShown && !isHiddenByUser);
    const widths = Object.fromEntries([
      ...[...chosenWidths.value].filter(([each]) => !omitted.some(({ column }) => column.key === each)),
      ...before.map((each) => [each.column.key, each.widthPx] as const),
      [key, Math.max(MIN_CHOSEN_PX, Math.round(widthPx))] as const,
    ]);
    const couldVanish = spare === true || placed.value[at]?.kind === 'decoration';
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

  function reset(): void {
    choices.value = NO_COLUMN_CHOICES;
    remeasure();
  }

  return {
    placed,
    fit,
    hasChoices: computed(() => Object.keys({ ...choices.value.widths, ...choices.value.shown }).length > 0),
    resize,
    fitToContent,
    setShown: (key, isShown) =>
      (choices.value = { ...choices.value, shown: { ...choices.value.shown, [key]: isShown } }),
    reset,
  };
}
