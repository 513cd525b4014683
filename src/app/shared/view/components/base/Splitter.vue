<script setup lang="ts">
/**
 * Two panes with a divider that can be dragged or moved with the arrow keys. The `of` prop names one pane, and
 * `v-model` is the size of that pane in pixels or percent. A size in pixels stays fixed when the window grows. With
 * `single`, the second pane is removed and the first stays mounted.
 */
import { SplitterGroup, SplitterPanel, SplitterResizeHandle } from 'reka-ui';
import { useResizeObserver } from '@vueuse/core';
import { computed, nextTick, onBeforeMount, ref, useId, useTemplateRef, watch } from 'vue';

/** The distance that the divider moves on one press of an arrow key. */
const KEY_STEP_PX = 16;
/** Size changes up to this amount are rounding errors and are ignored. */
const ROUNDING_TOLERANCE = { '%': 0.05, px: 0.5 } as const;

const {
  direction,
  of = 'first',
  unit = '%',
  min = 10,
  max = 90,
  single = false,
} = defineProps<{
  direction: 'horizontal' | 'vertical';
  label: string;
  of?: 'first' | 'second' | undefined;
  unit?: '%' | 'px' | undefined;
  /** The minimum size of the pane named by `of`, in `unit`. */
  min?: number | undefined;
  max?: number | undefined;
  single?: boolean | undefined;
  /** Hides the first pane, which stays mounted and keeps its scroll position. */
  hidesFirst?: boolean | undefined;
}>();
const size = defineModel<number>({ required: true });
/** Unlike a change of the model, this does not follow from a resized window. */
const emit = defineEmits<{ choose: [size: number] }>();
const id = useId();
const frame = useTemplateRef<HTMLElement>('frame');
const framePx = ref<number>(1_000);
const keyStep = computed(() => (KEY_STEP_PX / Math.max(KEY_STEP_PX, framePx.value)) * 100);

/**
 * Returns the size props of a pane. Only the pane named by `of` has a set size, and the other fills the remaining
 * space.
 */
function getPaneProps(pane: 'first' | 'second'): Record<string, unknown> {
  if (pane === of) return { defaultSize: size.value, minSize: min, maxSize: max, sizeUnit: unit };
  return unit === 'px' ? { minSize: 10 } : { minSize: 100 - max };
}

const firstPane = useTemplateRef<{ resize: (size: number) => void }>('first');
const secondPane = useTemplateRef<{ resize: (size: number) => void }>('second');
let renderedSize = 0;
let isDragging = false;
/** Reka UI cannot resize a pane that it has not laid out yet. A new pane gets the current size anyway. */
let isLaidOut = false;
watch(
  () => single,
  () => (isLaidOut = false),
);
onBeforeMount(() => (renderedSize = size.value));

// The size also changes from outside, for example when another connection with its own layout is shown.
watch(size, applySize, { flush: 'post' });

function applySize(): void {
  if (isLaidOut && frame.value?.isConnected === true && Math.abs(size.value - renderedSize) > ROUNDING_TOLERANCE[unit])
    (of === 'first' ? firstPane : secondPane).value?.resize(size.value);
}

function onLayout(sizes: number[]): void {
  const newSize = sizes[of === 'first' ? 0 : 1];
  if (sizes.length !== 2 || newSize === undefined) return;
  // A size that depends on a measurement arrives between the mount and the first layout.
  const isOutdated = !isLaidOut && size.value !== renderedSize;
  isLaidOut = true;
  renderedSize = newSize;
  if (isOutdated) return void nextTick(applySize);
  if (Math.abs(newSize - size.value) <= ROUNDING_TOLERANCE[unit]) return;
  size.value = newSize;
  if (isDragging || document.activeElement?.id === `${id}-handle`) emit('choose', newSize);
}

function setDragging(next: boolean): void {
  isDragging = next;
}

useResizeObserver(frame, ([entry]) => {
  if (entry !== undefined)
    framePx.value = direction === 'horizontal' ? entry.contentRect.width : entry.contentRect.height;
});
</script>

<template>
  <div ref="frame" class="splitter">
    <SplitterGroup :id="id" :direction="direction" :keyboard-resize-by="keyStep" @layout="onLayout">
      <SplitterPanel
        :id="`${id}-first`"
        ref="first"
        class="pane"
        :class="{ hidden: hidesFirst }"
        :order="1"
        v-bind="getPaneProps('first')"
      >
        <slot name="first" />
      </SplitterPanel>
      <template v-if="!single">
        <SplitterResizeHandle
          :id="`${id}-handle`"
          class="handle"
          :class="[direction, { hidden: hidesFirst }]"
          :aria-label="label"
          @dragging="setDragging"
        />
        <SplitterPanel :id="`${id}-second`" ref="second" class="pane" :order="2" v-bind="getPaneProps('second')">
          <slot name="second" />
        </SplitterPanel>
      </template>
    </SplitterGroup>
  </div>
</template>

<style scoped>
.splitter {
  width: 100%;
  height: 100%;
}

.pane {
  min-width: 0;
  min-height: 0;
  overflow: hidden;
}

.handle {
  position: relative;
  z-index: var(--layer-sticky);
  flex: none;
  background: var(--line);
}

.hidden {
  position: absolute;
  right: 200vw;
  width: 25%;
  height: 100%;
  visibility: hidden;
}

.handle.horizontal {
  width: 1px;
}

.handle.vertical {
  height: 1px;
}

.handle::after {
  position: absolute;
  inset: 0;
  content: '';
}

.handle:hover::after,
.handle[data-state='drag']::after,
.handle:focus-visible::after {
  background: var(--focus);
}

/*
 * Makes the draggable area of the divider wider. The area must not extend past the ends of the divider, or the
 * container would scroll.
 */
.handle.horizontal::after {
  inset: 0 -3px;
}

.handle.vertical::after {
  inset: -3px 0;
}

.handle.horizontal:is(:hover, [data-state='drag'], :focus-visible)::after {
  inset: 0 -1px;
}

.handle.vertical:is(:hover, [data-state='drag'], :focus-visible)::after {
  inset: -1px 0;
}

.handle.horizontal:hover::after {
  cursor: col-resize;
}

.handle:focus-visible {
  outline: none;
}
</style>
