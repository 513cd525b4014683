/** Reads a sample of a report whenever its follower needs one, within a schedule of its own. */

import { shallowRef, watch } from 'vue';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { LENS_SAMPLE_REQUESTS, type LensReport } from '../contract.ts';
import { findPossibleRestart } from '../core/kit/restarts.ts';
import { RereadSchedule } from '../core/reread-schedule.ts';

export class ReportSampler {
  readonly #schedule = new RereadSchedule();
  readonly #running = shallowRef<AbortController | null>(null);
  readonly #reason = shallowRef<'request' | 'change' | null>('request');

  /** Call this in an effect scope. */
  constructor(
    params: CommandParams<'lenses.readSample'>,
    isNeeded: () => boolean,
    onSample: (sample: LensReport) => void,
  ) {
    const read = async (): Promise<void> => {
      const { signal } = (this.#running.value = new AbortController());
      const reason = this.#reason.value;
      this.#reason.value = null;
      const sample = await getBackend()
        .call('lenses.readSample', params, { signal })
        .catch(() => undefined);
      const mayRestart = reason === 'request' && findPossibleRestart(sample?.findings ?? []) !== undefined;
      this.#schedule.onRead(performance.now(), LENS_SAMPLE_REQUESTS, reason === 'change' || mayRestart);
      if (sample === undefined) this.#reason.value ??= reason;
      else if (sample !== null && !signal.aborted) onSample(sample);
      this.#running.value = null;
    };
    watch([isNeeded, this.#running, this.#reason], ([needed, running, reason], _before, onCleanup) => {
      const atMs = reason === null ? this.#schedule.followUpAtMs : this.#schedule.changeAllowedAtMs;
      if (!needed || running !== null || atMs === Infinity) return;
      const timer = setTimeout(() => void read(), Math.max(0, atMs - performance.now()));
      onCleanup(() => clearTimeout(timer));
    });
  }

  /** The next sample is read as soon as one is needed. A change also causes follow-ups. */
  invalidate(reason: 'request' | 'change'): void {
    this.#reason.value = reason;
  }

  cancel(): void {
    this.#running.value?.abort();
  }
}
