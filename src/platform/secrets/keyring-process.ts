/**
 * Calls the keyring library in a child process. On Linux, the library blocks the calling thread while it connects to
 * the Secret Service, and a call that waits for the user can neither be cancelled nor lets its process exit.
 */

import { spawn } from 'node:child_process';
import type { MessageText } from '../../core/base/keyed-message.ts';
import { onCancel, type CancelSignal } from '../../core/base/signal.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { UsageError } from '../../core/model/errors.ts';
import { getRunAsNodeEnv } from '../processes/run-as-node.ts';

export interface KeyringCall {
  /** The arguments of the library's `AsyncEntry`. */
  readonly entry: readonly [service: string, id: string, options: { linux: { store: 'secret-service' } }];
  readonly method: 'getPassword' | 'setPassword' | 'deletePassword';
  readonly password?: string;
}

/** The call runs in a thread, so that the main thread notices when the parent exits. */
const WORKER_SOURCE = `const { workerData: { folder, entry, method, password }, parentPort } = require('worker_threads');
const load = () => require(require.resolve('@napi-rs/keyring', { paths: [folder] }));
(async () => new (load().AsyncEntry)(...entry)[method](...(password === undefined ? [] : [password])))().then(
  (value) => parentPort.postMessage({ value }),
  (error) => parentPort.postMessage({ error: error.message, code: error.code }),
);`;
const PROCESS_SOURCE = `const end = () => process.kill(process.pid, 'SIGKILL');
process.once('disconnect', end).once('message', ({ source, ...workerData }) =>
  new (require('worker_threads').Worker)(source, { eval: true, workerData }).once('message', (reply) => process.send(reply)));`;

/** Returns the result of the call. Rejects with the library's error, or if the signal is aborted. */
export async function callKeyringInChildProcess(call: KeyringCall, signal: CancelSignal | undefined): Promise<unknown> {
  // The process is detached, so that Ctrl+C in a terminal does not look like a failure of the keychain.
  const child = spawn(process.execPath, ['-e', PROCESS_SOURCE], {
    env: { ...process.env, ...getRunAsNodeEnv() },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    detached: true,
  });
  const removeCancelListener = onCancel(signal, () => child.kill('SIGKILL'));
  try {
    return await new Promise((resolve, reject) => {
      const fail = (message: MessageText): void => reject(new UsageError('KeychainFailed', message));
      child.on('error', reject).once('exit', (code, name) => fail(`exited with ${name ?? code}`));
      child.once('message', ({ value, error, code }: { value?: unknown; error?: string; code?: string }) =>
        error === undefined
          ? resolve(value)
          : fail(code === 'MODULE_NOT_FOUND' ? secretMessages.keyringMissing() : error),
      );
      child.send({ ...call, folder: import.meta.dirname, source: WORKER_SOURCE });
    });
  } finally {
    removeCancelListener();
    child.kill('SIGKILL');
  }
}
