<script setup lang="ts">
/** A list of a session's paths, each of which opens its znode. */
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

defineProps<{ connectionId: string; rows: readonly { path: string; note?: string }[] }>();
const workbench = useWorkbenchStore();
</script>

<template>
  <ul class="paths">
    <li v-for="{ path, note } in rows" :key="path">
      <button type="button" class="truncate" @click="workbench.openNode(connectionId, path)">
        <NodeName :path="path" />
      </button>
      <span v-if="note" class="muted">{{ note }}</span>
    </li>
  </ul>
</template>

<style scoped>
li {
  display: flex;
  gap: var(--s-2);
  align-items: center;
  justify-content: space-between;
  height: 26px;
  white-space: nowrap;
  border-bottom: 1px solid var(--line);
}

button:hover {
  color: var(--accent);
  text-decoration: underline;
}
</style>
