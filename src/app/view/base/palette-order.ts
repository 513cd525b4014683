/**
 * Sorts the command palette so that the most likely command comes first. Commands that close, delete or overwrite
 * something come last, and are never preselected.
 */

import { commandRow } from './commands.ts';

/** The most commonly needed commands, in display order. All other commands follow alphabetically. */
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
/** Save writes to the ensemble without confirmation, so it is listed after the other non-destructive commands. */
const LAST_HARMLESS = 'save';

export interface PaletteEntry {
  readonly command: string;
  readonly title: string;
}

export const destroys = (command: string): boolean => commandRow(command)?.destroys ?? false;

/** @param recent The recently run commands, newest first. */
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

/** Returns the index of the entry to preselect: 0, or -1 if the list is empty or has only destructive commands. */
export const firstChosen = (ordered: readonly PaletteEntry[]): number =>
  ordered[0] === undefined || destroys(ordered[0].command) ? -1 : 0;

const RECENT_MAX = 5;
const KEY = 'zooscope.palette';

/** Returns the commands most recently run from the palette, newest first. */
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
    // A storage failure is harmless. It only affects the order of the palette.
  }
}
