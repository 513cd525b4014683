<script setup lang="ts">
/** The running tasks and the current problems of an archive. */
import { computed } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import type { ArchiveOverview, BackupTask } from '../contract.ts';
import BackupNotice from './BackupNotice.vue';
import BackupProgress from './BackupProgress.vue';
import { useBackupStore } from './store.ts';

const { overview, tasks } = defineProps<{ overview: ArchiveOverview | null; tasks: readonly BackupTask[] }>();
const { t, count, translateBackend } = useText();
const format = useFormat();
const store = useBackupStore();
const toasts = useToastsStore();

const lastVerification = computed(() => overview?.verifications.at(-1));
/** The error that the archive records, unless a failed task already shows it. */
const lastError = computed(() => {
  const error = overview?.lastError ?? null;
  return error === null || tasks.some(({ failure }) => failure?.message === toEnglish(error)) ? null : error;
});

/** Cancels a running task, or dismisses a failed one. */
const stop = ({ archive, kind }: BackupTask): Promise<unknown> =>
  store
    .call('backup.stop', { archive, kind })
    .catch((thrown: unknown) => toasts.showError(t('backup.actionFailed'), thrown));
</script>

<template>
  <div class="notices">
    <slot />
    <template v-for="task in tasks" :key="task.kind">
      <BackupNotice v-if="task.failure" severity="error" :title="t(`backup.taskFailed.${task.kind}`)">
        {{ translateBackend(task.failure.messageKeyed ?? task.failure.message) }}
        <template #actions
          ><Button size="small" @click="stop(task)">{{ t('common.dismiss') }}</Button></template
        >
      </BackupNotice>
      <BackupProgress
        v-else-if="task.isRunning && (task.kind !== 'follow' || task.copiedBytes !== null)"
        :label="
          task.kind === 'verify'
            ? t('backup.working.verify')
            : t('backup.working.copy', { size: format.bytes(task.copiedBytes ?? 0) })
        "
        :progress="task.progress"
      >
        <Button size="small" @click="stop(task)">{{ t('common.cancel') }}</Button>
      </BackupProgress>
      <BackupNotice v-if="task.warning" severity="warning" :title="t('backup.warning')">
        {{ translateBackend(task.warning) }}
        <template v-if="!task.isRunning && !task.failure" #actions>
          <Button size="small" @click="stop(task)">{{ t('common.dismiss') }}</Button>
        </template>
      </BackupNotice>
    </template>
    <BackupNotice v-if="lastError" severity="error" :title="t('backup.lastError')">{{
      translateBackend(lastError)
    }}</BackupNotice>
    <BackupNotice
      v-if="lastVerification?.outcome === 'failed'"
      severity="error"
      :title="t('backup.verified.failed', { time: format.dateTime(lastVerification.atMs) })"
    >
      {{ translateBackend(lastVerification.problem ?? '') }}
    </BackupNotice>
    <BackupNotice v-if="overview?.hookError" severity="warning" :title="t('backup.warning')">{{
      translateBackend(overview.hookError)
    }}</BackupNotice>
    <BackupNotice
      v-if="overview?.damagedFiles"
      severity="error"
      :title="count('backup.damagedFiles', overview.damagedFiles)"
      >{{ t('backup.damagedAdvice') }}</BackupNotice
    >
    <BackupNotice v-if="overview?.unreadable" severity="warning">{{
      count('backup.unreadable', overview.unreadable)
    }}</BackupNotice>
    <BackupNotice v-if="overview?.maskedAcls" severity="warning">{{
      count('backup.maskedAcls', overview.maskedAcls)
    }}</BackupNotice>
    <BackupNotice
      v-if="overview?.sourceState === 'unknown' && overview.ranges.length > 0"
      severity="info"
      :title="t('backup.freshnessUnknown')"
      >{{ t('backup.freshnessHint') }}</BackupNotice
    >
    <BackupNotice
      v-if="overview?.subtree"
      severity="info"
      :title="t('backup.onlySubtree', { path: overview.subtree })"
      >{{ t('backup.onlySubtreeText') }}</BackupNotice
    >
    <BackupNotice
      v-else-if="overview && overview.contents !== 'logs'"
      severity="info"
      :title="t('backup.notPointInTime')"
      >{{ t(`backup.contents.${overview.contents}`) }}</BackupNotice
    >
  </div>
</template>

<style scoped>
.notices:has(> *) {
  display: grid;
  gap: var(--s-2);
  margin-bottom: var(--s-4);
}
</style>
