<script setup lang="ts">
/** The root component: the top bar, the current page, and the dialogs and toasts above them. */
import { computed, onBeforeUnmount, onMounted, watchEffect } from 'vue';
import { movesCaret } from './base/key-bindings.ts';
import Providers from './components/base/Providers.vue';
import ToastArea from './components/base/ToastArea.vue';
import { useCommand } from './components/base/use-command.ts';
import HealthNews from './components/status/HealthNews.vue';
import { useHealthText } from './components/status/use-health-text.ts';
import KeepingDialogs from './components/passwords/KeepingDialogs.vue';
import NodeDialogs from './components/node/NodeDialogs.vue';
import QuestionDialog from './components/connection/QuestionDialog.vue';
import AppDialogs from './components/workbench/AppDialogs.vue';
import HostBanner from './components/workbench/HostBanner.vue';
import TopBar from './components/workbench/TopBar.vue';
import { useArrivals } from './components/workbench/use-arrivals.ts';
import { useLeaving } from './components/workbench/use-leaving.ts';
import { useReporting } from './components/workbench/use-reporting.ts';
import { useText } from './i18n/use-text.ts';
import ActivityPage from './pages/ActivityPage.vue';
import StartPage from './pages/StartPage.vue';
import WorkbenchPage from './pages/WorkbenchPage.vue';
import { useActivityStore } from './stores/activity.ts';
import { useAppStore } from './stores/app.ts';
import { isMac, useCommandsStore } from './stores/commands.ts';
import { useConnectionsStore } from './stores/connections.ts';
import { useDialogsStore } from './stores/dialogs.ts';
import { useHealthStore } from './stores/status-store.ts';
import { newDraft } from './stores/profiles.ts';
import { useQuestionsStore } from './stores/questions.ts';
import { useSecretsStore } from './stores/secrets.ts';
import { useWorkbenchStore } from './stores/workbench.ts';

const PAGES_KEPT_MAX = 8;

const { t } = useText();
const app = useAppStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();
const secrets = useSecretsStore();
const workbench = useWorkbenchStore();
const activity = useActivityStore();
const questions = useQuestionsStore();
const health = useHealthStore();
const { brief } = useHealthText();
const several = computed(() => connections.list.length > 1);

watchEffect(() => {
  const { shown } = workbench;
  const where =
    shown === undefined
      ? []
      : [shown.name, ...(shown.source === undefined ? [t(`connection.environments.${shown.environment}`)] : [])];
  // The warning goes in the title so that it is visible even when the page is a background tab.
  const bad = connections.list
    .flatMap(({ connectionId }) => health.of(connectionId) ?? [])
    .find((view) => view.health.tone === 'bad');
  document.title = [...(bad === undefined ? [] : [`⚠ ${brief(bad)}`]), ...where, t('common.appName')].join(' · ');
});

useLeaving();
useArrivals();
useReporting();

function onKey(event: KeyboardEvent): void {
  const inTextField = event.target instanceof Element && event.target.matches('input, textarea, [role=textbox]');
  if (inTextField && movesCaret(event, isMac)) return;
  if (
    !event.defaultPrevented &&
    dialogs.current === null &&
    secrets.question === null &&
    commands.press(event, ['global'])
  )
    event.preventDefault();
}

onMounted(() => window.addEventListener('keydown', onKey));
onBeforeUnmount(() => window.removeEventListener('keydown', onKey));

useCommand('showPalette', () => dialogs.open({ kind: 'palette' }));
useCommand('newConnection', () => dialogs.open({ kind: 'connection', draft: newDraft(), savedAuth: [] }));
useCommand('importConnections', () => dialogs.open({ kind: 'importConnections' }));
useCommand('exportConnections', () => dialogs.open({ kind: 'exportConnections' }));
useCommand('openFile', () => dialogs.open({ kind: 'openFile', file: null }));
useCommand('settings', () => dialogs.open({ kind: 'settings' }));
useCommand('showShortcuts', () => dialogs.open({ kind: 'shortcuts' }));
useCommand('showAbout', () => dialogs.open({ kind: 'about' }));
useCommand(
  'showManual',
  () => dialogs.open({ kind: 'manual' }),
  () => app.info?.host === 'electron',
);
useCommand('startPage', () => workbench.show(null));
useCommand('showJobs', () => activity.showJob(null));
useCommand('showHistory', () => activity.showHistory());
useCommand(
  'nextConnection',
  () => workbench.stepConnection(1),
  () => several.value,
);
useCommand(
  'previousConnection',
  () => workbench.stepConnection(-1),
  () => several.value,
);
useCommand('themeSystem', () => void app.change({ theme: 'system' }, t('common.settings')));
useCommand('themeLight', () => void app.change({ theme: 'light' }, t('common.settings')));
useCommand('themeDark', () => void app.change({ theme: 'dark' }, t('common.settings')));
useCommand('languageSystem', () => void app.change({ language: 'system' }, t('common.settings')));
useCommand('languageEnglish', () => void app.change({ language: 'en' }, t('common.settings')));
useCommand('languageChinese', () => void app.change({ language: 'zh-CN' }, t('common.settings')));
</script>

<template>
  <Providers>
    <div class="window">
      <TopBar />
      <HostBanner />
      <main class="page">
        <h1 class="sr-only">{{ t('common.appName') }}</h1>
        <KeepAlive :max="PAGES_KEPT_MAX">
          <ActivityPage v-if="activity.shown" />
          <WorkbenchPage
            v-else-if="workbench.shown"
            :key="workbench.shown.connectionId"
            :connection-id="workbench.shown.connectionId"
          />
          <StartPage v-else />
        </KeepAlive>
      </main>
    </div>
    <AppDialogs />
    <NodeDialogs />
    <QuestionDialog v-if="questions.shown" :key="questions.shown.id" :question="questions.shown" />
    <HealthNews />
    <KeepingDialogs />
    <ToastArea v-if="activity.shown || !workbench.shown" floats />
  </Providers>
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
</style>
