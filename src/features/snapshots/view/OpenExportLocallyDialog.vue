<script setup lang="ts">
/** Confirms that a subtree of an export goes into a new local ensemble as it is. */
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useSnapshotActions } from './use-snapshot-actions.ts';

const { file, below, path } = defineProps<{ file: string; below: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const actions = useSnapshotActions();
</script>

<template>
  <FormDialog
    :title="t('snapshots.actions.rehearse')"
    :submit="t('snapshots.local.submit')"
    :action="() => actions.openInLocalEnsemble({ kind: 'file', file, below }, path)"
    @close="emit('close')"
  >
    <p class="break-anywhere">{{ t('snapshots.local.exportText', { path, file }) }}</p>
  </FormDialog>
</template>
