<script setup lang="ts">
/** Teleports its slot into the toolbar area of the node view's tab bar. */
import { inject, ref } from 'vue';
import { PART_TOOLS } from './part-tools.ts';

const place = inject(PART_TOOLS, ref<HTMLElement | null>(null));
</script>

<template>
  <Teleport v-if="place" :to="place"><slot /></Teleport>
</template>
