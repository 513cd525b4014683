/**
 * Filters and sorts the command palette so that the most likely command comes first. Commands that close, delete or
 * overwrite something are never preselected.
 */

import { getCommandDefinition } from '../../shared/view/base/commands.ts';
import { CONTROL_COMMANDS } from '../../shared/view/base/control-commands.ts';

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
  readonly keywords?: readonly string[] | undefined;
  /** Explains why the command cannot run now. It is undefined for an available command. */
  readonly unavailableReason?: string | undefined;
}

const isAvailable = ({ unavailableReason }: PaletteEntry): boolean => unavailableReason === undefined;

export const isDestructiveCommand = (command: string): boolean => getCommandDefinition(command)?.destroys ?? false;

/** How well an entry matches a query. A lower number is a better match. */
const MATCH_RANK = { title: 0, keyword: 1, partial: 2, none: 3 } as const;
const HAN = /\p{Script=Han}/u;
const ONE_WORD = /^[\w.-]+$/;

const splitQuery = (query: string): string[] => query.toLowerCase().trim().split(/\s+/);

function rankTermMatch({ title, keywords = [] }: PaletteEntry, term: string): number {
  const label = title.toLowerCase();
  const synonyms = keywords.flatMap(splitQuery);
  // Chinese has no spaces between words, so a Chinese term can begin anywhere and can contain several words.
  const isChinese = HAN.test(term);
  const startsWord = label.split(/[^a-z\d]+/).some((word) => word.startsWith(term)) || label.startsWith(term);
  if (startsWord || (isChinese && label.includes(term))) return MATCH_RANK.title;
  if (synonyms.includes(term)) return MATCH_RANK.keyword;
  const matchesPartly = (keyword: string): boolean =>
    isChinese ? keyword.includes(term) || (HAN.test(keyword) && term.includes(keyword)) : keyword.startsWith(term);
  return label.includes(term) || synonyms.some(matchesPartly) ? MATCH_RANK.partial : MATCH_RANK.none;
}

/** A keyword of several words, such as a command's former title, names the command as surely as its title does. */
function matchesPhrase({ keywords = [] }: PaletteEntry, query: string): boolean {
  const words = splitQuery(query);
  return words.length > 1 && keywords.some((keyword) => keyword.toLowerCase().startsWith(words.join(' ')));
}

const rankMatch = (entry: PaletteEntry, query: string): number =>
  matchesPhrase(entry, query)
    ? MATCH_RANK.title
    : Math.max(...splitQuery(query).map((term) => rankTermMatch(entry, term)));

/** Returns whether a text contains every word of the query. */
export const containsWords = (text: string, query: string): boolean =>
  splitQuery(query).every((term) => text.toLowerCase().includes(term));

/**
 * Returns whether a text that may also be a znode's name means the command. The titles of the controls' commands have
 * words such as "YAML" and "table", which are common in names, so only their start counts.
 */
export function isNamedBy(entry: PaletteEntry, text: string): boolean {
  if (matchesPhrase(entry, text)) return true;
  if (getCommandDefinition(entry.command)?.actsAtOnce === true && ONE_WORD.test(text.trim())) return false;
  return entry.command in CONTROL_COMMANDS
    ? entry.title.toLowerCase().startsWith(splitQuery(text).join(' '))
    : containsWords(entry.title, text);
}

/**
 * Returns the entries whose title or keywords match every word of the query, in any order and case. An empty query
 * returns only the available entries.
 */
export function filterPaletteEntries<T extends PaletteEntry>(entries: readonly T[], query: string): T[] {
  if (query.trim() === '') return entries.filter(isAvailable);
  return entries.filter((entry) => rankMatch(entry, query) !== MATCH_RANK.none);
}

/**
 * Sorts the palette's entries. Title matches come before keyword matches. Among equally good matches, unavailable
 * commands come last, and destructive commands just before them. Otherwise, the command whose title is the query comes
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
      rankMatch(a, query) - rankMatch(b, query) ||
      Number(isAvailable(b)) - Number(isAvailable(a)) ||
      rank(a) - rank(b) ||
      Number(isExact(b)) - Number(isExact(a)) ||
      positionIn(recent, a.command) - positionIn(recent, b.command) ||
      positionIn(PRIORITY_COMMANDS, a.command) - positionIn(PRIORITY_COMMANDS, b.command) ||
      a.title.localeCompare(b.title, language),
  );
}

/** Returns whether Enter may run an entry that the user has not moved to. */
export const isSafeDefault = (entry: PaletteEntry | undefined): boolean =>
  entry !== undefined &&
  isAvailable(entry) &&
  entry.command !== LAST_NON_DESTRUCTIVE_COMMAND &&
  !isDestructiveCommand(entry.command);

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
