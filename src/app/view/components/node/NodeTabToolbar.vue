<script setup lang="ts">
/** Teleports its slot into the toolbar area of the node view's tab bar. */
import { inject, ref } from 'vue';
import { ZNODE_TAB_TOOLBAR_INJECTION_KEY } from './node-tab-toolbar.ts';

const target = inject(ZNODE_TAB_TOOLBAR_INJECTION_KEY, ref<HTMLElement | null>(null));
</script>

<template>
  <Teleport v-if="target" :to="target"><slot /></Teleport>
</template>
