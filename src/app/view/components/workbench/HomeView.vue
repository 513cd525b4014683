<script setup lang="ts">
/** The overview: of an ensemble, or of a data directory. */
import { computed, defineAsyncComponent } from 'vue';
import { useConnectionsStore } from '../../stores/connections.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const OverviewView = defineAsyncComponent(() => import('../../../../features/overview/view/OverviewView.vue'));
const DataDirView = defineAsyncComponent(() => import('../../../../features/data-dir/view/DataDirView.vue'));
const connections = useConnectionsStore();
const connection = computed(() => connections.byId.get(connectionId));
</script>

<template>
  <DataDirView v-if="connection?.source" :connection-id="connectionId" :source="connection.source" />
  <OverviewView v-else-if="connection" :connection-id="connectionId" />
</template>
