/**
 * Handles Ctrl+Z. A stopped process does not read its socket, so the server would keep the events of its watches in
 * memory. A server forgets the watches of a closed connection, and the client sets them again when it continues.
 */

import type { ZooKeeper } from '#core/client/api.ts';

/** Dropping the connection would fail a request that sets a watch, so its reply is awaited for this long. */
const MAX_WATCH_WAIT_MS = 2_000;
const POLL_INTERVAL_MS = 10;

/** @returns A function that restores the default handling. */
export function disconnectOnSuspend(client: ZooKeeper): () => void {
  let isSuspending = false;
  const stopWhenReady = (deadlineMs: number): void => {
    if (client.isSettingWatch && performance.now() < deadlineMs)
      return void setTimeout(stopWhenReady, POLL_INTERVAL_MS, deadlineMs);
    isSuspending = false;
    if (client.load.watches === 0 && !client.isSettingWatch) return stopProcess();
    client.reconnect();
    // A tunnel closes its stream in a later tick. The new connection has no watches before its handshake ends.
    setImmediate(stopProcess);
  };
  const suspend = (): void => {
    if (isSuspending) return;
    isSuspending = true;
    stopWhenReady(performance.now() + MAX_WATCH_WAIT_MS);
  };
  if (process.platform !== 'win32') process.on('SIGTSTP', suspend);
  return () => void process.off('SIGTSTP', suspend);
}

const stopProcess = (): void => void process.kill(process.pid, 'SIGSTOP');
