<script setup lang="ts">
/** The steps of a rolling restart. The current step is expanded, and the user can expand any step that has begun. */
import { Crown } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import Badge from '#app/shared/view/components/base/Badge.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isRunActive, type RestartRun, type RestartStep } from '../contract/restart-run.ts';
import type { MaintenanceCheck } from '../contract/stop-verdict.ts';
import CheckIcon from './CheckIcon.vue';
import RestartStepDetails from './RestartStepDetails.vue';

const COLUMNS = ['step', 'server', 'role', 'preChecks', 'restart', 'postChecks', 'duration'] as const;

type IconState = MaintenanceCheck['state'] | 'running';
interface Cell {
  readonly icon: IconState | null;
  readonly text: string;
}

const { steps, run, nowMs } = defineProps<{ steps: readonly RestartStep[]; run: RestartRun | null; nowMs: number }>();
const { t } = useText();
const { span } = useFormat();
const current = computed(() => (run === null ? undefined : steps.find(({ phase }) => phase !== 'done')));
const expandedId = ref<string | undefined>();
const isRunning = (step: RestartStep): boolean => run !== null && isRunActive(run) && step === current.value;
const isExpanded = (step: RestartStep): boolean => step.serverId === expandedId.value && step.preChecks.length > 0;

function getStepIcon(step: RestartStep): IconState {
  if (step.phase === 'done') return 'passed';
  if (isRunning(step)) return 'running';
  return step === current.value && run?.state === 'failed' ? 'failed' : 'pending';
}

function describeChecks(step: RestartStep, checks: readonly MaintenanceCheck[]): Cell {
  if (checks.length === 0) return { icon: null, text: t('maintenance.check.pending') };
  const open = checks.filter(({ state }) => state !== 'passed' && state !== 'waived');
  const state = open.find((check) => check.state === 'failed')?.state ?? open[0]?.state ?? 'passed';
  return {
    icon: state === 'pending' && isRunning(step) ? 'running' : state,
    text: t('maintenance.plan.passedCount', { passed: checks.length - open.length, total: checks.length }),
  };
}

function describeRestart(step: RestartStep): Cell {
  const { attempt, role, phase } = step;
  if (attempt?.exitCode != null)
    return {
      icon: attempt.exitCode === 0 ? 'passed' : 'failed',
      text: t('maintenance.plan.exitCode', { code: attempt.exitCode }),
    };
  if (step.postChecks[0]?.state === 'passed') return { icon: 'passed', text: t('maintenance.plan.restarted') };
  if (attempt?.hasFailed) return { icon: 'failed', text: t('maintenance.check.failed') };
  if (attempt !== null && isRunning(step)) {
    const waitsForUser = run?.settings.method === 'manual' && phase === 'restarting';
    return { icon: 'running', text: t(waitsForUser ? 'maintenance.plan.waitingForUser' : 'maintenance.plan.running') };
  }
  return attempt === null && role === 'leader' && run?.settings.confirmLeader
    ? { icon: 'waived', text: t('maintenance.plan.needsConfirmation') }
    : { icon: null, text: t('maintenance.check.pending') };
}

const listCells = (step: RestartStep): Cell[] => [
  describeChecks(step, step.preChecks),
  describeRestart(step),
  describeChecks(step, step.postChecks),
];

function formatDuration(step: RestartStep): string {
  const endMs = step.endedAtMs ?? (isRunning(step) ? nowMs : null);
  return step.startedAtMs === null || endMs === null ? '' : span(endMs - step.startedAtMs);
}

watch(
  () => current.value?.serverId,
  (serverId) => (expandedId.value = serverId),
  { immediate: true },
);
</script>

<template>
  <div class="frame" tabindex="0" role="group" :aria-label="t('maintenance.plan.order')">
    <table class="plain-table" :aria-label="t('maintenance.plan.title')">
      <thead class="table-head">
        <tr>
          <th v-for="column in COLUMNS" :key="column" scope="col" :class="column">
            {{ t(`maintenance.plan.${column}`) }}
          </th>
        </tr>
      </thead>
      <tbody v-for="(step, index) in steps" :key="step.serverId">
        <tr :class="{ current: step === current }">
          <td>
            <span class="cell"><CheckIcon :state="getStepIcon(step)" labelled />{{ index + 1 }}</span>
          </td>
          <th scope="row" class="name">
            <button
              v-if="step.preChecks.length > 0"
              type="button"
              :aria-expanded="isExpanded(step)"
              @click="expandedId = isExpanded(step) ? undefined : step.serverId"
            >
              {{ step.name }}
            </button>
            <template v-else>{{ step.name }}</template>
          </th>
          <td>
            <Badge v-if="step.role === 'offline' || step.role === 'behind'" variant="warning">{{
              t(`maintenance.plan.${step.port === null ? 'notFound' : step.role}`)
            }}</Badge>
            <Badge v-else-if="step.role === 'leader'" variant="accent" :icon="Crown">{{
              t('cluster.role.leader')
            }}</Badge>
            <template v-else>{{ t(`cluster.role.${step.role}`) }}</template>
          </td>
          <td v-for="({ icon, text }, column) in listCells(step)" :key="column">
            <span class="cell" :class="{ muted: icon === null }"
              ><CheckIcon v-if="icon" :state="icon" />{{ text }}</span
            >
          </td>
          <td class="duration">{{ formatDuration(step) }}</td>
        </tr>
        <tr v-if="isExpanded(step)">
          <td :colspan="COLUMNS.length">
            <RestartStepDetails :step="step" :is-running="isRunning(step)" :now-ms="nowMs" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.frame {
  overflow-x: auto;
  outline-offset: -2px;
  container-type: inline-size;
}

table {
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}

th,
td {
  height: 36px;
}

@container (width < 760px) {
  th,
  td {
    padding-inline: 6px;
  }

  tr > :first-child {
    padding-inline-start: var(--s-3);
  }

  tr > :last-child {
    padding-inline-end: var(--s-3);
  }
}

thead th {
  height: var(--control);
}

.current {
  background: var(--bg-selected);
}

.step {
  width: 1%;
}

.name,
.name button {
  font-weight: var(--weight-strong);
  line-height: var(--control-small);
}

.name button:hover {
  text-decoration: underline;
}

.cell {
  display: flex;
  align-items: center;
  gap: 6px;
}

.duration {
  text-align: end;
}
</style>
