<script setup lang="ts">
/**
 * The frame of a view in a tab: the answer as its title, a line on where it comes from, its own choices at the right;
 * below it what it shows, and beside it the detail of what is chosen. What stands in the slot `about` is parted by dots.
 */
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import Button from '../base/Button.vue';
import ErrorNote from '../base/ErrorNote.vue';
import Spinner from '../base/Spinner.vue';
import { useCommand } from '../base/use-command.ts';

const {
  failure = null,
  failed = undefined,
  refresh = undefined,
} = defineProps<{
  /** The view's name, spoken. */
  label: string;
  title: string;
  /** There is no answer yet: the title says what is being done. */
  waiting?: boolean | undefined;
  /** Of the last reading; it stands above what was read before. */
  failure?: Failure | null | undefined;
  /** What could not be done then. */
  failed?: string | undefined;
  /** Reads it again: by F5, and by the button of a failure. */
  refresh?: (() => unknown) | undefined;
}>();
const { t } = useText();

useCommand(
  'refresh',
  () => void refresh?.(),
  () => refresh !== undefined,
);
</script>

<template>
  <div class="view">
    <section class="page" tabindex="0" :aria-label="label">
      <header>
        <h2 class="selectable">
          {{ waiting && failure ? label : title }} <Spinner v-if="waiting && !failure" /><slot name="badge" />
        </h2>
        <div v-if="$slots['tools']" class="tools"><slot name="tools" /></div>
        <p v-if="$slots['about']" class="about"><slot name="about" /></p>
      </header>
      <ErrorNote v-if="failure" class="failure" :failure="failure" :title="failed">
        <template v-if="refresh" #default
          ><Button size="small" @click="refresh?.()">{{ t('common.retry') }}</Button></template
        >
      </ErrorNote>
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

/* In a wide window the detail stays beside its table. */
.view:has(> aside) > .page {
  max-width: calc(var(--content-max) + 2 * var(--s-6));
}

.page:focus-visible {
  outline-offset: -2px;
}

header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px var(--s-4);
  margin-bottom: 18px;
}

h2 {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: 26px;
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
}

.tools {
  display: flex;
  flex: 1 1 auto;
  justify-content: flex-end;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2);
}

/* It gives way first, so that the rows stay where they are when a detail opens. */
.tools > :deep(.filter) {
  flex: 1 1 auto;
  width: 120px;
  max-width: 268px;
}

.about {
  display: flex;
  flex: 1 0 100%;
  flex-wrap: wrap;
  column-gap: 18px;
  color: var(--text-muted);
  font-variant-numeric: tabular-nums;

  /* A dot stands in the gap before its part: at the beginning of a line that is outside, and cut off. */
  clip-path: inset(-4px);
}

.about :deep(> * + *) {
  position: relative;
}

.about :deep(> * + *)::before {
  position: absolute;
  inset-inline-end: 100%;
  width: 18px;
  text-align: center;
  pointer-events: none;
  color: var(--text-muted);
  font-weight: normal;
  text-decoration: none;
  content: '·';
}

.failure {
  margin-bottom: var(--s-4);
}
</style>
