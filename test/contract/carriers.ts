/** The transports from a view to the host, behind one interface for shared tests. test/desktop covers Electron's IPC. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { WebSocket } from 'ws';
import type { Logger } from '../../src/core/base/logger.ts';
import { silentLogger } from '../../src/core/base/logger.ts';
import { encodeFrame } from '../../src/app/node/message-pack.ts';
import { serveView, type OpenDoor } from '../../src/app/node/view-session.ts';
import { startWebHost } from '../../src/hosts/web/web-host.ts';
import type { Link } from '../../src/app/view/api/link.ts';
import { memoryPair } from '../../src/app/view/api/memory-link.ts';
import { webSocketLink } from '../../src/app/view/api/websocket-link.ts';
import { enterWeb, linkOptions } from '../support/web-page.ts';

export interface View {
  readonly link: Link;
  /** Sends a frame past the client, whatever it is. */
  sendRaw(frame: unknown): void;
  /** Ends the carrier without a word from the view. */
  cut(): void;
}

export interface Carrier {
  openView(): Promise<View>;
  close(): Promise<void>;
}

export interface CarrierKind {
  readonly name: string;
  start(openDoor: OpenDoor, logger?: Logger): Promise<Carrier>;
}

const memory: CarrierKind = {
  name: 'in-memory pair',
  start(openDoor, logger = silentLogger) {
    const links: Link[] = [];
    return Promise.resolve({
      openView() {
        const { link, host } = memoryPair();
        links.push(link);
        serveView(host, openDoor, logger);
        return Promise.resolve({ link, sendRaw: (frame) => link.send(frame), cut: () => host.close('cut') });
      },
      close() {
        for (const link of links) link.close();
        return Promise.resolve();
      },
    });
  },
};

const webSocket: CarrierKind = {
  name: 'WebSocket through the web host',
  async start(openDoor, logger = silentLogger) {
    const folder = await mkdtemp(join(tmpdir(), 'zooscope-view-'));
    await writeFile(join(folder, 'index.html'), '<!doctype html><title>view</title>');
    const host = await startWebHost({ openDoor, folder, host: '127.0.0.1', port: 0, logger });
    const page = await enterWeb(host.url);
    const links: Link[] = [];
    return {
      openView() {
        let last: WebSocket | undefined;
        const link = webSocketLink(
          linkOptions(
            host.origin,
            () => page,
            (socket) => {
              last = socket;
            },
          ),
        );
        links.push(link);
        return Promise.resolve({
          link,
          sendRaw: (frame) => last?.send(encodeFrame(frame)),
          cut: () => last?.terminate(),
        });
      },
      async close() {
        for (const link of links) link.close();
        await host.close();
        await rm(folder, { recursive: true, force: true });
      },
    };
  },
};

export const carriers: readonly CarrierKind[] = [memory, webSocket];
