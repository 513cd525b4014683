/**
 * Limits the large values that a deletion reads at once for its archive. People delete to free a heap that is almost
 * full, and a server needs several times the size of a value to send it. The scheduler's window depends only on the link.
 */

import { FifoQueue } from '../../client/fifo.ts';

const MAX_SMALL_VALUE_BYTES = 64 * 1024;
const MAX_BYTES_IN_FLIGHT = 1024 * 1024;
/** Deleting less frees too little to be the rescue of a full server. */
const WARNING_BYTES = 16_000_000;

export const isLargeValue = (dataLength: number): boolean => dataLength > MAX_SMALL_VALUE_BYTES;

/** Whether saving these znodes for an undo reads so much that the user should be warned about a full heap. */
export function hasManyLargeValues(znodes: readonly { readonly dataLength: number }[]): boolean {
  const large = znodes.filter(({ dataLength }) => isLargeValue(dataLength));
  return large.reduce((sum, { dataLength }) => sum + dataLength, 0) > WARNING_BYTES;
}

export class LargeValueGate {
  readonly #waiting = new FifoQueue<{ readonly dataLength: number; readonly start: () => void }>();
  #bytesInFlight = 0;

  /** Runs the read of a value when its turn has come. One above the limit is read alone. */
  async run<T>(dataLength: number, read: () => Promise<T>): Promise<T> {
    await new Promise<void>((start) => {
      this.#waiting.push({ dataLength, start });
      this.#startWaiting();
    });

    try {
      return await read();
    } finally {
      this.#bytesInFlight -= dataLength;
      this.#startWaiting();
    }
  }

  #startWaiting(): void {
    for (let next = this.#waiting.peek(); next !== undefined; next = this.#waiting.peek()) {
      if (this.#bytesInFlight > 0 && this.#bytesInFlight + next.dataLength > MAX_BYTES_IN_FLIGHT) return;

      this.#waiting.shift();
      this.#bytesInFlight += next.dataLength;
      next.start();
    }
  }
}
