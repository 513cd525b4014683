<script setup lang="ts">
/** Shows a path with the letters that match a query highlighted. */
import { computed } from 'vue';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { findMatchedOffsets } from './fuzzy-paths.ts';

const { path, query, neighbours } = defineProps<{ path: string; query: string; neighbours: readonly string[] }>();

const matched = computed(() => findMatchedOffsets(formatZnodeLabel(path, neighbours), query));

/** Splits a part of the label into runs of matched and other characters. */
function splitRuns(part: string, start: number) {
  const runs: { text: string; readonly isMatch: boolean }[] = [];
  for (let at = 0; at < part.length; at++) {
    const isMatch = matched.value.has(start + at);
    const last = runs.at(-1);
    if (last?.isMatch === isMatch) last.text += part.charAt(at);
    else runs.push({ text: part.charAt(at), isMatch });
  }
  return runs;
}
</script>

<template>
  <NodeName v-slot="{ text, start }" :path="path" :neighbours="neighbours">
    <template v-for="(run, at) in splitRuns(text, start)" :key="at">
      <mark v-if="run.isMatch">{{ run.text }}</mark>
      <template v-else>{{ run.text }}</template>
    </template>
  </NodeName>
</template>

<style scoped>
mark {
  background: none;
  color: var(--text);
  font-weight: var(--weight-strong);
  text-decoration: underline var(--accent) 2px;
  text-underline-offset: 3px;
}
</style>
