<script setup lang="ts">
/** Puts its slot into the row of the node's parts (NodeView.vue). */
import { inject, ref } from 'vue';
import { PART_TOOLS } from './part-tools.ts';

const place = inject(PART_TOOLS, ref<HTMLElement | null>(null));
</script>

<template>
  <Teleport v-if="place" :to="place"><slot /></Teleport>
</template>
