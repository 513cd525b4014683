<script setup lang="ts">
/**
 * The frame of a view in the bottom panel: a toolbar above the content. Each panel sets the gap and padding of
 * `.toolbar` itself, because text and icon buttons need different spacing.
 */
defineProps<{
  /** The accessible name of the region. */
  label: string;
}>();
</script>

<template>
  <section class="panel-frame" :aria-label="label">
    <div class="toolbar">
      <slot name="toolbar-start" />
      <span class="grow" />
      <slot name="toolbar-end" />
    </div>
    <slot />
  </section>
</template>

<style scoped>
.panel-frame {
  display: flex;
  flex-direction: column;
  height: 100%;
  min-height: 0;
  background: var(--bg-sheet);
}

.toolbar {
  display: flex;
  flex: none;
  align-items: center;
  height: 34px;
  border-bottom: 1px solid var(--line);
}
</style>
