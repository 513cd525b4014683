<script setup lang="ts">
/** A server's role. Only a leader that is online is highlighted, and a role that is not current says so. */
import { Crown } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import GlossaryTerm from '../../shared/view/components/base/GlossaryTerm.vue';
import { NO_VALUE } from './server-fields.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';

const { server } = defineProps<{
  server: DisplayedServer;
  /** Whether the role has a tooltip with its definition. */
  explained?: boolean | undefined;
}>();
const { t, count } = useText();
const role = computed(() => server.values?.role ?? null);
const isLeader = computed(() => server.isLive && role.value === 'leader');
const label = computed(() => {
  if (role.value === null) return NO_VALUE;
  const name = t(`cluster.role.${role.value}`);
  return server.isLive ? name : t('cluster.lastRole', { role: name });
});
const term = computed(() => (role.value === 'standalone' || role.value === 'read-only' ? null : role.value));
const syncedText = computed(() => {
  const synced = server.latest.syncedFollowers;
  return isLeader.value && synced !== null ? count('cluster.syncedFollowers', synced) : undefined;
});
</script>

<template>
  <span
    class="role"
    :class="{ leader: isLeader, degraded: server.state === 'readOnly' }"
    :title="explained ? undefined : syncedText"
  >
    <Crown v-if="isLeader" :size="12" aria-hidden="true" />
    <GlossaryTerm v-if="term && (explained || term === 'observer')" :word="term">{{ label }}</GlossaryTerm>
    <template v-else>{{ label }}</template>
  </span>
</template>

<style scoped>
.role {
  display: inline-flex;
  align-items: center;
  gap: var(--s-1);
  vertical-align: top;
}

.leader {
  padding: 0 6px;
  border-radius: var(--radius-s);
  background: var(--accent-soft);
  color: var(--accent);
  font-size: var(--text-sm);
  font-weight: var(--weight-medium);
  line-height: 18px;
  vertical-align: middle;
}

.degraded {
  color: var(--warning);
}
</style>
