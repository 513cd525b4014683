<script setup lang="ts">
/** Says whether an archive is being written, and by which process. */
import { CircleAlert, CircleCheck, CircleHelp, CirclePause, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ArchiveOverview, BackupTask } from '../contract.ts';

const ICONS = {
  unknown: CircleHelp,
  failing: CircleAlert,
  failed: CircleAlert,
  following: CircleCheck,
  once: CircleCheck,
  external: CircleCheck,
  sourceDown: TriangleAlert,
  stopped: CirclePause,
  followingStopped: TriangleAlert,
} as const;

const { overview, ownRun, isUnreadable } = defineProps<{
  overview: ArchiveOverview | null;
  /** The backup that this app is running. */
  ownRun: BackupTask['kind'] | undefined;
  isUnreadable: boolean;
}>();
const { t } = useText();

const state = computed(() => {
  if (isUnreadable) return 'unknown';
  const isRunning = ownRun !== undefined || overview?.isBeingWritten === true;
  if (overview?.lastError != null) return isRunning ? 'failing' : 'failed';
  if (overview?.sourceState === 'down' && (isRunning || overview.isContinuous !== true)) return 'sourceDown';
  if (ownRun !== undefined) return ownRun === 'follow' ? 'following' : 'once';
  if (isRunning) return 'external';
  return overview?.isContinuous === true ? 'followingStopped' : 'stopped';
});
</script>

<template>
  <strong class="view-summary" role="status">
    <component :is="ICONS[state]" :class="state" :size="15" aria-hidden="true" />{{ t(`backup.state.${state}`) }}
  </strong>
</template>

<style scoped>
strong {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

svg {
  color: var(--success);
}

.failing,
.failed {
  color: var(--danger);
}

.sourceDown,
.followingStopped {
  color: var(--warning);
}

.unknown,
.stopped {
  color: var(--text-muted);
}
</style>
