/** Reads the favourites and saved watches that are still stored in localStorage. */

import { describeInvalidPath } from '#core/model/znode-path.ts';
import type { Bookmarks, SavedWatch } from '../../core/bookmarks.ts';

export const getLayoutKey = (profileId: string): string => `zooscope.layout.${profileId}`;
const getWatchesKey = (profileId: string): string => `zooscope.watches.${profileId}`;

const isPath = (value: unknown): value is string => typeof value === 'string' && describeInvalidPath(value) === null;

export function isSavedWatch(value: unknown): value is SavedWatch {
  const { path, kind } = (value ?? {}) as Partial<Record<keyof SavedWatch, unknown>>;
  return isPath(path) && (kind === 'persistent' || kind === 'recursive');
}

function readEntry(key: string, storage?: Storage): Record<string, unknown> {
  try {
    return { ...(JSON.parse((storage ?? localStorage).getItem(key) ?? '{}') as object) };
  } catch {
    return {};
  }
}

export function loadLegacyFavourites(profileId: string, storage?: Storage): string[] {
  const { favourites } = readEntry(getLayoutKey(profileId), storage);
  return Array.isArray(favourites) ? favourites.filter(isPath) : [];
}

/** Returns null if there is nothing to migrate. Invalid entries are ignored. */
export function loadLegacyBookmarks(profileId: string): Bookmarks | null {
  const favourites = loadLegacyFavourites(profileId);
  const stored = readEntry(getWatchesKey(profileId));
  const watches =
    stored['version'] === 1 && Array.isArray(stored['watches']) ? stored['watches'].filter(isSavedWatch) : [];
  return favourites.length + watches.length === 0 ? null : { favourites, watches };
}

/** @throws The error of a blocked storage. */
export function removeLegacyBookmarks(profileId: string): void {
  const { favourites, ...layout } = readEntry(getLayoutKey(profileId));
  if (favourites !== undefined) localStorage.setItem(getLayoutKey(profileId), JSON.stringify(layout));
  localStorage.removeItem(getWatchesKey(profileId));
}
