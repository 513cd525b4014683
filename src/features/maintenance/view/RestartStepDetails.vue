<script setup lang="ts">
/** The checks and the command of one step of a rolling restart. */
import { Terminal } from '@lucide/vue';
import { ref } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { RestartStep } from '../contract/restart-run.ts';
import CheckList from './CheckList.vue';

defineProps<{ step: RestartStep; isRunning: boolean; nowMs: number }>();
const { t, translateBackend } = useText();
const { time, span } = useFormat();
const showsOutput = ref<boolean>(false);
</script>

<template>
  <div class="details">
    <div>
      <h4>
        {{ t('maintenance.plan.preChecks') }}<span v-if="step.startedAtMs !== null">{{ time(step.startedAtMs) }}</span>
      </h4>
      <CheckList :checks="step.preChecks" />
    </div>
    <div v-if="step.postChecks.length > 0">
      <h4>
        {{ t('maintenance.plan.postChecks') }}
        <span v-if="isRunning && step.attempt?.deadlineAtMs != null">{{
          t('maintenance.plan.timeoutIn', { time: span(step.attempt.deadlineAtMs - nowMs) })
        }}</span>
      </h4>
      <CheckList :checks="step.postChecks" :is-running="isRunning" />
    </div>
    <div v-if="step.attempt?.command" class="command">
      <p class="hstack">
        <Terminal :size="14" aria-hidden="true" />
        <code class="mono selectable">{{ translateBackend(step.attempt.command) }}</code>
        <span v-if="step.attempt.commandMs !== null">{{
          t('maintenance.plan.finishedIn', { time: span(step.attempt.commandMs) })
        }}</span>
        <button
          v-if="step.attempt.output !== ''"
          type="button"
          class="link"
          :aria-expanded="showsOutput"
          @click="showsOutput = !showsOutput"
        >
          {{ t(showsOutput ? 'maintenance.plan.hideOutput' : 'maintenance.plan.showOutput') }}
        </button>
      </p>
      <pre v-if="showsOutput" class="mono selectable">{{ translateBackend(step.attempt.output) }}</pre>
    </div>
  </div>
</template>

<style scoped>
/* Size containment keeps long texts from widening the table's columns. */
.details {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
  gap: var(--s-2) var(--s-8);
  max-width: calc(100cqi - var(--s-12));
  padding: var(--s-3) 0 var(--s-3) var(--s-6);
  white-space: normal;
  contain: inline-size;
}

h4 {
  display: flex;
  gap: var(--s-2);
  margin-bottom: var(--s-1);
  font-size: inherit;
  font-weight: var(--weight-strong);
}

h4 span,
.command span {
  color: var(--text-muted);
  font-weight: normal;
}

.command {
  grid-column: 1 / -1;
  padding: 6px var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  background: var(--bg-sunken);
}

.command p > * {
  flex: none;
}

.command code {
  flex: 1;
  overflow-wrap: anywhere;
}

pre {
  margin-top: var(--s-2);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
