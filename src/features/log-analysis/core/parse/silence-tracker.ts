/** Finds the periods in which a process wrote nothing, not even the lines that are only counted. */

import type { ScannedLine } from './open-record.ts';
import { parseIsoTimeAt } from './timestamps.ts';

const MIN_SILENCE_MS = 5000;

export interface Silence {
  /** The time of the first line in the last second that had any. */
  readonly start: number;
  readonly end: number;
}

/** Only lines that begin with an ISO timestamp can show a silence. */
export class SilenceTracker {
  latest: Silence | null = null;
  #digits = -1;
  #time: number | null = null;

  /** This runs for every header, so it parses the time only when the digits of the minute or the second change. */
  observe({ block, bodyStart }: ScannedLine): void {
    const at = block.charCodeAt(bodyStart) === 0x5b ? bodyStart + 1 : bodyStart;
    const digits = (block.charCodeAt(at + 15) << 16) | (block.charCodeAt(at + 17) << 8) | block.charCodeAt(at + 18);
    if (digits === this.#digits) return;
    this.#digits = digits;
    const start = this.#time;
    const end = (this.#time = parseIsoTimeAt(block, at));
    if (start !== null && end !== null && end - start >= MIN_SILENCE_MS) this.latest = { start, end };
  }
}
