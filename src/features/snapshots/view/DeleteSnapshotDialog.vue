<script setup lang="ts">
/** Asks before a snapshot is deleted. */
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { SubtreeSnapshot } from '../contract.ts';
import { formatSnapshotLabel } from './snapshot-jobs.ts';
import { useSnapshotActions } from './use-snapshot-actions.ts';

const { snapshot } = defineProps<{ snapshot: SubtreeSnapshot }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const actions = useSnapshotActions();

function confirm(): void {
  actions.remove(snapshot);
  emit('close');
}
</script>

<template>
  <ConfirmDialog
    open
    :title="t('snapshots.deleteTitle')"
    :text="t('snapshots.deleteText', { label: formatSnapshotLabel(snapshot), path: snapshot.path })"
    :confirm="t('snapshots.deleteConfirm')"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
