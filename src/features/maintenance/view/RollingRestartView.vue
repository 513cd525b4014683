<script setup lang="ts">
/** The Rolling restart view: the plan, its progress and log, and the controls to start, pause, resume and abort it. */
import { CircleStop, CircleX, Hand, Info, Lock, Pause, Play, TriangleAlert } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import Banner from '#app/shared/view/components/base/Banner.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { runWhileOnScreen, useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import {
  getProductionConfirmation,
  getWriteUnlock,
  toWriteLabel,
  useConnectionsStore,
} from '#app/connections/view/stores/connections.ts';
import TypedConfirmation from '#app/shared/view/components/base/TypedConfirmation.vue';
import { useTypedConfirmation } from '#app/shared/view/components/base/use-typed-confirmation.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { getStepNumber, isRunActive, isRunFinished } from '../contract/restart-run.ts';
import { isCommandAmbiguous } from '../core/restart-command.ts';
import { restartMessages } from '../core/restart-messages.ts';
import RestartLog from './RestartLog.vue';
import RestartPlanTable from './RestartPlanTable.vue';
import RestartSettingsForm from './RestartSettingsForm.vue';
import RestartSidePane from './RestartSidePane.vue';
import { useRestartStore } from './restart-store.ts';
import { useRestartForm } from './use-restart-form.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count, translateBackend } = useText();
const { time, span } = useFormat();
const store = useRestartStore();
const cluster = useClusterStore();
const connections = useConnectionsStore();
const loading = useRequest();
const action = useRequest();
const isOnScreen = useIsOnScreen();
const isAbortOpen = ref<boolean>(false);
const nowMs = ref<number>(Date.now());

const connection = computed(() => connections.byId.get(connectionId));
const plan = computed(() => store.of(connectionId).plan);
const run = computed(() => store.of(connectionId).run);
const steps = computed(() => run.value?.steps ?? plan.value?.steps ?? []);
const current = computed(() => steps.value.find(({ phase }) => phase !== 'done'));
const isElsewhere = computed(() => plan.value?.isBusyElsewhere === true);
const isActive = computed(() => run.value !== null && isRunActive(run.value));
const isFinished = computed(() => run.value !== null && isRunFinished(run.value));
const isEditable = computed(() => !isActive.value && !isFinished.value);
const problem = computed(() => (run.value === null ? plan.value?.problem : run.value.failure?.message));
const { form, settings } = useRestartForm(
  () => run.value?.settings,
  () => plan.value?.isLocal === true,
);
const confirmation = computed(() => getProductionConfirmation(connectionId));
const { typedName, isConfirmed } = useTypedConfirmation(() => confirmation.value);
const canStart = computed(
  () => settings.value !== null && steps.value.length > 0 && !isElsewhere.value && isConfirmed.value,
);
const startLabel = computed(() => {
  if (run.value === null) return t('maintenance.restart.start');
  return t(run.value.state === 'confirming' ? 'maintenance.restart.restartLeader' : 'maintenance.restart.resume');
});
const title = computed(() => {
  const total = steps.value.length;
  if (run.value === null) {
    if (plan.value === null) return t('maintenance.restart.loading');
    if (problem.value || isElsewhere.value) return t('maintenance.restart.state.blocked', { total });
    return t(`maintenance.restart.state.${isConfirmed.value ? 'ready' : 'needsName'}`, { total });
  }
  const { state, log } = run.value;
  const last = log.at(-1)?.message;
  if (last?.key === 'maintenanceRestart.logDoneWithSkipped') return translateBackend(last);
  const phase =
    current.value?.phase === 'restarting' || current.value?.phase === 'verifying' ? current.value.phase : 'checking';
  const params = { step: getStepNumber(run.value), total, name: current.value?.name ?? '' };
  return t(`maintenance.restart.state.${state === 'running' || state === 'pausing' ? phase : state}`, params);
});
const observersNote = computed(() => {
  const ids = run.value === null ? (plan.value?.offlineObservers ?? []) : [];
  if (ids.length === 0) return null;
  const isSkipped = steps.value.every(({ serverId }) => !ids.includes(serverId));
  const key = isSkipped ? 'observersSkipped' : 'observersOffline';
  return count(`maintenance.restart.${key}`, ids.length, { ids: ids.join(t('common.list')) });
});
const leaderStep = computed(() =>
  isFinished.value ? 0 : steps.value.findIndex(({ role, phase }) => role === 'leader' && phase !== 'done') + 1,
);
const isAmbiguous = computed(
  () => isEditable.value && settings.value?.method === 'command' && isCommandAmbiguous(form.command, steps.value),
);
const awaitsUser = computed(
  () =>
    isActive.value &&
    !isElsewhere.value &&
    run.value?.settings.method === 'manual' &&
    current.value?.phase === 'restarting',
);

/** Backend messages begin in lower case, unless they begin with the name of a server. */
function toSentence(message: KeyedMessage): string {
  const text = translateBackend(message);
  const startsWithName = steps.value.some(({ name }) => text.startsWith(`${name} `));
  return t('maintenance.restart.sentence', {
    text: startsWithName ? text : text.charAt(0).toUpperCase() + text.slice(1),
  });
}

const refresh = (): Promise<boolean> => loading.attempt(() => store.load(connectionId, form.skipOfflineObservers));

async function start(): Promise<void> {
  const values = settings.value;
  if (values === null) return;
  await action.attempt(async () => {
    await getWriteUnlock(connectionId)?.run();
    await store.start(connectionId, values, run.value !== null);
  });
}

async function abort(): Promise<void> {
  await action.attempt(() => store.abort(connectionId));
  isAbortOpen.value = false;
}

function planAgain(): void {
  typedName.value = '';
  store.dismiss(connectionId);
  void refresh();
}

watch(
  () => form.skipOfflineObservers,
  () => run.value === null && void refresh(),
);
watch(
  () => isActive.value && isOnScreen.value,
  (isTicking, _before, onCleanup) => {
    nowMs.value = Date.now();
    if (!isTicking) return;
    const timer = setInterval(() => (nowMs.value = Date.now()), 1_000);
    onCleanup(() => clearInterval(timer));
  },
  { immediate: true },
);
runWhileOnScreen(
  () => {
    cluster.subscribe(connectionId);
    void refresh();
  },
  () => cluster.unsubscribe(connectionId),
);
</script>

<template>
  <ViewPage
    :label="t('maintenance.restart.name')"
    :title="title"
    :waiting="isActive || (plan === null && run === null)"
    :failure="loading.failure.value"
    :failed="t('maintenance.restart.loadFailed')"
    :refresh="refresh"
  >
    <template #tools>
      <Button v-if="isFinished" @click="planAgain">{{ t('maintenance.restart.again') }}</Button>
      <Button
        v-else-if="!isActive"
        variant="primary"
        :icon="Play"
        :disabled="!canStart"
        :busy="action.busy.value"
        @click="start"
        >{{ toWriteLabel(connectionId, startLabel) }}</Button
      >
      <Button
        v-else-if="!isElsewhere"
        :icon="Pause"
        @click="action.attempt(() => store.pause(connectionId, run?.state !== 'pausing'))"
        >{{ t(run?.state === 'pausing' ? 'maintenance.restart.cancelPause' : 'maintenance.restart.pause') }}</Button
      >
      <Button v-if="run && !isFinished && !isElsewhere" class="abort" :icon="CircleStop" @click="isAbortOpen = true">{{
        t('maintenance.restart.abort')
      }}</Button>
      <RefreshControl v-if="run === null || isElsewhere" :busy="loading.busy.value" @refresh="refresh" />
    </template>
    <template v-if="run" #about>
      <span>{{ t('maintenance.restart.started', { time: time(run.startedAtMs) }) }}</span>
      <span>{{
        t('maintenance.restart.elapsed', { time: span((isActive ? nowMs : run.updatedAtMs) - run.startedAtMs) })
      }}</span>
    </template>
    <div class="sections stack gap-4">
      <ErrorNote
        v-if="action.failure.value"
        :failure="action.failure.value"
        :title="t('maintenance.restart.actionFailed')"
      />
      <Banner v-if="problem" :icon="CircleX" severity="error">{{ toSentence(problem) }}</Banner>
      <Banner v-if="isElsewhere" :icon="Lock" severity="warning">{{ t('maintenance.restart.busyElsewhere') }}</Banner>
      <Banner v-else-if="isEditable && connection?.readOnly" :icon="Lock" severity="info">{{
        t('maintenance.restart.readOnly')
      }}</Banner>
      <Banner v-if="observersNote" :icon="Info" severity="info">{{ observersNote }}</Banner>
      <Banner v-if="isAmbiguous" :icon="TriangleAlert" severity="warning">{{
        toSentence(restartMessages.ambiguousCommand())
      }}</Banner>
      <Banner v-if="awaitsUser && current" :icon="Hand" severity="warning">
        <strong>{{ t('maintenance.restart.manualTitle', { name: current.name, id: current.serverId }) }}</strong>
        {{ t('maintenance.restart.manualText') }}
      </Banner>
      <ViewSection v-if="steps.length > 0" :title="t('maintenance.plan.title')" :note="t('maintenance.plan.order')">
        <RestartPlanTable :steps="steps" :run="run" :now-ms="nowMs" />
      </ViewSection>
      <Banner v-if="leaderStep > 0" :icon="Info" severity="info">
        <strong>{{ t('maintenance.restart.leaderTitle', { step: leaderStep }) }}</strong>
        {{ t('maintenance.restart.leaderText') }}
      </Banner>
      <RestartLog v-if="run && run.log.length > 0" :entries="run.log" />
    </div>
    <ConfirmDialog
      v-model:open="isAbortOpen"
      :title="t('maintenance.restart.abortTitle')"
      :text="t('maintenance.restart.abortText')"
      :confirm="t('maintenance.restart.abortConfirm')"
      :busy="action.busy.value"
      @confirm="abort"
    />
    <template #detail>
      <RestartSidePane v-if="steps.length > 0" :connection-id="connectionId" :run="run">
        <RestartSettingsForm v-if="isEditable" :model-value="form" :is-local="plan?.isLocal === true">
          <TypedConfirmation v-if="confirmation" v-model="typedName" :of="confirmation" />
        </RestartSettingsForm>
      </RestartSidePane>
    </template>
  </ViewPage>
</template>

<style scoped>
.sections > .banner {
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.abort {
  color: var(--danger);
}
</style>
