/** Measures the JavaScript heap of one of the app's processes through its debugging port. */

import { EventEmitter, once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import WebSocket from 'ws';
import { measureHeapSnapshot, type HeapSizes } from './heap-snapshot.ts';

export interface Heap {
  readonly name: string;
  /** Collects the garbage and measures what remains. `file` receives the snapshot, for Chrome's DevTools. */
  measure(file?: string): Promise<HeapSizes>;
  /** Runs a script in the process. */
  evaluate(expression: string): Promise<void>;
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

  async function call(method: string, params: object = {}): Promise<unknown> {
    socket.send(JSON.stringify({ id: ++lastId, method, params }));
    const [{ result, error }] = (await once(replies, String(lastId))) as [DevToolsMessage];
    if (error !== undefined) throw new Error(`${method} failed: ${error.message}`);
    return result;
  }

  return {
    name,
    async measure(file) {
      await call('HeapProfiler.collectGarbage');
      await call('HeapProfiler.takeHeapSnapshot');
      const snapshot = snapshotChunks.splice(0).join('');
      if (file !== undefined) {
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, snapshot);
      }
      return measureHeapSnapshot(snapshot);
    },
    async evaluate(expression) {
      const { exceptionDetails } = (await call('Runtime.evaluate', { expression })) as { exceptionDetails?: object };
      if (exceptionDetails !== undefined) throw new Error(`The script failed: ${JSON.stringify(exceptionDetails)}`);
    },
    close: () => socket.terminate(),
  };
}
