/** The small clients of one ensemble's sample tree. Must hold: they are there only while its servers run, and once. */

import type { SampleClients, LocalEnsemblePorts } from './ports.ts';

export class SampleLife {
  readonly #start: LocalEnsemblePorts['startSampleClients'];
  #running: SampleClients | null = null;

  /** @param start left out: there are none */
  constructor(start: LocalEnsemblePorts['startSampleClients']) {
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
