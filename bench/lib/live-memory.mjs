/** Measures the live memory of a server after a full garbage collection, with the tools of its runtime. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import WebSocket from 'ws';
import { LOOPBACK_HOST } from '../../scripts/golden/launch.mjs';

const run = promisify(execFile);

/**
 * Returns the size in bytes of the live objects of a Java process.
 * @param {number} pid
 */
export async function measureJavaHeapBytesAfterGc(pid) {
  await run('jcmd', [String(pid), 'GC.run']);
  const { stdout } = await run('jstat', ['-gc', String(pid)]);
  const [names = [], values = []] = stdout
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/\s+/));
  const usedKib = ['S0U', 'S1U', 'EU', 'OU'].map((name) => Number(values[names.indexOf(name)]) || 0);
  return usedKib.reduce((sum, kib) => sum + kib, 0) * 1024;
}

/**
 * Returns the size in bytes of the live objects and buffers of a Node process that was started with `--inspect`.
 * @param {number} port The port of the inspector.
 */
export async function measureNodeJsMemoryBytesAfterGc(port) {
  const [target] = /** @type {{ webSocketDebuggerUrl: string }[]} */ (
    await (await fetch(`http://${LOOPBACK_HOST}:${port}/json/list`)).json()
  );
  const socket = new WebSocket(target?.webSocketDebuggerUrl ?? '');
  await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject));
  let calls = 0;
  /** @param {string} method @param {object} [params] */
  const call = (method, params = {}) =>
    new Promise((resolve) => {
      const id = ++calls;
      /** @param {import('ws').RawData} data */
      const onMessage = (data) => {
        const message = JSON.parse(String(data));
        if (message.id !== id) return;
        socket.off('message', onMessage);
        resolve(message.result);
      };
      socket.on('message', onMessage);
      socket.send(JSON.stringify({ id, method, params }));
    });
  await call('HeapProfiler.collectGarbage');
  const { result } = /** @type {{ result: { value: number } }} */ (
    await call('Runtime.evaluate', {
      expression: 'process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers',
      returnByValue: true,
    })
  );
  socket.close();
  return result.value;
}
