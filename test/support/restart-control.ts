/** Provides a shell command for `cluster restart --exec` that restarts the servers of a test ensemble. */

import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { ServerGroupHandle } from './server-group.ts';

export interface RestartControl {
  /** The command, with the placeholder `{id}`. It ends when the new server process has been started. */
  readonly command: string;
  /** The servers for which the command ran, each with its mode at that moment. */
  readonly restarts: readonly { readonly id: number; readonly mode: string | undefined }[];
  /** Whether a command began while another one was running, or while another server was not serving. */
  readonly hasOverlapped: boolean;
  /** The command waits for this before it stops the server. */
  beforeStop: () => Promise<unknown>;
  [Symbol.dispose](): void;
}

/** @param downtimeMs The time between the stop of a server and its start. */
export async function startRestartControl(ensemble: ServerGroupHandle, downtimeMs = 0): Promise<RestartControl> {
  const restarts: RestartControl['restarts'][number][] = [];
  let running = 0;
  const restart = async (id: number): Promise<void> => {
    const isAlone = ++running === 1;
    const modes = await Promise.all(ensemble.servers.map((server) => server.mode()));
    if (!isAlone || modes.some((mode, index) => mode === undefined && index !== id - 1)) control.hasOverlapped = true;
    restarts.push({ id, mode: modes[id - 1] });
    await control.beforeStop();
    await ensemble.server(id).stop();
    await delay(downtimeMs);
    await ensemble.server(id).start({ waitServing: false });
    running--;
  };
  const listener = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (id) => void restart(Number(String(id))).then(() => socket.end()));
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const { port } = listener.address() as AddressInfo;
  const control = {
    command: `"${process.execPath}" -e "net.connect(${port}, '127.0.0.1').resume().write('{id}'); console.log('restarting {id}')"`,
    restarts,
    hasOverlapped: false,
    beforeStop: (): Promise<unknown> => Promise.resolve(),
    [Symbol.dispose]: () => void listener.close(),
  };
  return control;
}
