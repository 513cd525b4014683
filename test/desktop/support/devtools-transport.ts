/** Connects Playwright to a running app, whose window keeps its real focus and visibility. */

import { once } from 'node:events';
import type { ConnectOverCDPTransport } from 'playwright-core';
import { WebSocket } from 'ws';

/**
 * Playwright sends this command to every page, and has no option against it. The page would then count as focused and
 * visible even while it is minimized, so the app would show no notifications. Only the same session can undo it.
 */
const FOCUS_EMULATION = 'Emulation.setFocusEmulationEnabled';

const withoutFocusEmulation = (message: object): object =>
  'method' in message && message.method === FOCUS_EMULATION ? { ...message, params: { enabled: false } } : message;

/** Opens a transport for `connectOverCDP` to an app that was started with `--remote-debugging-port`. */
export async function openDevToolsTransport(port: number): Promise<ConnectOverCDPTransport> {
  const response = await fetch(`http://127.0.0.1:${port}/json/version`);
  const { webSocketDebuggerUrl } = (await response.json()) as { webSocketDebuggerUrl: string };
  const socket = new WebSocket(webSocketDebuggerUrl, { perMessageDeflate: false, allowSynchronousEvents: false });
  await once(socket, 'open');

  const transport: ConnectOverCDPTransport = {
    send: (message) => socket.send(JSON.stringify(withoutFocusEmulation(message))),
    close: () => socket.close(),
  };
  socket.on('message', (data: Buffer) => transport.onmessage?.(JSON.parse(data.toString()) as object));
  // The tests kill the app. The event `close` follows the error.
  socket.on('error', () => undefined);
  socket.on('close', () => transport.onclose?.());
  return transport;
}
