/** Remembers, for all connections, the znode inspector's width, the sub-tabs that show it, and whether values wrap. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { saveVersionedEntry } from '#app/shared/view/base/stored-entries.ts';

export interface InspectorPreferences {
  readonly widthPx: number;
  /** The IDs of the sub-tabs beside which the inspector is shown. */
  readonly tabs: readonly string[];
  readonly wrapsLines: boolean;
}

export const INSPECTOR_WIDTH_LIMITS_PX = { min: 240, max: 560 } as const;
const DEFAULT_PREFERENCES: InspectorPreferences = { widthPx: 264, tabs: ['data', 'children'], wrapsLines: true };
const STORAGE_KEY = 'zooscope.inspector';
const VERSION = 1;

const clampWidth = (px: number): number =>
  Math.min(INSPECTOR_WIDTH_LIMITS_PX.max, Math.max(INSPECTOR_WIDTH_LIMITS_PX.min, Math.round(px)));

/** Loads the preferences. Missing or invalid fields get their default values. */
export function loadInspectorPreferences(storage?: Pick<Storage, 'getItem'>): InspectorPreferences {
  try {
    const stored = JSON.parse((storage ?? localStorage).getItem(STORAGE_KEY) ?? '{}') as Record<string, unknown>;
    const { version, widthPx, tabs, wrapsLines } = stored;
    if (version !== VERSION) return DEFAULT_PREFERENCES;
    return {
      widthPx: typeof widthPx === 'number' ? clampWidth(widthPx) : DEFAULT_PREFERENCES.widthPx,
      tabs: Array.isArray(tabs) ? tabs.filter((tab) => typeof tab === 'string') : DEFAULT_PREFERENCES.tabs,
      wrapsLines: wrapsLines !== false,
    };
  } catch {
    return DEFAULT_PREFERENCES;
  }
}

export const useInspectorPreferencesStore = defineStore('inspectorPreferences', () => {
  const preferences = shallowRef(loadInspectorPreferences());

  function update(patch: Partial<InspectorPreferences>): void {
    preferences.value = { ...preferences.value, ...patch };
    saveVersionedEntry(STORAGE_KEY, { version: VERSION, ...preferences.value });
  }

  const isShownOn = (tab: string): boolean => preferences.value.tabs.includes(tab);

  function toggle(tab: string): void {
    const others = preferences.value.tabs.filter((other) => other !== tab);
    update({ tabs: isShownOn(tab) ? others : [...others, tab] });
  }

  return {
    preferences,
    isShownOn,
    toggle,
    toggleWrapping: () => update({ wrapsLines: !preferences.value.wrapsLines }),
    resize: (px: number) => update({ widthPx: clampWidth(px) }),
  };
});
