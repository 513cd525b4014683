<script setup lang="ts">
/**
 * Asks the user to confirm an ACL change to a subtree. If the change could lock the user out, the user must acknowledge
 * that. On a production connection, the user must also type the name of the znode.
 */
import { computed, ref } from 'vue';
import { risksLockout } from '#core/model/acl-change.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { formatZnodeLabel, matchesTypedZnodeName } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { sumZnodeCounts, type AssessedAclChange } from './stores/acl-preview.ts';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import Dialog from '../../shared/view/components/base/Dialog.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import AclWarnings from './AclWarnings.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '../../history/view/HistorySpaceWarning.vue';

const { path, access, changes } = defineProps<{
  path: string;
  access: ZnodeEditRestrictions;
  changes: readonly AssessedAclChange[];
}>();
const emit = defineEmits<{ confirm: []; close: [] }>();
const { t, count } = useText();

const open = computed({ get: () => true, set: (next) => next || emit('close') });
const typedName = ref<string>('');
const lockoutAccepted = ref<boolean>(false);
const name = computed(() => getZnodeName(path) || '/');
const total = computed(() => sumZnodeCounts(changes));
const locksOut = computed(() => changes.some(({ assessment }) => risksLockout(assessment)));
const canConfirm = computed(
  () =>
    (!locksOut.value || lockoutAccepted.value) &&
    (!access.production || matchesTypedZnodeName(typedName.value, name.value)),
);
</script>

<template>
  <Dialog
    v-model:open="open"
    persistent
    :width="560"
    :title="count('aclEditor.confirmTitle', total, { connection: access.connectionName })"
    :description="t('aclEditor.confirmText', { path })"
  >
    <div class="content">
      <AclWarnings :changes="changes" />
      <HistorySpaceWarning :bytes="estimateUndoBytes(total)" />
      <Checkbox v-if="locksOut" v-model="lockoutAccepted" :label="t('aclEditor.acceptLockout')" />
    </div>
    <template #confirm>
      <TextField
        v-if="access.production"
        v-model="typedName"
        mono
        :label="t('common.typeName', { name: formatZnodeLabel(name), connection: access.connectionName })"
        @keydown.enter="canConfirm && emit('confirm')"
      />
    </template>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button
        :variant="access.production || locksOut ? 'danger' : 'primary'"
        :disabled="!canConfirm"
        @click="emit('confirm')"
      >
        {{ count('aclEditor.confirm', total) }}
      </Button>
    </template>
  </Dialog>
</template>

<style scoped>
.content {
  display: grid;
  gap: var(--s-3);
}
</style>
