/** Finds what the title bar's field offers for text that is not a path: znodes, commands, a search, or a link. */

import { ChevronRight, Link, Search } from '@lucide/vue';
import { nextTick } from 'vue';
import { quoteFilterTextIfNeeded } from '#core/filter/tokenizer.ts';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { MAX_PACKED_PATHS } from '#core/model/packed-paths.ts';
import { containsQueryTerms } from '../../tree/view/path-field/fuzzy-paths.ts';
import {
  filterPaletteEntries,
  isDestructiveCommand,
  loadRecentCommands,
  matchesTitle,
  recordRecentCommand,
  sortPaletteEntries,
} from './palette-order.ts';
import {
  normalizeTypedPath,
  type PathFieldAction,
  type PathFieldChoice,
} from '../../tree/view/path-field/path-completion.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useLinksStore } from './stores/links.ts';
import { usePathCompletionStore } from '../../tree/view/stores/path-completion.ts';
import { usePathListsStore } from '../../tree/view/stores/path-lists.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { nodeNameSearchProviders } from '../../workbench/view/extensions.ts';
import { listPaletteEntries, type CommandPaletteEntry } from './palette-entries.ts';

const MAX_NAME_MATCHES = 8;
const MAX_COMMAND_MATCHES = 5;

/** Converts words to a search filter. The last word matches the name, and the others match the path. */
const toSearchFilter = (text: string): string =>
  text
    .split(/\s+/)
    .map(
      (term, at, all) =>
        `${at < all.length - 1 || term.includes('/') ? 'path' : 'name'} ${quoteFilterTextIfNeeded(term)}`,
    )
    .join(' ');

/** Says how old and how complete the list of searched paths is, if the choices for a text use it. */
export function usePathListNote(): (text: string) => string | null {
  const { t, count } = useText();
  const format = useFormat();
  const workbench = useWorkbenchStore();
  return (text) => {
    const list = /^\s*(?:[>》]|zk:\/\/)/i.test(text) ? undefined : usePathListsStore().of(workbench.shownId ?? '');
    if (list === undefined) return null;
    const { root, atMs, index, hasGaps } = list;
    return [
      t(`workbench.pathList.${root === '/' ? 'whole' : 'subtree'}`, { path: root, ago: format.ago(atMs, Date.now()) }),
      ...(index.isTruncated ? [count('workbench.pathList.truncated', MAX_PACKED_PATHS)] : []),
      ...(hasGaps ? [t('workbench.pathList.gaps')] : []),
    ].join(' ');
  };
}

export function usePathFieldChoices(): (text: string) => readonly PathFieldChoice[] {
  const { t, language } = useText();
  const commands = useCommandsStore();
  const links = useLinksStore();
  const workbench = useWorkbenchStore();

  function findCommands(query: string): CommandPaletteEntry[] {
    const entries = listPaletteEntries(commands.available, workbench.shown).filter(
      ({ command }) => command !== 'goToPath',
    );
    return sortPaletteEntries(filterPaletteEntries(entries, query), loadRecentCommands(), language.value, query);
  }

  const toAction = ({ command, title, unavailableReason }: CommandPaletteEntry): PathFieldAction => ({
    id: command,
    label: title,
    icon: ChevronRight,
    keys: commands.getShortcutLabel(command),
    unavailableReason,
    isRisky: command === 'save' || isDestructiveCommand(command),
    run() {
      recordRecentCommand(command);
      void nextTick(() => commands.run(command));
    },
  });

  return (input) => {
    const text = input.trim();
    const connectionId = workbench.shownId;
    if (/^zk:\/\//i.test(text))
      return [{ id: 'link', label: t('workbench.link.follow'), icon: Link, run: () => links.open(text) }];
    if (connectionId === null || /^[>》]/.test(text)) return findCommands(text.replace(/^[>》]/, '')).map(toAction);

    const query = unescapeDisplayText(input);
    const paths = usePathCompletionStore().findKnownPaths(connectionId, query, MAX_NAME_MATCHES);

    // Text that contains a slash may be a path without its leading slash.
    const rooted = normalizeTypedPath(text);
    const searches = nodeNameSearchProviders.items.slice(0, 1).map(({ label, repeatLabel, run }) => ({
      id: 'search',
      label: t(usePathListsStore().of(connectionId)?.root === '/' ? repeatLabel : label, { text }),
      icon: Search,
      run: () => run(connectionId, toSearchFilter(text)),
    }));

    // The text may be a znode name, so only an available command with a matching title comes before the search.
    const found = findCommands(text);
    const byTitle = found
      .filter((entry) => entry.unavailableReason === undefined && matchesTitle(entry, text))
      .slice(0, MAX_COMMAND_MATCHES);
    const others = found.filter((entry) => !byTitle.includes(entry)).slice(0, MAX_COMMAND_MATCHES - byTitle.length);

    return [
      ...new Set([
        // A long path has the scattered letters of many words, so such a match must not take Enter from a command.
        ...paths.filter((path) => containsQueryTerms(path, query)),
        ...byTitle.map(toAction),
        ...paths,
        ...(text.includes('/') && describeInvalidPath(rooted) === null ? [rooted] : []),
      ]),
      ...searches,
      ...others.map(toAction),
    ];
  };
}
