<script setup lang="ts">
/** The top of the sidebar: a connection's fixed views with their counts, and the applications detected in it. */
import { Ellipsis } from '@lucide/vue';
import { computed, useId } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { createStableComputed } from '../../base/stable-computed.ts';
import { getView, listConnectionViews } from '../../base/views.ts';
import { parseViewTabId } from '../../i18n/command-name.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import DropdownMenu from '../base/DropdownMenu.vue';
import { viewListBadgeProviders, viewListRowProviders } from './extensions.ts';
import ViewNavigationRow from './ViewNavigationRow.vue';

/** The Detected group shows three applications. Its fourth row is either the last one, or "More". */
const MAX_DETECTED_ROWS = 3;

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t } = useText();
const id = useId();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const rowSources = viewListRowProviders.items.map((useRows) => useRows(() => connection));
const badgeSources = viewListBadgeProviders.items.map((useBadges) => useBadges(() => connection));
const extraRows = createStableComputed(() => rowSources.flatMap(({ value }) => value));
const badges = createStableComputed(() => badgeSources.map(({ value }) => value));

const listViewRows = (group: 'main' | 'detected') =>
  listConnectionViews(connection, 'tab')
    .filter(({ sidebar = 'main', hasContent }) => sidebar === group && (hasContent?.(connection.connectionId) ?? true))
    .map(({ name, title, icon, command }) => ({
      tab: name,
      name: t(title),
      icon,
      keys: commands.getShortcutLabel(command),
      badge: badges.value.find((each) => name in each)?.[name],
    }));

const fixed = computed(() => listViewRows('main'));
const detected = computed(() => {
  const rows = [
    ...listViewRows('detected'),
    ...extraRows.value.map(({ tab, name, rowIcon, ...badge }) => ({
      tab,
      name,
      icon: rowIcon ?? getView(parseViewTabId(tab).name).icon,
      badge,
    })),
  ];
  const shownCount = rows.length > MAX_DETECTED_ROWS + 1 ? MAX_DETECTED_ROWS : rows.length;
  const more = rows.slice(shownCount).map(({ tab, name, icon }) => ({
    id: tab,
    label: name,
    icon,
    run: () => workbench.openView(connection.connectionId, tab),
  }));
  return { shown: rows.slice(0, shownCount), more };
});
const active = computed(() => workbench.activeTab(connection.connectionId));
</script>

<template>
  <nav v-if="fixed.length > 0" class="views" :aria-label="t('workbench.views')">
    <div class="rows">
      <ViewNavigationRow
        v-for="{ tab, ...row } in fixed"
        :key="tab"
        v-bind="row"
        :active="tab === active"
        @click="workbench.openView(connection.connectionId, tab)"
      />
    </div>
    <div v-if="detected.shown.length > 0" class="rows" role="group" :aria-labelledby="id">
      <p :id="id" class="heading">{{ t('workbench.detected') }}</p>
      <ViewNavigationRow
        v-for="{ tab, ...row } in detected.shown"
        :key="tab"
        v-bind="row"
        :active="tab === active"
        @click="workbench.openView(connection.connectionId, tab)"
      />
      <DropdownMenu v-if="detected.more.length > 0" :items="detected.more">
        <ViewNavigationRow :icon="Ellipsis" :name="t('workbench.moreDetected')" />
      </DropdownMenu>
    </div>
  </nav>
</template>

<style scoped>
.views {
  flex: none;
  padding: 6px;
  border-bottom: 1px solid var(--line);
}

.heading {
  padding: 7px var(--s-2) 3px;
  color: var(--text-faint);
  font-size: var(--text-xs);
  font-weight: var(--weight-medium);
}

/* In a short window, each group collapses to one row of icons to leave room for the tree. */
@media (height < 640px) {
  .rows {
    display: flex;
  }

  .heading {
    display: none;
  }
}
</style>
