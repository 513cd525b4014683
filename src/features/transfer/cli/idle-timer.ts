/**
 * Measures how long a job has made no progress. The session timeout cannot detect this, because a server may reply to
 * pings and to nothing else.
 */

import type { JobProgress } from '../../../core/transfer/api.ts';

export interface JobIdleTimer {
  update(progress: JobProgress): void;
  /** Returns the time since the job last made progress, started or resumed. */
  getIdleMs(): number;
}

/** Creates a timer that starts counting immediately. */
export function createJobIdleTimer(nowMs: () => number): JobIdleTimer {
  let sinceMs = nowMs();
  let last = '';
  return {
    update({ state, phase, nodes, bytes, counts }) {
      const current = JSON.stringify([state, phase, nodes, bytes, counts]);
      if (current !== last) sinceMs = nowMs();
      last = current;
    },
    getIdleMs: () => nowMs() - sinceMs,
  };
}
