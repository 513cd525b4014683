<script setup lang="ts">
/**
 * The common layout of a view in a tab: a `ViewHeader`, whose slots it forwards, the content and, beside the content, a
 * detail pane.
 */
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import Button from '../base/Button.vue';
import ErrorNote from '../base/ErrorNote.vue';
import { useCommandHandler } from '../base/use-command-handler.ts';
import ViewHeader from './ViewHeader.vue';
import { useRegionLabel } from '../../base/editor-group-context.ts';

const HEADER_SLOTS = ['badge', 'tools', 'status', 'about'] as const;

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
const toRegionLabel = useRegionLabel();

useCommandHandler(
  'refresh',
  () => void refresh?.(),
  () => refresh !== undefined,
);
</script>

<template>
  <div class="view">
    <section class="page" tabindex="0" :aria-label="toRegionLabel(label)">
      <ViewHeader :label="label" :title="waiting && failure ? undefined : title" :waiting="waiting">
        <template v-for="name in HEADER_SLOTS.filter((each) => $slots[each])" #[name]><slot :name="name" /></template>
      </ViewHeader>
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

/* Every command that opens a view focuses it, so a line replaces the ring. High contrast shows the outline instead. */
.page:focus-visible {
  outline-color: transparent;
  outline-offset: -2px;
  box-shadow: inset 0 2px var(--focus);
}

.failure {
  margin-bottom: var(--s-4);
}

/* In a narrow editor group, the detail pane moves below the page. */
@container group (max-width: 720px) {
  .view {
    flex-direction: column;
  }
}
</style>
