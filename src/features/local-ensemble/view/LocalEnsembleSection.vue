<script setup lang="ts">
/**
 * The start page section for local servers and ensembles. It creates them with one click, and lists each server with
 * its role.
 */
import { Play, Plus, SlidersHorizontal, Waypoints } from '@lucide/vue';
import { computed, onBeforeUnmount, onMounted, ref, shallowRef, watch } from 'vue';
import type { Lab, LabOptions } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { failureOf } from '../../../app/view/stores/backend.ts';
import { DEFAULT_OPTIONS, isSaidInList, useLocalEnsemblesStore } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Button from '../../../app/view/components/base/Button.vue';
import ConfirmDialog from '../../../app/view/components/base/ConfirmDialog.vue';
import Spinner from '../../../app/view/components/base/Spinner.vue';
import { useCopy } from '../../../app/view/components/base/use-copy.ts';
import EngineDialog from './EngineDialog.vue';
import EnsembleCard from './EnsembleCard.vue';
import NewEnsembleDialog from './NewEnsembleDialog.vue';
import RemoveEnsembleDialog from './RemoveEnsembleDialog.vue';

const { asksAtOnce = false } = defineProps<{
  /** Whether to open the options dialog immediately. */
  asksAtOnce?: boolean;
}>();
const emit = defineEmits<{ create: [servers: 1 | 3] }>();
const { t } = useText();
const copy = useCopy();
const store = useLocalEnsemblesStore();
const toasts = useToastsStore();
const workbench = useWorkbenchStore();
const stopping = ref<Lab | null>(null);
const removing = ref<Lab | null>(null);
const switching = ref<Lab | null>(null);
/** The initial server count for the options dialog, or null while the dialog is closed. */
const asking = ref<number | null>(asksAtOnce ? DEFAULT_OPTIONS.servers : null);
const refused = shallowRef<Failure | null>(null);
const knownFolder = computed(() => store.labs.find(({ zookeeper }) => zookeeper !== null)?.zookeeper ?? null);
/** Whether an ensemble is being created but does not appear in the list yet. */
const making = computed(() => store.creating !== null && store.labs.every(({ state }) => state !== 'starting'));

async function attempt(doing: string, work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (thrown) {
    toasts.fail(doing, thrown);
  }
}

/** Starts an ensemble. Failures that the list already shows are not repeated in a toast. */
async function start({ labId }: Lab): Promise<void> {
  await attempt(t('localEnsemble.startFailed'), () =>
    store.run(labId).catch((thrown: unknown) => {
      if (!isSaidInList(thrown)) throw thrown;
    }),
  );
}

async function stop(): Promise<void> {
  const lab = stopping.value;
  stopping.value = null;
  if (lab !== null) await attempt(t('localEnsemble.stopFailed'), () => store.stop(lab.labId));
}

/**
 * Creates and opens an ensemble. A failure is shown in the options dialog while that is still open, and otherwise in a
 * toast.
 */
async function create(options: LabOptions): Promise<void> {
  refused.value = null;
  try {
    const { profileId } = await store.create(options);
    asking.value = null;
    await workbench.openProfile(profileId);
  } catch (thrown) {
    if (asking.value !== null) refused.value = failureOf(thrown);
    else toasts.fail(t('localEnsemble.createFailed'), thrown);
  }
}

function ask(servers: number | null): void {
  asking.value = servers;
  refused.value = null;
}

watch(
  () => store.labs.length,
  (now, before) => {
    if (now > before) asking.value = null;
  },
);

defineExpose({ ask });
onMounted(store.look);
onBeforeUnmount(store.leave);
</script>

<template>
  <section :aria-label="t('localEnsemble.title')">
    <h2>{{ t('localEnsemble.title') }}</h2>
    <div v-if="store.labs.length === 0" class="buttons">
      <Button
        :icon="Waypoints"
        :busy="store.creating !== null && store.creating.servers > 1"
        :disabled="store.creating !== null"
        :title="t('localEnsemble.startEnsembleText')"
        @click="emit('create', 3)"
      >
        {{ t('localEnsemble.startEnsemble') }}
      </Button>
      <Button
        :icon="Play"
        :busy="store.creating?.servers === 1"
        :disabled="store.creating !== null"
        :title="t('localEnsemble.startServerText')"
        @click="emit('create', 1)"
      >
        {{ t('localEnsemble.startServer') }}
      </Button>
      <Button
        variant="ghost"
        :icon="SlidersHorizontal"
        :disabled="store.creating !== null"
        @click="ask(DEFAULT_OPTIONS.servers)"
        >{{ t('localEnsemble.withOptions') }}</Button
      >
    </div>
    <ul v-if="store.labs.length > 0 || making">
      <EnsembleCard
        v-for="lab in store.labs"
        :key="lab.labId"
        :lab="lab"
        @open="attempt(t('localEnsemble.openFailed'), () => workbench.openProfile(lab.profileId))"
        @start="start(lab)"
        @stop="stopping = lab"
        @cancel="attempt(t('localEnsemble.stopFailed'), () => store.stop(lab.labId))"
        @remove="removing = lab"
        @engine="switching = lab"
        @stays="(stays) => attempt(t('localEnsemble.staysFailed'), () => store.setStays(lab.labId, stays))"
        @copy="copy"
      />
      <li v-if="making" class="making" role="status">
        <Spinner :size="10" />
        <span>{{ t('localEnsemble.making') }}</span>
      </li>
    </ul>
    <p v-else class="note">{{ t('localEnsemble.empty') }}</p>
    <!-- This is a secondary button, because the user usually wants to start an existing ensemble from its own card. -->
    <Button
      v-if="store.labs.length > 0"
      class="another"
      size="small"
      :icon="Plus"
      :disabled="store.creating !== null"
      @click="ask(DEFAULT_OPTIONS.servers)"
      >{{ t('localEnsemble.another') }}</Button
    >
    <p class="note aside">{{ t('localEnsemble.stopWithApp') }}</p>
    <ConfirmDialog
      :open="stopping !== null"
      :title="t('localEnsemble.stopTitle', { name: stopping?.name ?? '' })"
      :text="t('localEnsemble.stopText')"
      :confirm="t('localEnsemble.stopConfirm')"
      @update:open="stopping = null"
      @confirm="stop"
    />
    <NewEnsembleDialog
      v-if="asking !== null"
      :asked="asking"
      :busy="store.creating !== null"
      :failure="refused"
      :known-folder="knownFolder"
      @create="create"
      @close="ask(null)"
    />
    <EngineDialog v-if="switching" :lab="switching" @close="switching = null" />
    <RemoveEnsembleDialog v-if="removing" :lab="removing" @close="removing = null" />
  </section>
</template>

<style scoped>
h2 {
  height: 28px;
  border-bottom: 1px solid var(--line);
  color: var(--text-muted);
  font-size: var(--text-sm);
  font-weight: normal;
  line-height: 28px;
}

.note {
  padding: var(--s-1) 0;
  color: var(--text-muted);
}

.aside {
  padding: var(--s-2) 0;
  color: var(--text-faint);
  font-size: var(--text-sm);
}

.buttons {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
  padding: var(--s-3) 0 var(--s-2);
}

.another {
  margin-top: var(--s-3);
}

.making {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: 36px;
  border-bottom: 1px solid var(--line);
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
