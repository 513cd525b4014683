<script setup lang="ts">
/** The overview: of an ensemble, or of a data directory. */
import { computed } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';
import { homePages } from './extensions.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const connections = useConnectionsStore();
const page = computed(() => {
  const connection = connections.byId.get(connectionId);
  return connection && homePages.items.flatMap((findPage) => findPage(connection) ?? [])[0];
});
</script>

<template>
  <component :is="page.component" v-if="page" v-bind="page.props" />
</template>
