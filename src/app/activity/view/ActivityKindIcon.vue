<script setup lang="ts">
/** The icon for a kind of job or write. */
import {
  Camera,
  Copy,
  Download,
  GitCompare,
  History,
  MoveRight,
  Pencil,
  Plus,
  Shield,
  TextCursorInput,
  Trash2,
  Undo2,
  Upload,
} from '@lucide/vue';
import type { Component } from 'vue';

defineProps<{ kind: string }>();
const ICONS: Readonly<Record<string, Component>> = {
  create: Plus,
  setData: Pencil,
  setAcl: Shield,
  delete: Trash2,
  rename: TextCursorInput,
  undo: Undo2,
  export: Download,
  snapshot: Camera,
  import: Upload,
  copy: Copy,
  move: MoveRight,
  compare: GitCompare,
};
</script>

<template>
  <component :is="ICONS[kind] ?? History" class="kind-icon" :size="14" aria-hidden="true" />
</template>

<style scoped>
.kind-icon {
  flex: none;
  color: var(--text-muted);
}
</style>
