/**
 * Limits how often a view follows something that keeps changing. Changes are shown immediately until they come in a
 * burst. From then on they are shown at most once a second, until two seconds pass without one. All pacers use the
 * same beat, so the browser draws their updates in one frame.
 */

import { onScopeDispose, shallowRef, watch, type Ref } from 'vue';
import { isWindowVisible } from './window-visibility.ts';

const BEAT_MS = 1_000;
/** This many updates within `BURST_MS` are a burst. */
const BURST_UPDATES = 5;
const BURST_MS = 2_000;

/** Returns the delay until the first beat that is at least `afterMs` away. */
export const getDelayUntilBeat = (afterMs = 0): number =>
  Math.ceil(afterMs + BEAT_MS - ((performance.now() + afterMs) % BEAT_MS));

export class UpdatePacer {
  readonly #update: () => void;
  /** The times of the latest updates, oldest first. */
  #updatedAtMs: readonly number[] = [];
  #isBusy = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(update: () => void) {
    this.#update = update;
  }

  get isWaiting(): boolean {
    return this.#timer !== undefined;
  }

  /** Runs the update now, or on the next beat. */
  request(): void {
    if (this.isWaiting) return;

    const nowMs = performance.now();
    const isWithin = (ms: number, index: number): boolean => nowMs - (this.#updatedAtMs.at(index) ?? -Infinity) < ms;
    this.#isBusy = isWithin(BURST_MS, this.#isBusy ? -1 : -BURST_UPDATES);
    if (this.#isBusy && isWithin(BEAT_MS, -1)) this.#timer = setTimeout(() => this.#run(), getDelayUntilBeat());
    else this.#run();
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #run(): void {
    this.#timer = undefined;
    this.#updatedAtMs = [...this.#updatedAtMs, performance.now()].slice(-BURST_UPDATES);
    this.#update();
  }
}

export interface PacedValueOptions {
  /** A change of this key is shown immediately, for example when the value belongs to another connection. */
  readonly getKey?: () => string | boolean;
  readonly isShown?: () => boolean;
}

/** Follows a reactive value at that pace, and not at all while it is hidden. Call this inside an effect scope. */
export function usePacedValue<T>(getValue: () => T, { getKey, isShown }: PacedValueOptions = {}): Readonly<Ref<T>> {
  const shown = shallowRef(getValue());
  const update = (): void => void (shown.value = getValue());
  const pacer = new UpdatePacer(update);

  watch(
    [() => isWindowVisible.value && isShown?.() !== false, () => getKey?.(), getValue],
    ([isVisible, key], [wasVisible, keyBefore]) => {
      if (isVisible && wasVisible && key === keyBefore) return pacer.request();
      pacer.cancel();
      if (isVisible || key !== keyBefore) update();
    },
  );
  onScopeDispose(() => pacer.cancel());
  return shown;
}
