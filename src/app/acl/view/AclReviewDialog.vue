<script setup lang="ts">
/**
 * The one question before an ACL is saved. It has a row for each identity, with its permissions now and after saving.
 * Enter saves only if there is no risk of a lockout and writes are allowed.
 */
import { computed } from 'vue';
import type { Acl } from '#core/model/acl.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { getWriteUnlock } from '#app/connections/view/stores/connections.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import ReviewDialog from '#app/znodes/view/ReviewDialog.vue';
import AclChangeTable from './AclChangeTable.vue';

const { connectionId } = defineProps<{
  connectionId: string;
  path: string;
  before: readonly Acl[];
  after: readonly Acl[];
  /** Whether the `problems` slot warns of a lockout. */
  isRisky: boolean;
}>();
const emit = defineEmits<{ save: []; back: [] }>();
const { t } = useText();
const unlock = computed(() => getWriteUnlock(connectionId));

/** The parent closes the dialog. */
function save(): false {
  emit('save');
  return false;
}
</script>

<template>
  <ReviewDialog
    is-default
    ignores-enter
    :title="t('review.aclTitle', { name: formatZnodePath(path) })"
    :submit="t(isRisky ? 'review.saveAnyway' : 'review.save')"
    :danger="isRisky"
    :has-warning="isRisky || unlock !== undefined"
    :unlock="unlock"
    :action="save"
    :failure-title="t('connection.permit.failed')"
    @close="emit('back')"
  >
    <template #problems>
      <slot name="problems" />
      <HistorySpaceWarning :bytes="estimateUndoBytes(1)" />
    </template>
    <AclChangeTable :before="before" :after="after" />
    <template #notes><slot /></template>
  </ReviewDialog>
</template>
