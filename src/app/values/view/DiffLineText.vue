<script setup lang="ts">
/** The end of a line in a diff. Its trailing whitespace is dotted, as in the editor, but is copied as it is. */
import { computed } from 'vue';

const { text } = defineProps<{ text: string }>();
const content = computed(() => text.trimEnd());
const trailing = computed(() => text.slice(content.value.length));
</script>

<template>
  <span
    >{{ content }}<span v-if="trailing" class="trailing">{{ trailing }}</span></span
  >
</template>

<style scoped>
.trailing {
  background: radial-gradient(circle, var(--warning) 1.25px, transparent 1.75px) 0 / 1ch 100%;
  white-space: break-spaces;
}
</style>
