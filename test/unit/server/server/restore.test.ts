/** Tests the AdminServer's `restore` command, including disk and power failures while it runs. */

import { describe, expect, test } from 'vitest';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { HttpResponse } from '#server/admin/http/http-types.ts';
import { requestBodyEncoders } from '#test/interop/server/scenario.ts';
import { createMemoryDisk, type MemoryDisk } from '../log/memory-disk.ts';
import { ServerHarness, waitUntilIdle } from './harness.ts';

const config = { 'admin.enableServer': 'true', 'admin.rateLimiterIntervalInMS': '0' };
const NO_NODE = -101;

async function* streamChunks(bytes: Uint8Array): AsyncIterable<Uint8Array> {
  for (let at = 0; at < bytes.length; at += 100) yield Promise.resolve(bytes.slice(at, at + 100));
}

async function readBody({ body }: HttpResponse): Promise<Uint8Array> {
  if (body instanceof Uint8Array) return body;
  const parts: Uint8Array[] = [];
  for await (const part of body) parts.push(part);
  return new Uint8Array(Buffer.concat(parts));
}

function sendAdminCommand(
  harness: ServerHarness,
  name: string,
  body: Uint8Array = new Uint8Array(),
): Promise<HttpResponse> {
  const [handler] = harness.http;
  if (handler === undefined) throw new Error('no AdminServer');
  return handler({
    method: name === 'restore' ? 'POST' : 'GET',
    path: `/commands/${name}`,
    query: new Map(),
    authorization: 'digest a:b',
    remoteAddress: '127.0.0.1',
    body: streamChunks(body),
  });
}

/** Returns a snapshot of a server that has the znode /new. */
async function createSnapshot(): Promise<Uint8Array> {
  const harness = await ServerHarness.start({ config });
  const client = await harness.join();
  await client.request(1, requestBodyEncoders.create('/new', 'x'));
  const bytes = await readBody(await sendAdminCommand(harness, 'snapshot'));
  await harness.server.stop();
  return bytes;
}

async function startWithOldNodes(disk?: MemoryDisk): Promise<ServerHarness> {
  const harness = await ServerHarness.start({ config, ...(disk === undefined ? {} : { disk }) });
  const client = await harness.join();
  for (let i = 0; i < 5; i++) await client.request(1, requestBodyEncoders.create(`/old${i}`, 'x'));
  return harness;
}

async function nodeExists(harness: ServerHarness, path: string): Promise<boolean> {
  const client = await harness.join();
  const { err } = await client.request(3, requestBodyEncoders.read(path));
  expect([0, NO_NODE]).toContain(err);
  return err === 0;
}

describe('restore', () => {
  test('replaces the whole tree and continues with higher zxids', async () => {
    const harness = await startWithOldNodes();
    const client = await harness.join();
    const before = harness.server.view.tree.lastZxid;
    const response = await sendAdminCommand(harness, 'restore', await createSnapshot());
    await waitUntilIdle();
    expect(response.status).toBe(200);
    expect(decodeUtf8(response.body as Uint8Array)).toContain(`"last_zxid" : ${before + 1n}`);
    expect(client.closed).toBe(true);
    expect([await nodeExists(harness, '/old0'), await nodeExists(harness, '/new')]).toEqual([false, true]);
    const again = await harness.join();
    expect((await again.request(1, requestBodyEncoders.create('/after', 'x'))).zxid > before + 1n).toBe(true);
    // A session from the snapshot is restored with its full timeout.
    expect(harness.server.view.sessionCount).toBeGreaterThan(1);
    await harness.server.stop();
  });

  test('keeps the old state durable and available when the disk write fails', async () => {
    const snapshot = await createSnapshot();
    const disk = createMemoryDisk();
    const writeWhole = disk.writeAtomically.bind(disk);
    const harness = await startWithOldNodes(disk);
    disk.writeAtomically = () => Promise.reject(new Error('EIO'));
    expect((await sendAdminCommand(harness, 'restore', snapshot)).status).toBe(500);
    disk.writeAtomically = writeWhole;
    expect([await nodeExists(harness, '/old0'), await nodeExists(harness, '/new')]).toEqual([true, false]);
    const client = await harness.join();
    expect((await client.request(1, requestBodyEncoders.create('/after', 'x'))).err).toBe(0);
    expect(harness.failures).toEqual([]);
    await harness.server.stop();
    const next = await ServerHarness.start({ config, disk });
    expect([await nodeExists(next, '/old0'), await nodeExists(next, '/after'), await nodeExists(next, '/new')]).toEqual(
      [true, true, false],
    );
    await next.server.stop();
  });

  test('leaves either the old or the new state after a power failure at any point', { tags: 'slow' }, async () => {
    const snapshot = await createSnapshot();
    const seen = new Set<string>();
    for (let turns = 0; turns < 60; turns++) {
      const disk = createMemoryDisk();
      const harness = await startWithOldNodes(disk);
      const done = sendAdminCommand(harness, 'restore', snapshot);
      for (let turn = 0; turn < turns; turn++) await new Promise((resolve) => setImmediate(resolve));
      const files = new Map(
        [...disk.files].flatMap(([name, { durable }]) => (durable === null ? [] : [[name, durable] as const])),
      );
      const next = await ServerHarness.start({ config, disk: createMemoryDisk(Object.fromEntries(files)) });
      const old = await nodeExists(next, '/old4');
      const fresh = await nodeExists(next, '/new');
      expect(old).toBe(!fresh);
      seen.add(fresh ? 'new' : 'old');
      await next.server.stop();
      await done;
      await harness.server.stop();
    }
    expect([...seen].sort()).toEqual(['new', 'old']);
  });

  test('discards requests that were still waiting in the throttler', async () => {
    const disk = createMemoryDisk();
    const harness = await ServerHarness.start({
      disk,
      config: { ...config, request_throttle_max_requests: '1', request_throttle_stall_time: '5' },
    });
    const client = await harness.join();
    for (let i = 0; i < 30; i++) client.sendRequest(1, requestBodyEncoders.create(`/waiting${i}`, 'x'));
    expect((await sendAdminCommand(harness, 'restore', await createSnapshot())).status).toBe(200);
    await harness.clock.advance(5000);
    const again = await harness.join();
    expect((await again.request(1, requestBodyEncoders.create('/after', 'x'))).err).toBe(0);
    await harness.server.stop();
    const next = await ServerHarness.start({ config, disk });
    expect([...(next.server.view.tree.children('/') ?? [])].sort()).toEqual(['after', 'new', 'zookeeper']);
    expect(next.server.view.digestMismatches).toBe(0);
    await next.server.stop();
  });

  test('makes a restart fail if the restored snapshot is deleted, instead of replaying the log on the old state', async () => {
    const disk = createMemoryDisk();
    const harness = await startWithOldNodes(disk);
    const { zxid } = { zxid: harness.server.view.tree.lastZxid + 1n };
    expect((await sendAdminCommand(harness, 'restore', await createSnapshot())).status).toBe(200);
    const client = await harness.join();
    await client.request(1, requestBodyEncoders.create('/after', 'x'));
    await harness.server.stop();
    disk.files.delete(`snapshot.${zxid.toString(16)}`);
    await expect(ServerHarness.start({ config, disk })).rejects.toThrow(/transactions|missing/);
  });
});
