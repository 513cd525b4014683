/** Shows the owner which reads of viewers are withheld. Viewers have their own read policies, and cannot resume them. */

import type { LossBackoff } from '#core/client/loss-backoff.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { ViewerReadPause } from '../contract/sharing.ts';

export class ViewerReadPauses {
  readonly #emit: ServiceEventEmitFn;
  readonly #backoffs = new Map<string, LossBackoff>();

  constructor(emit: ServiceEventEmitFn) {
    this.#emit = emit;
  }

  /** Call it once for each shared connection. Its back-off outlives the viewers' sessions. */
  observe(profileId: string, backoff: LossBackoff): void {
    this.#backoffs.set(profileId, backoff);
    backoff.changes.on((change) => {
      if (change !== 'slowed') this.#emit('sharing.readPausesChanged', this.list());
    });
  }

  list(): ViewerReadPause[] {
    return [...this.#backoffs].flatMap(([profileId, backoff]) => {
      // Without viewers, no read ends a pause that has lasted long enough.
      backoff.update();
      const { restriction } = backoff;
      return restriction === null ? [] : [{ profileId, atMs: restriction.loss.atMs, reason: restriction.reason }];
    });
  }

  resume(profileId: string): void {
    this.#backoffs.get(profileId)?.reset();
  }
}
