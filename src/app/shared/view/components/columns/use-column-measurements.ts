/**
 * Keeps the measurements of a table's columns current. A column only grows, so that it does not jump when the user
 * scrolls or filters, or when a live figure changes.
 */

import { useEventListener, useResizeObserver } from '@vueuse/core';
import { onActivated, onMounted, onScopeDispose, shallowRef, watch, type Ref } from 'vue';
import type { ColumnMeasurement } from './fit-columns.ts';
import { measureColumns, readTextLengths } from './measure-columns.ts';

/** The columns are measured this long after the last scroll event, so that scrolling never waits for them. */
const SCROLL_PAUSE_MS = 120;
/** A measurement earns a pause of this many times its duration, so a table that keeps changing costs 5% of a core. */
const PAUSE_FACTOR = 20;
/** This much pause is waived, so that the few changes after a table appears are measured at once. */
const WAIVED_PAUSE_MS = 2_000;
/** After this many measurements without a new width, a text that is no longer than the measured ones can wait. */
const SETTLED_AFTER_MEASUREMENTS = 3;
const SETTLED_PAUSE_MS = 10_000;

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

/** Recognizes a live table whose changes, such as new times and counts, no longer widen its columns. */
class SettledColumns {
  #textLengths: readonly number[] = [];
  #unchangedCount = 0;
  #measuredAtMs = -Infinity;

  onMeasured(frame: HTMLElement, hasNewWidths: boolean): void {
    const earlier = hasNewWidths ? [] : this.#textLengths;
    this.#textLengths = readTextLengths(frame).map((length, at) => Math.max(length, earlier[at] ?? 0));
    this.#unchangedCount = hasNewWidths ? 0 : this.#unchangedCount + 1;
    this.#measuredAtMs = performance.now();
  }

  /** Returns the time until which the next measurement can wait. */
  getPausedUntilMs(frame: HTMLElement | null): number {
    if (frame === null || this.#unchangedCount < SETTLED_AFTER_MEASUREMENTS) return -Infinity;
    const hasLongerText = readTextLengths(frame).some((length, at) => length > (this.#textLengths[at] ?? 0));
    return hasLongerText ? -Infinity : this.#measuredAtMs + SETTLED_PAUSE_MS;
  }
}

/** @param top The element around the row of headings. */
export function useColumnMeasurements(
  frame: Readonly<Ref<HTMLElement | null>>,
  top: Readonly<Ref<HTMLElement | null>>,
  getColumns: () => readonly { readonly key: string; readonly label: string }[],
): ColumnMeasurements {
  const byKey = shallowRef<ReadonlyMap<string, ColumnMeasurement>>(new Map());
  const roomPx = shallowRef<number>(0);
  const settled = new SettledColumns();
  let isOutdated = true;
  let startsOver = false;
  let pausedUntilMs = -Infinity;
  let scrolledAtMs = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let frameRequest = 0;

  const changes = new MutationObserver(() => {
    isOutdated = true;
    updateAfterPause();
  });

  function observeChanges(): void {
    if (frame.value !== null) changes.observe(frame.value, { childList: true, characterData: true, subtree: true });
  }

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
    const hasNewWidths = JSON.stringify(next) !== JSON.stringify([...byKey.value]);
    if (hasNewWidths) byKey.value = new Map(next);
    settled.onMeasured(frame.value, hasNewWidths);

    isOutdated = false;
    observeChanges();
    startsOver = measured.every(({ contentPx }) => contentPx === 0);
    pausedUntilMs = Math.max(pausedUntilMs, startMs - WAIVED_PAUSE_MS) + PAUSE_FACTOR * (performance.now() - startMs);
  }

  function updateAfterPause(): void {
    clearTimeout(timer);
    let waitMs = Math.max(pausedUntilMs, scrolledAtMs + SCROLL_PAUSE_MS) - performance.now();
    if (waitMs > 0) changes.disconnect();
    else {
      // A settled table keeps watching for a longer text.
      observeChanges();
      waitMs = settled.getPausedUntilMs(frame.value) - performance.now();
    }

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
