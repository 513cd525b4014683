<script setup lang="ts">
/**
 * Compares the ensemble's current members with the servers in the saved connection. For each difference, it shows a
 * notice that offers a fix.
 */
import { Info } from '@lucide/vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Button from '../../shared/view/components/base/Button.vue';
import { useMembershipChanges } from './use-membership-changes.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { changes, unresolvedHostsText, editAddressMappings, saveCurrentServers } = useMembershipChanges(
  () => connectionId,
);
const { busy, attempt } = useRequest();
</script>

<template>
  <div v-if="changes?.connectString" class="notice" role="status">
    <Info :size="14" aria-hidden="true" />
    <p class="selectable">
      {{ t('cluster.membership.differs') }}
      <template v-if="changes.added.length > 0">{{
        t('cluster.membership.added', { servers: changes.added.join(t('common.list')) })
      }}</template>
      {{ ' ' }}
      <template v-if="changes.removed.length > 0">{{
        t('cluster.membership.removed', { servers: changes.removed.join(t('common.list')) })
      }}</template>
    </p>
    <Button size="small" :busy="busy" @click="attempt(saveCurrentServers)">{{ t('cluster.membership.update') }}</Button>
  </div>
  <div v-if="unresolvedHostsText" class="notice" role="status">
    <Info :size="14" aria-hidden="true" />
    <p class="selectable">{{ unresolvedHostsText }}</p>
    <Button size="small" :busy="busy" @click="attempt(editAddressMappings)">{{
      t('cluster.membership.addOverrides')
    }}</Button>
  </div>
</template>

<style scoped>
.notice {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-2);
  min-height: 32px;
  padding: var(--s-1) var(--s-2) var(--s-1) var(--s-3);
  border-radius: var(--radius-m);
  background: var(--accent-soft);
  font-size: var(--text-sm);
}

.notice > svg {
  color: var(--accent);
}

p {
  flex: 1;
}
</style>
