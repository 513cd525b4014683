/** Finds what the title bar's field offers for text that is not a path: znodes, connections, commands, a search or a link. */

import { BookOpen, ChevronRight, Link, ListTree, Search, Square } from '@lucide/vue';
import { nextTick } from 'vue';
import { quoteFilterTextIfNeeded } from '#core/filter/tokenizer.ts';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { MAX_PACKED_PATHS } from '#core/model/packed-paths.ts';
import { containsFragments } from '../../tree/view/path-field/fuzzy-paths.ts';
import {
  filterPaletteEntries,
  isNamedBy,
  isSafeDefault,
  loadRecentCommands,
  recordRecentCommand,
  sortPaletteEntries,
} from './palette-order.ts';
import type { PathFieldAction, PathFieldChoice, PathFieldOffer } from '../../tree/view/path-field/path-completion.ts';
import { useTypedPath, type TypedPath } from '../../tree/view/path-field/use-typed-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useLinksStore } from './stores/links.ts';
import { usePathCompletionStore } from '../../tree/view/stores/path-completion.ts';
import { coversTree, useAutomaticPathListsStore, usePathListsStore } from '../../tree/view/stores/path-lists.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { findFavouritesByLabel } from '../../workbench/core/bookmarks.ts';
import { useBookmarksStore } from '../../workbench/view/stores/bookmarks.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { nodeNameSearchProviders } from '../../workbench/view/extensions.ts';
import { findConnections } from './connection-choices.ts';
import { listPaletteEntries, type CommandPaletteEntry } from './palette-entries.ts';

const MAX_NAME_MATCHES = 8;
const MAX_COMMAND_MATCHES = 5;

/** Converts the fragments of names to a search filter. The last one matches the name, and the others the path. */
const toSearchFilter = (text: string): string =>
  (text.match(/[^\s/]+/g) ?? [])
    .map((fragment, at, all) => `${at < all.length - 1 ? 'path' : 'name'} ${quoteFilterTextIfNeeded(fragment)}`)
    .join(' ');

const LINK = /^\s*zk:\/\//i;
/** A Chinese input method types the second character for the first. */
const COMMAND_PREFIX = /^\s*[>》]/;

/** @param ownCommand The command that has led to this list, and so is not in it. */
function findCommands(query: string, ownCommand: 'goToPath' | 'showPalette'): CommandPaletteEntry[] {
  const entries = listPaletteEntries(useCommandsStore().available, useWorkbenchStore().shown).filter(
    ({ command }) => command !== ownCommand,
  );
  return sortPaletteEntries(
    filterPaletteEntries(entries, query),
    loadRecentCommands(),
    useText().language.value,
    query,
  );
}

function toAction({ command, title, unavailableReason }: CommandPaletteEntry): PathFieldAction {
  const commands = useCommandsStore();
  return {
    id: command,
    label: title,
    icon: ChevronRight,
    detail: commands.getShortcutLabel(command),
    unavailableReason,
    run() {
      recordRecentCommand(command);
      void nextTick(() => commands.run(command));
    },
  };
}

/** The text may be a znode name, so only an available command with a matching title comes before the search. */
function splitCommands(text: string) {
  const found = findCommands(text, 'goToPath');
  const byTitle = found
    .filter((entry) => entry.unavailableReason === undefined && isNamedBy(entry, text))
    .slice(0, MAX_COMMAND_MATCHES);
  const others = found.filter((entry) => !byTitle.includes(entry)).slice(0, MAX_COMMAND_MATCHES - byTitle.length);
  return { byTitle, others };
}

/** Separates the paths that Enter may open from the guesses. A long path has the scattered letters of many words. */
function findPaths(
  connectionId: string,
  query: string,
  typed: TypedPath | null,
  options = { skipsAutomaticList: false },
) {
  const { paths, more } = usePathCompletionStore().findKnownPaths(connectionId, query, MAX_NAME_MATCHES, options);
  const others = paths.filter((path) => path !== typed?.path);
  const labelled = findFavouritesByLabel(useBookmarksStore().of(connectionId), query).slice(0, MAX_NAME_MATCHES);
  const sure = [...new Set([...labelled, ...others.filter((path) => containsFragments(path, query))])];
  const guesses = others.filter((path) => !sure.includes(path));

  const isKnown = others.length < paths.length;
  if (typed?.state === 'exists' || (isKnown && typed !== null && typed.state !== 'missing')) sure.unshift(typed.path);
  else if (typed?.state === 'unknown' && query.includes('/')) sure.push(typed.path);
  return { sure, guesses, more };
}

/** Returns the rows that look beyond the known names. The first one is the default, unless a read is running. */
function listScanActions(connectionId: string, text: string): PathFieldAction[] {
  const { t } = useText();
  const [provider] = nodeNameSearchProviders.items;
  if (provider === undefined) return [];

  const isCovered = coversTree(usePathListsStore().of(connectionId));
  const search = {
    id: 'search',
    label: t(isCovered ? provider.repeatLabel : provider.label, { text }),
    icon: Search,
    run: () => provider.open(connectionId, toSearchFilter(text)),
  };

  const reader = provider.getNameReader(connectionId);
  const row = { id: 'names', staysOpen: true };
  if (reader.progress !== null)
    return [{ ...row, label: t('workbench.pathList.stop'), icon: Square, run: reader.stop }, search];
  if (isCovered || useAutomaticPathListsStore().isReading(connectionId)) return [search];

  // Reading the names has no tab that shows its cost or pauses it, so it is never the default.
  return [search, { ...row, label: t('workbench.pathList.read'), icon: ListTree, run: reader.start }];
}

/** The last row for any words. Enter never chooses it by itself. */
function listManualSearch(text: string): PathFieldAction[] {
  if (text === '' || !useCommandsStore().available.includes('showManual')) return [];

  const run = () => void nextTick(() => useDialogsStore().open({ kind: 'manual', startQuery: text }));
  return [{ id: 'manual', label: useText().t('help.searchFor', { text }), icon: BookOpen, run }];
}

/** Says how old and how complete the list of paths is. */
function describeList(connectionId: string): string[] {
  const { t, count } = useText();
  const list = usePathListsStore().of(connectionId);
  if (useAutomaticPathListsStore().isReading(connectionId)) return [t('workbench.pathList.reading')];
  if (list === undefined) return [t('workbench.pathList.none')];

  const { root, atMs, index, hasGaps } = list;
  return [
    t(`workbench.pathList.${root === '/' ? 'whole' : 'subtree'}`, {
      path: root,
      ago: useFormat().ago(atMs, Date.now()),
    }),
    ...(index.isTruncated ? [count('workbench.pathList.truncated', MAX_PACKED_PATHS)] : []),
    ...(hasGaps ? [t('workbench.pathList.gaps')] : []),
  ];
}

function findNameOffer(connectionId: string, input: string, typed: TypedPath | null): PathFieldOffer {
  const text = input.trim();
  const query = unescapeDisplayText(input);
  const { sure, guesses, more } = findPaths(connectionId, query, typed);
  const { byTitle, others } = splitCommands(text);
  const { open, saved } = findConnections(text);
  const scans = listScanActions(connectionId, text);
  const progress = nodeNameSearchProviders.items[0]?.getNameReader(connectionId).progress ?? null;
  const note = [
    ...(more > 0 ? [useText().count('workbench.pathList.more', more)] : []),
    ...(progress === null ? describeList(connectionId) : [progress]),
  ].join(' ');

  // A znode that only the automatic read has found, such as `health-checker`, must not take Enter from a command.
  const leading = byTitle.length > 0 ? findPaths(connectionId, query, typed, { skipsAutomaticList: true }).sure : sure;
  const matches: PathFieldChoice[] = [...new Set([...leading, ...open, ...byTitle.map(toAction), ...sure])];
  // An abbreviation and Enter must not start the scan of a tree that may be large.
  const prefersGuesses = guesses.length > 0 && !coversTree(usePathListsStore().of(connectionId));
  const rest = matches.length > 0 || prefersGuesses ? [...guesses, ...scans] : [...scans, ...guesses];
  // Connecting may ask for a password or reach production, so a saved connection never has the first row.
  const choices = [...matches, ...rest, ...others.map(toAction)].toSpliced(Math.max(1, matches.length), 0, ...saved);
  const offer = { choices: [...choices, ...listManualSearch(text)], note };

  const isChecking = typed?.state === 'pending';
  // The tree keeps the root's children current, so a match for a single name need not wait.
  const mayBeOutranked = isChecking && text.includes('/') && leading[0] !== typed.path;
  if (leading.length > 0) return { ...offer, preselects: true, isPending: mayBeOutranked };
  if (byTitle.length > 0) return { ...offer, preselects: open.length > 0 || isSafeDefault(byTitle[0]) };
  const isPending = isChecking || useAutomaticPathListsStore().isReading(connectionId);
  const prefersSearch = scans.length > 0 && progress === null && !prefersGuesses;
  return { ...offer, preselects: open.length > 0 || prefersSearch, isPending };
}

/** Without a connection, there are no znodes to offer. */
function findStartOffer(text: string): PathFieldOffer {
  const { open, saved } = findConnections(text);
  const found = findCommands(text, 'goToPath');
  const preselects = open.length > 0 || (saved.length === 0 && isSafeDefault(found[0]));
  return { choices: [...open, ...saved, ...found.map(toAction), ...listManualSearch(text)], preselects };
}

export function usePathFieldChoices() {
  const { t } = useText();
  const links = useLinksStore();
  const workbench = useWorkbenchStore();
  const automaticLists = useAutomaticPathListsStore();
  const typedPath = useTypedPath();

  /** Sends the requests for the field's new text. `findOffer` sends none, and follows their replies. */
  function prepareOffer(text: string | null): void {
    const connectionId = workbench.shownId;
    if (text === null || connectionId === null || LINK.test(text) || COMMAND_PREFIX.test(text))
      return typedPath.clear();

    typedPath.check(connectionId, text);
    void automaticLists.readIfDue(connectionId);
  }

  function findOffer(text: string): PathFieldOffer {
    if (LINK.test(text)) {
      const run = () => links.open(text.trim());
      return { choices: [{ id: 'link', label: t('workbench.link.follow'), icon: Link, run }], preselects: true };
    }
    if (COMMAND_PREFIX.test(text)) {
      const found = findCommands(text.replace(COMMAND_PREFIX, '').trim(), 'showPalette');
      return { choices: found.map(toAction), preselects: isSafeDefault(found[0]) };
    }
    if (workbench.shownId === null) return findStartOffer(text.trim());
    return findNameOffer(workbench.shownId, text, typedPath.typed.value);
  }

  return { prepareOffer, findOffer };
}
