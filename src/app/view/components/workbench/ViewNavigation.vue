<script setup lang="ts">
/**
 * The list of a connection's views, which is shown above the znode tree. A click opens the view in a preview tab, in
 * the same way as a click on a znode.
 */
import { computed, type Component } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { getView, HOME_VIEW, listConnectionViews } from '../../base/views.ts';
import { parseViewTabId, type ViewTabId } from '../../i18n/command-name.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCommandsStore } from '../../stores/commands.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import { viewListBadgeProviders, viewListRowProviders, type ViewBadge } from './extensions.ts';

const { connection } = defineProps<{ connection: ConnectionState }>();
const { t } = useText();
const { number } = useFormat();
const commands = useCommandsStore();
const workbench = useWorkbenchStore();
const views = computed(() =>
  listConnectionViews(connection, 'tab').filter(({ hasContent }) => hasContent?.(connection.connectionId) ?? true),
);
const extraRows = viewListRowProviders.items.map((useRows) => useRows(() => connection));
const badges = viewListBadgeProviders.items.map((useBadges) => useBadges(() => connection));
const active = computed(() => workbench.activeTab(connection.connectionId) ?? HOME_VIEW);

const rows = computed(
  (): (ViewBadge & { tab: ViewTabId; name: string; icon: Component; keys?: string | undefined })[] => [
    ...views.value.map(({ name, title, icon, command }) => ({
      tab: name,
      name: t(title),
      icon,
      keys: commands.getShortcutLabel(command),
      ...badges.find(({ value }) => name in value)?.value[name],
    })),
    ...extraRows
      .flatMap(({ value }) => value)
      .map((row) => ({ ...row, icon: getView(parseViewTabId(row.tab).name).icon })),
  ],
);
</script>

<template>
  <nav v-if="rows.length > 0" class="views" :aria-label="t('workbench.views')">
    <button
      v-for="{ tab, name, icon, keys, figure, note, troubled } in rows"
      :key="tab"
      type="button"
      class="view"
      :class="{ active: tab === active }"
      :aria-current="tab === active ? 'page' : undefined"
      :aria-description="note"
      :title="[name, note, keys].filter(Boolean).join(' · ')"
      @click="workbench.openView(connection.connectionId, tab, false)"
      @dblclick="workbench.pinTab(connection.connectionId, tab)"
    >
      <component :is="icon" :size="15" :stroke-width="1.75" aria-hidden="true" />
      <span class="truncate name">{{ name }}</span>
      <span v-if="figure" class="count numeric" :class="{ troubled }" aria-hidden="true">{{ number(figure) }}</span>
    </button>
  </nav>
</template>

<style scoped>
/* The views are laid out in columns to leave more height for the tree. */
.views {
  display: grid;
  flex: none;
  grid-template-columns: repeat(auto-fill, minmax(min(124px, 50%), 1fr));
  padding: 5px;
  border-bottom: 1px solid var(--line);
}

.view {
  display: flex;
  align-items: center;
  gap: 6px;
  width: 100%;
  height: var(--row-roomy);
  padding: 0 var(--s-2);
  border-radius: var(--radius-m);
  color: var(--text-muted);
}

.view:hover {
  background: var(--bg-hover);
}

.active {
  background: var(--bg-selected);
  color: var(--text);
  font-weight: var(--weight-medium);
}

.count {
  color: var(--text-faint);
}

/* In a short window, the views collapse to one row of icons to leave room for the tree. */
@media (height < 640px) {
  .views {
    display: flex;
  }

  .view {
    justify-content: center;
    padding: 0;
  }

  .view > :not(svg) {
    display: none;
  }
}

.troubled {
  font-weight: var(--weight-strong);
  color: var(--danger);
}
</style>
