/**
 * Sorts the command palette so that the most likely command comes first. Commands that close, delete or overwrite
 * something come last, and are never preselected.
 */

import { getCommandDefinition } from './commands.ts';

/** The most commonly needed commands, in display order. All other commands follow alphabetically. */
const PRIORITY_COMMANDS: readonly string[] = [
  'goToPath',
  'refresh',
  'filterTree',
  'createChild',
  'newConnection',
  'startPage',
  'nextConnection',
  'showActivity',
  'showCluster',
  'showFeed',
  'showRequests',
  'editConnection',
  'copyPath',
  'watchNode',
  'exportNode',
  'compareNode',
];
/**
 * The Save command writes to the ensemble without asking for confirmation. It is therefore listed after the other
 * non-destructive commands.
 */
const LAST_NON_DESTRUCTIVE_COMMAND = 'save';

export interface PaletteEntry {
  readonly command: string;
  readonly title: string;
}

export const isDestructiveCommand = (command: string): boolean => getCommandDefinition(command)?.destroys ?? false;

/** Returns the entries whose title contains every word of the query, in any order and case. */
export function filterPaletteEntries<T extends PaletteEntry>(entries: readonly T[], query: string): T[] {
  const terms = query.toLowerCase().split(/\s+/);
  return entries.filter(({ title }) => terms.every((term) => title.toLowerCase().includes(term)));
}

/**
 * Sorts the palette's entries. Destructive commands come last. Otherwise, the command whose title is the query comes
 * first, then recent commands, then common commands, then the rest by title.
 *
 * @param recent The recently run commands, newest first.
 */
export function sortPaletteEntries<T extends PaletteEntry>(
  entries: readonly T[],
  recent: readonly string[],
  language: string,
  query = '',
): T[] {
  const isExact = ({ title }: T): boolean => title.replace(/…$/, '').toLowerCase() === query.trim().toLowerCase();
  const positionIn = (list: readonly string[], command: string): number =>
    list.includes(command) ? list.indexOf(command) : list.length;
  const rank = ({ command }: T): number =>
    isDestructiveCommand(command) ? 2 : command === LAST_NON_DESTRUCTIVE_COMMAND ? 1 : 0;
  return entries.toSorted(
    (a, b) =>
      rank(a) - rank(b) ||
      Number(isExact(b)) - Number(isExact(a)) ||
      positionIn(recent, a.command) - positionIn(recent, b.command) ||
      positionIn(PRIORITY_COMMANDS, a.command) - positionIn(PRIORITY_COMMANDS, b.command) ||
      a.title.localeCompare(b.title, language),
  );
}

/** Returns the index of the entry to preselect: 0, or -1 if the list is empty or has only destructive commands. */
export const getInitialPaletteIndex = (ordered: readonly PaletteEntry[]): number =>
  ordered[0] === undefined || isDestructiveCommand(ordered[0].command) ? -1 : 0;

const MAX_RECENT_COMMANDS = 5;
const STORAGE_KEY = 'zooscope.palette';

/** Returns the commands most recently run from the palette, newest first. */
export function loadRecentCommands(storage: Storage = localStorage): readonly string[] {
  try {
    const stored: unknown = JSON.parse(storage.getItem(STORAGE_KEY) ?? '[]');
    return Array.isArray(stored)
      ? stored.filter((entry) => typeof entry === 'string').slice(0, MAX_RECENT_COMMANDS)
      : [];
  } catch {
    return [];
  }
}

export function recordRecentCommand(command: string, storage: Storage = localStorage): void {
  const next = [command, ...loadRecentCommands(storage).filter((other) => other !== command)].slice(
    0,
    MAX_RECENT_COMMANDS,
  );
  try {
    storage.setItem(STORAGE_KEY, JSON.stringify(next));
  } catch {
    // A storage failure is harmless. It only affects the order of the palette.
  }
}
