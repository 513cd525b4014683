/**
 * Handles Ctrl+Z. A stopped process does not read its socket, so the server would keep the events of its watches in
 * memory. A server forgets the watches of a closed connection, and the client sets them again when it continues.
 */

import type { ZooKeeper } from '#core/client/api.ts';

/** Dropping the connection would fail a request that sets a watch, so its reply is awaited for this long. */
const MAX_WATCH_WAIT_MS = 2_000;
const POLL_INTERVAL_MS = 10;

/** All sessions share one handler, because the process must stop only once, after all have dropped their watches. */
const clients = new Set<ZooKeeper>();
let isSuspending = false;

/** @returns A function that ends the handling for this session. */
export function disconnectOnSuspend(client: ZooKeeper): () => void {
  if (clients.size === 0 && process.platform !== 'win32') process.on('SIGTSTP', suspend);
  clients.add(client);
  return () => {
    clients.delete(client);
    if (clients.size === 0) process.off('SIGTSTP', suspend);
  };
}

function suspend(): void {
  if (isSuspending) return;
  isSuspending = true;
  stopWhenReady(performance.now() + MAX_WATCH_WAIT_MS);
}

function stopWhenReady(deadlineMs: number): void {
  const watching = [...clients].filter((client) => client.isSettingWatch || client.load.watches > 0);
  if (watching.some((client) => client.isSettingWatch) && performance.now() < deadlineMs)
    return void setTimeout(stopWhenReady, POLL_INTERVAL_MS, deadlineMs);
  isSuspending = false;
  if (watching.length === 0) return stopProcess();
  for (const client of watching) client.reconnect();
  // A tunnel closes its stream in a later tick. The new connection has no watches before its handshake ends.
  setImmediate(stopProcess);
}

const stopProcess = (): void => void process.kill(process.pid, 'SIGSTOP');
