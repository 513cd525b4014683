/** A Vitest pool whose workers run in Electron's Node, which has BoringSSL where Node has OpenSSL. */

import { ForksPoolWorker, type PoolOptions, type PoolRunnerInitializer } from 'vitest/node';

class ElectronWorker extends ForksPoolWorker {
  readonly #executable: string;

  constructor(options: PoolOptions, executable: string) {
    super({ ...options, env: { ...options.env, ELECTRON_RUN_AS_NODE: '1' } });
    this.#executable = executable;
  }

  /** Vitest has no option for the executable. It calls fork() synchronously, which defaults to process.execPath. */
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

/** Tests start the CLI and the embedded server with process.execPath, so those run in Electron too. */
export function createElectronPool(executable: string): PoolRunnerInitializer {
  return { name: 'electron', createPoolWorker: (options) => new ElectronWorker(options, executable) };
}
