/** Spares a server whose heap is almost full, when a deletion meets large values. */

import { FifoQueue } from '../../client/fifo.ts';
import { estimateListBytes } from '../../model/read-cost.ts';
import type { LargeValueReader, WalkSession } from '../walk/node-reader.ts';

const MAX_BYTES_IN_FLIGHT = 1024 * 1024;

/** Proves the READ permission with a list instead of a large value, unless that list would cost the server more. */
export const createPermissionProbe = (endpoint: WalkSession): LargeValueReader => ({
  async read(path, stat, options) {
    const isListCheaper = estimateListBytes(stat.numChildren) < stat.dataLength;
    const request = { ...options, stat };
    await endpoint.read<unknown>((client) =>
      isListCheaper ? client.getChildren(path, request) : client.getData(path, request),
    );
    return { absent: null, data: null, stat };
  },
});

/** Reads a few large values at a time. The scheduler's window depends only on the link, and not on the server's heap. */
export function createGatedValueReader(endpoint: WalkSession): LargeValueReader {
  const gate = new LargeValueGate();
  return {
    async read(path, { dataLength }, options) {
      const request = { ...options, replyBytes: dataLength };
      const { data, stat } = await gate.run(dataLength, () => endpoint.read((client) => client.getData(path, request)));
      return { absent: null, data, stat };
    },
  };
}

class LargeValueGate {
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
