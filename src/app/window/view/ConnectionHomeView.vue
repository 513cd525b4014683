<script setup lang="ts">
/** Shows the overview of either an ensemble or a data directory, depending on the connection's source. */
import { computed } from 'vue';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { connectionHomePageProviders } from '../../workbench/view/extensions.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const connections = useConnectionsStore();
const page = computed(() => {
  const connection = connections.byId.get(connectionId);
  return connection && connectionHomePageProviders.items.flatMap((findPage) => findPage(connection) ?? [])[0];
});
</script>

<template>
  <component :is="page.component" v-if="page" v-bind="page.props" />
</template>
