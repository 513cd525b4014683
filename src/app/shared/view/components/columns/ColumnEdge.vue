<script setup lang="ts">
/**
 * The right edge of a column's heading. Dragging it resizes the column, and a double click fits it to its content. While
 * it is focusable, the arrow keys and Enter do the same.
 */
import { useText } from '../../i18n/use-text.ts';

const KEY_STEP_PX = 16;

const { label, widthPx, isFocusable } = defineProps<{ label: string; widthPx: number; isFocusable: boolean }>();
const emit = defineEmits<{ resize: [widthPx: number]; fit: [] }>();
const { t } = useText();
let drag: { readonly startX: number; readonly startPx: number } | null = null;

function startDrag(event: PointerEvent): void {
  if (event.button !== 0) return;
  (event.currentTarget as Element).setPointerCapture(event.pointerId);
  drag = { startX: event.clientX, startPx: widthPx };
}

function continueDrag({ clientX }: PointerEvent): void {
  if (drag !== null && drag.startPx + clientX - drag.startX !== widthPx)
    emit('resize', drag.startPx + clientX - drag.startX);
}

function endDrag(): void {
  drag = null;
}
</script>

<template>
  <span
    class="column-edge"
    role="separator"
    aria-orientation="vertical"
    :aria-hidden="!isFocusable || undefined"
    :aria-label="isFocusable ? t('common.table.width', { name: label }) : undefined"
    :aria-valuenow="isFocusable ? Math.round(widthPx) : undefined"
    :aria-valuemax="isFocusable ? Math.max(2_000, Math.round(widthPx)) : undefined"
    :tabindex="isFocusable ? 0 : undefined"
    @pointerdown="startDrag"
    @pointermove="continueDrag"
    @lostpointercapture="endDrag"
    @dblclick="emit('fit')"
    @keydown.left.exact.prevent="emit('resize', widthPx - KEY_STEP_PX)"
    @keydown.right.exact.prevent="emit('resize', widthPx + KEY_STEP_PX)"
    @keydown.enter.exact.prevent.stop="emit('fit')"
  />
</template>

<style scoped>
.column-edge {
  position: absolute;
  inset: 0 0 0 auto;
  width: 6px;
  outline: none;
  cursor: col-resize;
  touch-action: none;
}

.table-head:hover .column-edge,
.column-edge[tabindex] {
  box-shadow: inset -1px 0 var(--line-strong);
}

.table-head .column-edge:is(:hover, :active, :focus) {
  box-shadow: inset -2px 0 var(--focus);
}
</style>
