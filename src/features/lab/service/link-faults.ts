/**
 * Tracks the faults injected into the network links between servers and clients. An endpoint is a server id as a
 * string, or the name of a client.
 */

import type { LabLinkFault } from '../contract.ts';
import type { LinkFault } from './lab-ports.ts';

export const NO_LINK_FAULT: LinkFault = { cut: false, delayMs: 0, lossPercent: 0 };

const toLinkKey = (a: string, b: string): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

export class LinkFaultTable {
  readonly #faults = new Map<string, LabLinkFault>();
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get faulty(): LabLinkFault[] {
    return [...this.#faults.values()];
  }

  getFault(a: string, b: string): LinkFault {
    return this.#faults.get(toLinkKey(a, b)) ?? NO_LINK_FAULT;
  }

  /** Applies a fault to every link between `sources` and `targets`, all at the same instant. */
  applyFault(sources: readonly string[], targets: readonly string[], fault: Partial<LinkFault>): void {
    for (const a of sources) {
      for (const b of targets.filter((each) => each !== a)) {
        const link = { ...this.getFault(a, b), ...fault, a, b };
        if (link.cut || link.delayMs > 0 || link.lossPercent > 0) this.#faults.set(toLinkKey(a, b), link);
        else this.#faults.delete(toLinkKey(a, b));
      }
    }
    this.#onChange();
  }

  /** Removes the faults from all links of one endpoint, or from all links if none is given. */
  heal(party?: string): void {
    for (const [key, { a, b }] of this.#faults)
      if (party === undefined || a === party || b === party) this.#faults.delete(key);
    this.#onChange();
  }
}
