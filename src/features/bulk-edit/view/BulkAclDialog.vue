<script setup lang="ts">
/**
 * Sets one ACL on the selected znodes, but not on their descendants. The editor starts with their common ACL, or empty
 * if their ACLs differ.
 */
import { computed, ref, shallowRef, watch } from 'vue';
import {
  toCanonicalAclKey,
  assessAclChange,
  expandAuthSchemeAclEntries,
  risksLockout,
} from '#core/model/acl-change.ts';
import { getEffectivePermissions } from '#core/model/acl-rights.ts';
import { hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import { EMPTY_ROW_SELECTION, type RowSelection } from '#app/shared/view/base/row-selection.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useSessionIdentities } from '#app/acl/view/stores/acl-identities.ts';
import type { AssessedAclChange } from '#app/acl/view/stores/acl-preview.ts';
import { hasBlockingAclProblem } from '#app/acl/view/stores/acl-rules.ts';
import { useLoginQuestionsStore } from '#app/acl/view/stores/login-questions.ts';
import AclLoginQuestions from '#app/acl/view/AclLoginQuestions.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useBulkEdit } from './store.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import AclEntryButtons from '#app/acl/view/AclEntryButtons.vue';
import AclTable from '#app/acl/view/AclTable.vue';
import AclWarnings from '#app/acl/view/AclWarnings.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import type { ZnodesSelectedFromSearch } from '#app/shared/view/stores/dialogs.ts';
import BulkEditDialog from './BulkEditDialog.vue';
import { previewAclChange, type NodeChangePreview, type SkippedNodePreview } from './preview-rows.ts';

const {
  connectionId,
  paths,
  found = undefined,
} = defineProps<{ connectionId: string; paths: readonly string[]; found?: ZnodesSelectedFromSearch | undefined }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { state, writeAcl, reloadAcls } = useBulkEdit(connectionId, paths, 'acl');
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
// A long outage also fails the read that follows a failed write.
watch(
  () => access.value.canWrite,
  (canWrite) => canWrite && state.failure !== null && reloadAcls(),
);
const session = useSessionIdentities(connectionId, () => state.nodes);
const acl = shallowRef<readonly Acl[]>([]);
const excludedRows = shallowRef<RowSelection>(EMPTY_ROW_SELECTION);
const lockoutAccepted = ref<boolean>(false);

const readableNodes = computed(() => state.nodes.filter((node) => node.kind === 'acl'));
const maskedPaths = computed(() => {
  const isAdmin = (current: readonly Acl[]): boolean =>
    !!session.value && !!getEffectivePermissions(current, session.value).admin;
  return new Set(
    readableNodes.value.filter((node) => hasMaskedDigest(node.acl) && !isAdmin(node.acl)).map(({ path }) => path),
  );
});
const editableNodes = computed(() => readableNodes.value.filter(({ path }) => !maskedPaths.value.has(path)));
const aclsDiffer = computed(() => new Set(editableNodes.value.map((node) => toCanonicalAclKey(node.acl))).size > 1);
watch(
  () => state.nodes,
  () => {
    const first = editableNodes.value[0]?.acl;
    if (first !== undefined && !aclsDiffer.value && acl.value.length === 0) acl.value = first;
  },
  { once: true },
);

const loginQuestions = useLoginQuestionsStore();
/** The ACL that the server will store, or null while the table is empty or invalid, or a question is open. */
const resolvedAcl = computed(() => {
  if (session.value === null || hasBlockingAclProblem(acl.value, state.identities)) return null;
  if (!loginQuestions.areAnswered(acl.value, session.value)) return null;
  return expandAuthSchemeAclEntries(acl.value, session.value);
});
const rows = computed(() =>
  state.nodes.map((node): NodeChangePreview | SkippedNodePreview => {
    const { path } = node;
    if (node.kind !== 'acl') return previewAclChange(node, []);
    if (maskedPaths.value.has(path)) return { path, stays: 'hiddenAcl' };
    if (resolvedAcl.value === null) return { path, stays: null };
    return toCanonicalAclKey(node.acl) === toCanonicalAclKey(resolvedAcl.value)
      ? { path, stays: 'same' }
      : previewAclChange(node, resolvedAcl.value);
  }),
);
const changes = computed<AssessedAclChange[]>(() => {
  const after = resolvedAcl.value;
  const identities = session.value;
  if (after === null || identities === null) return [];
  return editableNodes.value
    .filter(({ path }) => !excludedRows.value.names.has(path))
    .map((node) => ({ count: 1, paths: [node.path], assessment: assessAclChange(node.acl, after, identities) }));
});
const hasLockoutRisk = computed(() => changes.value.some(({ assessment }) => risksLockout(assessment)));
watch(acl, () => (lockoutAccepted.value = false));

function exclude(excluded: readonly AssessedAclChange[]): void {
  const names = new Set([...excludedRows.value.names, ...excluded.flatMap((change) => change.paths)]);
  excludedRows.value = { anchor: null, names };
}

const write = (checked: readonly NodeChangePreview[]): ReturnType<typeof writeAcl> => writeAcl(checked, acl.value);
</script>

<template>
  <BulkEditDialog
    v-model:left-out="excludedRows"
    of="acls"
    :connection-id="connectionId"
    :found="found"
    :selected-count="paths.length"
    :state="state"
    :nodes="rows"
    :write="write"
    :blocked="resolvedAcl === null || (hasLockoutRisk && !lockoutAccepted)"
    @close="emit('close')"
  >
    <NoticeBar v-if="aclsDiffer && acl.length === 0" :text="t('aclEditor.differentAcls')" />
    <NoticeBar
      v-if="maskedPaths.size > 0"
      severity="warning"
      :text="t('aclEditor.maskedSelection', { path: [...maskedPaths][0] ?? '' })"
    />
    <AclTable v-model="acl" :label="t('bulkEdit.acls.label')" :identities="state.identities" />
    <AclEntryButtons v-model="acl" :connection-id="connectionId" />
    <AclLoginQuestions v-model="acl" :session="session" />
    <AclWarnings excludable :changes="changes" @exclude="exclude" />
    <Checkbox v-if="hasLockoutRisk" v-model="lockoutAccepted" :label="t('aclEditor.acceptLockout')" />
  </BulkEditDialog>
</template>
