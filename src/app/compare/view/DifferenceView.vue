<script setup lang="ts">
/**
 * The differences of a comparison, a review or a preview: the table, the diff of the current row, and the footer. The footer grows
 * into the diff, so that no row moves under the pointer. If that is not enough, it covers the last rows.
 */
import { useElementSize } from '@vueuse/core';
import { computed, ref, useTemplateRef, watch } from 'vue';
import ListWithDiff from '../../shared/view/components/patterns/ListWithDiff.vue';
import { getVirtualTablePx } from '../../shared/view/components/patterns/table-rows.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { CompareRow } from './compare-rows.ts';
import type { ComparisonSide } from './compare-sides.ts';
import type { NoteColumn } from './difference-text.ts';
import DifferenceTable from './DifferenceTable.vue';
import type { TickChange } from './row-selection.ts';
import type { DifferenceRows } from './use-difference-rows.ts';
import type { ValuesReader } from './use-difference-summaries.ts';

const {
  list,
  hidesRows,
  readValues = undefined,
  loadChecked = undefined,
} = defineProps<{
  tableId: 'compare' | 'review' | 'preview';
  /** Without `getCheckState`, the rows have no checkboxes. */
  list: Pick<DifferenceRows, 'rows'> & Partial<Pick<DifferenceRows, 'getCheckState' | 'isInSelectAll' | 'check'>>;
  /** The sides in display order. */
  sides: readonly [ComparisonSide, ComparisonSide];
  notes: readonly NoteColumn[];
  /** Reads the values without settings for their rows. Another function discards what this one has read. */
  readValues?: ValuesReader | undefined;
  /** Adds the missing parts of the checked rows before a copy. Returns undefined if none is missing. */
  loadChecked?: (() => Promise<void> | undefined) | undefined;
  hidesDiff?: boolean | undefined;
  /** Whether the slot `empty` replaces the rows. */
  hidesRows?: boolean | undefined;
  /** Whether the ticks cannot be changed now. */
  isLocked?: boolean | undefined;
}>();
const emit = defineEmits<{ open: [row: CompareRow]; checked: []; shown: [range: readonly [number, number]] }>();
defineSlots<{ diff: (props: { row: CompareRow }) => unknown; empty?: () => unknown; footer?: () => unknown }>();
const { t } = useText();

const { height: footerPx } = useElementSize(useTemplateRef<HTMLElement>('footer'));

const rows = computed(() => list.rows.value);
const active = ref<number>(0);
watch(rows, () => (active.value = Math.max(0, Math.min(active.value, rows.value.length - 1))));
const activeRow = computed(() => (hidesRows ? undefined : rows.value[active.value]));

function check(change: TickChange): void {
  list.check?.(change);
  emit('checked');
}
</script>

<template>
  <ListWithDiff
    v-if="activeRow"
    class="differences"
    :list-px="getVirtualTablePx(rows.length)"
    :style="{ '--footer-height': `${footerPx}px` }"
    :diff-share="46"
    :hides-diff="hidesDiff"
  >
    <template #list>
      <DifferenceTable
        v-model:active="active"
        :class="`${tableId}-table`"
        :table-id="tableId"
        :rows="rows"
        :sides="sides"
        :notes="notes"
        :read-values="readValues"
        :load-checked="loadChecked"
        :check-state-of="list.getCheckState"
        :is-in-select-all="list.isInSelectAll"
        @check="isLocked || check($event)"
        @open="emit('open', $event)"
        @shown="emit('shown', $event)"
      />
    </template>
    <template #diff>
      <div class="pane">
        <section class="diff" tabindex="0" :aria-label="t('compare.difference')">
          <slot name="diff" :row="activeRow" />
        </section>
        <div ref="footer"><slot name="footer" /></div>
      </div>
    </template>
  </ListWithDiff>
  <div v-else class="differences pane">
    <div class="empty"><slot name="empty" /></div>
    <slot name="footer" />
  </div>
</template>

<style scoped>
.differences {
  min-height: max(380px, var(--footer-height, 0px) + 120px);
  margin-inline: calc(-1 * var(--s-6));
}

.differences :deep(.splitter .handle + .pane) {
  min-height: var(--footer-height);
}

.pane {
  display: flex;
  flex-direction: column;
}

.pane:not(.differences) {
  height: 100%;
}

.diff,
.empty {
  flex: 1 1 0;
  min-height: 0;
  overflow: auto;
  outline-offset: -2px;
}

.diff {
  display: flex;
  flex-direction: column;
}

.diff > :deep(.difference) {
  flex: 1 1 0;
  padding: var(--s-1) var(--s-2);
}

.empty {
  padding-inline: var(--s-6);
}

/* Most rows of a review are checked, so the highlight marks the row whose diff is shown. */
.differences :deep(.list .row) {
  background: none;
}

.differences :deep(.list .row.active) {
  background: var(--bg-selected);
}
</style>
