<script setup lang="ts">
/** One ACL for many nodes, and for nothing below them. It begins as the one that all have, else empty. */
import { Plus, UserPlus } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { ANYONE, equalAcls, Perms, type Acl, type Id } from '../../../model/acl.ts';
import { useText } from '../../i18n/use-text.ts';
import { holdsAfter, isBlocked } from '../../stores/acl-rules.ts';
import { useMany } from '../../stores/many.ts';
import Button from '../base/Button.vue';
import Checkbox from '../base/Checkbox.vue';
import AclTable from '../node/AclTable.vue';
import DigestDialog from '../node/DigestDialog.vue';
import ManyDialog from './ManyDialog.vue';
import { aclPreview, type Changing } from './preview-rows.ts';

const { connectionId, paths } = defineProps<{ connectionId: string; paths: readonly string[] }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { state, writeAcl } = useMany(connectionId, paths, 'acl');
const acl = shallowRef<readonly Acl[]>([]);
const meant = ref<boolean>(false);
const addingUser = ref<boolean>(false);
const add = (id: Id): void => void (acl.value = [...acl.value, { perms: Perms.ALL, id }]);
watch(() => state.nodes, (read) => {
  const [first = [], ...others] = read.flatMap((node) => (node.kind === 'acl' ? [node.acl] : []));
  if (others.every((other) => equalAcls(other, first))) acl.value = first;
}, { once: true });

const nodes = computed(() => state.nodes.map((node) => aclPreview(node, acl.value)));
const locksOut = computed(() => acl.value.length > 0 && [Perms.ADMIN, Perms.READ].some((perm) => holdsAfter(acl.value, perm, state.identities) !== true));
const blocked = computed(() => acl.value.length === 0 || isBlocked(acl.value, state.identities) || (locksOut.value && !meant.value));
const write = (taken: readonly Changing[]): ReturnType<typeof writeAcl> => writeAcl(taken, acl.value);
</script>

<template>
  <ManyDialog of="acls" :connection-id="connectionId" :chosen="paths.length" :state="state" :nodes="nodes" :write="write" :blocked="blocked" @close="emit('close')">
    <AclTable v-model="acl" :label="t('many.acls.label')" :identities="state.identities" />
    <div>
      <Button size="small" variant="ghost" :icon="Plus" @click="add(ANYONE)">{{ t('node.acl.add') }}</Button>
      <Button size="small" variant="ghost" :icon="UserPlus" @click="addingUser = true">{{ t('node.acl.addDigest') }}</Button>
      <DigestDialog v-model:open="addingUser" @add="add({ scheme: 'digest', id: $event })" />
    </div>
    <Checkbox v-if="locksOut" v-model="meant" :label="t('many.acls.locksOut')" />
  </ManyDialog>
</template>
