/** Progress for people: one line that is written over on a terminal, a line now and then elsewhere. */

import { harmless, oneLine } from '../../../core/model/visible-text.ts';
import type { JobProgress } from '../../../core/transfer/api.ts';
import { bytesText, countText, nodesText, timeText } from '../../../app/cli/text-format.ts';

/** Between two lines where they stay. */
const SPARSE_MS = 10_000;

/** A connection is always waited for at first; one that was refused is no matter of patience. */
const BEGINS_MS = 2_000;
const REFUSED_MS = 1_000;
/** A server that is only busy answers something before. */
const SILENCE_TOLD_MS = 5_000;

export interface ProgressLine {
  /**
   * @param trouble why an ensemble that is waited for is not reached, where that is known
   * @param silentMs for how long nothing has come
   */
  show(progress: JobProgress, trouble: string | null, silentMs?: number): void;
  /** Takes the line away, so that something else can be printed. */
  clear(): void;
}

export interface ProgressLineOptions {
  /** A terminal that can be written over, and its columns; null for none. */
  readonly columns: number | null;
  /** As it is: the line steers the terminal. */
  readonly write: (text: string) => void;
  readonly nowMs: () => number;
}

/** Shows progress on standard error. */
export function progressLine({ columns, write, nowMs }: ProgressLineOptions): ProgressLine {
  let shownAtMs = nowMs();
  let shown = '';
  let state = '';
  let written = '';
  let told: string | null = null;
  return {
    show(progress, trouble, silentMs = 0) {
      const text = harmless(progressText(progress, trouble, silentMs));
      const waits = progress.state === 'waiting';
      if (columns !== null) {
        const line = text.slice(0, Math.max(1, columns - 1));
        if (line === shown) return;
        shown = line;
        write(`\r${shown}\u001b[K`);
        return;
      }
      // The wait is over and there is nothing to tell yet, or the report follows.
      if (state === 'waiting' && !waits && (progress.nodes === 0 || progress.phase === 'finished')) {
        state = progress.state;
        shownAtMs = nowMs();
        return;
      }
      const why = waits ? trouble : null;
      const begins = progress.nodes === 0 && progress.elapsedMs < (why === null ? BEGINS_MS : REFUSED_MS);
      const changed =
        !begins && ((progress.state !== state && (waits || state === 'waiting')) || (why !== null && why !== told));
      if (!begins) state = progress.state;
      if (!changed && (nowMs() - shownAtMs < SPARSE_MS || (waits && text === written))) return;
      shownAtMs = nowMs();
      written = text;
      told = why;
      write(`zooscope: ${text}\n`);
    },
    clear() {
      if (columns !== null && shown !== '') write('\r\u001b[K');
      shown = '';
    },
  };
}

const PHASES: Readonly<Record<JobProgress['phase'], string>> = {
  checking: 'checking',
  running: '',
  verifying: 'verifying',
  removing: 'removing the source',
  finished: '',
};

/** One line, without its end. What is wrong comes first, since a terminal may be narrow; nothing moves meanwhile. */
function progressText(progress: JobProgress, trouble: string | null, silentMs = 0): string {
  const { state, phase, nodes, nodesTotal, bytes, nodesPerSecond, remainingMs, counts } = progress;
  const share =
    nodesTotal === null || nodesTotal === 0
      ? ''
      : ` of ${countText(nodesTotal)} (${Math.floor((nodes / nodesTotal) * 100)}%)`;
  if (state === 'waiting' && trouble !== null) {
    return [`waiting: ${oneLine(trouble)}`, PHASES[phase], nodes === 0 ? '' : `${nodesText(nodes)}${share}`]
      .filter((text) => text !== '')
      .join(', ');
  }
  const parts = [
    PHASES[phase],
    `${nodesText(nodes)}${share}`,
    `${countText(nodesPerSecond)}/s`,
    bytes > 0 ? bytesText(bytes) : '',
    remainingMs === null || phase === 'finished' ? '' : `${timeText(remainingMs)} left`,
    counts.leave > 0 ? `${countText(counts.leave)} left out` : '',
    counts.fail > 0 ? `${countText(counts.fail)} failed` : '',
    state === 'running' && silentMs >= SILENCE_TOLD_MS ? `no answer for ${timeText(silentMs)}` : '',
    state === 'waiting' ? 'waiting for the ensemble' : state === 'paused' ? 'paused' : '',
  ];
  return parts.filter((text) => text !== '').join(', ');
}
