/**
 * Tracks the faults injected into the network links between servers and clients. An endpoint is a server id as a
 * string, or the name of a client.
 */

import type { StageLine } from '../contract.ts';
import type { LineFault } from './stage-ports.ts';

export const WHOLE: LineFault = { cut: false, delayMs: 0, lossPercent: 0 };

const keyOf = (a: string, b: string): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

export class Lines {
  readonly #faults = new Map<string, StageLine>();
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get faulty(): StageLine[] {
    return [...this.#faults.values()];
  }

  between(a: string, b: string): LineFault {
    return this.#faults.get(keyOf(a, b)) ?? WHOLE;
  }

  /** Applies a fault to every link between `sources` and `targets`, all at the same instant. */
  change(these: readonly string[], those: readonly string[], fault: Partial<LineFault>): void {
    for (const a of these) {
      for (const b of those.filter((each) => each !== a)) {
        const line = { ...this.between(a, b), ...fault, a, b };
        if (line.cut || line.delayMs > 0 || line.lossPercent > 0) this.#faults.set(keyOf(a, b), line);
        else this.#faults.delete(keyOf(a, b));
      }
    }
    this.#changed();
  }

  /** Removes the faults from all links of one endpoint, or from all links if none is given. */
  heal(party?: string): void {
    for (const [key, { a, b }] of this.#faults)
      if (party === undefined || a === party || b === party) this.#faults.delete(key);
    this.#changed();
  }
}
