<script setup lang="ts">
/** Says who can read, write and administer a znode with this ACL. */
import { equalIds, Perms, WORLD_ANYONE_ID, type Acl } from '#core/model/acl.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { formatAclIdentity } from './acl-text.ts';

const { acl } = defineProps<{ acl: readonly Acl[] }>();
const { t } = useText();

function describeHolders(permission: number): string {
  const ids = acl.filter(({ perms }) => (perms & permission) !== 0).map(({ id }) => id);
  if (ids.some((id) => equalIds(id, WORLD_ANYONE_ID))) return t('aclEditor.everyone');
  return (
    [...new Set(ids.map((id) => formatAclIdentity(id, acl)))].join(t('common.list')) || t('aclEditor.holders.nobody')
  );
}
</script>

<template>
  <dl class="holders">
    <template v-for="name in ['READ', 'WRITE', 'ADMIN'] as const" :key="name">
      <dt class="muted">{{ t(`aclEditor.holders.${name}`) }}</dt>
      <dd class="selectable break-anywhere">{{ describeHolders(Perms[name]) }}</dd>
    </template>
  </dl>
</template>

<style scoped>
.holders {
  display: grid;
  grid-template-columns: max-content 1fr;
  gap: var(--s-1) var(--s-4);
  margin: var(--s-3) 0;
}

dd {
  margin: 0;
}
</style>
