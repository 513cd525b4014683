<script setup lang="ts">
/**
 * A line in the colour of a connection's environment, along the top of a positioned parent. Production always has it.
 * Other environments have it while two connections are visible.
 */
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';

defineProps<{ environment: ConnectionState['environment'] }>();
const workbench = useWorkbenchStore();
</script>

<template>
  <div v-if="environment === 'production' || workbench.isMixed" class="environment-line" :class="environment" />
</template>

<style scoped>
.environment-line {
  position: absolute;
  inset: 0 0 auto;
  z-index: var(--layer-sticky);
  height: 2px;
  background: var(--env-local);
}

.production {
  background: var(--env-production-solid);
}

.staging {
  background: var(--colour-yellow);
}

.development {
  background: var(--env-development);
}
</style>
