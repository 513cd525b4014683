<script setup lang="ts">
/**
 * The frame of a view in a tab: the answer as its title, a line on where it comes from, its own choices at the right;
 * below it what it shows, and beside it the detail of what is chosen. What stands in the slot `about` is parted by dots.
 */
const { label } = defineProps<{
  /** The view's name, spoken. */
  label: string;
  title: string;
}>();
</script>

<template>
  <div class="view">
    <section class="page" tabindex="0" :aria-label="label">
      <header>
        <h2 class="selectable">{{ title }} <slot name="badge" /></h2>
        <div v-if="$slots['tools']" class="tools"><slot name="tools" /></div>
        <p v-if="$slots['about']" class="about"><slot name="about" /></p>
      </header>
      <slot />
    </section>
    <slot name="detail" />
  </div>
</template>

<style scoped>
.view {
  display: flex;
  height: 100%;
  min-height: 0;
}

.page {
  flex: 1;
  min-width: 0;
  padding: 18px var(--s-6) var(--s-6);
  overflow: auto;
  container: page / inline-size;
}

:where(.page) > :deep(*) {
  max-width: var(--content-max);
}

.page:focus-visible {
  outline-offset: -2px;
}

header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-4);
  margin-bottom: 18px;
}

h2 {
  display: flex;
  flex: 1 1 auto;
  align-items: center;
  gap: var(--s-2);
  min-height: 26px;
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
}

.tools {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-2);
}

.about {
  display: flex;
  flex: 1 0 100%;
  flex-wrap: wrap;
  color: var(--text-muted);
  font-variant-numeric: tabular-nums;
}

.about :deep(> * + *)::before {
  display: inline-block;
  margin: 0 7px;
  color: var(--text-muted);
  font-weight: normal;
  text-decoration: none;
  content: "·";
}
</style>
