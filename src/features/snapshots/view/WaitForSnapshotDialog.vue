<script setup lang="ts">
/**
 * Shows the snapshots for which a write waits, and lets the write go when they are complete. If one of them fails, the
 * user decides, because it then cannot restore the old state.
 */
import { computed, ref } from 'vue';
import JobProgress from '#app/jobs/view/JobProgress.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { WriteScope } from '#app/shared/view/stores/write-guards.ts';
import { findRunningSnapshots } from './running-snapshots.ts';

const { connectionId, scope, completion, accept } = defineProps<{
  connectionId: string;
  scope: WriteScope;
  /** Resolves with whether the snapshots are complete. */
  completion: Promise<boolean>;
  accept: () => void;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const hasFailed = ref<boolean>(false);
const running = computed(() => findRunningSnapshots(connectionId, scope));
void completion.then((isComplete) => {
  if (!isComplete) return void (hasFailed.value = true);
  accept();
  emit('close');
});
</script>

<template>
  <FormDialog
    is-quiet
    :title="t(hasFailed ? 'snapshots.wait.failedTitle' : 'snapshots.wait.title')"
    :submit="t(hasFailed ? 'snapshots.wait.writeAnyway' : 'snapshots.wait.writeNow')"
    :action="accept"
    @close="emit('close')"
  >
    <NoticeBar v-if="hasFailed" severity="warning" :text="t('snapshots.wait.failed')" />
    <p v-else>{{ t('snapshots.wait.text') }}</p>
    <div v-for="({ path, job }, index) in running" :key="index" class="stack gap-1">
      <NodeName :path="path" full />
      <JobProgress v-if="job" :job="job" />
    </div>
  </FormDialog>
</template>
