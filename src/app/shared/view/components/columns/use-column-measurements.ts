/**
 * Keeps the measurements of a table's columns current. A column only grows, so that it does not jump when the user
 * scrolls or filters, or when a live figure changes.
 */

import { useEventListener, useResizeObserver } from '@vueuse/core';
import { onActivated, onMounted, onScopeDispose, shallowRef, watch, type Ref } from 'vue';
import type { ColumnMeasurement } from './fit-columns.ts';
import { measureColumns } from './measure-columns.ts';

/** The columns are measured this long after the last scroll event, so that scrolling never waits for them. */
const SCROLL_PAUSE_MS = 120;
/** A measurement earns a pause of this many times its duration, so a table that keeps changing costs 5% of a core. */
const PAUSE_FACTOR = 20;
/** This much pause is waived, so that the few changes after a table appears are measured at once. */
const WAIVED_PAUSE_MS = 2_000;

export interface ColumnMeasurements {
  /** The measurements by the key of the column. There are none until the table has been on the screen. */
  readonly byKey: Readonly<Ref<ReadonlyMap<string, ColumnMeasurement>>>;
  /** The width that the columns share. */
  readonly roomPx: Readonly<Ref<number>>;
  /** Forgets the rows that are no longer rendered. */
  readonly remeasure: () => void;
}

const takeWider = (one: ColumnMeasurement, other = one): ColumnMeasurement => ({
  headingPx: Math.max(one.headingPx, other.headingPx),
  contentPx: Math.max(one.contentPx, other.contentPx),
  plainPx: Math.max(one.plainPx, other.plainPx),
});

function readRoom(top: HTMLElement | null): number {
  if (!top?.firstElementChild || top.clientWidth === 0) return 0;
  return Math.floor(top.clientWidth - parseFloat(getComputedStyle(top.firstElementChild).paddingInlineEnd) - 1);
}

/** @param top The element around the row of headings. */
export function useColumnMeasurements(
  frame: Readonly<Ref<HTMLElement | null>>,
  top: Readonly<Ref<HTMLElement | null>>,
  getColumns: () => readonly { readonly key: string; readonly label: string }[],
): ColumnMeasurements {
  const byKey = shallowRef<ReadonlyMap<string, ColumnMeasurement>>(new Map());
  const roomPx = shallowRef<number>(0);
  let isOutdated = true;
  let startsOver = false;
  let pausedUntilMs = -Infinity;
  let scrolledAtMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let frameRequest = 0;

  // Until the next measurement, further changes need not be recorded.
  const changes = new MutationObserver(() => {
    changes.disconnect();
    isOutdated = true;
    updateAfterPause();
  });

  function update(): void {
    const room = readRoom(top.value);
    if (frame.value === null || room <= 0) return;
    roomPx.value = room;
    if (!isOutdated) return;

    const startMs = performance.now();
    const keys = getColumns().map(({ key }) => key);
    const earlier = startsOver ? undefined : byKey.value;
    const measured = measureColumns(frame.value, keys.length);
    const next = measured.map((each, at) => [keys[at] ?? '', takeWider(each, earlier?.get(keys[at] ?? ''))] as const);
    if (JSON.stringify(next) !== JSON.stringify([...byKey.value])) byKey.value = new Map(next);

    isOutdated = false;
    changes.observe(frame.value, { childList: true, characterData: true, subtree: true });
    startsOver = measured.every(({ contentPx }) => contentPx === 0);
    pausedUntilMs = Math.max(pausedUntilMs, startMs - WAIVED_PAUSE_MS) + PAUSE_FACTOR * (performance.now() - startMs);
  }

  function updateAfterPause(): void {
    clearTimeout(timer);
    const waitMs = Math.max(pausedUntilMs, scrolledAtMs + SCROLL_PAUSE_MS) - performance.now();
    if (waitMs > 0) timer = setTimeout(updateAfterPause, waitMs);
    else update();
  }

  function remeasure(): void {
    isOutdated = startsOver = true;
    update();
  }

  // A change of the layout inside the observer's callback would raise a ResizeObserver loop error.
  useResizeObserver(top, () => {
    cancelAnimationFrame(frameRequest);
    frameRequest = requestAnimationFrame(update);
  });
  useEventListener(frame, 'scroll', () => (scrolledAtMs = performance.now()), { capture: true, passive: true });
  useEventListener(document.fonts, 'loadingdone', remeasure);
  watch(() => JSON.stringify(getColumns().map(({ key, label }) => [key, label])), remeasure, { flush: 'post' });
  onMounted(update);
  onActivated(update);
  onScopeDispose(() => {
    changes.disconnect();
    clearTimeout(timer);
    cancelAnimationFrame(frameRequest);
  });

  return { byKey, roomPx, remeasure };
}
