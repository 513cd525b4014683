/**
 * Displays the progress of a job. On a terminal, one line is updated in place. Otherwise, a new line is printed
 * periodically.
 */

import { harmless, oneLine } from '../../../core/model/visible-text.ts';
import type { JobProgress } from '../../../core/transfer/api.ts';
import { bytesText, countText, nodesText, timeText } from '../../../app/cli/text-format.ts';

/** The interval between progress lines when the output is not a terminal. */
const SPARSE_MS = 10_000;

/**
 * Every job starts by waiting for a connection, so waiting is not reported for this long. The delay is shorter if an
 * attempt has already failed.
 */
const BEGINS_MS = 2_000;
const REFUSED_MS = 1_000;
/** How long a server may send no reply before that is reported. A server that is only busy replies sooner. */
const SILENCE_TOLD_MS = 5_000;

export interface ProgressLine {
  /**
   * @param failure Why the ensemble is unreachable, or null if no reason is known.
   * @param silentMs The time since the last reply.
   */
  show(progress: JobProgress, trouble: string | null, silentMs?: number): void;
  /** Erases the progress line so that other output can be printed. */
  clear(): void;
}

export interface ProgressLineOptions {
  /** The width of the terminal, or null if the output is not a terminal. */
  readonly columns: number | null;
  /** Writes text without escaping it, because the progress line contains terminal control sequences. */
  readonly write: (text: string) => void;
  readonly nowMs: () => number;
}

/** Creates the progress display that commands write to standard error. */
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
      // The wait has ended, but there is either no progress to report yet or the final report is about to be printed.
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

/**
 * Formats the progress as one line without a line ending. A connection failure is placed first because a narrow
 * terminal cuts off the end. Rates are omitted in that case, since the job is stalled.
 */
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
