/** Names with several addresses, and names that lead elsewhere later, as clients meet them. Servers are on this machine. */

import type { LookupAddress } from 'node:dns';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { afterEach, expect, test } from 'vitest';
import { seededRandom } from '../../../src/core/base/random.ts';
import type { WayStep } from '../../../src/core/client/transport.ts';
import { nodeTransport } from '../../../src/platform/network/node-transport.ts';

const closing: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0)) await close();
});

const at = (...addresses: string[]): LookupAddress[] =>
  addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }));

async function listen(host: string, port = 0): Promise<number> {
  const server: Server = createServer((socket) => socket.on('error', () => undefined).end()).listen(port, host);
  closing.push(() => server.close());
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

/** Takes no connection and refuses none, as a machine that has gone: its queue is full, and nobody empties it. */
async function listenMute(host: string, port: number): Promise<void> {
  const code = `const { parentPort } = require('node:worker_threads');
    require('node:net').createServer().listen({ host: '${host}', port: ${port}, backlog: 1 }, () => {
      parentPort.postMessage('listening');
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`;
  const worker = new Worker(code, { eval: true });
  closing.push(() => worker.terminate());
  await once(worker, 'message');
  let taken = true;
  while (taken) {
    const socket = connect(port, host).on('error', () => undefined);
    closing.push(() => socket.destroy());
    taken = await Promise.race([once(socket, 'connect').then(() => true), sleep(200, false)]);
  }
}

/** @returns the address that took the connection, or why none did */
function dialer(names: Map<string, LookupAddress[]>, port: number): () => Promise<string> {
  const transport = nodeTransport({
    random: seededRandom(7),
    addressTimeoutMs: 300,
    lookup: (host, _options, callback) => {
      const found = names.get(host);
      if (found === undefined)
        callback(Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' }), []);
      else callback(null, found);
    },
  });
  return () =>
    new Promise((resolve) => {
      let address = '';
      const connection = transport.connect(
        { host: 'zk.example', port },
        {
          onStep: (step: WayStep) => {
            if (step.layer === 'socket') ({ address } = step);
          },
          onOpen: () => {
            connection.close();
            resolve(address);
          },
          onData: () => undefined,
          onClose: (reason) => resolve(`closed: ${reason}`),
        },
      );
    });
}

test('a server that moved to another address is found there with the next attempt', async () => {
  const port = await listen('127.0.0.2');
  const names = new Map([['zk.example', at('127.0.0.3')]]);
  const dial = dialer(names, port);
  expect(await dial()).toMatch(/^closed: .*refused/);
  names.delete('zk.example');
  expect(await dial()).toMatch(/^closed: .*name/);
  names.set('zk.example', at('127.0.0.2'));
  expect(await dial()).toBe('127.0.0.2');
});

test('all servers behind one name are used, and one that is down costs nobody the connection', async () => {
  const port = await listen('127.0.0.2');
  for (const host of ['127.0.0.3', '127.0.0.4']) await listen(host, port);
  const dial = dialer(new Map([['zk.example', at('127.0.0.2', '127.0.0.3', '127.0.0.4', '127.0.0.5')]]), port);
  const reached = new Set<string>();
  for (let i = 0; i < 40; i++) reached.add(await dial());
  expect([...reached].sort()).toEqual(['127.0.0.2', '127.0.0.3', '127.0.0.4']);
});

test.each([
  ['127.0.0.2', '::1'],
  ['::1', '127.0.0.2'],
])('with %s that takes nothing, %s is reached in time', async (mute, well) => {
  const port = await listen(well);
  await listenMute(mute, port);
  const dial = dialer(new Map([['zk.example', at(mute, well)]]), port);
  const startMs = performance.now();
  for (let i = 0; i < 6; i++) expect(await dial()).toBe(well);
  expect(performance.now() - startMs).toBeLessThan(6 * 2_000);
});
