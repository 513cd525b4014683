/**
 * Which of many rows are on screen, and where each lies. In: the scrolled element, how many rows there are and how high
 * they are. Out: the rows that have to be in the document, however many there are, and ways to scroll.
 * Positions beyond what an element can be high are scaled (tree/scroll-map.ts).
 */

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
import { ScrollMap } from './tree/scroll-map.ts';

/** Rows around those on screen that are in the document as well. */
const SPARE_ROWS = 8;
/** Small moves leave the bar beside its share of the whole (scroll-map.ts): put right when they are over. */
const SETTLE_MS = 200;

export interface Rows {
  readonly count: () => number;
  /** Pixels of every row, or of each. */
  readonly heights: () => number | ((at: number) => number);
}

export interface RowWindow {
  /** The first row in the document, and the one after the last. */
  readonly range: ComputedRef<{ readonly first: number; readonly end: number }>;
  /** The first row on screen, and the last. */
  readonly onScreen: ComputedRef<{ readonly first: number; readonly last: number }>;
  /** Pixels that the element with the rows has. */
  readonly height: ComputedRef<number>;
  /** Where a row begins in that element. */
  readonly yOf: (at: number) => number;
  /** Pixels above what is on screen. */
  readonly offset: Readonly<Ref<number>>;
  readonly scrollTo: (offset: number) => void;
  /** Rows came or went above what is on screen, so many pixels high: it stays where it is. */
  readonly shift: (by: number) => void;
  /** Scrolls as far as is needed to have a row on screen whole. */
  readonly reveal: (at: number) => void;
  /** For the scroll event. */
  readonly onScroll: () => void;
}

/** The row at a place: the last one that begins there or above. */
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

/** Where each of so many rows begins, and after the last where it ends. */
function startsOf(count: number, heightOf: (at: number) => number): Float64Array {
  const starts = new Float64Array(count + 1);
  for (let at = 0; at < count; at++) starts[at + 1] = (starts[at] as number) + heightOf(at);
  return starts;
}

/** Where rows begin: counted where all are as high, else looked up. */
function usePlaces({ count, heights }: Rows): {
  readonly startOf: (at: number) => number;
  readonly at: (y: number) => number;
} {
  const starts = computed(() => {
    const height = heights();
    return typeof height === 'number' ? null : startsOf(count(), height);
  });
  return {
    startOf: (at) => (starts.value === null ? at * (heights() as number) : (starts.value[at] ?? 0)),
    at: (y) =>
      starts.value === null
        ? Math.min(Math.max(0, count() - 1), Math.floor(y / (heights() as number)))
        : rowAt(starts.value, y),
  };
}

/** Keeps the height of an element while it is there. */
function useHeight(element: Readonly<Ref<HTMLElement | null>>): Readonly<Ref<number>> {
  const height = ref<number>(400);
  const observer = new ResizeObserver(() => {
    height.value = element.value?.clientHeight ?? height.value;
  });
  watch(
    element,
    (now, before) => {
      if (before) observer.unobserve(before);
      if (now) observer.observe(now);
    },
    { immediate: true, flush: 'post' },
  );
  onBeforeUnmount(() => observer.disconnect());
  return height;
}

/** Keeps the offset into the rows and the element's scroll bar in sync. The two differ when `map` scales. */
function useScrollPosition(scroller: Readonly<Ref<HTMLElement | null>>, map: ComputedRef<ScrollMap>) {
  const offset = shallowRef<number>(0);
  /** Where the scroll bar is, in the scrolled element's pixels. */
  const bar = shallowRef<number>(0);
  let settling: ReturnType<typeof setTimeout> | undefined;

  function scrollTo(next: number): void {
    offset.value = map.value.clamp(next);
    bar.value = map.value.barAt(offset.value);
    // The element may have to grow first.
    void nextTick(() => {
      if (scroller.value !== null) scroller.value.scrollTop = bar.value;
    });
  }

  function shift(by: number): void {
    offset.value = Math.max(0, offset.value + by);
    bar.value = map.value.barAt(offset.value);
    // How many rows there are now is known with the next drawing.
    void nextTick(() => scrollTo(offset.value));
  }

  function onScroll(): void {
    const now = scroller.value?.scrollTop ?? 0;
    // Our own move, as the browser rounds it.
    if (Math.abs(now - bar.value) < 1) return;
    offset.value = map.value.offsetAt(now, { bar: bar.value, offset: offset.value });
    bar.value = now;
    clearTimeout(settling);
    if (Math.abs(map.value.barAt(offset.value) - now) >= 1)
      settling = setTimeout(() => scrollTo(offset.value), SETTLE_MS);
  }

  watch(map, (now) => {
    if (offset.value > now.clamp(offset.value)) scrollTo(offset.value);
  });
  // Out of the document, an element forgets where it was scrolled to.
  onActivated(() => {
    if (scroller.value !== null) scroller.value.scrollTop = bar.value;
  });
  onBeforeUnmount(() => clearTimeout(settling));

  return { offset, bar, scrollTo, shift, onScroll };
}

export function useRowWindow(scroller: Readonly<Ref<HTMLElement | null>>, rows: Rows): RowWindow {
  const viewport = useHeight(scroller);
  const places = usePlaces(rows);
  const map = computed(() => new ScrollMap(places.startOf(rows.count()), viewport.value));
  const { offset, bar, scrollTo, shift, onScroll } = useScrollPosition(scroller, map);
  const onScreen = computed(() => ({
    first: places.at(offset.value),
    last: places.at(Math.max(0, offset.value + viewport.value - 1)),
  }));

  function reveal(at: number): void {
    const start = places.startOf(at);
    const end = places.startOf(at + 1);
    if (start < offset.value) scrollTo(start);
    else if (end > offset.value + viewport.value) scrollTo(end - viewport.value);
  }

  return {
    range: computed(() => ({
      first: Math.max(0, onScreen.value.first - SPARE_ROWS),
      end: Math.min(rows.count(), onScreen.value.last + 1 + SPARE_ROWS),
    })),
    onScreen,
    height: computed(() => map.value.height),
    yOf: (at) => bar.value + places.startOf(at) - offset.value,
    offset,
    scrollTo,
    shift,
    reveal,
    onScroll,
  };
}
