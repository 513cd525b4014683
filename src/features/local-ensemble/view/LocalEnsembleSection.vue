<script setup lang="ts">
/**
 * The start page section for local servers and ensembles. It creates them with one click, and lists each server with
 * its role.
 */
import { Play, Plus, SlidersHorizontal, Waypoints } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { LocalEnsembleStatus } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isErrorShownInServerList, useLocalEnsemblesStore } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { askForEnsembleOptions, createAndOpenEnsemble } from './create-commands.ts';
import ServerEngineDialog from './ServerEngineDialog.vue';
import LocalEnsembleCard from './LocalEnsembleCard.vue';
import RemoveLocalEnsembleDialog from './RemoveLocalEnsembleDialog.vue';
import StandardPortsButton from './StandardPortsButton.vue';

const { t } = useText();
const copy = useCopyToClipboard();
const store = useLocalEnsemblesStore();
const toasts = useToastsStore();
const workbench = useWorkbenchStore();
const ensembleToStop = ref<LocalEnsembleStatus | null>(null);
const ensembleToRemove = ref<LocalEnsembleStatus | null>(null);
const ensembleToSwitch = ref<LocalEnsembleStatus | null>(null);
/** Whether an ensemble is being created but does not appear in the list yet. */
const isCreating = computed(
  () => store.creating !== null && store.ensembles.every(({ state }) => state !== 'starting'),
);

async function runOrShowError(failureTitle: string, work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (thrown) {
    toasts.showError(failureTitle, thrown);
  }
}

/** Starts an ensemble. Failures that the list already shows are not repeated in a toast. */
async function start({ ensembleId }: LocalEnsembleStatus): Promise<void> {
  await runOrShowError(t('localEnsemble.startFailed'), () =>
    store.startEnsemble(ensembleId).catch((thrown: unknown) => {
      if (!isErrorShownInServerList(thrown)) throw thrown;
    }),
  );
}

async function stop(): Promise<void> {
  const ensemble = ensembleToStop.value;
  ensembleToStop.value = null;
  if (ensemble !== null) await runOrShowError(t('localEnsemble.stopFailed'), () => store.stop(ensemble.ensembleId));
}

runWhileOnScreen(store.subscribe, store.unsubscribe);
</script>

<template>
  <section :aria-label="t('localEnsemble.title')">
    <h2>{{ t('localEnsemble.title') }}</h2>
    <div v-if="store.ensembles.length === 0" class="buttons stack">
      <Button
        :icon="Waypoints"
        :busy="store.creating !== null && store.creating.servers > 1"
        :disabled="store.creating !== null"
        :title="t('localEnsemble.startEnsembleText')"
        @click="createAndOpenEnsemble(3)"
      >
        {{ t('localEnsemble.startEnsemble') }}
      </Button>
      <StandardPortsButton size="medium" />
      <Button
        :icon="Play"
        :busy="store.creating?.servers === 1"
        :disabled="store.creating !== null"
        :title="t('localEnsemble.startServerText')"
        @click="createAndOpenEnsemble(1)"
      >
        {{ t('localEnsemble.startServer') }}
      </Button>
      <Button
        variant="ghost"
        :icon="SlidersHorizontal"
        :disabled="store.creating !== null"
        @click="askForEnsembleOptions()"
        >{{ t('localEnsemble.withOptions') }}</Button
      >
    </div>
    <ul v-if="store.ensembles.length > 0 || isCreating">
      <LocalEnsembleCard
        v-for="ensemble in store.ensembles"
        :key="ensemble.ensembleId"
        :ensemble="ensemble"
        @open="runOrShowError(t('localEnsemble.openFailed'), () => workbench.openProfile(ensemble.profileId, true))"
        @start="start(ensemble)"
        @stop="ensembleToStop = ensemble"
        @cancel="runOrShowError(t('localEnsemble.stopFailed'), () => store.stop(ensemble.ensembleId))"
        @remove="ensembleToRemove = ensemble"
        @engine="ensembleToSwitch = ensemble"
        @stays="
          (stays) =>
            runOrShowError(t('localEnsemble.staysFailed'), () => store.setKeepRunning(ensemble.ensembleId, stays))
        "
        @copy="copy"
      />
      <li v-if="isCreating" class="making hstack text-note" role="status">
        <Spinner :size="10" />
        <span>{{ t('localEnsemble.making') }}</span>
      </li>
    </ul>
    <p v-else class="note">{{ t('localEnsemble.empty') }}</p>
    <!-- Creating another ensemble is a secondary action, because the user usually wants to start an existing one. -->
    <div v-if="store.ensembles.length > 0" class="another hstack wrap">
      <Button size="small" :icon="Plus" :disabled="store.creating !== null" @click="askForEnsembleOptions()">{{
        t('localEnsemble.another')
      }}</Button>
      <StandardPortsButton size="small" />
    </div>
    <p class="note aside">{{ t('localEnsemble.stopWithApp') }}</p>
    <ConfirmDialog
      :open="ensembleToStop !== null"
      :title="t('localEnsemble.stopTitle', { name: ensembleToStop?.name ?? '' })"
      :text="t('localEnsemble.stopText')"
      :confirm="t('localEnsemble.stopConfirm')"
      @update:open="ensembleToStop = null"
      @confirm="stop"
    />
    <ServerEngineDialog v-if="ensembleToSwitch" :ensemble="ensembleToSwitch" @close="ensembleToSwitch = null" />
    <RemoveLocalEnsembleDialog v-if="ensembleToRemove" :ensemble="ensembleToRemove" @close="ensembleToRemove = null" />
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
  padding: var(--s-3) 0 var(--s-2);
}

.another {
  margin-top: var(--s-3);
}

.making {
  min-height: 36px;
  border-bottom: 1px solid var(--line);
}
</style>
