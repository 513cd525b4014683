<script setup lang="ts">
/** The name of an open connection, in the colour of its environment. It renders nothing after the connection closes. */
import { computed } from 'vue';
import { useConnectionsStore } from './stores/connections.ts';
import Badge from '../../shared/view/components/base/Badge.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const connections = useConnectionsStore();
const connection = computed(() => connections.byId.get(connectionId));
</script>

<template>
  <Badge v-if="connection" class="connection-badge" :variant="connection.environment" :title="connection.name">
    <span class="truncate">{{ connection.name }}</span>
  </Badge>
</template>

<style scoped>
.connection-badge {
  max-width: 160px;
  font-family: var(--font-ui);
  font-style: normal;
}
</style>
