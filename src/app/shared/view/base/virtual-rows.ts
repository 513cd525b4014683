/**
 * Virtual scrolling. Given a scroll container, a row count and the row heights, this computes which rows to render and
 * where. `ScrollPositionMapper` scales the positions when the rows exceed the maximum height of an element.
 */

import { useResizeObserver } from '@vueuse/core';
import {
  computed,
  nextTick,
  onActivated,
  onBeforeUnmount,
  ref,
  shallowRef,
  watch,
  type ComputedRef,
  type Ref,
} from 'vue';
import { ScrollPositionMapper } from './scroll-map.ts';

/** The number of extra rows that are rendered above and below the viewport. */
const OVERSCAN_ROWS = 8;
/**
 * In a very long list, small scroll steps move the scroll bar away from the position that matches the content (see
 * `ScrollPositionMapper`). The position is corrected this long after the last scroll event.
 */
const SCROLLBAR_SYNC_DELAY_MS = 200;

export interface VirtualRowsOptions {
  readonly count: () => number;
  /** Returns the row height in pixels: one number for all rows, or a function of the row index. */
  readonly heights: () => number | ((at: number) => number);
}

export interface VirtualRows {
  /** The range of rows to render. `end` is exclusive. */
  readonly range: ComputedRef<{ readonly first: number; readonly end: number }>;
  /** The first and last visible rows. */
  readonly onScreen: ComputedRef<{ readonly first: number; readonly last: number }>;
  /** The height of the element that contains the rows, in pixels. */
  readonly height: ComputedRef<number>;
  /** Returns the top position of a row within the element that contains the rows. */
  readonly yOf: (at: number) => number;
  /** The height of the content above the viewport, in pixels. */
  readonly offset: Readonly<Ref<number>>;
  readonly scrollTo: (offset: number) => void;
  /**
   * Keeps the visible rows in place after rows were added or removed above the viewport. `by` is the change in height,
   * in pixels.
   */
  readonly shift: (by: number) => void;
  /** Scrolls just far enough to make a row fully visible. */
  readonly reveal: (at: number) => void;
  /** The handler for the container's scroll event. */
  readonly onScroll: () => void;
}

/** Returns the index of the last row that starts at or above `y`. */
function rowAt(starts: Float64Array, y: number): number {
  let low = 0;
  let high = Math.max(0, starts.length - 2);
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((starts[middle] as number) <= y) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Returns the top position of each row, followed by the bottom position of the last row. */
function computeRowOffsets(count: number, heightOf: (at: number) => number): Float64Array {
  const starts = new Float64Array(count + 1);
  for (let at = 0; at < count; at++) starts[at + 1] = (starts[at] as number) + heightOf(at);
  return starts;
}

/**
 * Converts between row indices and positions. Uniform rows use arithmetic, and rows of varying height use a lookup
 * table.
 */
function useRowOffsets({ count, heights }: VirtualRowsOptions): {
  readonly startOf: (at: number) => number;
  readonly at: (y: number) => number;
} {
  const starts = computed(() => {
    const height = heights();
    return typeof height === 'number' ? null : computeRowOffsets(count(), height);
  });
  return {
    startOf: (at) => (starts.value === null ? at * (heights() as number) : (starts.value[at] ?? 0)),
    at: (y) =>
      starts.value === null
        ? Math.min(Math.max(0, count() - 1), Math.floor(y / (heights() as number)))
        : rowAt(starts.value, y),
  };
}

/** Tracks the height of an element while it is mounted. */
function useHeight(element: Readonly<Ref<HTMLElement | null>>): Readonly<Ref<number>> {
  const height = ref<number>(400);
  useResizeObserver(element, () => {
    height.value = element.value?.clientHeight ?? height.value;
  });
  return height;
}

/**
 * Keeps the offset into the list's content in sync with the element's `scrollTop`. The two values differ if the list is
 * too tall for the browser, so that `map` has to scale it down.
 */
function useScrollPosition(scroller: Readonly<Ref<HTMLElement | null>>, map: ComputedRef<ScrollPositionMapper>) {
  const offset = shallowRef<number>(0);
  /** The element's `scrollTop`, in pixels. */
  const bar = shallowRef<number>(0);
  let syncTimer: ReturnType<typeof setTimeout> | undefined;

  function scrollTo(next: number): void {
    offset.value = map.value.clamp(next);
    bar.value = map.value.barAt(offset.value);
    // Wait for the next render, because the element may have to grow first.
    void nextTick(() => {
      if (scroller.value !== null) scroller.value.scrollTop = bar.value;
    });
  }

  function shift(by: number): void {
    offset.value = Math.max(0, offset.value + by);
    bar.value = map.value.barAt(offset.value);
    // Scroll after the next render, because only then is the new number of rows known.
    void nextTick(() => scrollTo(offset.value));
  }

  function onScroll(): void {
    const now = scroller.value?.scrollTop ?? 0;
    // Ignore the scroll event that `scrollTo` caused. Allow a difference below one pixel, because the browser rounds
    // the position.
    if (Math.abs(now - bar.value) < 1) return;
    offset.value = map.value.offsetAt(now, { bar: bar.value, offset: offset.value });
    bar.value = now;
    clearTimeout(syncTimer);
    if (Math.abs(map.value.barAt(offset.value) - now) >= 1)
      syncTimer = setTimeout(() => scrollTo(offset.value), SCROLLBAR_SYNC_DELAY_MS);
  }

  watch(map, (now) => {
    if (offset.value > now.clamp(offset.value)) scrollTo(offset.value);
  });
  // An element loses its scroll position while it is detached from the document.
  onActivated(() => {
    if (scroller.value !== null) scroller.value.scrollTop = bar.value;
  });
  onBeforeUnmount(() => clearTimeout(syncTimer));

  return { offset, bar, scrollTo, shift, onScroll };
}

export function useVirtualRows(scroller: Readonly<Ref<HTMLElement | null>>, rows: VirtualRowsOptions): VirtualRows {
  const viewport = useHeight(scroller);
  const rowOffsets = useRowOffsets(rows);
  const map = computed(() => new ScrollPositionMapper(rowOffsets.startOf(rows.count()), viewport.value));
  const { offset, bar, scrollTo, shift, onScroll } = useScrollPosition(scroller, map);
  const onScreen = computed(() => ({
    first: rowOffsets.at(offset.value),
    last: rowOffsets.at(Math.max(0, offset.value + viewport.value - 1)),
  }));

  function reveal(at: number): void {
    const start = rowOffsets.startOf(at);
    const end = rowOffsets.startOf(at + 1);
    if (start < offset.value) scrollTo(start);
    else if (end > offset.value + viewport.value) scrollTo(end - viewport.value);
  }

  return {
    range: computed(() => ({
      first: Math.max(0, onScreen.value.first - OVERSCAN_ROWS),
      end: Math.min(rows.count(), onScreen.value.last + 1 + OVERSCAN_ROWS),
    })),
    onScreen,
    height: computed(() => map.value.height),
    yOf: (at) => bar.value + rowOffsets.startOf(at) - offset.value,
    offset,
    scrollTo,
    shift,
    reveal,
    onScroll,
  };
}
