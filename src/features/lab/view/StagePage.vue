<script setup lang="ts">
/**
 * The page of a lab session, with the servers, the timeline and the walkthroughs. The session is polled only while this
 * page is visible.
 */
import { Microscope } from '@lucide/vue';
import { computed, onActivated, onDeactivated, onUnmounted, ref } from 'vue';
import type { Lab } from '../../local-ensemble/contract.ts';
import { isCutOff, leaderOf, mendingScript, obstacleOf, reachesQuorum } from '../core/standing.ts';
import { WALKTHROUGHS } from '../core/walkthroughs/walkthroughs.ts';
import { windowShown } from '../../../app/view/base/window-shown.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useStageStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import Menu from '../../../app/view/components/base/Menu.vue';
import type { MenuItem } from '../../../app/view/components/base/menu-item.ts';
import { pickFile } from '../../../app/view/components/node/files.ts';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import LanesSection from './LanesSection.vue';
import SavedLanes from './SavedLanes.vue';
import ScriptDialog from './ScriptDialog.vue';
import StageBoard from './StageBoard.vue';
import UnopenedNote from './UnopenedNote.vue';
import WalkthroughPane from './WalkthroughPane.vue';

const READ_MS = 400;
const { lab } = defineProps<{ lab: Lab; session: string }>();
const { t } = useText();
const stage = useStageStore().of(lab.labId);
const { shown } = stage;
const scripting = ref(false);
let active = true;
let reading = false;

async function read(): Promise<void> {
  if (!active || reading || !windowShown.value) return;
  reading = true;
  await stage.read();
  reading = false;
}
void read();
const timer = setInterval(() => void read(), READ_MS);
onActivated(() => (active = true));
onDeactivated(() => (active = false));
onUnmounted(() => clearInterval(timer));

const openSaved = (): Promise<void> => pickFile().then(stage.openSaved);

async function close(): Promise<void> {
  // Leave the walkthrough first, because deleting its znodes requires running servers.
  if (shown.walk !== null) await stage.leaveWalkthrough();
  await stage.close();
}

const servers = computed(() => shown.state?.servers ?? []);
const voters = computed(() => servers.value.filter(({ observer }) => !observer).length);
const leader = computed(() => leaderOf(servers.value)?.id ?? null);
const obstacle = computed(() => (shown.state === null ? null : obstacleOf(shown.state)));
const waiting = computed(() =>
  shown.state?.clients
    .filter(({ waits }) => waits)
    .map(({ name }) => name)
    .join(t('common.list')),
);
const deserted = computed(
  () => shown.state !== null && leader.value !== null && !reachesQuorum(shown.state, leader.value),
);
const mending = computed(() => (shown.state === null ? '' : mendingScript(shown.state)));
/**
 * Manual controls are disabled during a walkthrough, because each step depends on the state that the previous step
 * left.
 */
const guided = computed(
  () =>
    shown.walk !== null &&
    shown.walk.phase !== 'broken' &&
    shown.walk.guesses.length !== WALKTHROUGHS[shown.walk.index]?.steps.length,
);
const intro = computed(() =>
  lab.servers.length > 1
    ? [t('lab.intro'), ...(lab.clients === true ? [t('lab.samplesRest')] : [])].join(' ')
    : t('lab.alone'),
);
const title = computed(() => {
  const { state } = shown;
  const id = leader.value;
  if (state === null || id === null) return t('lab.nobody');
  if (!reachesQuorum(state, id)) return t('lab.leadsNobody', { id });
  const apart = state.servers.filter((server) => isCutOff(state, server.id)).map((server) => server.id);
  if (apart.length > 0) return t('lab.leadsWithout', { id, apart: apart.join(t('common.list')) });
  const n = servers.value.filter(({ role }) => role !== 'looking').length;
  return t('lab.leads', { id, n, all: servers.value.length });
});
const progress = computed(() => {
  const { played, state } = shown;
  if (played !== null && played !== 'running') return t(`lab.played.${played}`);
  if (!state?.doing) return guided.value ? t('lab.guided') : '';
  return played === 'running' && state.step ? t('lab.stepOf', { ...state.step, line: state.doing }) : state.doing;
});
/** The status always fits on one line, so that the controls below it do not move under the pointer. */
const notes = computed(() => {
  const trouble = obstacle.value ? t(`lab.${obstacle.value}`) : deserted.value && !guided.value && t('lab.electSoon');
  const news = [
    progress.value,
    trouble,
    waiting.value && !guided.value && t('lab.waiting', { names: waiting.value }),
  ].filter(Boolean);
  return [
    ...news,
    ...(news.length < 2 ? [t('lab.quorum', { n: Math.floor(voters.value / 2) + 1, all: voters.value })] : []),
  ].join(' · ');
});
const items = computed<MenuItem[]>(() => {
  const ids = servers.value.map(({ id }) => id);
  const line = (id: string, label: string): MenuItem => ({
    id,
    label,
    disabled: guided.value,
    run: () => void stage.byHand(id),
  });
  const parts = ids.slice(1).map((_id, at) => ({ a: ids.slice(0, at + 1).join(), b: ids.slice(at + 1).join() }));
  return [
    ...parts.map((sides) => line(`partition ${sides.a} ${sides.b}`, t('lab.part', sides))),
    line('add server', t('lab.addServer')),
    line('add observer', t('lab.addObserver')),
    { kind: 'separator', id: 'end' },
    {
      id: 'reset',
      label: t('lab.reset'),
      disabled: guided.value || mending.value === '',
      run: () => void stage.byHand(mending.value),
    },
  ];
});
</script>

<template>
  <SavedLanes v-if="shown.saved" :saved="shown.saved" @close="shown.saved = null" />
  <EmptyState v-else-if="shown.state === null" :icon="Microscope" :title="t('lab.title')" :text="intro">
    <Button v-if="lab.servers.length > 1" variant="primary" :busy="shown.busy > 0" @click="stage.open()">{{
      t('lab.open')
    }}</Button>
    <Button @click="openSaved">{{ t('lab.openSaved') }}</Button>
    <ErrorNote v-if="shown.failure" :failure="shown.failure" />
    <UnopenedNote v-if="shown.unopened" :failure="shown.unopened" />
  </EmptyState>
  <ViewPage v-else class="stage" :label="t('lab.view.lab.name')" :title="title">
    <template #tools>
      <Menu :items="items" align="end"
        ><Button size="small" variant="ghost">{{ t('lab.ensemble') }}</Button></Menu
      >
      <Button size="small" variant="ghost" :disabled="guided" @click="scripting = true">{{ t('lab.script') }}</Button>
      <Button size="small" variant="ghost" @click="close">{{ t('lab.close') }}</Button>
    </template>
    <template #about>
      <span class="notes">
        <span class="truncate" :title="notes">{{ notes }}</span>
        <Button v-if="shown.state.doing" size="small" @click="stage.cancel()">{{ t('common.cancel') }}</Button>
        <Button v-if="shown.state.lines.length > 0 && !guided" size="small" @click="stage.byHand('heal')">{{
          t('lab.mend')
        }}</Button>
      </span>
    </template>
    <ErrorNote v-if="shown.failure && !scripting" :failure="shown.failure" />
    <StageBoard
      :state="shown.state"
      :events="shown.events"
      :session="session"
      :disabled="guided"
      @line="stage.byHand"
      @write="stage.write"
    />
    <LanesSection
      :events="shown.events"
      :names="shown.state.sessions"
      :live="{ servers, session, sceneAfter: shown.sceneAfter, tried: shown.tried }"
      :outside="lab.engine === 'apache'"
    >
      <Button size="small" variant="ghost" @click="openSaved">{{ t('lab.openSaved') }}</Button>
      <template #note><UnopenedNote v-if="shown.unopened" :failure="shown.unopened" /></template>
    </LanesSection>
    <ScriptDialog v-model:open="scripting" :lab-id="lab.labId" />
    <template #detail
      ><WalkthroughPane :lab-id="lab.labId" :voters="voters"><slot /></WalkthroughPane
    ></template>
  </ViewPage>
</template>

<style scoped>
.stage :deep(.page > header) {
  column-gap: var(--s-1);
  margin-bottom: var(--s-2);
}

.stage :deep(.page > header > h2) {
  display: block;
  flex: 1 1 200px;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.stage :deep(.page > header > .tools) {
  flex: 0 1 auto;
  gap: 0;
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
