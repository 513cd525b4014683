<script setup lang="ts">
/** Names one side of a comparison: the badge of its connection, or else its path or file name. */
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import type { ComparisonSide } from './compare-sides.ts';

defineProps<{ side: ComparisonSide }>();
const connections = useConnectionsStore();
</script>

<template>
  <ConnectionBadge v-if="side.badgeId && connections.byId.has(side.badgeId)" :connection-id="side.badgeId" />
  <span v-else class="truncate" :class="{ mono: !side.isLabel }" :title="side.name">{{ side.name }}</span>
</template>
