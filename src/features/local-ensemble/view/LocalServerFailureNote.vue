<script setup lang="ts">
/** A compact note in the server list that explains why a local server failed, with a button that opens its log. */
import { computed } from 'vue';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';

const {
  ensembleId,
  failure,
  serverId = undefined,
} = defineProps<{
  ensembleId: string;
  failure: Failure;
  /** The ID of the failed server. It defaults to the ID in the failure's parameters. */
  serverId?: number | undefined;
}>();
const { t } = useText();
const dialogs = useDialogsStore();
const failedServerId = computed(() => serverId ?? failure.reason?.params['id']);
/** The failure to display. If the log button is shown, the hint that says where to find the log is removed. */
const displayedFailure = computed<Failure>(() =>
  typeof failedServerId.value === 'number' && failure.hint === 'hint.localServer'
    ? { ...failure, hint: null }
    : failure,
);

function openLog(): void {
  if (typeof failedServerId.value === 'number')
    dialogs.open({ kind: 'serverFiles', ensembleId, serverId: failedServerId.value });
}
</script>

<template>
  <ErrorNote class="lab-failure" :failure="displayedFailure">
    <Button v-if="typeof failedServerId === 'number'" size="small" @click="openLog">{{
      t('localEnsemble.filesAction')
    }}</Button>
  </ErrorNote>
</template>

<style scoped>
.lab-failure {
  max-height: 240px;
  margin: 2px 0 6px;
  padding-block: 6px;
  overflow: auto;
  font-size: var(--text-sm);
}
</style>
