<script setup lang="ts">
/**
 * Sets one ACL on the selected znodes, but not on their descendants. The editor starts with their common ACL, or empty
 * if their ACLs differ.
 */
import { computed, ref, shallowRef, watch } from 'vue';
import { aclKey, assessAclChange, resolveAuthEntries, risksLockout } from '../../../core/model/acl-change.ts';
import { rightsOf } from '../../../core/model/acl-rights.ts';
import { isMasked, type Acl } from '../../../core/model/acl.ts';
import { NONE_CHOSEN, type ChosenRows } from '../../../app/view/base/chosen-rows.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useSessionIdentities } from '../../../app/view/stores/acl-identities.ts';
import type { AssessedChange } from '../../../app/view/stores/acl-preview.ts';
import { isBlocked } from '../../../app/view/stores/acl-rules.ts';
import { useMany } from './store.ts';
import Checkbox from '../../../app/view/components/base/Checkbox.vue';
import AclEntryButtons from '../../../app/view/components/node/AclEntryButtons.vue';
import AclTable from '../../../app/view/components/node/AclTable.vue';
import AclWarnings from '../../../app/view/components/node/AclWarnings.vue';
import NoteBar from '../../../app/view/components/node/NoteBar.vue';
import ManyDialog from './ManyDialog.vue';
import { aclPreview, type Changing, type Staying } from './preview-rows.ts';

const { connectionId, paths } = defineProps<{ connectionId: string; paths: readonly string[] }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { state, writeAcl } = useMany(connectionId, paths, 'acl');
const session = useSessionIdentities(connectionId, () => state.nodes);
const acl = shallowRef<readonly Acl[]>([]);
const leftOut = shallowRef<ChosenRows>(NONE_CHOSEN);
const lockoutAccepted = ref<boolean>(false);

const readable = computed(() => state.nodes.filter((node) => node.kind === 'acl'));
const maskedPaths = computed(() => {
  const isAdmin = (current: readonly Acl[]): boolean => !!session.value && !!rightsOf(current, session.value).admin;
  return new Set(readable.value.filter((node) => isMasked(node.acl) && !isAdmin(node.acl)).map(({ path }) => path));
});
const editable = computed(() => readable.value.filter(({ path }) => !maskedPaths.value.has(path)));
const aclsDiffer = computed(() => new Set(editable.value.map((node) => aclKey(node.acl))).size > 1);
watch(
  () => state.nodes,
  () => {
    const first = editable.value[0]?.acl;
    if (first !== undefined && !aclsDiffer.value && acl.value.length === 0) acl.value = first;
  },
  { once: true },
);

/** The ACL that the server will store, or null while the table is empty or invalid. */
const resolved = computed(() => {
  if (session.value === null || isBlocked(acl.value, state.identities)) return null;
  return resolveAuthEntries(acl.value, session.value);
});
const rows = computed(() =>
  state.nodes.map((node): Changing | Staying => {
    const { path } = node;
    if (node.kind !== 'acl') return aclPreview(node, []);
    if (maskedPaths.value.has(path)) return { path, stays: 'denied' };
    if (resolved.value === null) return { path, stays: null };
    return aclKey(node.acl) === aclKey(resolved.value) ? { path, stays: 'same' } : aclPreview(node, resolved.value);
  }),
);
const changes = computed<AssessedChange[]>(() => {
  const after = resolved.value;
  const identities = session.value;
  if (after === null || identities === null) return [];
  return editable.value
    .filter(({ path }) => !leftOut.value.names.has(path))
    .map((node) => ({ count: 1, paths: [node.path], assessment: assessAclChange(node.acl, after, identities) }));
});
const locksOut = computed(() => changes.value.some(({ assessment }) => risksLockout(assessment)));
watch(acl, () => (lockoutAccepted.value = false));

function exclude(excluded: readonly AssessedChange[]): void {
  const names = new Set([...leftOut.value.names, ...excluded.flatMap((change) => change.paths)]);
  leftOut.value = { anchor: null, names };
}

const write = (checked: readonly Changing[]): ReturnType<typeof writeAcl> => writeAcl(checked, acl.value);
</script>

<template>
  <ManyDialog
    v-model:left-out="leftOut"
    of="acls"
    :connection-id="connectionId"
    :chosen="paths.length"
    :state="state"
    :nodes="rows"
    :write="write"
    :blocked="resolved === null || (locksOut && !lockoutAccepted)"
    @close="emit('close')"
  >
    <NoteBar v-if="aclsDiffer && acl.length === 0" :text="t('aclEditor.differentAcls')" />
    <NoteBar
      v-if="maskedPaths.size > 0"
      tone="warning"
      :text="t('aclEditor.maskedSelection', { path: [...maskedPaths][0] ?? '' })"
    />
    <AclTable v-model="acl" :label="t('bulkEdit.acls.label')" :identities="state.identities" />
    <AclEntryButtons v-model="acl" :connection-id="connectionId" />
    <AclWarnings excludable :changes="changes" @exclude="exclude" />
    <Checkbox v-if="locksOut" v-model="lockoutAccepted" :label="t('aclEditor.acceptLockout')" />
  </ManyDialog>
</template>
