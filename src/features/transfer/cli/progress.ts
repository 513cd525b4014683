/**
 * Displays the progress of a job. On a terminal, one line is updated in place. Otherwise, a new line is printed
 * periodically.
 */

import { formatByteSize, formatCount, formatElapsedTime } from '#core/base/units.ts';
import { escapeControlCharacters, toSingleLine } from '#core/model/display-escape.ts';
import type { JobProgress } from '#core/transfer/api.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';

/** The interval between progress lines when the output is not a terminal. */
const LOG_INTERVAL_MS = 10_000;

/**
 * Every job starts by waiting for a connection, so that wait is not reported during the first INITIAL_QUIET_MS. If a
 * connection attempt has already failed, INITIAL_QUIET_AFTER_FAILURE_MS applies instead.
 */
const INITIAL_QUIET_MS = 2_000;
const INITIAL_QUIET_AFTER_FAILURE_MS = 1_000;
/** If a server sends no reply for this long, the progress line says so. A server that is merely busy replies sooner. */
const REPORT_SILENCE_AFTER_MS = 5_000;

export interface TransferProgressLine {
  /**
   * Shows the current progress.
   *
   * @param failure Why the ensemble is unreachable, or null if no reason is known.
   * @param silentMs The time since the last reply.
   */
  show(progress: JobProgress, failure: string | null, silentMs?: number): void;
  /** Erases the progress line so that other output can be printed. */
  clear(): void;
  /** Shows no progress until `work`, such as a prompt, has ended. */
  readonly hideDuring: <T>(work: () => Promise<T>) => Promise<T>;
}

export interface TransferProgressLineOptions {
  /** The width of the terminal, or null if the output is not a terminal. */
  readonly columns: number | null;
  /** Writes text without escaping it, because the progress line contains terminal control sequences. */
  readonly write: (text: string) => void;
  readonly nowMs: () => number;
}

/** Creates the progress display that commands write to standard error. */
export function createTransferProgressLine({
  columns,
  write,
  nowMs,
}: TransferProgressLineOptions): TransferProgressLine {
  let shownAtMs = nowMs();
  let shown = '';
  let state = '';
  let written = '';
  let reportedFailure: string | null = null;
  let isHidden = false;
  const clear = (): void => {
    if (columns !== null && shown !== '') write('\r\u001b[K');
    shown = '';
  };
  return {
    show(progress, failure, silentMs = 0) {
      if (isHidden) return;
      const text = escapeControlCharacters(formatProgress(progress, failure, silentMs));
      const isWaiting = progress.state === 'waiting';

      if (columns !== null) {
        const line = text.slice(0, Math.max(1, columns - 1));
        if (line === shown) return;
        shown = line;
        write(`\r${shown}\u001b[K`);
        return;
      }
      // Handle the end of a wait for a connection. Print no line if no znode has been processed yet, or if the job has
      // finished and its final report comes next.
      if (state === 'waiting' && !isWaiting && (progress.nodes === 0 || progress.phase === 'finished')) {
        state = progress.state;
        shownAtMs = nowMs();
        return;
      }

      const waitReason = isWaiting ? failure : null;
      const isStarting =
        progress.nodes === 0 &&
        progress.elapsedMs < (waitReason === null ? INITIAL_QUIET_MS : INITIAL_QUIET_AFTER_FAILURE_MS);
      const changed =
        !isStarting &&
        ((progress.state !== state && (isWaiting || state === 'waiting')) ||
          (waitReason !== null && waitReason !== reportedFailure));
      if (!isStarting) state = progress.state;
      if (!changed && (nowMs() - shownAtMs < LOG_INTERVAL_MS || (isWaiting && text === written))) return;

      shownAtMs = nowMs();
      written = text;
      reportedFailure = waitReason;
      write(`zooscope: ${text}\n`);
    },
    clear,
    hideDuring(work) {
      clear();
      isHidden = true;
      return work().finally(() => (isHidden = false));
    },
  };
}

const PHASE_LABELS: Readonly<Record<JobProgress['phase'], string>> = {
  checking: 'checking',
  running: '',
  ranking: 'finding the newest matches',
  counters: 'processing sequence counters',
  verifying: 'verifying',
  removing: 'deleting',
  finished: '',
};

/**
 * Formats the progress as one line without a line ending. If the connection has failed, the failure comes first,
 * because a narrow terminal cuts off the end of the line. The transfer rates are then omitted, because the job is not
 * making progress.
 */
function formatProgress(progress: JobProgress, failure: string | null, silentMs = 0): string {
  const { state, phase, nodes, nodesTotal, bytes, nodesPerSecond, remainingMs, counts } = progress;
  const share =
    nodesTotal === null || nodesTotal === 0 || nodes > nodesTotal
      ? ''
      : ` of ${formatCount(nodesTotal)} (${Math.floor((nodes / nodesTotal) * 100)}%)`;
  if (state === 'waiting' && failure !== null) {
    return [
      `waiting: ${toSingleLine(failure)}`,
      PHASE_LABELS[phase],
      nodes === 0 ? '' : `${formatNodeCount(nodes)}${share}`,
    ]
      .filter((text) => text !== '')
      .join(', ');
  }
  const parts = [
    PHASE_LABELS[phase],
    `${formatNodeCount(nodes)}${share}`,
    `${formatCount(nodesPerSecond)}/s`,
    bytes > 0 ? formatByteSize(bytes) : '',
    remainingMs === null || phase === 'finished' ? '' : `${formatElapsedTime(remainingMs)} remaining`,
    counts.leave > 0 ? `${formatCount(counts.leave)} skipped` : '',
    counts.fail > 0 ? `${formatCount(counts.fail)} failed` : '',
    state === 'running' && silentMs >= REPORT_SILENCE_AFTER_MS ? `no response for ${formatElapsedTime(silentMs)}` : '',
    state === 'waiting' ? 'waiting for the ensemble' : state === 'paused' ? 'paused' : '',
  ];
  return parts.filter((text) => text !== '').join(', ');
}
