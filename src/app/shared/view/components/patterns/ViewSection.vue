<script setup lang="ts">
/** A section of a view: a heading with an optional note and links (the `actions` slot), above a bordered box. */
import { useRegionLabel } from '../../base/editor-group-context.ts';

defineProps<{
  title: string;
  note?: string | undefined;
  /** Omits the box, for content that has its own. */
  plain?: boolean | undefined;
  /** A sentence that replaces the content. */
  emptyText?: string | undefined;
}>();
const toRegionLabel = useRegionLabel();
</script>

<template>
  <section class="view-section" :aria-label="toRegionLabel(title)">
    <div class="heading">
      <h3>{{ title }}</h3>
      <span v-if="note" class="text-note">{{ note }}</span>
      <span class="actions"><slot name="actions" /></span>
    </div>
    <p v-if="emptyText" class="box text-note empty">{{ emptyText }}</p>
    <div v-else :class="{ box: !plain }"><slot /></div>
    <slot name="footer" />
  </section>
</template>

<style scoped>
.view-section {
  min-width: 0;
}

.heading {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--s-2);
  min-height: var(--control-small);
}

h3 {
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.actions {
  display: flex;
  gap: var(--s-4);
  margin-inline-start: auto;
  font-size: var(--text-sm);
}

.box {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.empty {
  padding: var(--s-3);
}
</style>
