/**
 * The order of the command palette. In: what matches and what was run lately. Out: what is most likely wanted first.
 * Must hold: what ends, deletes or overwrites something comes last, and is never chosen by itself.
 */

import { commandRow } from './commands.ts';

/** What people look for most, in this order; the rest follows by name. */
const WANTED: readonly string[] = [
  'goToPath',
  'refresh',
  'filterTree',
  'createChild',
  'newConnection',
  'startPage',
  'nextConnection',
  'showHistory',
  'showJobs',
  'showCluster',
  'showFeed',
  'showRequests',
  'editConnection',
  'copyPath',
  'watchNode',
  'exportNode',
  'compareNode',
];
/** It changes the ensemble without a question: for those who look for it. */
const LAST_HARMLESS = 'save';

export interface PaletteEntry {
  readonly command: string;
  readonly title: string;
}

export const destroys = (command: string): boolean => commandRow(command)?.destroys ?? false;

/** @param recent newest first */
export function paletteOrder<T extends PaletteEntry>(
  entries: readonly T[],
  recent: readonly string[],
  language: string,
): T[] {
  const placeIn = (list: readonly string[], command: string): number =>
    list.includes(command) ? list.indexOf(command) : list.length;
  const rank = ({ command }: T): number => (destroys(command) ? 2 : command === LAST_HARMLESS ? 1 : 0);
  return entries.toSorted(
    (a, b) =>
      rank(a) - rank(b) ||
      placeIn(recent, a.command) - placeIn(recent, b.command) ||
      placeIn(WANTED, a.command) - placeIn(WANTED, b.command) ||
      a.title.localeCompare(b.title, language),
  );
}

/** The place that is chosen before a person chooses: the first, or none where everything destroys. */
export const firstChosen = (ordered: readonly PaletteEntry[]): number =>
  ordered[0] === undefined || destroys(ordered[0].command) ? -1 : 0;

const RECENT_MAX = 5;
const KEY = 'zooscope.palette';

/** The commands last run from the palette, newest first. */
export function recentCommands(storage: Storage = localStorage): readonly string[] {
  try {
    const kept: unknown = JSON.parse(storage.getItem(KEY) ?? '[]');
    return Array.isArray(kept) ? kept.filter((entry) => typeof entry === 'string').slice(0, RECENT_MAX) : [];
  } catch {
    return [];
  }
}

export function noteCommand(command: string, storage: Storage = localStorage): void {
  const next = [command, ...recentCommands(storage).filter((other) => other !== command)].slice(0, RECENT_MAX);
  try {
    storage.setItem(KEY, JSON.stringify(next));
  } catch {
    // Only the order of the palette is lost.
  }
}
