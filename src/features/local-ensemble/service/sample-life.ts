/** The small clients of one ensemble's sample tree. Must hold: they are there only while its servers run, and once. */

import type { Ports, SampleClients } from '../../../app/service/ports.ts';

export class SampleLife {
  readonly #start: Ports['startSampleClients'];
  #running: SampleClients | null = null;

  /** @param start left out: there are none */
  constructor(start: Ports['startSampleClients']) {
    this.#start = start;
  }

  /** Starts them, unless they are there. @param connectString of servers that serve */
  start(connectString: string): void {
    this.#running ??= this.#start?.(connectString) ?? null;
  }

  /** Resolves when they are gone. */
  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    await running?.stop();
  }
}
