/**
 * Lets a process ask the owner of a local server, which is the app or `zooscope ensemble`, to restart that server. The
 * owner holds a lock that is named after the server's client port. It releases the lock after each restart, which tells
 * the requester that the restart has ended. Only the same user can reach the lock.
 */

import { rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  acquireInstanceLock,
  askLockHolderToStop,
  isInstanceLockHeld,
  openPrivateTempDirectory,
  type InstanceLock,
} from '../files/instance-lock.ts';

const getLockDirectory = async (port: number): Promise<string> =>
  join(await openPrivateTempDirectory(), `port-${port}`);

/**
 * Accepts restart requests for a server. If that is not possible, the server simply counts as not local.
 *
 * @returns A function that stops accepting requests.
 */
export function acceptRestartRequests(port: number, restart: () => Promise<unknown>): () => Promise<void> {
  let state: 'waiting' | 'restarting' | 'closed' = 'waiting';
  const acquire = (): Promise<InstanceLock | null> =>
    getLockDirectory(port)
      .then((directory) => acquireInstanceLock(directory, () => void handleRequest()))
      .catch(() => null);
  let lock = acquire();

  async function handleRequest(): Promise<void> {
    if (state !== 'waiting') return;
    state = 'restarting';
    // The requester checks the result by observing the server.
    await restart().catch(() => undefined);
    await (await lock)?.release();
    if (state !== 'restarting') return;
    state = 'waiting';
    lock = acquire();
  }

  return async () => {
    state = 'closed';
    await (await lock)?.release();
    await getLockDirectory(port)
      .then(rmdir)
      .catch(() => undefined);
  };
}

export const acceptsRestartRequests = (port: number): Promise<boolean> =>
  getLockDirectory(port).then(isInstanceLockHeld, () => false);

/** Asks for a restart and waits for its end. Returns false if no process owns a local server with this port. */
export async function requestLocalRestart(port: number): Promise<boolean> {
  return (await askLockHolderToStop(await getLockDirectory(port))) !== 'free';
}
