/** Measures the JavaScript heap of one of the app's processes through its debugging port. */

import { EventEmitter, once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import WebSocket from 'ws';

export interface Heap {
  readonly name: string;
  /** Collects the garbage, and returns the bytes in use. They include array buffers and the objects of the DOM. */
  measure(): Promise<number>;
  /** Writes a file for the Memory tab of Chrome's DevTools. */
  saveSnapshot(file: string): Promise<void>;
  close(): void;
}

interface DevToolsMessage {
  readonly id?: number;
  readonly method?: string;
  readonly params?: { readonly chunk: string };
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

/** @param port The value of `--inspect` for the main process, or of `--remote-debugging-port` for the page. */
export async function attachToHeap(name: string, port: number): Promise<Heap> {
  const response = await fetch(`http://127.0.0.1:${port}/json/list`);
  const targets = (await response.json()) as { type: string; webSocketDebuggerUrl: string }[];
  const socket = new WebSocket(targets.find(({ type }) => type === 'node' || type === 'page')!.webSocketDebuggerUrl);
  await once(socket, 'open');
  const replies = new EventEmitter();
  const snapshotChunks: string[] = [];
  let lastId = 0;
  socket.on('message', (data: Buffer) => {
    const message = JSON.parse(data.toString()) as DevToolsMessage;
    if (message.method === 'HeapProfiler.addHeapSnapshotChunk') snapshotChunks.push(message.params?.chunk ?? '');
    else replies.emit(String(message.id), message);
  });

  async function call(method: string): Promise<unknown> {
    socket.send(JSON.stringify({ id: ++lastId, method }));
    const [{ result, error }] = (await once(replies, String(lastId))) as [DevToolsMessage];
    if (error !== undefined) throw new Error(`${method} failed: ${error.message}`);
    return result;
  }

  return {
    name,
    async measure() {
      await call('HeapProfiler.collectGarbage');
      const usage = (await call('Runtime.getHeapUsage')) as Record<
        'usedSize' | 'embedderHeapUsedSize' | 'backingStorageSize',
        number
      >;
      return usage.usedSize + usage.embedderHeapUsedSize + usage.backingStorageSize;
    },
    async saveSnapshot(file) {
      await call('HeapProfiler.takeHeapSnapshot');
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, snapshotChunks.splice(0).join(''));
    },
    close: () => socket.terminate(),
  };
}
