<script setup lang="ts">
/**
 * The common layout of a view in a tab. The header has the view's name, actions on the right (the `tools` slot, with at
 * most one primary button) and a status line below. The status line starts with `title` or the `status` slot, followed
 * by the `about` slot, whose items are separated by dots. Below the header are the content and, beside it, a detail
 * pane.
 */
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import Button from '../base/Button.vue';
import ErrorNote from '../base/ErrorNote.vue';
import Spinner from '../base/Spinner.vue';
import { useCommandHandler } from '../base/use-command.ts';

const {
  title = undefined,
  failure = null,
  failed = undefined,
  refresh = undefined,
} = defineProps<{
  /** The name of the view, shown as its heading. */
  label: string;
  /** The main result, such as "2 locks held". It is the bold start of the status line. */
  title?: string | undefined;
  /** Whether the first result is still loading. The title then describes the running operation. */
  waiting?: boolean | undefined;
  /** The error of the last load. It is shown above the previously loaded content. */
  failure?: Failure | null | undefined;
  /** The title for the error in `failure`. It names the operation that failed. */
  failed?: string | undefined;
  /** Reloads the view. It is called on F5 and by the error's Retry button. */
  refresh?: (() => unknown) | undefined;
}>();
const { t } = useText();

useCommandHandler(
  'refresh',
  () => void refresh?.(),
  () => refresh !== undefined,
);
</script>

<template>
  <div class="view">
    <section class="page" tabindex="0" :aria-label="label">
      <header>
        <h2>{{ label }}<slot name="badge" /></h2>
        <div v-if="$slots['tools']" class="tools"><slot name="tools" /></div>
        <div class="status-line">
          <slot name="status">
            <strong v-if="title && !(waiting && failure)" class="view-summary selectable"
              ><Spinner v-if="waiting" />{{ title }}</strong
            >
          </slot>
          <p v-if="$slots['about']" class="about"><slot name="about" /></p>
        </div>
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
  padding: 14px var(--s-6) var(--s-6);
  overflow: auto;
  container: page / inline-size;
}

:where(.page) > :deep(*) {
  max-width: var(--content-max);
}

/* Limits the page width, so that the detail pane stays next to its table in a wide window. */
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
  margin-bottom: var(--s-4);
}

h2 {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-height: var(--control);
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

/*
 * When the detail pane opens and the toolbar gets narrower, the filter field shrinks first. This keeps the toolbar from
 * wrapping, so the rows below it do not move.
 */
.tools > :deep(.filter) {
  flex: 1 1 auto;
  width: 120px;
  max-width: 268px;
}

.status-line {
  display: flex;
  flex: 1 0 100%;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-3);
  min-width: 0;
  max-width: 100%;
  min-height: var(--row);
}

.view-summary {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
  overflow-wrap: anywhere;
}

.about {
  display: flex;
  min-width: 0;
  flex-wrap: wrap;
  column-gap: 18px;
  color: var(--text-muted);
  font-variant-numeric: tabular-nums;

  /*
   * A separator dot is drawn in the gap before each item. If an item starts a new line, its dot lies outside this box
   * and is clipped.
   */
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
