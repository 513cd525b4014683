<script setup lang="ts">
/** The value cell of the children table: a one-line preview with secrets masked, or a description of the value. */
import { computed } from 'vue';
import type { NodeRowSummary } from './stores/children-table.ts';
import Badge from '../../shared/view/components/base/Badge.vue';
import { useChildValueText } from './use-child-value-text.ts';

const { connectionId, path, brief } = defineProps<{
  connectionId: string;
  path: string;
  /** The child's Stat and data preview, or undefined until the child has been read. */
  brief: NodeRowSummary | undefined;
}>();
const getValueText = useChildValueText();
const preview = computed(() => brief && getValueText(connectionId, path, brief));
</script>

<template>
  <span class="value-cell mono truncate" :class="{ description: preview?.isDescription }">
    <Badge v-if="brief?.layers" class="layers">{{ brief.layers }}</Badge>{{ preview?.text }}
  </span>
</template>

<style scoped>
.layers {
  font-family: var(--font-ui);
  margin-right: var(--s-2);
}

/* The selector has two classes so that it overrides the table's column colour. */
.value-cell.description {
  color: var(--text-faint);
  font-family: var(--font-ui);
}
</style>
