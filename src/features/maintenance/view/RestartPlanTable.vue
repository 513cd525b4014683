<script setup lang="ts">
/** The steps of a rolling restart. The current step is expanded, and the user can expand any step that has begun. */
import { Crown } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import Badge from '#app/shared/view/components/base/Badge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isRunActive, type RestartRun, type RestartStep } from '../contract/restart-run.ts';
import type { MaintenanceCheck } from '../contract/stop-verdict.ts';
import CheckIcon from './CheckIcon.vue';
import RestartStepDetails from './RestartStepDetails.vue';

const PHASES = ['preChecks', 'restart', 'postChecks'] as const;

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

const describePhase = (step: RestartStep, phase: (typeof PHASES)[number]): Cell =>
  phase === 'restart' ? describeRestart(step) : describeChecks(step, step[phase]);

function formatDuration(step: RestartStep): string {
  const endMs = step.endedAtMs ?? (isRunning(step) ? nowMs : null);
  return step.startedAtMs === null || endMs === null ? '' : span(endMs - step.startedAtMs);
}

const columns = computed((): TableColumn<RestartStep>[] => [
  ...(['step', 'server', 'role', ...PHASES] as const).map((key) => ({
    key,
    label: t(`maintenance.plan.${key}`),
    kind: 'whole' as const,
  })),
  { key: 'duration', label: t('maintenance.plan.duration'), numeric: true, spare: true, text: formatDuration },
]);

watch(
  () => current.value?.serverId,
  (serverId) => (expandedId.value = serverId),
  { immediate: true },
);
</script>

<template>
  <DataTable
    table-id="restartPlan"
    class="plan numeric text-sm"
    boxed
    inert-rows
    :label="t('maintenance.plan.title')"
    :columns="columns"
    :rows="steps"
    :key-of="({ serverId }) => serverId"
    :variant-of="(step) => (step === current ? 'current' : null)"
    :has-note="isExpanded"
  >
    <template #step="{ row }">
      <span class="cell"><CheckIcon :state="getStepIcon(row)" labelled />{{ steps.indexOf(row) + 1 }}</span>
    </template>
    <template #server="{ row }">
      <button
        v-if="row.preChecks.length > 0"
        type="button"
        class="name"
        :aria-expanded="isExpanded(row)"
        @click="expandedId = isExpanded(row) ? undefined : row.serverId"
      >
        {{ row.name }}
      </button>
      <span v-else class="name">{{ row.name }}</span>
    </template>
    <template #role="{ row }">
      <Badge v-if="row.role === 'offline' || row.role === 'behind'" variant="warning">{{
        t(`maintenance.plan.${row.port === null ? 'notFound' : row.role}`)
      }}</Badge>
      <Badge v-else-if="row.role === 'leader'" variant="accent" :icon="Crown">{{ t('cluster.role.leader') }}</Badge>
      <template v-else>{{ t(`cluster.role.${row.role}`) }}</template>
    </template>
    <template v-for="phase in PHASES" :key="phase" #[phase]="{ row }">
      <span
        v-for="{ icon, text } in [describePhase(row, phase)]"
        :key="text"
        class="cell"
        :class="{ muted: icon === null }"
        ><CheckIcon v-if="icon" :state="icon" />{{ text }}</span
      >
    </template>
    <template #note="{ row }"><RestartStepDetails :step="row" :is-running="isRunning(row)" :now-ms="nowMs" /></template>
  </DataTable>
</template>

<style scoped>
.plan {
  --table-row-height: 36px;
}

.name {
  font-weight: var(--weight-strong);
  line-height: var(--control-small);
}

button.name:hover {
  text-decoration: underline;
}

.cell {
  display: flex;
  align-items: center;
  gap: 6px;
}
</style>
