<script setup lang="ts">
/**
 * For a job that aborted on conflicting znodes, offers to run it again with another conflict policy. The new job is
 * previewed first.
 */
import { computed } from 'vue';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useDialogsStore } from '../../../app/view/stores/dialogs.ts';
import type { TransferJob } from '../../../app/view/stores/jobs.ts';
import Button from '../../../app/view/components/base/Button.vue';
import { getJobKind } from '../../../app/view/components/jobs/job-display.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t } = useText();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();

/**
 * The job to repeat. It is null if this kind of job has no conflict policy, or if one of its connections has been
 * closed.
 */
const retryableSpec = computed(() => {
  const { work: spec } = job;
  if (spec.kind !== 'write' && spec.kind !== 'move') return null;
  const ids = [spec.connectionId, ...(spec.from.kind === 'live' ? [spec.from.connectionId] : [])];
  return ids.every((id) => connections.byId.has(id)) ? spec : null;
});

function retryWithPolicy(policy: 'skip' | 'overwrite'): void {
  const kind = getJobKind(job);
  if (retryableSpec.value === null || (kind !== 'import' && kind !== 'copy' && kind !== 'move')) return;
  const { connectionId, path, from } = retryableSpec.value;
  dialogs.open({
    kind: 'transfer',
    what: kind,
    connectionId,
    path: from.kind === 'live' ? from.path : path,
    ready: { ...retryableSpec.value, policy },
  });
}
</script>

<template>
  <template v-if="retryableSpec !== null">
    <!--
      Do not offer to skip conflicts in a move. A move deletes only the znodes that it has copied, so skipped znodes
      would make the move fail again.
    -->
    <Button v-if="retryableSpec.kind === 'write'" size="small" @click="retryWithPolicy('skip')">{{
      t('jobs.job.leaveOthers')
    }}</Button>
    <Button size="small" @click="retryWithPolicy('overwrite')">{{ t('jobs.job.overwriteOthers') }}</Button>
  </template>
</template>
