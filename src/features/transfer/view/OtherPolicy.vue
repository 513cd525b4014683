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
import { kindOfJob } from '../../../app/view/components/jobs/job-words.ts';

const { job } = defineProps<{ job: TransferJob }>();
const { t } = useText();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();

/**
 * The job to repeat. It is null if this kind of job has no conflict policy, or if one of its connections has been
 * closed.
 */
const work = computed(() => {
  const { work: asked } = job;
  if (asked.kind !== 'write' && asked.kind !== 'move') return null;
  const ids = [asked.connectionId, ...(asked.from.kind === 'live' ? [asked.from.connectionId] : [])];
  return ids.every((id) => connections.byId.has(id)) ? asked : null;
});

function again(policy: 'skip' | 'overwrite'): void {
  const kind = kindOfJob(job);
  if (work.value === null || (kind !== 'import' && kind !== 'copy' && kind !== 'move')) return;
  const { connectionId, path, from } = work.value;
  dialogs.open({
    kind: 'transfer',
    what: kind,
    connectionId,
    path: from.kind === 'live' ? from.path : path,
    ready: { ...work.value, policy },
  });
}
</script>

<template>
  <template v-if="work !== null">
    <!--
      A move cannot skip conflicts. It deletes only what it has copied, so skipped znodes would make it fail again.
    -->
    <Button v-if="work.kind === 'write'" size="small" @click="again('skip')">{{ t('jobs.job.leaveOthers') }}</Button>
    <Button size="small" @click="again('overwrite')">{{ t('jobs.job.overwriteOthers') }}</Button>
  </template>
</template>
