// @module-tag slow

import { describe, expect, test } from 'vitest';
import { JuteReader } from '#core/wire/jute/jute-reader.ts';
import { MultiResponse } from '#core/wire/operations/multi.ts';
import { requestBodyEncoders } from '#test/interop/server/scenario.ts';
import { juteEncoders } from '#test/support/raw-client.ts';
import { createMemoryDisk } from '../log/memory-disk.ts';
import { ServerHarness, waitUntilIdle } from './harness.ts';

const exists = (path: string): Buffer => requestBodyEncoders.read(path);

describe('expiry', () => {
  test('ends a silent session on its tick, with its connection and ephemerals', async () => {
    const harness = await ServerHarness.start();
    const silent = await join(harness);
    const active = await join(harness);
    await silent.request(1, requestBodyEncoders.create('/mine', '', 1));
    await active.request(3, requestBodyEncoders.read('/mine', true));
    for (let second = 0; second < 5; second++) {
      await harness.clock.advance(990);
      await active.request(11, undefined, -2);
    }
    expect(silent.closed).toBe(false);
    await harness.clock.advance(1100);
    expect(silent.closed).toBe(true);
    expect(active.closed).toBe(false);
    const [event] = active.takeReplies();
    expect(event).toMatchObject({ xid: -1, zxid: 4n });
    expect((await active.request(3, exists('/mine'))).err).toBe(-101);
  });

  test.each([
    { timeoutMs: 10_000, openAtMs: 0, config: {} },
    { timeoutMs: 10_000, openAtMs: 2_600, config: {} },
    { timeoutMs: 700, openAtMs: 600, config: { 'nio.sessionlessCnxnTimeout': '700' } },
  ])('closes a connection that requests no session within $timeoutMs ms', async ({ timeoutMs, openAtMs, config }) => {
    const harness = await ServerHarness.start({ config });
    await harness.clock.advance(openAtMs);
    const client = harness.open();
    await harness.clock.advance(timeoutMs - 100);
    expect(client?.closed).toBe(false);
    await harness.clock.advance(700);
    expect(client?.closed).toBe(true);
  });

  test('ends a session that is not resumed after a restart', async () => {
    const disk = createMemoryDisk();
    const before = await ServerHarness.start({ disk });
    const client = await join(before);
    await client.request(1, requestBodyEncoders.create('/mine', '', 1));
    await before.server.stop();
    const after = await ServerHarness.start({ disk });
    const watcher = await join(after);
    expect((await watcher.request(3, exists('/mine'))).err).toBe(0);
    for (let second = 0; second < 8; second++) {
      await after.clock.advance(900);
      await watcher.request(11, undefined, -2);
    }
    expect((await watcher.request(3, exists('/mine'))).err).toBe(-101);
  });

  test('deletes emptied containers and expired TTL znodes', async () => {
    const harness = await ServerHarness.start({
      config: { extendedTypesEnabled: 'true', 'znode.container.checkIntervalMs': '1000', maxSessionTimeout: '600000' },
    });
    const client = await join(harness, 600_000);
    await client.request(19, requestBodyEncoders.create('/c', '', 4));
    await client.request(1, requestBodyEncoders.create('/c/x', ''));
    await client.request(21, requestBodyEncoders.createTtl('/t', 2500n));
    await client.request(2, requestBodyEncoders.delete('/c/x'));
    await harness.clock.advance(1500);
    expect((await client.request(3, exists('/c'))).err).toBe(-101);
    expect((await client.request(3, exists('/t'))).err).toBe(0);
    await harness.clock.advance(2000);
    expect((await client.request(3, exists('/t'))).err).toBe(-101);
  });

  test('respects the limit on container deletions per minute', async () => {
    const harness = await ServerHarness.start({
      config: {
        'znode.container.checkIntervalMs': '1000',
        'znode.container.maxPerMinute': '60',
        maxSessionTimeout: '600000',
      },
    });
    const client = await join(harness, 600_000);
    for (const name of ['a', 'b', 'c']) {
      await client.request(19, requestBodyEncoders.create(`/${name}`, '', 4));
      await client.request(1, requestBodyEncoders.create(`/${name}/x`, ''));
      await client.request(2, requestBodyEncoders.delete(`/${name}/x`));
    }
    const countContainers = async (): Promise<number> =>
      (await client.request(8, requestBodyEncoders.read('/'))).body.readInt32BE(0) - 1;
    await harness.clock.advance(1000);
    expect(await countContainers()).toBe(2);
    await harness.clock.advance(2000);
    expect(await countContainers()).toBe(0);
  });
});

describe('resource limits', () => {
  test('cap the connections per address and in total', async () => {
    const harness = await ServerHarness.start({ config: { maxClientCnxns: '2', maxCnxns: '3' } });
    const first = harness.open('1.1.1.1');
    expect(harness.open('1.1.1.1')).toBeDefined();
    expect(harness.open('1.1.1.1')).toBeUndefined();
    expect(harness.open('2.2.2.2')).toBeDefined();
    expect(harness.open('3.3.3.3')).toBeUndefined();
    first?.destroy();
    await waitUntilIdle();
    expect(harness.open('1.1.1.1')).toBeDefined();
    expect(await harness.sendCommand('srvr')).toBe('');
  });

  test('pause reading while too many requests are outstanding', async () => {
    const harness = await ServerHarness.start({ config: { globalOutstandingLimit: '10' } });
    const client = await join(harness);
    const other = await join(harness);
    const frames = Array.from({ length: 30 }, (_, at) => request(at + 1, 1, requestBodyEncoders.create(`/n${at}`, '')));
    client.send(Buffer.concat(frames));
    expect(client.paused).toBe(true);
    expect(other.paused).toBe(false);
    await waitUntilIdle();
    expect(client.paused).toBe(false);
    expect(client.takeReplies().map(({ xid, err }) => [xid, err])).toEqual(frames.map((_, at) => [at + 1, 0]));
  });

  test('pause reading from a client that does not read its replies', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    client.bufferedBytes = 2 * 1024 * 1024;
    client.send(Buffer.concat([request(1, 3, exists('/')), request(2, 3, exists('/'))]));
    await waitUntilIdle();
    expect(client.takeReplies()).toEqual([]);
    expect(client.paused).toBe(true);
    client.bufferedBytes = 0;
    client.handler?.onDrain();
    expect(client.paused).toBe(false);
    expect(client.takeReplies().map(({ xid }) => xid)).toEqual([1, 2]);
  });

  test('close a client whose unread watch events pile up', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    const other = await join(harness);
    await client.request(106, requestBodyEncoders.pathInt('/', 1));
    client.bufferedBytes = 300 * 1024 * 1024;
    await other.request(1, requestBodyEncoders.create('/x', ''));
    expect(client.closed).toBe(true);
    expect(other.closed).toBe(false);
  });
});

describe('request processing', () => {
  test('delays a read only for the writes of its own session', async () => {
    const harness = await ServerHarness.start();
    const writer = await join(harness);
    const reader = await join(harness);
    writer.sendRequest(1, requestBodyEncoders.create('/a', ''));
    writer.sendRequest(3, exists('/a'));
    writer.sendRequest(11, undefined, -2);
    writer.sendRequest(2, requestBodyEncoders.delete('/a'));
    writer.sendRequest(3, exists('/a'));
    reader.sendRequest(3, exists('/a'));
    // The disk write is still pending, so only the reader has a reply.
    expect(reader.takeReplies().map(({ err }) => err)).toEqual([-101]);
    expect(writer.takeReplies()).toEqual([]);
    await waitUntilIdle();
    expect(writer.takeReplies().map(({ xid, err }) => [xid, err])).toEqual([
      [1, 0],
      [2, 0],
      [-2, 0],
      [3, 0],
      [4, -101],
    ]);
  });

  test('handles requests that arrive one byte at a time', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    const bytes = Buffer.concat([
      request(1, 1, requestBodyEncoders.create('/a', 'x')),
      request(2, 4, requestBodyEncoders.read('/a')),
      request(3, 14, requestBodyEncoders.multi()),
    ]);
    for (const byte of bytes) client.send(Buffer.of(byte));
    await waitUntilIdle();
    expect(client.takeReplies().map(({ xid, err }) => [xid, err])).toEqual([
      [1, 0],
      [2, 0],
      [3, 0],
    ]);
  });

  test('uses one fsync for all writes that arrived during the previous one', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    const { syncs } = harness.disk;
    client.send(
      Buffer.concat(
        Array.from({ length: 200 }, (_, at) => request(at + 1, 1, requestBodyEncoders.create(`/n${at}`, ''))),
      ),
    );
    await waitUntilIdle();
    expect(client.takeReplies()).toHaveLength(200);
    expect(harness.disk.syncs - syncs).toBeLessThanOrEqual(3);
  });
});

describe('persistence', () => {
  test('never acknowledges a failed write, and reports a fatal failure', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    expect((await client.request(1, requestBodyEncoders.create('/a', ''))).err).toBe(0);
    harness.disk.failWith(new Error('EIO'));
    client.sendRequest(1, requestBodyEncoders.create('/b', ''));
    client.sendRequest(1, requestBodyEncoders.create('/c', ''));
    await waitUntilIdle();
    expect(client.takeReplies()).toEqual([]);
    expect(harness.failures).toHaveLength(1);
    expect(String(harness.failures[0])).toContain('EIO');
    harness.disk.failWith(null);
    client.sendRequest(1, requestBodyEncoders.create('/d', ''));
    await waitUntilIdle();
    expect(client.takeReplies()).toEqual([]);
  });

  test('keeps every acknowledged write across a power failure', async () => {
    const disk = createMemoryDisk();
    const before = await ServerHarness.start({ disk, config: { snapCount: '20' } });
    const client = await join(before);
    for (let at = 0; at < 100; at++) client.sendRequest(1, requestBodyEncoders.create(`/n${at}`, 'x'));
    for (let turn = 0; turn < 7; turn++) await new Promise((resolve) => setImmediate(resolve));
    const answered = client.takeReplies().map(({ xid }) => xid);
    disk.powerCut();
    const after = await ServerHarness.start({ disk });
    const reader = await join(after);
    for (const xid of answered) expect((await reader.request(3, exists(`/n${xid - 1}`))).err).toBe(0);
    expect(await after.sendCommand('mntr')).toContain('zk_digest_mismatches_count\t0\n');
  });

  test('takes snapshots, rolls logs and purges old files', async () => {
    const config = { snapCount: '10', 'autopurge.purgeInterval': '1', maxSessionTimeout: '100000000' };
    const harness = await ServerHarness.start({ config });
    const client = await join(harness, 100_000_000);
    for (let at = 0; at < 120; at++) await client.request(1, requestBodyEncoders.create(`/n${at}`, ''));
    const count = async (prefix: string): Promise<number> =>
      (await harness.disk.list()).filter((name) => name.startsWith(prefix)).length;
    expect(await count('snapshot.')).toBeGreaterThan(5);
    expect(await count('log.')).toBeGreaterThan(5);
    await harness.clock.advance(3_600_000);
    expect(await count('snapshot.')).toBe(3);
    expect(await count('log.')).toBeLessThanOrEqual(5);
  });

  test('finishes pending writes on stop, and keeps the sessions', async () => {
    const disk = createMemoryDisk();
    const harness = await ServerHarness.start({ disk });
    const client = await join(harness);
    client.sendRequest(1, requestBodyEncoders.create('/last', '', 1));
    await harness.server.stop();
    expect(client.takeReplies().map(({ err }) => err)).toEqual([0]);
    await waitUntilIdle();
    expect(client.closed).toBe(true);
    const again = await ServerHarness.start({ disk });
    const resumed = await again.join({ sessionId: client.sessionId, password: client.password });
    expect(resumed.sessionId).toBe(client.sessionId);
    expect((await resumed.request(3, exists('/last'))).err).toBe(0);
  });
});

describe('read permission checks since 3.8.4', () => {
  const locked = juteEncoders.vector([juteEncoders.acl(4, 'world', 'anyone')]);

  test('make exists fail and set no watch without READ', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    await client.request(1, requestBodyEncoders.create('/locked', '', 0, locked));
    expect((await client.request(3, requestBodyEncoders.read('/locked', true))).err).toBe(-102);
    expect(await harness.sendCommand('wchs')).toBe('0 connections watching 0 paths\nTotal watches:0\n');
  });

  test('hide watch events from clients without READ', async () => {
    for (const [eventsNeedRead, seen] of [
      ['true', 0],
      ['false', 1],
    ] as const) {
      const harness = await ServerHarness.start({ config: { 'zooscope.eventsNeedRead': eventsNeedRead } });
      const a = await join(harness);
      const b = await join(harness);
      await a.request(106, requestBodyEncoders.pathInt('/locked', 0));
      await b.request(1, requestBodyEncoders.create('/locked', '', 0, locked));
      expect(a.takeReplies()).toHaveLength(seen);
    }
  });
});

describe('behaviour since 3.9', () => {
  test('a watch event carries its zxid, but a replayed event does not', async () => {
    const harness = await ServerHarness.start();
    const a = await join(harness);
    const b = await join(harness);
    await a.request(106, requestBodyEncoders.pathInt('/', 1));
    await b.request(1, requestBodyEncoders.create('/x', ''));
    await b.request(5, requestBodyEncoders.setData('/x', 'y'));
    a.sendRequest(101, requestBodyEncoders.setWatches(0n, ['/x'], [], []));
    await waitUntilIdle();
    expect(a.takeReplies().map(({ xid, zxid }) => [xid, zxid])).toEqual([
      [-1, 3n],
      [-1, 4n],
      [-1, -1n],
      [2, 4n],
    ]);
  });

  test('create2 in a multi returns the stat, and create does not', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    const { body } = await client.request(
      14,
      requestBodyEncoders.multi(
        [1, requestBodyEncoders.create('/a', '')],
        [15, requestBodyEncoders.create('/b', '')],
        [2, requestBodyEncoders.delete('/a')],
      ),
    );
    const results = MultiResponse.read(new JuteReader(new Uint8Array(body)));
    expect(results).toEqual([
      { type: 1, path: '/a' },
      { type: 15, path: '/b', stat: expect.objectContaining({ czxid: 2n, version: 0 }) },
      { type: 2 },
    ]);
  });

  test('an ACL entry without a scheme gives InvalidACL, and one without an id gives MarshallingError', async () => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    const codes: number[] = [];
    for (const [scheme, id] of [
      [null, 'x'],
      [null, null],
      ['digest', null],
      ['world', null],
    ] as const) {
      codes.push(
        (
          await client.request(
            1,
            requestBodyEncoders.create('/x', '', 0, juteEncoders.vector([juteEncoders.acl(31, scheme, id)])),
          )
        ).err,
      );
    }
    expect(codes).toEqual([-114, -114, -5, -5]);
  });
});

describe('an internal operation sent by a client', () => {
  test.each([
    [-10, 'createSession'],
    [20, 'deleteContainer'],
    [13, 'check'],
  ])('gets Unimplemented and closes the connection: %i (%s)', async (type) => {
    const harness = await ServerHarness.start();
    const client = await join(harness);
    client.sendRequest(3, exists('/'));
    client.sendRequest(type, requestBodyEncoders.pathInt('/', 0));
    client.sendRequest(3, exists('/'));
    await waitUntilIdle();
    expect(client.takeReplies().map(({ zxid, err }) => [zxid, err])).toEqual([
      [1n, 0],
      [-1n, -6],
    ]);
    expect(client.closed).toBe(true);
    expect(await harness.sendCommand('srvr')).toContain('Zxid: 0x1\n');
  });
});

describe('reconnecting', () => {
  test('with a wrong session password closes both connections but keeps the session', async () => {
    const harness = await ServerHarness.start();
    const first = await join(harness);
    const intruder = await harness.join({ sessionId: first.sessionId, password: Buffer.alloc(16) });
    await waitUntilIdle();
    expect([intruder.sessionId, intruder.timeoutMs, intruder.closed, first.closed]).toEqual([0n, 0, true, true]);
    const again = await harness.join({ sessionId: first.sessionId, password: first.password });
    expect(again.sessionId).toBe(first.sessionId);
  });

  test('does not deliver old replies to a new connection that reuses the key', async () => {
    const harness = await ServerHarness.start();
    const first = await join(harness);
    first.sendRequest(1, requestBodyEncoders.create('/a', ''));
    first.destroy();
    first.handler?.onClose();
    const second = harness.open();
    await waitUntilIdle();
    expect(second?.takeFrames()).toEqual([]);
    const third = await join(harness);
    expect((await third.request(3, exists('/a'))).err).toBe(0);
  });
});

function request(xid: number, type: number, body: Uint8Array): Buffer {
  const payload = Buffer.concat([juteEncoders.int(xid), juteEncoders.int(type), body]);
  return Buffer.concat([juteEncoders.int(payload.length), payload]);
}

function join(harness: ServerHarness, timeoutMs = 5000): ReturnType<ServerHarness['join']> {
  return harness.join({ timeoutMs });
}
