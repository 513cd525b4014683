<script setup lang="ts">
/** Shows the name or path of a znode. When the text is truncated, the sequence number at its end stays visible. */
import { computed } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { getZnodeName, splitSequenceSuffix } from '../../../../core/model/znode-path.ts';

const SEQUENCE_DIGITS = 10;

const { name } = defineProps<{ name: string }>();
const stemEnd = computed(() => name.length - (splitSequenceSuffix(getZnodeName(name)) === null ? 0 : SEQUENCE_DIGITS));
</script>

<template>
  <span class="node-name mono"
    ><span class="stem truncate">{{ escapeForDisplay(name.slice(0, stemEnd)) }}</span
    ><span v-if="stemEnd < name.length" class="sequence">{{ name.slice(stemEnd) }}</span></span
  >
</template>

<style scoped>
.node-name {
  display: flex;
  min-width: 0;
}

.sequence {
  flex: none;
  color: var(--text-faint);
}
</style>
