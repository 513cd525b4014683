<script setup lang="ts">
/**
 * The page of a lab session, with the servers, the timeline and the walkthroughs. The session is polled only while this
 * page is visible.
 */
import { Microscope } from '@lucide/vue';
import { useTimeoutPoll } from '@vueuse/core';
import { computed, ref } from 'vue';
import type { LocalEnsembleStatus } from '../../local-ensemble/contract.ts';
import {
  isServerIsolated,
  findCurrentLeader,
  buildLabRepairScript,
  findReasonQuorumCannotForm,
  canReachQuorum,
} from '../core/cluster-state.ts';
import { WALKTHROUGHS } from '../core/walkthroughs/walkthroughs.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLabStore } from './store.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '#app/shared/view/components/base/menu-item.ts';
import { pickLocalFile } from '#app/shared/view/base/local-files.ts';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import LabTimelineSection from './LabTimelineSection.vue';
import LabRecordingViewer from './LabRecordingViewer.vue';
import LabScriptDialog from './LabScriptDialog.vue';
import LabServerBoard from './LabServerBoard.vue';
import LabRecordingError from './LabRecordingError.vue';
import LabWalkthroughPane from './LabWalkthroughPane.vue';

const POLL_INTERVAL_MS = 400;
const { ensemble } = defineProps<{ ensemble: LocalEnsembleStatus; session: string }>();
const { t } = useText();
const labSession = useLabStore().of(ensemble.ensembleId);
const { viewState } = labSession;
const isScriptDialogOpen = ref(false);
const isOnScreen = useIsOnScreen();

async function poll(): Promise<void> {
  if (isOnScreen.value && isWindowVisible.value) await labSession.read();
}

useTimeoutPoll(poll, POLL_INTERVAL_MS, { immediateCallback: true });

/** Closes the dialog so that the servers are visible while the script runs. Reopens it if the script is invalid. */
async function runScript(): Promise<void> {
  isScriptDialogOpen.value = false;
  await labSession.play();
  if (viewState.failure?.code === 'BadLabScript') isScriptDialogOpen.value = true;
}

const openRecording = (): Promise<void> => pickLocalFile().then(labSession.openRecording);

async function close(): Promise<void> {
  // Leave the walkthrough before closing the lab session. Leaving deletes the walkthrough's znodes, which requires
  // running servers.
  if (viewState.walk !== null) await labSession.leaveWalkthrough();
  await labSession.close();
}

const servers = computed(() => viewState.state?.servers ?? []);
const voters = computed(() => servers.value.filter(({ observer }) => !observer).length);
const leader = computed(() => findCurrentLeader(servers.value)?.id ?? null);
const obstacle = computed(() => (viewState.state === null ? null : findReasonQuorumCannotForm(viewState.state)));
const waitingClients = computed(() =>
  viewState.state?.clients
    .filter(({ waits }) => waits)
    .map(({ name }) => name)
    .join(t('common.list')),
);
const leaderLacksQuorum = computed(
  () => viewState.state !== null && leader.value !== null && !canReachQuorum(viewState.state, leader.value),
);
const repairScript = computed(() => (viewState.state === null ? '' : buildLabRepairScript(viewState.state)));
/**
 * Manual controls are disabled during a walkthrough, because each step depends on the state that the previous step
 * left.
 */
const isWalkthroughActive = computed(
  () =>
    viewState.walk !== null &&
    viewState.walk.phase !== 'broken' &&
    viewState.walk.guesses.length !== WALKTHROUGHS[viewState.walk.index]?.steps.length,
);
const intro = computed(() =>
  ensemble.servers.length > 1
    ? joinText(t('lab.intro'), ensemble.clients === true ? t('lab.samplesRest') : '')
    : t('lab.alone'),
);
const title = computed(() => {
  const { state } = viewState;
  const id = leader.value;
  if (state === null || id === null) return t('lab.nobody');
  if (!canReachQuorum(state, id)) return t('lab.leaderWithoutQuorum', { id });
  const isolatedIds = state.servers.filter((server) => isServerIsolated(state, server.id)).map((server) => server.id);
  if (isolatedIds.length > 0) return t('lab.leadsWithout', { id, apart: isolatedIds.join(t('common.list')) });
  const n = servers.value.filter(({ role }) => role !== 'looking').length;
  return t('lab.leads', { id, n, all: servers.value.length });
});
const progress = computed(() => {
  const { played, state } = viewState;
  if (played !== null && played !== 'running') return t(`lab.played.${played}`);
  if (!state?.currentLine) return isWalkthroughActive.value ? t('lab.guided') : '';
  return played === 'running' && state.step
    ? t('lab.stepOf', { ...state.step, line: state.currentLine })
    : state.currentLine;
});
/** The status text. It must fit on one line, so that the controls below it do not move under the pointer. */
const statusLine = computed(() => {
  const problem = obstacle.value
    ? t(`lab.${obstacle.value}`)
    : leaderLacksQuorum.value && !isWalkthroughActive.value && t('lab.electSoon');
  const messages = [
    progress.value,
    problem,
    waitingClients.value && !isWalkthroughActive.value && t('lab.waiting', { names: waitingClients.value }),
  ].filter(Boolean);
  return [
    ...messages,
    ...(messages.length < 2 ? [t('lab.quorum', { n: Math.floor(voters.value / 2) + 1, all: voters.value })] : []),
  ].join(' · ');
});
const menuItems = computed<MenuItem[]>(() => {
  const ids = servers.value.map(({ id }) => id);
  const createScriptItem = (id: string, label: string): MenuItem => ({
    id,
    label,
    disabled: isWalkthroughActive.value,
    run: () => void labSession.runManualAction(id),
  });
  const partitions = ids.slice(1).map((_id, at) => ({ a: ids.slice(0, at + 1).join(), b: ids.slice(at + 1).join() }));
  return [
    ...partitions.map((sides) => createScriptItem(`partition ${sides.a} ${sides.b}`, t('lab.part', sides))),
    createScriptItem('add server', t('lab.addServer')),
    createScriptItem('add observer', t('lab.addObserver')),
    { kind: 'separator', id: 'end' },
    {
      id: 'reset',
      label: t('lab.reset'),
      disabled: isWalkthroughActive.value || repairScript.value === '',
      run: () => void labSession.runManualAction(repairScript.value),
    },
  ];
});
</script>

<template>
  <LabRecordingViewer v-if="viewState.saved" :saved="viewState.saved" @close="viewState.saved = null" />
  <ViewPage v-else-if="viewState.state === null" :label="t('lab.view.lab.name')" :title="t('lab.notRunning')">
    <template #tools><slot /></template>
    <EmptyState compact :icon="Microscope" :title="t('lab.title')" :text="intro">
      <Button
        v-if="ensemble.servers.length > 1"
        variant="primary"
        :busy="viewState.busy > 0"
        @click="labSession.open()"
        >{{ t('lab.open') }}</Button
      >
      <Button @click="openRecording">{{ t('lab.openSaved') }}</Button>
      <ErrorNote v-if="viewState.failure" :failure="viewState.failure" />
      <LabRecordingError v-if="viewState.unopened" :failure="viewState.unopened" />
    </EmptyState>
  </ViewPage>
  <ViewPage v-else class="stage" :label="t('lab.view.lab.name')" :title="title">
    <template #tools>
      <slot v-if="viewState.walk === null" />
      <DropdownMenu :items="menuItems" align="end"
        ><Button>{{ t('lab.ensemble') }}</Button></DropdownMenu
      >
      <Button :disabled="isWalkthroughActive" @click="isScriptDialogOpen = true">{{ t('lab.script') }}</Button>
      <Button @click="close">{{ t('lab.close') }}</Button>
    </template>
    <template #about>
      <span class="notes">
        <span class="truncate" :title="statusLine">{{ statusLine }}</span>
        <Button v-if="viewState.state.currentLine" size="small" @click="labSession.cancel()">{{
          t('common.cancel')
        }}</Button>
        <Button
          v-if="viewState.state.lines.length > 0 && !isWalkthroughActive"
          size="small"
          @click="labSession.runManualAction('heal')"
          >{{ t('lab.healAll') }}</Button
        >
      </span>
    </template>
    <ErrorNote v-if="viewState.failure && !isScriptDialogOpen" :failure="viewState.failure" />
    <LabServerBoard
      :state="viewState.state"
      :events="viewState.events"
      :session="session"
      :disabled="isWalkthroughActive"
      @line="labSession.runManualAction"
      @write="labSession.write"
    />
    <LabTimelineSection
      :events="viewState.events"
      :names="viewState.state.sessions"
      :live="{ servers, session, sceneAfter: viewState.sceneAfter, tried: viewState.tried }"
      :outside="ensemble.engine === 'apache'"
    >
      <Button size="small" variant="ghost" @click="openRecording">{{ t('lab.openSaved') }}</Button>
      <template #note><LabRecordingError v-if="viewState.unopened" :failure="viewState.unopened" /></template>
    </LabTimelineSection>
    <LabScriptDialog
      v-if="isScriptDialogOpen"
      :ensemble-id="ensemble.ensembleId"
      @run="runScript"
      @close="isScriptDialogOpen = false"
    />
    <template #detail><LabWalkthroughPane :ensemble-id="ensemble.ensembleId" :voters="voters" /></template>
  </ViewPage>
</template>

<style scoped>
.stage :deep(.page > header) {
  margin-bottom: var(--s-2);
}

/* The status stays on one line, so that the controls below it do not move under the pointer. */
.stage :deep(.status-line) {
  flex-wrap: nowrap;
}

.stage :deep(.view-summary) {
  overflow: hidden;
  white-space: nowrap;
}

.stage :deep(.status-line > .about) {
  flex: 1 0 30%;
}

.notes {
  display: flex;
  flex: 1 1 0;
  align-items: center;
  gap: var(--s-2);
  width: 0;
  height: var(--control-small);
}

.notes > span {
  margin-right: auto;
}
</style>
