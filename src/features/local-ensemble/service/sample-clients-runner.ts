/**
 * Runs the demo clients that use an ensemble's sample tree. The clients run only while the servers run, and are never
 * started twice.
 */

import type { SampleClients, LocalEnsemblePlatformDeps } from './ports.ts';

export class SampleClientsRunner {
  readonly #start: LocalEnsemblePlatformDeps['startSampleClients'];
  #running: SampleClients | null = null;

  /** @param start Starts the clients. If it is undefined, no clients run. */
  constructor(start: LocalEnsemblePlatformDeps['startSampleClients']) {
    this.#start = start;
  }

  /**
   * Starts the clients, unless they are already running.
   *
   * @param connectString The addresses of servers that are serving.
   * @param dir The directory of the ensemble.
   */
  start(connectString: string, dir: string): void {
    this.#running ??= this.#start?.(connectString, dir) ?? null;
  }

  /** Resolves when the clients have stopped. */
  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    await running?.stop();
  }
}
