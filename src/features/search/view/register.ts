/** Adds the search feature to the UI. */

import { ChartPie, Search } from '@lucide/vue';
import { defineAsyncComponent } from 'vue';
import { liveChangesSlot, subtreeMeasurers } from '#app/compare/view/changes/open-changes.ts';
import { hasCommandTargetZnode } from '#app/shared/view/base/app-commands.ts';
import { registerNodeCommand } from '#app/shared/view/base/commands.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { registerView } from '#app/shared/view/base/views.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { nodeNameSearchProviders, statusBarWarningProviders } from '#app/workbench/view/extensions.ts';
import { pathSuggestionProviders } from '#app/tree/view/stores/path-completion.ts';
import { usePathListsStore } from '#app/tree/view/stores/path-lists.ts';
import { pointInTimeChangedListeners } from '#app/sources/view/stores/source-events.ts';
import { quoteFilterTextIfNeeded } from '#core/filter/tokenizer.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { findNameReadStatus, getNameReader } from './name-reader.ts';
import { useSearchStore } from './store.ts';
import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { searchMessages } from './i18n/en/search.ts';
import './i18n/en/backend-wording.ts';
import { treeFilterSlot } from '#app/tree/view/decorations.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    search: typeof searchMessages;
  }
}

registerMessages('search', searchMessages);

declare module '#app/shared/view/base/views.ts' {
  interface Views {
    search: true;
    space: true;
  }
}

declare module '#app/shared/view/base/commands.ts' {
  interface FeatureNodeCommands {
    searchBelow: true;
    spaceBelow: true;
  }
}

pathSuggestionProviders.addForAll((connectionId) => {
  const { search } = useSearchStore().of(connectionId);
  return search.hits.map(({ path }) => path);
});

pointInTimeChangedListeners.add((connectionId) => {
  const { search, space, names } = useSearchStore().of(connectionId);
  names.reset();
  for (const { walk } of [search, space]) walk.reset();
  search.hits = [];
  space.report = null;
  usePathListsStore().drop(connectionId);
});

registerView('search', {
  title: 'search.view.search.name',
  commandTitle: 'search.view.search.show',
  keywords: ['find', 'grep', 'query', 'znode', 'node', '查找', '查询'],
  order: 40,
  icon: Search,
  location: 'tab',
  // The second shortcut is an alternative for users of the Microsoft Pinyin input method, which intercepts
  // Ctrl+Shift+F.
  keys: ['Mod+Shift+F', 'Mod+Alt+S'],
  component: defineAsyncComponent(() => import('./SearchView.vue')),
});

registerView('space', {
  title: 'search.view.space.name',
  order: 120,
  icon: ChartPie,
  location: 'tab',
  sidebar: 'none',
  component: defineAsyncComponent(() => import('./space/SpaceUsageView.vue')),
});

registerNodeCommand('searchBelow', {
  title: 'search.command.searchBelow',
  keywords: ['find', 'search', 'grep', '查找', '搜索'],
  icon: Search,
  menu: 'node:read',
  when: hasCommandTargetZnode,
  run: ({ connectionId, path }) =>
    useSearchStore().showSearch(connectionId, `below ${quoteFilterTextIfNeeded(escapeForDisplay(path))} `, 'focus'),
});

registerNodeCommand('spaceBelow', {
  title: 'search.command.spaceBelow',
  keywords: ['du', 'show', 'largest', 'count', 'getAllChildrenNumber', '大小', '容量'],
  icon: ChartPie,
  menu: 'node:read',
  run: ({ connectionId, path }) => useSearchStore().showSpace(connectionId, path),
});

treeFilterSlot.add(
  defineAsyncComponent(() => import('./TreeSearchBar.vue')),
  { isForAll: true },
);

liveChangesSlot.add(
  defineAsyncComponent(() => import('./LiveChanges.vue')),
  { isForAll: true },
);

subtreeMeasurers.add(async (connectionId, path, signal) => {
  const scan = { connectionId, path, scanId: randomId(), nodesPerSecondMax: null, sample: false };
  const { total, counts } = await getBackend().call('search.measure', scan, { signal });
  return counts.unlistedPath === undefined ? total.bytes : null;
});

nodeNameSearchProviders.addForAll({
  label: 'search.wholeTree',
  repeatLabel: 'search.wholeTreeAgain',
  getNameReader,
  open: (connectionId, filter) => useSearchStore().showSearch(connectionId, filter, 'run'),
});

statusBarWarningProviders.addForAll(({ connectionId }) => findNameReadStatus(connectionId));
