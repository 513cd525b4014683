<script setup lang="ts">
/** Shows the name or path of a znode. When the text is shortened, its sequence number or its distinct part stays. */
import { computed } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { getZnodeName, splitSequenceSuffix } from '../../../../core/model/znode-path.ts';

const SEQUENCE_DIGITS = 10;

const { name, distinctFrom = 0 } = defineProps<{
  name: string;
  /** The result of `findDistinctPartStart`. */
  distinctFrom?: number;
  /** Whether to use the UI font, which fits more of a name. */
  proportional?: boolean;
}>();
const isSequential = computed(() => splitSequenceSuffix(getZnodeName(name)) !== null);
const stemEnd = computed(() => (isSequential.value ? name.length - SEQUENCE_DIGITS : distinctFrom || name.length));
</script>

<template>
  <span class="node-name" :class="{ mono: !proportional }"
    ><span class="stem truncate">{{ escapeForDisplay(name.slice(0, stemEnd)) }}</span
    ><span v-if="stemEnd < name.length" :class="isSequential ? 'sequence' : 'distinct truncate'">{{
      escapeForDisplay(name.slice(stemEnd))
    }}</span></span
  >
</template>

<style scoped>
.node-name {
  display: flex;
  min-width: 0;
}

.distinct {
  flex: none;
  max-width: calc(100% - 3ch);
}

.sequence {
  flex: none;
  color: var(--text-faint);
}
</style>
