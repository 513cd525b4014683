<script setup lang="ts">
/**
 * Asks the user to confirm an ACL change to a subtree. If the change could lock the user out, the user must acknowledge
 * that. On a production connection, the user must also type the name of the znode.
 */
import { computed, ref } from 'vue';
import { risksLockout } from '#core/model/acl-change.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { sumZnodeCounts, type AssessedAclChange } from './stores/acl-preview.ts';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import AclWarnings from './AclWarnings.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '../../history/view/HistorySpaceWarning.vue';
import { getJobConfirmation, getWriteUnlock } from '../../connections/view/stores/connections.ts';
import NewPasswordNotes from './NewPasswordNotes.vue';
import type { Acl } from '#core/model/acl.ts';

const { changes } = defineProps<{
  connectionId: string;
  path: string;
  access: ZnodeEditRestrictions;
  changes: readonly AssessedAclChange[];
  entries: readonly Acl[];
}>();
const emit = defineEmits<{ confirm: []; close: [] }>();
const { t, count } = useText();

const lockoutAccepted = ref<boolean>(false);
const total = computed(() => sumZnodeCounts(changes));
const locksOut = computed(() => changes.some(({ assessment }) => risksLockout(assessment)));
</script>

<template>
  <FormDialog
    :width="560"
    :title="count('aclEditor.confirmTitle', total, { connection: access.connectionName })"
    :description="t('aclEditor.confirmText', { path })"
    :submit="count('aclEditor.confirm', total)"
    :unlock="getWriteUnlock(connectionId)"
    :action="() => emit('confirm')"
    :danger="access.production || locksOut"
    :disabled="locksOut && !lockoutAccepted"
    :confirmation="getJobConfirmation(connectionId, path, { changesAcl: true })"
    @close="emit('close')"
  >
    <AclWarnings :changes="changes" />
    <NewPasswordNotes :acl="entries" />
    <HistorySpaceWarning :bytes="estimateUndoBytes(total)" />
    <Checkbox v-if="locksOut" v-model="lockoutAccepted" :label="t('aclEditor.acceptLockout')" />
  </FormDialog>
</template>
