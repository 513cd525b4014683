<script setup lang="ts">
/** Asks in one line before a small move or a dragged copy. Neither overwrites anything, so Enter confirms. */
import { computed } from 'vue';
import { getParentPath, getZnodeName } from '#core/model/znode-path.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import type { TreeTransfer } from '#app/tree/view/paste-plan.ts';
import { describeTransferFailure, startTransfer } from '#app/tree/view/stores/paste.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';

const { connectionId, transfer, nodes } = defineProps<{
  connectionId: string;
  transfer: TreeTransfer;
  /** The number of znodes, including descendants. */
  nodes: number;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const dialogs = useDialogsStore();
const toasts = useToastsStore();
const verb = computed(() => (transfer.kind === 'copy' ? 'copy' : 'move'));
const parent = computed(() => getParentPath(transfer.mappings[0]?.to ?? '/') ?? '/');
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => parent.value,
);
const title = computed(() => {
  const { mappings } = transfer;
  const name = formatZnodeLabel(getZnodeName(mappings[0]?.from ?? ''));
  const what = mappings.length === 1 ? name : count('tree.question.selected', mappings.length);
  return t(`tree.question.${verb.value}`, { what, path: parent.value });
});

/** If the subtree has grown or shrunk, the question is asked again with the new count. */
async function confirm(): Promise<boolean> {
  const request = dialogs.current;
  const path = await startTransfer(transfer, { confirmedNodes: nodes });
  if (path !== undefined) toasts.show(t('tree.paste.nameTaken', { path }), 'info');
  return dialogs.current === request;
}
</script>

<template>
  <FormDialog
    :title="title"
    :width="480"
    :cancel="t('common.cancel')"
    :failure-title="(failure) => describeTransferFailure(transfer.kind, failure)"
    @close="emit('close')"
  >
    <p class="text-note">{{ t('tree.question.modes') }}</p>
    <template #buttons="{ run, blocked }">
      <Button data-first variant="primary" :disabled="!access.canSubmit" :busy="blocked" @click="run(confirm)">
        {{ count(`tree.drag.${verb}`, nodes) }}
      </Button>
    </template>
  </FormDialog>
</template>
