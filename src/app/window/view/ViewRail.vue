<script setup lang="ts">
/** The rail beside the tree: one button for each view of a connection, and a menu of its detected applications. */
import { PanelLeftOpen, Share2 } from '@lucide/vue';
import { computed } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { createStableComputed } from '../../shared/view/base/stable-computed.ts';
import { getView, listConnectionViews } from '../../shared/view/base/views.ts';
import { parseViewTabId } from '../../shared/view/i18n/command-name.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import { viewListBadgeProviders, viewListRowProviders } from '../../workbench/view/extensions.ts';
import ViewRailButton from './ViewRailButton.vue';

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t } = useText();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const rowSources = viewListRowProviders.items.map((useRows) => useRows(() => connection));
const badgeSources = viewListBadgeProviders.items.map((useBadges) => useBadges(() => connection));
const extraRows = createStableComputed(() => rowSources.flatMap(({ value }) => value));
const badges = createStableComputed(() => badgeSources.map(({ value }) => value));

const views = computed(() =>
  listConnectionViews(connection, 'tab')
    .filter(({ sidebar, hasContent }) => sidebar === undefined && (hasContent?.(connection.connectionId) ?? true))
    .map(({ name, title, icon, command }) => ({
      tab: name,
      name: t(title),
      icon,
      keys: commands.getShortcutLabel(command),
      badge: badges.value.find((each) => name in each)?.[name],
    })),
);
/** Detection covers only the usual paths, so the views that can scan any path are always listed. */
const applicationRows = computed((): typeof extraRows.value => {
  const fixed = listConnectionViews(connection, 'tab')
    .filter(({ sidebar }) => sidebar === 'apps')
    .map(({ name, title }) => extraRows.value.find(({ tab }) => tab === name) ?? { tab: name, name: t(title) });
  return [...new Set([...fixed, ...extraRows.value])];
});
const applications = computed(() =>
  applicationRows.value.map(({ tab, name, rowIcon, troubled, figure, note }) => ({
    id: tab,
    label: troubled && figure ? `${name} · ${note ?? figure}` : name,
    icon: rowIcon ?? getView(parseViewTabId(tab).name).icon,
    run: () => workbench.openView(connection.connectionId, tab),
  })),
);
const applicationsBadge = computed(() => ({
  figure: extraRows.value.reduce((sum, { troubled, figure = 0 }) => sum + (troubled ? figure : 0), 0),
  troubled: true,
}));
const active = computed(() => workbench.activeTab(connection.connectionId));
</script>

<template>
  <nav class="rail" :aria-label="t('workbench.views')">
    <ViewRailButton
      v-for="{ tab, ...view } in views"
      :key="tab"
      v-bind="view"
      :active="tab === active"
      @click="workbench.openView(connection.connectionId, tab)"
      @dblclick="workbench.pinTab(connection.connectionId, tab)"
    />
    <DropdownMenu v-if="applications.length > 0" :items="applications" side="right">
      <ViewRailButton
        :icon="Share2"
        :name="t('workbench.applications')"
        :badge="applicationsBadge"
        :active="applications.some(({ id }) => id === active)"
      />
    </DropdownMenu>
    <ViewRailButton
      v-if="workbench.isTreeHidden"
      :icon="PanelLeftOpen"
      :name="t('tree.title')"
      :keys="commands.getShortcutLabel('toggleTree')"
      @click="commands.run('focusTree')"
    />
  </nav>
</template>

<style scoped>
.rail {
  flex: none;
  width: 64px;
  padding-block: var(--s-1);
  overflow: hidden auto;
  border-inline-end: 1px solid var(--line);
  background: var(--bg-chrome);
  scrollbar-width: none;
}
</style>
