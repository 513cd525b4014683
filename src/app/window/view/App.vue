<script setup lang="ts">
/** The root component: the top bar, the current page, the status bar with the notifications, and the dialogs. */
import { useEventListener } from '@vueuse/core';
import { computed, watchEffect } from 'vue';
import type { AppSettings } from '../../shared/contract/app.ts';
import { isTextField, selectClickedTextBlock } from '../../shared/view/base/edit-commands.ts';
import { isCaretMovementKey } from '../../shared/view/base/key-bindings.ts';
import UiProviders from '../../shared/view/components/base/UiProviders.vue';
import OpenedFileStatusBar from './OpenedFileStatusBar.vue';
import StatusBar from './StatusBar.vue';
import ToastArea from './ToastArea.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import HealthAnnouncer from '../../ensemble/view/status/HealthAnnouncer.vue';
import { useHealthTextFormatter } from '../../ensemble/view/status/use-health-text-formatter.ts';
import { useEditorPreload } from '../../explorer/view/use-editor-preload.ts';
import AppDialogs from './dialogs/AppDialogs.vue';
import BackendLostBanner from './BackendLostBanner.vue';
import HugeListBanners from './HugeListBanners.vue';
import { usePreviousConnectionsStore } from './stores/previous-connections.ts';
import TopBar from './TopBar.vue';
import ViewerReadPauseBanners from './ViewerReadPauseBanners.vue';
import { useOpenFileAndLinkHandler } from './use-open-file-and-link-handler.ts';
import { useTruncationTooltips } from './use-truncation-tooltips.ts';
import { useUnsavedChangesGuard } from './use-unsaved-changes-guard.ts';
import { useDiagnosticsCommands } from './use-diagnostics-commands.ts';
import { useDisplayCommands } from './use-display-commands.ts';
import { useHeldEnterGuard } from './use-held-enter-guard.ts';
import { useWorkbenchCommands } from './use-workbench-commands.ts';
import { languages } from '../../shared/view/i18n/i18n.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import ActivityPage from '../../activity/view/ActivityPage.vue';
import StandaloneViewPage from './pages/StandaloneViewPage.vue';
import StartPage from './pages/StartPage.vue';
import WorkbenchPage from './pages/WorkbenchPage.vue';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { getPressedShortcut, isMac, useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import { useEnsembleStatusStore } from '../../ensemble/view/stores/status-store.ts';
import { createEmptyProfileDraft } from '../../connections/view/stores/profiles.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useStandaloneViewStore } from '../../workbench/view/stores/standalone-view.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { focusTreeOf, keepEditorFocus } from '#app/workbench/view/editor-focus.ts';
import { forgetCopiedZnodes } from '../../shared/view/base/znode-clipboard.ts';

const { t } = useText();
const app = useAppStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();
const previous = usePreviousConnectionsStore();
const workbench = useWorkbenchStore();
const activity = useActivityStore();
const standaloneView = useStandaloneViewStore();
const health = useEnsembleStatusStore();
const { formatBrief } = useHealthTextFormatter();
const hasMultipleConnections = computed(() => connections.list.length > 1);

watchEffect(() => {
  const { shown } = workbench;
  const titleParts =
    shown === undefined
      ? []
      : [shown.name, ...(shown.source === undefined ? [t(`connection.environments.${shown.environment}`)] : [])];
  // The warning goes in the title so that it is visible even when the page is a background tab.
  const unhealthy = connections.list
    .flatMap(({ connectionId }) => health.of(connectionId) ?? [])
    .find((view) => view.health.severity === 'error');
  document.title = [
    ...(unhealthy === undefined ? [] : [`⚠ ${formatBrief(unhealthy)}`]),
    ...titleParts,
    t('common.appName'),
  ].join(' · ');
});

useUnsavedChangesGuard();
useOpenFileAndLinkHandler();
useDiagnosticsCommands();
useDisplayCommands();
useHeldEnterGuard();
useWorkbenchCommands();
useEditorPreload();
useTruncationTooltips();

function onKey(event: KeyboardEvent): void {
  const inTextField = isTextField(event.target);
  if (event.defaultPrevented || (inTextField && isCaretMovementKey(event, isMac))) return;
  const shortcut = getPressedShortcut(event);
  if (!inTextField && shortcut === 'Mod+A') selectClickedTextBlock();
  // If there is nothing to save, a browser would offer to save the page.
  else if ((dialogs.isAnyOpen || !commands.handleKeyPress(event, ['global'])) && shortcut !== 'Mod+S') return;
  event.preventDefault();
}

function stepConnection(step: -1 | 1): void {
  const isInTree = document.activeElement?.role === 'tree';
  workbench.stepConnection(step);
  if (isInTree && workbench.shownId !== null) focusTreeOf(workbench.shownId);
  else keepEditorFocus();
}

function changeSettings(changes: Partial<AppSettings>): void {
  app.updateSettings(changes).catch((error: unknown) => useToastsStore().showError(t('settings.failed'), error));
}

useEventListener('keydown', onKey);
useEventListener(['copy', 'cut'], forgetCopiedZnodes, { capture: true });

useCommandHandler('newConnection', () =>
  dialogs.open({ kind: 'connection', draft: createEmptyProfileDraft(), savedAuth: [] }),
);
useCommandHandler('openFile', () => dialogs.open({ kind: 'openFile', file: null }));
useCommandHandler('openDataDirectory', () => dialogs.open({ kind: 'openFile', file: null }));
useCommandHandler('settings', () => dialogs.open({ kind: 'settings' }));
useCommandHandler('showShortcuts', () => dialogs.open({ kind: 'shortcuts' }));
useCommandHandler('showAbout', () => dialogs.open({ kind: 'about' }));
useCommandHandler('showManual', () => dialogs.open({ kind: 'manual' }));
useCommandHandler('startPage', () => workbench.show(null));
useCommandHandler('showActivity', () => activity.show());
useCommandHandler(
  'nextConnection',
  () => stepConnection(1),
  () => hasMultipleConnections.value,
);
useCommandHandler(
  'previousConnection',
  () => stepConnection(-1),
  () => hasMultipleConnections.value,
);
useCommandHandler('themeSystem', () => changeSettings({ theme: 'system' }));
useCommandHandler('themeLight', () => changeSettings({ theme: 'light' }));
useCommandHandler('themeDark', () => changeSettings({ theme: 'dark' }));
useCommandHandler('languageSystem', () => changeSettings({ language: 'system' }));
for (const { tag } of languages) useCommandHandler(`language.${tag}`, () => changeSettings({ language: tag }));
</script>

<template>
  <UiProviders>
    <div class="window">
      <TopBar />
      <BackendLostBanner />
      <HugeListBanners />
      <ViewerReadPauseBanners />
      <main class="page">
        <h1 class="sr-only">{{ t('common.appName') }}</h1>
        <KeepAlive>
          <ActivityPage v-if="activity.shown" />
          <WorkbenchPage v-else-if="workbench.shown" />
          <StandaloneViewPage v-else-if="standaloneView.name" :name="standaloneView.name" />
          <StartPage v-else-if="!previous.isRestoring" />
        </KeepAlive>
      </main>
      <div class="window-footer">
        <template v-if="workbench.shown && !activity.shown">
          <OpenedFileStatusBar v-if="workbench.shown.source" :source="workbench.shown.source" />
          <StatusBar v-else :key="workbench.shown.connectionId" :connection="workbench.shown" />
        </template>
        <ToastArea />
      </div>
    </div>
    <AppDialogs />
    <HealthAnnouncer />
  </UiProviders>
</template>

<style scoped>
.window {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.page {
  flex: 1;
  min-height: 0;
}

.window-footer {
  display: flex;
  flex: none;
  height: 25px;
  border-top: 1px solid var(--line);
  background: var(--bg-chrome);
}

/* The status is aligned to the left and notifications take the free room, so that they move no control. */
.window-footer > .status-bar {
  flex: 1 0 auto;
  max-width: calc(100% - 48px);
}

.window-footer:has(.toast) > .status-bar {
  --toast-room: 320px;

  max-width: calc(100% - var(--toast-room));
}

/* This is room for about 60 letters and an action. */
@media (min-width: 1200px) {
  .window-footer:has(.toast) > .status-bar {
    --toast-room: 480px;
  }
}

/* The status keeps the room that a short notification does not need. */
@supports (flex-basis: calc-size(auto, size)) {
  .window-footer:has(.toast) > .status-bar {
    flex-basis: calc-size(max-content, min(size, 100% - var(--toast-room)));
    min-width: 0;
    max-width: none;
  }
}
</style>
