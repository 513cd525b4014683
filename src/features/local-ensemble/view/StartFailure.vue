<script setup lang="ts">
/** Why a local server failed, small enough for the list of servers; its log is one click away. */
import { computed } from 'vue';
import type { Failure } from '../../../app/contract/shapes.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useDialogsStore } from '../../../app/view/stores/dialogs.ts';
import Button from '../../../app/view/components/base/Button.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';

const {
  labId,
  failure,
  serverId = undefined,
} = defineProps<{
  labId: string;
  failure: Failure;
  /** Whose failure it is; else it may say that itself. */
  serverId?: number | undefined;
}>();
const { t } = useText();
const dialogs = useDialogsStore();
const whose = computed(() => serverId ?? failure.reason?.params['id']);
/** Its hint is where to find the log. */
const shown = computed<Failure>(() =>
  typeof whose.value === 'number' && failure.hint === 'hint.localServer' ? { ...failure, hint: null } : failure,
);

function openLog(): void {
  if (typeof whose.value === 'number') dialogs.open({ kind: 'serverFiles', labId, serverId: whose.value });
}
</script>

<template>
  <ErrorNote class="lab-failure" :failure="shown">
    <Button v-if="typeof whose === 'number'" size="small" @click="openLog">{{ t('localEnsemble.filesAction') }}</Button>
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
