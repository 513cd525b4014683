/**
 * Bounds the output of a command that runs until it is stopped. Such a command cannot wait for a stalled reader: watch
 * events would then queue in the server, and alerts or backups would stop.
 */

import type { Writable } from 'node:stream';
import { formatQuantity } from '#core/base/units.ts';

export const MAX_UNREAD_OUTPUT_BYTES = 4 * 1024 * 1024;

export interface OutputGap {
  /** The number of records that were not printed. */
  readonly dropped: number;
  /** The times of the first and the last of them. */
  readonly sinceMs: number;
  readonly atMs: number;
}

/**
 * Returns a function to call before printing each record. It returns false if the record must be dropped, from the time
 * when the stream's buffer is full until the reader has emptied it.
 *
 * @param reportGap Called at that later time, before any other record is admitted.
 */
export function createOutputGate(stream: Writable, reportGap: (gap: OutputGap) => void): () => boolean {
  let gap: OutputGap | null = null;
  const endGap = (error?: Error | null): void => {
    if (gap !== null && error == null) reportGap(gap);
    gap = null;
  };
  return () => {
    if (gap === null && stream.writableLength < MAX_UNREAD_OUTPUT_BYTES) return true;
    if (gap === null) stream.write('', endGap);
    const atMs = Date.now();
    gap = { dropped: (gap?.dropped ?? 0) + 1, sinceMs: gap?.sinceMs ?? atMs, atMs };
    return false;
  };
}

/** Prints the gap on standard error. `noun` names one record, such as `event`. */
export function warnAboutOutputGap({ dropped }: OutputGap, noun: string): void {
  const problem = `dropped ${formatQuantity(dropped, noun)}, because standard output was not read fast enough`;
  process.stderr.write(`zooscope: warning: ${problem}. Redirect it to a file to keep everything\n`);
}

/** Resolves when the stream has failed or written everything, including the report of a gap that ends meanwhile. */
export async function flushOutput(stream: Writable): Promise<void> {
  let error: unknown;
  do error = await new Promise((resolve) => stream.write('', resolve));
  while (error == null && stream.writableLength > 0);
}
