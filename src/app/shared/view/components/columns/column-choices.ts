/** Remembers, for each table, the widths that the user has set and the columns that the user has shown or hidden. */

import { defineStore } from 'pinia';
import { shallowReactive } from 'vue';
import { saveVersionedEntry } from '../../base/stored-entries.ts';

export interface ColumnChoices {
  /** The widths in pixels, by the key of the column. */
  readonly widths: Readonly<Record<string, number>>;
  /** The width of the table when they were set. They shrink with a narrower table. */
  readonly roomPx: number;
  readonly shown: Readonly<Record<string, boolean>>;
}

export const NO_COLUMN_CHOICES: ColumnChoices = { widths: {}, roomPx: 0, shown: {} };
const VERSION = 1;

const getStorageKey = (tableId: string): string => `zooscope.columns.${tableId}`;
const isWidth = (value: unknown): value is number => typeof value === 'number' && value > 0 && value <= 100_000;
const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';
const pickValid = <Value>(record: unknown, isValid: (value: unknown) => value is Value): Record<string, Value> =>
  Object.fromEntries(Object.entries(record ?? {}).filter((entry): entry is [string, Value] => isValid(entry[1])));

/** Loads the choices of a table, without the invalid ones. */
export function loadColumnChoices(tableId: string, storage?: Pick<Storage, 'getItem'>): ColumnChoices {
  try {
    const text = (storage ?? localStorage).getItem(getStorageKey(tableId)) ?? '{}';
    const { version, widths, roomPx, shown } = JSON.parse(text) as Record<string, unknown>;
    if (version !== VERSION) return NO_COLUMN_CHOICES;
    return {
      widths: pickValid(widths, isWidth),
      roomPx: isWidth(roomPx) ? roomPx : 0,
      shown: pickValid(shown, isBoolean),
    };
  } catch {
    return NO_COLUMN_CHOICES;
  }
}

export const useColumnChoicesStore = defineStore('columnChoices', () => {
  const changed = shallowReactive(new Map<string, ColumnChoices>());

  function save(tableId: string, choices: ColumnChoices): void {
    changed.set(tableId, choices);
    saveVersionedEntry(getStorageKey(tableId), { version: VERSION, ...choices });
  }

  return { of: (tableId: string) => changed.get(tableId) ?? loadColumnChoices(tableId), save };
});
