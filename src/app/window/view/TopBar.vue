<script setup lang="ts">
/**
 * The title bar, with one tab for each open connection, Back and Forward, the field for paths and commands, and the Help
 * and Settings menus.
 */
import {
  CircleHelp,
  CircleStop,
  Columns2,
  FileText,
  History,
  House,
  Lock,
  LockOpen,
  Plus,
  Settings,
  Unplug,
  X,
} from '@lucide/vue';
import { useResizeObserver } from '@vueuse/core';
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { getShortestUniquePathSuffix } from '../../shared/view/base/short-names.ts';
import { getMenuGroup } from '../../shared/view/base/commands.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useCommandsStore } from '../../shared/view/stores/commands.ts';
import { getConnectionHealth, useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '../../ensemble/view/stores/status-store.ts';
import { useMenusStore } from './stores/menus.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ContextMenu from '../../shared/view/components/base/ContextMenu.vue';
import { joinMenuGroups, type MenuItem } from '../../shared/view/components/base/menu-item.ts';
import EnvironmentBadge from '../../shared/view/components/base/EnvironmentBadge.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import HealthStatusIcon from '../../ensemble/view/status/HealthStatusIcon.vue';
import ConnectionTabHealth from '../../ensemble/view/status/ConnectionTabHealth.vue';
import TreeDragLabel from '../../tree/view/TreeDragLabel.vue';
import AppMenu from './AppMenu.vue';
import TitleBarNavigation from './TitleBarNavigation.vue';
import { CONNECTION_COMMANDS, isUnlocked, useConnectionActions } from './use-connection-actions.ts';
import { useEndSession } from './use-end-session.ts';
import { useCommandMenuItems } from './use-command-menu-items.ts';
import WaitingConnections from './WaitingConnections.vue';
import { isCommandOffered, isViewer } from '../../shared/view/base/viewer.ts';

const { t } = useText();
const app = useAppStore();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const commands = useCommandsStore();
const activity = useActivityStore();
const healthStore = useEnsembleStatusStore();
const endSession = useEndSession();
const actions = useConnectionActions();
const menus = useMenusStore();
const toMenuItems = useCommandMenuItems();

const THEMES = ['themeSystem', 'themeLight', 'themeDark'] as const;
const LANGUAGES = getMenuGroup('view:language');
const settings = computed(() =>
  toMenuItems(
    [THEMES, LANGUAGES, ['settings', 'showPalette'] as const].map((group) =>
      group.filter(isCommandOffered).map(menus.toMenuEntry),
    ),
  ),
);

const help = computed(() => toMenuItems(menus.buildMenu('help').groups));

const menuTarget = ref<string>('');

function listActionItems(connection: ConnectionState): MenuItem[] {
  if (connection.source !== undefined) return [];
  return CONNECTION_COMMANDS.filter(isCommandOffered).map((id) => {
    const { icon, isEnabled, run } = actions[id];
    return { id, label: t(`command.${id}`), icon, disabled: !isEnabled(connection), run: () => void run(connection) };
  });
}

const tabMenu = computed((): MenuItem[] => {
  const connection = connections.byId.get(menuTarget.value);
  if (connection === undefined) return [];
  const { connectionId } = connection;
  return joinMenuGroups([
    listActionItems(connection),
    [
      {
        id: 'splitEditor',
        label: t('workbench.openToSide'),
        icon: Columns2,
        disabled: workbench.leftId === null || workbench.leftId === connectionId,
        run: () => workbench.showOnRight(connectionId),
      },
      { id: 'closeConnection', label: t('command.closeConnection'), run: () => close(connection) },
    ],
  ]);
});

const getLocation = ({ source, servers }: ConnectionState): string =>
  source?.file.replaceAll('\\', '/') ?? servers[0] ?? '';

/** Returns the connection's server or file if another tab has the same name, and otherwise an empty string. */
function getDisambiguator(connection: ConnectionState): string {
  const sameNamed = connections.list.filter(({ name }) => name === connection.name);
  const suffix = getShortestUniquePathSuffix(getLocation(connection), sameNamed.map(getLocation));
  return sameNamed.length > 1 && suffix !== connection.name ? suffix : '';
}

function close({ connectionId }: ConnectionState): void {
  void endSession.close(connectionId);
}

function onKey(event: KeyboardEvent): void {
  const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
  if (step === 0) return;
  workbench.stepConnection(step);
  const tabs = event.currentTarget as HTMLElement;
  void nextTick(() => tabs.querySelector<HTMLElement>('[aria-selected="true"]')?.focus());
}

// Tabs keep their whole names, so they scroll when they do not fit.
const strip = useTemplateRef<HTMLElement>('strip');
const revealActiveTab = (): void =>
  strip.value?.querySelector('.active')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
watch(() => workbench.shownId, revealActiveTab, { flush: 'post' });

// A tab grows when it shows a health status, which could push the active tab's environment badge out of view.
const stripAndTabs = shallowRef<HTMLElement[]>([]);
watch(
  [strip, () => connections.list.map(({ connectionId }) => connectionId).join()],
  ([element]) => (stripAndTabs.value = element ? [element, ...element.querySelectorAll<HTMLElement>('.tab')] : []),
  { flush: 'post' },
);
useResizeObserver(stripAndTabs, revealActiveTab);
</script>

<template>
  <header class="top">
    <span v-if="app.info?.host === 'web'" class="menus"><AppMenu /></span>
    <button
      type="button"
      class="home"
      :class="{ active: workbench.shownId === null && !activity.shown }"
      :aria-label="t('workbench.home')"
      :aria-current="workbench.shownId === null && !activity.shown ? 'page' : undefined"
      :title="t('workbench.home')"
      data-command="startPage"
      @click="workbench.show(null)"
    >
      <House :size="15" aria-hidden="true" />
    </button>
    <ContextMenu v-if="connections.list.length > 0" :items="tabMenu">
      <div
        ref="strip"
        class="tabs"
        role="tablist"
        :aria-label="t('workbench.connections')"
        @keydown="onKey"
        @wheel.passive="strip?.scrollBy($event.deltaY, 0)"
      >
        <div
          v-for="(connection, index) in connections.list"
          :key="connection.connectionId"
          class="tab"
          role="tab"
          :data-connection-tab="connection.connectionId"
          :class="[
            connection.environment,
            { active: connection.connectionId === workbench.shownId && !activity.shown },
          ]"
          :style="{ '--line-colour': `var(--colour-${connection.colour})` }"
          :tabindex="
            (workbench.shownId === null ? index === 0 : connection.connectionId === workbench.shownId) ? 0 : -1
          "
          :aria-selected="connection.connectionId === workbench.shownId"
          @click="workbench.showOnLeft(connection.connectionId)"
          @keydown.enter="workbench.showOnLeft(connection.connectionId)"
          @contextmenu="menuTarget = connection.connectionId"
          @auxclick="(event) => event.button === 1 && close(connection)"
        >
          <CircleStop v-if="healthStore.of(connection.connectionId)?.isStopped" :size="13" aria-hidden="true" />
          <Spinner
            v-else-if="getConnectionHealth(connection) === 'waiting' || getConnectionHealth(connection) === 'lost'"
            :size="9"
          />
          <Unplug
            v-else-if="getConnectionHealth(connection) === 'ended'"
            class="unplugged"
            :size="12"
            aria-hidden="true"
          />
          <FileText v-else-if="connection.source" :size="12" aria-hidden="true" />
          <HealthStatusIcon v-else :severity="healthStore.of(connection.connectionId)?.severity ?? 'unknown'" />
          <span class="name truncate" :class="getConnectionHealth(connection)" :title="connection.name">{{
            connection.name
          }}</span>
          <span v-if="getDisambiguator(connection)" class="location truncate" :title="getLocation(connection)">{{
            getDisambiguator(connection)
          }}</span>
          <ConnectionTabHealth :view="healthStore.of(connection.connectionId)" />
          <Lock v-if="connection.readOnly" class="lock" :size="12" :aria-label="t('common.readOnly')" />
          <span v-else-if="isUnlocked(connection)" class="writable text-warning"
            ><LockOpen :size="12" aria-hidden="true" />{{ t('workbench.writable') }}</span
          >
          <!-- Only the environments that call for care get a badge, which leaves the room to the names. -->
          <EnvironmentBadge
            v-if="!connection.source && ['production', 'staging'].includes(connection.environment)"
            :environment="connection.environment"
            short
          />
          <!--
          This close button is hidden from keyboards and screen readers. Their users run the command that closes the
          connection.
        -->
          <span
            class="close"
            aria-hidden="true"
            :title="t('workbench.closeConnection', { name: connection.name })"
            @click.stop="close(connection)"
            ><X :size="13"
          /></span>
        </div>
      </div>
    </ContextMenu>
    <WaitingConnections />
    <!--
      While only one connection is open, the "New connection" button has a text label instead of only an icon. A new
      user may have just the sample ensemble open, and needs to see how to connect to a real one.
    -->
    <Button
      v-if="!isViewer() && connections.list.length === 1 && workbench.shownId !== null"
      class="another"
      size="small"
      variant="ghost"
      :icon="Plus"
      data-command="newConnection"
      @click="commands.run('newConnection')"
      >{{ t('command.newConnection') }}</Button
    >
    <IconButton
      v-else-if="!isViewer()"
      class="another"
      :icon="Plus"
      :label="t('command.newConnection')"
      :keys="commands.getShortcutLabel('newConnection')"
      data-command="newConnection"
      @click="commands.run('newConnection')"
    />
    <span class="grow" />
    <TitleBarNavigation />
    <IconButton
      v-if="workbench.shownId === null && !isViewer()"
      :icon="History"
      :label="t('view.activity.name')"
      :pressed="activity.shown"
      data-command="showActivity"
      @click="activity.show()"
    />
    <DropdownMenu :items="help" align="end">
      <IconButton :icon="CircleHelp" :label="t('workbench.menus.help')" />
    </DropdownMenu>
    <DropdownMenu :items="settings" align="end">
      <IconButton :icon="Settings" :label="t('common.settings')" />
    </DropdownMenu>
    <TreeDragLabel />
  </header>
</template>

<style scoped>
.top {
  display: flex;
  flex: none;
  align-items: center;
  height: 38px;
  padding-inline-end: var(--s-2);
  border-bottom: 1px solid var(--line);
  background: var(--bg-chrome);
}

.menus {
  flex: none;
  padding-inline-start: var(--s-2);
}

.home {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 36px;
  height: 100%;
  border-inline-end: 1px solid var(--line);
  color: var(--text-muted);
}

.home:hover {
  color: var(--text);
}

.home.active {
  background: var(--bg-sheet);
  color: var(--text);
}

.tabs {
  display: flex;
  min-width: 0;
  height: 100%;
  overflow: auto hidden;
  /* Any other value makes Chromium ignore the scroll bar rules below. */
  scrollbar-color: auto;
  scrollbar-width: auto;
}

.tabs::-webkit-scrollbar {
  height: 3px;
}

.tabs::-webkit-scrollbar-thumb {
  border: 0;
  background: var(--line-strong);
}

.tab {
  position: relative;
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  max-width: 320px;
  padding: 0 6px 0 var(--s-3);
  border-inline-end: 1px solid var(--line);
  color: var(--text-muted);
}

.tab:hover {
  color: var(--text);
}

.tab.active {
  background: var(--bg-sheet);
  color: var(--text);
}

/* Draws a line in the colour that the user selected for the connection. */
.tab::after {
  position: absolute;
  inset: 0 0 auto;
  height: 2px;
  background: var(--line-colour);
  content: '';
  opacity: 0.5;
}

.tab.active::after {
  opacity: 1;
}

.tab.production::after {
  background: var(--env-production-solid);
}

.tab.active .name {
  font-weight: var(--weight-medium);
}

.writable {
  display: flex;
  flex: none;
  align-items: center;
  gap: 3px;
  font-size: var(--text-xs);
}

.unplugged {
  color: var(--danger);
}

.name.ended {
  text-decoration: line-through;
}

.close {
  display: flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: 20px;
  height: 20px;
  margin-inline-start: auto;
  border-radius: var(--radius-s);
}

.close:hover {
  background: var(--bg-press);
}

.another {
  margin-inline-start: var(--s-1);
}

.location {
  color: var(--text-muted);
  font-size: var(--text-xs);
}
</style>
