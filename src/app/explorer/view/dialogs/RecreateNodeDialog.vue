<script setup lang="ts">
/**
 * A dialog that recreates a deleted znode. The user must first confirm the ACL, because the last known ACL may be
 * outdated. ZooKeeper sends no watch event when an ACL changes.
 */
import { computed } from 'vue';
import { getParentPath } from '#core/model/znode-path.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useNodeStore, type NodeEditorState } from '#app/znodes/view/stores/node.ts';
import { toDecodedState } from '#app/znodes/view/stores/decoded-doc.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import CreateNodeNotes from '#app/acl/view/CreateNodeNotes.vue';
import NewNodeAclFields from '#app/acl/view/NewNodeAclFields.vue';
import { useNewNodeAcl } from '#app/acl/view/use-new-node-acl.ts';
import type { ZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { confirmDraft } from '../use-save-node-value.ts';
import { getWriteUnlock } from '#app/connections/view/stores/connections.ts';

const { doc, access } = defineProps<{ doc: NodeEditorState; access: ZnodeEditRestrictions }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const nodes = useNodeStore();
const { connectionId, path, base } = doc;

const aclTabValue = useAclStore().doc(connectionId, path)?.base;
const shownAcl = aclTabValue
  ? { acl: aclTabValue.acl, czxid: aclTabValue.stat.czxid, aversion: aclTabValue.stat.aversion }
  : null;
const aclForm = useNewNodeAcl({
  connectionId,
  parent: () => getParentPath(path),
  createsParents: () => true,
  deleted: base === null ? undefined : { path, stat: base.stat, shown: shownAcl },
});
const canCreate = computed(() => aclForm.ready.value && access.canSubmit);

async function create(closed: AbortSignal): Promise<boolean> {
  if (doc.draft !== null && !(await confirmDraft(toDecodedState(doc), doc.draft))) return false;
  const created = await nodes.recreate(connectionId, path, aclForm.request.value, closed).catch((error: unknown) => {
    void aclForm.refresh();
    throw error;
  });
  return created !== null;
}
</script>

<template>
  <FormDialog
    ignores-enter
    :title="t('node.create.againTitle', { path })"
    :width="620"
    :submit="t('node.create.submit')"
    :unlock="getWriteUnlock(connectionId)"
    :action="create"
    :disabled="!canCreate"
    :failure-title="({ retrySafe }) => t(retrySafe ? 'node.create.failed' : 'node.create.unconfirmed')"
    @close="emit('close')"
  >
    <p>{{ t('node.create.againText') }}</p>
    <NewNodeAclFields :form="aclForm" />
    <template v-if="aclForm.hasWarnings.value" #confirm><CreateNodeNotes :form="aclForm" /></template>
  </FormDialog>
</template>
