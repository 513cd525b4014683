<script setup lang="ts">
/** Teleports its slot into the toolbar area of the node view's tab bar. */
import { inject, ref } from 'vue';
import { NODE_TAB_TOOLBAR_KEY } from './node-tab-toolbar.ts';

const target = inject(NODE_TAB_TOOLBAR_KEY, ref<HTMLElement | null>(null));
</script>

<template>
  <Teleport v-if="target" :to="target"><slot /></Teleport>
</template>
