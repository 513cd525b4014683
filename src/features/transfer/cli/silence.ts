/** How long nothing has come of a job: a server may answer pings, and so keep its session, and no request. */

import type { JobProgress } from '../../../core/transfer/api.ts';

export interface Silence {
  see(progress: JobProgress): void;
  /** Since something came, or since the job began or went on. */
  ms(): number;
}

/** Begins to count now. */
export function createSilence(nowMs: () => number): Silence {
  let sinceMs = nowMs();
  let last = '';
  return {
    see({ state, phase, nodes, bytes, counts }) {
      const now = JSON.stringify([state, phase, nodes, bytes, counts]);
      if (now !== last) sinceMs = nowMs();
      last = now;
    },
    ms: () => nowMs() - sinceMs,
  };
}
