/**
 * A Vitest pool whose workers run in the Node runtime inside Electron. That runtime uses BoringSSL, whereas plain Node
 * uses OpenSSL.
 */

import { ForksPoolWorker, type PoolOptions, type PoolRunnerInitializer } from 'vitest/node';

class ElectronWorker extends ForksPoolWorker {
  readonly #executable: string;

  constructor(options: PoolOptions, executable: string) {
    super({ ...options, env: { ...options.env, ELECTRON_RUN_AS_NODE: '1' } });
    this.#executable = executable;
  }

  /**
   * Starts the worker in Electron. Vitest always forks `process.execPath` and has no option to change that. So
   * `process.execPath` is replaced for the duration of this call.
   */
  override start(): Promise<void> {
    const node = process.execPath;
    process.execPath = this.#executable;
    try {
      return super.start();
    } finally {
      process.execPath = node;
    }
  }
}

/**
 * Creates a Vitest pool that runs tests in Electron. The CLI and the embedded server also run in Electron, because
 * tests start them with process.execPath.
 */
export function createElectronPool(executable: string): PoolRunnerInitializer {
  return { name: 'electron', createPoolWorker: (options) => new ElectronWorker(options, executable) };
}
