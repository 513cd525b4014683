/** Tests the session with a fake clock and network: timeouts, connection loss, termination and the packets sent. */

import { describe, expect, test } from 'vitest';
import {
  AuthFailedError,
  ConnectionLostError,
  SessionExpiredError,
  UsageError,
  WireError,
} from '#core/model/errors.ts';
import { AddWatchMode, EventType } from '#core/model/watch.ts';
import { toFramePart, createRawFramePart } from '#core/wire/framing.ts';
import { GetDataResponse } from '#core/wire/operations/get-data.ts';
import { SetWatches2Request, SetWatchesRequest } from '#core/wire/operations/watches.ts';
import { AuthPacket, ErrorResponse } from '#core/wire/records/headers.ts';
import { createClientFixture } from './client-fixture.ts';
import { flushPromises } from './fake-clock.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { FakeClock } from './fake-clock.ts';
import { FakeClientTransport } from './fake-net.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';

const stat = {
  czxid: 1n,
  mzxid: 1n,
  ctime: 1n,
  mtime: 1n,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0n,
  dataLength: 0,
  numChildren: 0,
  pzxid: 1n,
};
const dataReply = toFramePart(GetDataResponse, { data: null, stat });
const catchError = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => 'fulfilled',
    (error: unknown) => error,
  );

describe('connecting', () => {
  test('requests a new session in the handshake and adopts the one in the reply', async () => {
    const { net, zk, accept, changes } = createClientFixture({ canBeReadOnly: true });
    expect(zk).toMatchObject({ state: 'connecting', sessionId: 0n, sessionTimeoutMs: 0 });
    const ready = zk.ready();
    const link = await accept({ timeoutMs: 6_000, sessionId: 0x7fn });
    await ready;
    expect(link.readConnectRequest()).toEqual({
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeoutMs: 9_000,
      sessionId: 0n,
      password: new Uint8Array(16),
      readOnly: true,
    });
    expect(zk).toMatchObject({
      state: 'connected',
      sessionId: 0x7fn,
      sessionTimeoutMs: 6_000,
      server: { host: 'a', port: 1 },
    });
    expect(zk.sessionPassword).toEqual(new Uint8Array(16).fill(7));
    expect(changes).toMatchObject([
      { state: 'connected', previous: 'connecting', reason: null, atMs: 1_700_000_001_000 },
    ]);
    expect(net.links).toHaveLength(1);
  });

  test('accepts a reply without the read-only byte, as ZooKeeper 3.3 sends it', async () => {
    const { zk, accept } = createClientFixture();
    await accept({ readOnly: null });
    expect(zk.state).toBe('connected');
  });

  test('sends nothing but the handshake until the server replies', async () => {
    const { net, zk } = createClientFixture({ auth: [{ scheme: 'digest', auth: new Uint8Array([1]) }] });
    void catchError(zk.getData('/a'));
    net.last.open();
    await flushPromises();
    expect(net.last.received).toHaveLength(1);
  });

  test('tries each host with separate connect and handshake timeouts, then backs off for about a second', async () => {
    const { clock, net, changes } = createClientFixture({ connectTimeoutMs: 500 });
    await clock.advance(499);
    expect(net.links).toHaveLength(1);
    await clock.advance(1);
    expect(net.links.map((link) => [link.address.host, link.state])).toEqual([
      ['a', 'closedByClient'],
      ['b', 'opening'],
    ]);
    net.last.open();
    await clock.advance(500);
    expect(net.last.state).toBe('closedByClient');
    expect(net.links).toHaveLength(2);
    await clock.advance(799);
    expect(net.links).toHaveLength(2);
    await clock.advance(402);
    expect(net.last.address.host).toBe('a');
    expect(changes.map((change) => change.reason)).toEqual([
      'connection timed out after 500 ms',
      'no response to the session handshake within 500 ms',
    ]);
  });

  test('defaults the connect timeout to the session timeout divided by the number of servers', async () => {
    const { clock, net } = createClientFixture();
    await clock.advance(4_499);
    expect(net.links).toHaveLength(1);
    await clock.advance(1);
    expect(net.links).toHaveLength(2);
  });

  test('reports each failure reason once per outage', async () => {
    const fixture = createClientFixture({ connectTimeoutMs: 60_000 });
    for (let i = 0; i < 8; i++) {
      fixture.net.last.drop('refused');
      await fixture.clock.advance(7_000);
    }
    expect(fixture.changes.map((change) => change.reason)).toEqual(['a:1: refused', 'b:2: refused']);
    await fixture.accept();
    fixture.net.last.drop('reset');
    await flushPromises();
    expect(fixture.changes.map((change) => change.state)).toEqual([
      'connecting',
      'connecting',
      'connected',
      'connecting',
    ]);
  });

  test('backs off before reconnecting when a connection drops immediately', async () => {
    const { clock, net, accept } = createClientFixture({ connectString: 'a:1' });
    for (let i = 0; i < 5; i++) {
      await accept();
      net.last.drop();
      await flushPromises();
      expect(net.links).toHaveLength(i + 1);
      await clock.advance(6_000);
      expect(net.links).toHaveLength(i + 2);
    }
    await accept();
    // The connection now stays up long enough to count as stable.
    await clock.advance(1_500);
    net.last.drop();
    await clock.advance(0);
    expect(net.links).toHaveLength(7);
  });

  test('throws immediately for invalid options', () => {
    expect(() => createClientFixture({ connectString: '' })).toThrow(UsageError);
    expect(() => createClientFixture({ maxInFlight: 0 })).toThrow('maxInFlight must be an integer from 1');
    expect(() => createClientFixture({ sessionTimeoutMs: 1.5 })).toThrow('sessionTimeoutMs');
    expect(() => createClientFixture({ juteMaxBuffer: 10 })).toThrow('juteMaxBuffer');
  });
});

describe('a connection', () => {
  test('pings after a third of the timeout without sending, and closes after two thirds without receiving', async () => {
    const { clock, net, zk, accept, changes } = createClientFixture();
    const link = await accept({ timeoutMs: 9_000 });
    await clock.advance(2_999);
    expect(link.requests()).toEqual([]);
    await clock.advance(1);
    expect(link.requests()).toMatchObject([{ xid: -2, type: 11 }]);
    link.reply(-2, 0n, 0);
    await clock.advance(3_000);
    expect(link.requests()).toHaveLength(2);
    await clock.advance(2_999);
    expect(zk.state).toBe('connected');
    await clock.advance(1);
    expect(changes.at(-1)).toMatchObject({
      state: 'connecting',
      reason: 'no data received from the server for 6000 ms',
    });
    expect(link.state).toBe('closedByClient');
    expect(net.links).toHaveLength(2);
  });

  test.each([
    { product: 'ZooKeeper', handshake: {}, pings: 0 },
    { product: 'Keeper', handshake: { readOnly: null, password: new Uint8Array(16) }, pings: 3 },
  ])('sends $pings pings to $product during a session timeout of constant reads', async ({ handshake, pings }) => {
    const { clock, zk, accept } = createClientFixture();
    const link = await accept({ timeoutMs: 9_000, ...handshake });
    for (let second = 0; second < 9; second++) {
      const read = zk.exists('/a');
      await flushPromises();
      link.reply(link.requests().at(-1)!.xid, 1n, -101);
      await read;
      await clock.advance(1_000);
    }
    expect(link.requests().filter(({ xid }) => xid === -2)).toHaveLength(pings);
  });

  test('pings at least every ten seconds', async () => {
    const { clock, accept } = createClientFixture();
    const link = await accept({ timeoutMs: 90_000 });
    await clock.advance(10_000);
    expect(link.requests()).toMatchObject([{ xid: -2 }]);
  });

  test('stays open while a slow reply arrives, because any byte counts as activity', async () => {
    const { clock, zk, accept } = createClientFixture();
    const link = await accept();
    const read = zk.getData('/a');
    await flushPromises();
    const frame = new Uint8Array([
      0,
      0,
      0,
      88,
      0,
      0,
      0,
      1,
      0,
      0,
      0,
      0,
      0,
      0,
      0,
      5,
      0,
      0,
      0,
      0,
      255,
      255,
      255,
      255,
      ...new Uint8Array(68),
    ]);
    for (const byte of frame) {
      await clock.advance(1_000);
      link.send(new Uint8Array([byte]));
    }
    expect((await read).data).toBeNull();
    expect(zk.state).toBe('connected');
  });

  test('reads pending data after a process pause before it checks the read timeout', async () => {
    const { clock, zk, accept } = createClientFixture({ connectTimeoutMs: 20_000 });
    const link = await accept();
    clock.freeze(60_000);
    await clock.advance(10);
    expect(zk.state).toBe('connected');
    link.reply(-2, 0n, 0);
    await clock.advance(1_000);
    expect(zk.state).toBe('connected');
    clock.freeze(60_000);
    await clock.advance(100);
    // The connection is lost, but only a server can declare the session expired.
    expect(zk.state).toBe('connecting');
    await accept();
    expect(zk.state).toBe('connected');
  });

  test('resumes the session on the next server with the last zxid', async () => {
    const { clock, zk, net, accept, changes } = createClientFixture();
    const link = await accept();
    const read = zk.getData('/a');
    await flushPromises();
    link.reply(1, 77n, 0, dataReply);
    await read;
    link.reply(-2, 99n, 0);
    link.event(EventType.NodeCreated, '/x', 100n);
    await clock.advance(1_000);
    link.drop('reset');
    await clock.advance(0);
    expect(net.last.address).toEqual({ host: 'b', port: 2 });
    net.last.open();
    // Neither pings nor watch events advance the last zxid.
    expect(net.last.readConnectRequest()).toMatchObject({
      lastZxidSeen: 77n,
      sessionId: 0x1_0001n,
      password: new Uint8Array(16).fill(7),
    });
    await accept();
    expect(changes.map(({ state, reason }) => [state, reason])).toEqual([
      ['connected', null],
      ['connecting', 'a:1: reset'],
      ['connected', null],
    ]);
    expect(zk.lastZxid).toBe(77n);
  });

  test('rejects its requests when lost, reporting whether each was sent, and queues later requests', async () => {
    const { clock, zk, net, accept } = createClientFixture({ maxInFlight: 2 });
    const link = await accept();
    const calls = ['/1', '/2', '/3'].map((path) => catchError(zk.getData(path)));
    await clock.advance(1_000);
    expect(zk.load).toMatchObject({ inFlight: 2, queued: 1 });
    link.drop('reset');
    const later = zk.getData('/4');
    const errors = await Promise.all(calls);
    expect(errors.every((error) => error instanceof ConnectionLostError)).toBe(true);
    expect(errors.map((error) => (error as ConnectionLostError).retrySafe)).toEqual([false, false, true]);
    expect((errors[0] as Error).message).toBe(
      'connection lost before the server responded (ConnectionLoss): a:1: reset',
    );
    await clock.advance(0);
    const next = await accept();
    expect(next.requests()).toHaveLength(1);
    next.reply(next.requests()[0]!.xid, 5n, 0, dataReply);
    await later;
    expect(net.links).toHaveLength(2);
  });

  test.each([
    [
      'a reply out of turn',
      (link: ReturnType<FakeClientTransport['links']['at']>) => link!.reply(2, 1n, 0, dataReply),
      ConnectionLostError,
      /received 2, expected 1/,
    ],
    [
      'a body cut short',
      (link: ReturnType<FakeClientTransport['links']['at']>) =>
        link!.reply(1, 1n, 0, createRawFramePart(new Uint8Array(9))),
      WireError,
      /truncated/,
    ],
    [
      'a negative length',
      (link: ReturnType<FakeClientTransport['links']['at']>) => link!.send(new Uint8Array([255, 0, 0, 0])),
      ConnectionLostError,
      /invalid ZooKeeper response/,
    ],
    [
      'a reply above the limit',
      (link: ReturnType<FakeClientTransport['links']['at']>) => link!.send(new Uint8Array([16, 0, 0, 1])),
      ConnectionLostError,
      /268435457 is out of range \(0 to 268435456/,
    ],
    [
      'an unasked reply to credentials',
      (link: ReturnType<FakeClientTransport['links']['at']>) => link!.reply(-4, 0n, 0),
      ConnectionLostError,
      /unexpected authentication response/,
    ],
  ])('is dropped after %s', async (_name, misbehave, type, message) => {
    const { zk, net, accept } = createClientFixture();
    const link = await accept();
    const read = catchError(zk.getData('/a'));
    await flushPromises();
    misbehave(link);
    const error = await read;
    expect(error).toBeInstanceOf(type);
    expect((error as Error).message).toMatch(message);
    expect(link.state).toBe('closedByClient');
    expect(zk.state).toBe('connecting');
    expect(net.links.length).toBeGreaterThan(0);
  });

  test('ignores frames after the one that caused it to close', async () => {
    const { zk, accept } = createClientFixture();
    const link = await accept();
    const seen: unknown[] = [];
    zk.watchEvents.on((event) => seen.push(event));
    link.reply(9, 1n, 0);
    link.event(EventType.NodeCreated, '/x');
    await flushPromises();
    expect(seen).toEqual([]);
  });

  test('batches requests into few writes and respects the in-flight limit', async () => {
    const { zk, accept } = createClientFixture({ maxInFlight: 50 });
    const link = await accept();
    const before = link.writes;
    const all = Array.from({ length: 120 }, () => zk.getData('/a'));
    await flushPromises();
    expect(link.requests()).toHaveLength(50);
    expect(link.writes - before).toBe(1);
    for (let xid = 1; xid <= 120; xid++) {
      link.reply(xid, 1n, 0, dataReply);
      expect(zk.load.inFlight).toBeLessThanOrEqual(50);
    }
    await Promise.all(all);
    expect(link.requests().map(({ xid }) => xid)).toEqual(Array.from({ length: 120 }, (_, i) => i + 1));
  });
});

describe('watches and credentials after a reconnect', () => {
  test('sends credentials, then watches with the chroot and the last zxid, then queued requests', async () => {
    const { clock, zk, accept } = createClientFixture({
      connectString: 'a:1/r',
      auth: [{ scheme: 'digest', auth: new Uint8Array([9]) }],
    });
    let link = await accept();
    const reads = [zk.getData('/d', { watch: () => undefined }), zk.exists('/e', { watch: () => undefined })];
    await flushPromises();
    expect(link.requests().map(({ type, xid }) => [type, xid])).toEqual([
      [100, -4],
      [4, 1],
      [3, 2],
    ]);
    link.reply(-4, 0n, 0);
    link.reply(1, 40n, 0, dataReply);
    link.reply(2, 41n, -101);
    await Promise.all(reads);
    await clock.advance(1_000);
    link.drop();
    const waiting = catchError(zk.getData('/later'));
    await clock.advance(0);
    link = await accept();
    const requests = link.requests();
    expect(requests.map(({ type, xid }) => [type, xid])).toEqual([
      [100, -4],
      [101, 3],
      [4, 4],
    ]);
    expect(AuthPacket.read(requests[0]!.reader)).toEqual({ type: 0, scheme: 'digest', auth: new Uint8Array([9]) });
    expect(SetWatchesRequest.read(requests[1]!.reader)).toEqual({
      relativeZxid: 41n,
      dataWatches: ['/r/d'],
      existWatches: ['/r/e'],
      childWatches: [],
    });
    zk.abandon();
    await waiting;
  });

  test('uses setWatches2 for a persistent watch, and only logs a rejection', async () => {
    const { clock, zk, accept, logs } = createClientFixture();
    let link = await accept();
    const added = zk.addWatch('/p', AddWatchMode.PERSISTENT_RECURSIVE, () => undefined);
    await flushPromises();
    link.reply(1, 3n, 0, toFramePart(ErrorResponse, { err: 0 }));
    await added;
    await clock.advance(1_000);
    link.drop();
    await clock.advance(0);
    link = await accept();
    const [request] = link.requests();
    expect(request?.type).toBe(105);
    expect(SetWatches2Request.read(request!.reader).persistentRecursiveWatches).toEqual(['/p']);
    link.reply(request!.xid, 4n, -6);
    await flushPromises();
    expect(logs).toContain('warn failed to re-register watches');
    expect(zk.state).toBe('connected');
  });

  test('resends an unconfirmed credential, and ends the client when one is rejected', async () => {
    const { clock, zk, accept, changes } = createClientFixture();
    let link = await accept();
    const added = zk.addAuth('digest', new Uint8Array([1]));
    await flushPromises();
    await clock.advance(1_000);
    link.drop();
    await clock.advance(0);
    link = await accept();
    link.reply(-4, 0n, 0);
    await added;
    const seen: number[] = [];
    const watched = zk.getData('/w', { watch: (event) => seen.push(event.type, event.state) });
    await flushPromises();
    link.reply(1, 1n, 0, dataReply);
    await watched;
    const refused = catchError(zk.addAuth('bad', new Uint8Array([2])));
    const pending = catchError(zk.getData('/a'));
    await flushPromises();
    link.reply(-4, 0n, -115);
    expect(await refused).toBeInstanceOf(AuthFailedError);
    expect(await pending).toBeInstanceOf(ConnectionLostError);
    expect(await catchError(zk.getData('/a'))).toBeInstanceOf(AuthFailedError);
    expect(changes.at(-1)).toMatchObject({ state: 'authFailed', reason: 'b:2 rejected the credentials' });
    expect(seen).toEqual([-1, 4]);
    expect(clock.timers).toBe(0);
  });

  test('discards a credential that was cancelled before it was sent', async () => {
    const { zk, accept } = createClientFixture();
    const control = new AbortController();
    const added = catchError(zk.addAuth('digest', new Uint8Array([1]), { signal: control.signal }));
    control.abort();
    expect(await added).toMatchObject({ code: 'Cancelled', retrySafe: true });
    const link = await accept();
    expect(link.requests()).toEqual([]);
  });
});

describe('watch event delivery', () => {
  test('delivers an event after earlier replies and before later replies', async () => {
    const { zk, accept } = createClientFixture();
    const link = await accept();
    const order: string[] = [];
    const reads = [
      zk.getData('/a', { watch: () => order.push('event') }).then(() => order.push('first')),
      zk.getData('/a').then(() => order.push('second')),
    ];
    await flushPromises();
    link.reply(1, 1n, 0, dataReply);
    link.event(EventType.NodeDataChanged, '/a');
    link.reply(2, 2n, 0, dataReply);
    await Promise.all(reads);
    expect(order).toEqual(['first', 'event', 'second']);
  });

  test('calls the other watchers when one throws', async () => {
    const { zk, accept, logs } = createClientFixture();
    const link = await accept();
    const notified: string[] = [];
    zk.watchEvents.on((event) => notified.push(event.path ?? ''));
    const reads = [
      zk.getData('/a', {
        watch: () => {
          throw new TypeError('mine');
        },
      }),
      zk.getData('/a', { watch: () => notified.push('other') }),
    ];
    await flushPromises();
    link.reply(1, 1n, 0, dataReply);
    link.reply(2, 1n, 0, dataReply);
    link.event(EventType.NodeDeleted, '/a');
    await Promise.all(reads);
    await flushPromises();
    expect(notified).toEqual(['other', '/a']);
    expect(logs).toContain('error an event listener threw an error');
  });

  test('includes the zxid of an event if the server sends one', async () => {
    const { zk, accept } = createClientFixture();
    const link = await accept();
    const zxids: (bigint | null)[] = [];
    zk.watchEvents.on((event) => zxids.push(event.zxid));
    link.event(EventType.NodeCreated, '/a', -1n);
    link.event(EventType.NodeCreated, '/a', 12n);
    await flushPromises();
    expect(zxids).toEqual([null, 12n]);
  });
});

describe('session termination', () => {
  test('expires the session when the server reports it as expired', async () => {
    const { clock, zk, net, accept, changes } = createClientFixture();
    const first = await accept();
    await clock.advance(1_000);
    first.drop();
    await clock.advance(0);
    const waiting = catchError(zk.getData('/a'));
    await accept({ timeoutMs: 0, sessionId: 0n, password: new Uint8Array(16) });
    expect(await waiting).toBeInstanceOf(SessionExpiredError);
    expect(zk).toMatchObject({ state: 'expired', sessionId: 0x1_0001n });
    expect(changes.at(-1)).toMatchObject({ state: 'expired', previous: 'connecting' });
    expect(net.last.state).toBe('closedByClient');
    await clock.advance(60_000);
    expect(net.links).toHaveLength(2);
    expect(clock.timers).toBe(0);
  });

  test('never expires the session locally, but rejects queued requests after four thirds of the timeout', async () => {
    const { clock, zk, net, accept } = createClientFixture({ connectTimeoutMs: 100 });
    const link = await accept({ timeoutMs: 9_000, sessionId: 0x7n });
    await clock.advance(1_000);
    link.drop();
    await flushPromises();
    let lost: unknown;
    void zk.getData('/a').catch((error: unknown) => (lost = error));
    await clock.advance(11_900);
    expect(lost).toBeUndefined();
    await clock.advance(200);
    expect(lost).toMatchObject({
      code: 'ConnectionLoss',
      retrySafe: true,
      message: expect.stringMatching(/could not reach any server for 12\d{3} ms/) as string,
    });
    await clock.advance(3_600_000);
    expect(zk.state).toBe('connecting');
    const attempts = net.links.length;
    while (net.links.length === attempts) await clock.advance(50);
    const reconnected = await accept({ sessionId: 0x7n });
    expect(reconnected.readConnectRequest()).toMatchObject({ sessionId: 0x7n });
    expect(zk.state).toBe('connected');
  });

  test('never expires a client that has not had a session', async () => {
    const { clock, zk } = createClientFixture({ connectTimeoutMs: 1_000 });
    await clock.advance(3_600_000);
    expect(zk.state).toBe('connecting');
    await zk.close();
    expect(clock.timers).toBe(0);
  });

  test('close waits for sent requests, rejects queued ones, then closes the session', async () => {
    const { clock, zk, accept, changes } = createClientFixture({ maxInFlight: 1 });
    const link = await accept();
    const sent = zk.getData('/sent');
    const unsent = catchError(zk.getData('/unsent'));
    await flushPromises();
    let closed = false;
    const closing = zk.close().then(() => (closed = true));
    expect(await unsent).toMatchObject({ code: 'Closed', retrySafe: true });
    expect(await catchError(zk.getData('/late'))).toMatchObject({ code: 'Closed' });
    expect(await catchError(zk.ready())).toMatchObject({ code: 'Closed' });
    expect(link.requests().map(({ type }) => type)).toEqual([4, -11]);
    link.reply(1, 1n, 0, dataReply);
    await sent;
    expect(closed).toBe(false);
    link.reply(2, 2n, 0);
    await closing;
    expect(link.state).toBe('closedByClient');
    expect(changes.at(-1)).toMatchObject({ state: 'closed', previous: 'connected' });
    expect(zk.failure).toBeNull();
    expect(clock.timers).toBe(0);
  });

  test('close finishes after five seconds if the server is silent, and immediately if it disconnects', async () => {
    const silent = createClientFixture();
    await silent.accept();
    const closing = silent.zk.close();
    await silent.clock.advance(4_999);
    expect(silent.zk.state).toBe('connected');
    await silent.clock.advance(1);
    await closing;
    expect(silent.zk.state).toBe('closed');

    const closingServer = createClientFixture();
    const link = await closingServer.accept();
    const closed = closingServer.zk.close();
    link.drop();
    await closed;
    expect(closingServer.zk.state).toBe('closed');
  });

  test('abandon sends nothing to the server', async () => {
    const { clock, zk, accept } = createClientFixture();
    const link = await accept();
    const pending = catchError(zk.getData('/a'));
    await flushPromises();
    zk.abandon();
    zk.abandon();
    expect(await pending).toMatchObject({ code: 'ConnectionLoss', retrySafe: false });
    expect(link.requests().map(({ type }) => type)).toEqual([4]);
    expect([zk.state, link.state, clock.timers]).toEqual(['closed', 'closedByClient', 0]);
    await zk.close();
  });
});

describe('read-only servers', () => {
  test.each([
    ['serves', 'b', 'connected'],
    ['is down', 'a', 'connectedReadOnly'],
  ])('with prefersWritable, if the other server %s, the client uses %s', async (_, host, state) => {
    const options = { connectString: 'a,b', keepServerOrder: true, canBeReadOnly: true, prefersWritable: true };
    const { clock, zk, net, accept } = createClientFixture(options);
    await accept({ readOnly: true });
    await clock.advance(0);
    expect([zk.state, net.last.address.host]).toEqual(['connecting', 'b']);
    if (host === 'a') net.last.drop();
    await clock.advance(0);
    await accept({ readOnly: host === 'a' });
    expect([zk.state, zk.server?.host]).toEqual([state, host]);
  });

  test('the client searches for a read-write server, and does not reuse the read-only session id there', async () => {
    const { clock, zk, net, accept } = createClientFixture({ canBeReadOnly: true });
    await accept({ readOnly: true, sessionId: 0x99n });
    expect(zk.state).toBe('connectedReadOnly');
    await clock.advance(100);
    const probe = net.last;
    probe.open();
    expect(new TextDecoder().decode(probe.received[0] ?? new Uint8Array())).toBe('');
    await clock.advance(3_000);
    expect(probe.state).toBe('closedByClient');
    // The second `isro` probe is sent after a delay, to the next server.
    await clock.advance(200);
    expect(net.links).toHaveLength(3);
    net.last.open();
    net.last.send(new TextEncoder().encode('rw'));
    const answered = net.last;
    answered.drop();
    await clock.advance(0);
    expect(zk.state).toBe('connecting');
    expect(net.last.address).toEqual(answered.address);
    net.last.open();
    expect(net.last.readConnectRequest()).toMatchObject({
      sessionId: 0n,
      password: new Uint8Array(16),
      readOnly: true,
    });
    await accept({ sessionId: 0x100n });
    expect(zk).toMatchObject({ state: 'connected', sessionId: 0x100n });
    const links = net.links.length;
    await clock.advance(2_000);
    expect(net.links).toHaveLength(links);
  });
});

test('two clients in one process do not share state', async () => {
  const clock = new FakeClock();
  const nets = [new FakeClientTransport(), new FakeClientTransport()];
  const clients = nets.map((transport) =>
    connectZooKeeper({ connectString: 'a', transport, clock, random: createSeededRandom(1) }),
  );
  for (const net of nets) {
    net.last.open();
    net.last.sendConnectResponse();
  }
  const reads = clients.map((client, i) => client.getData(`/${i}`));
  await flushPromises();
  nets.forEach((net) => net.last.reply(1, 1n, 0, dataReply));
  await Promise.all(reads);
  expect(nets.map((net) => net.last.requests().length)).toEqual([1, 1]);
  for (const client of clients) client.abandon();
});

describe('updateServerList', () => {
  const servers = (hosts: string) => [...hosts].map((host) => ({ host, port: 1 }));

  test('leaves a removed server after all replies have arrived, and keeps the session', async () => {
    const { clock, net, zk, accept, changes } = createClientFixture({ connectString: 'a:1,b:1' });
    const link = await accept({ sessionId: 5n });
    const read = zk.getData('/x');
    await flushPromises();
    zk.updateServerList(servers('bc'));
    expect(zk).toMatchObject({ state: 'connected', servers: servers('bc') });
    link.reply(1, 1n, 0, dataReply);
    await read;
    await clock.advance(0);
    expect(changes.at(-1)).toMatchObject({ state: 'connecting', reason: 'the server list has changed' });
    expect(['b', 'c']).toContain(net.last.address.host);
    expect((await accept({ sessionId: 5n })).readConnectRequest()).toMatchObject({ sessionId: 5n });
    expect(zk.state).toBe('connected');
    zk.updateServerList(servers('bc'));
    await clock.advance(100);
    expect(net.links).toHaveLength(2);
  });

  test('directs the next attempt to a new server while disconnected', async () => {
    const { clock, net, zk } = createClientFixture({ connectString: 'a:1,b:1' });
    net.last.drop('refused');
    await clock.advance(0);
    net.last.drop('refused');
    zk.updateServerList(servers('c'));
    await clock.advance(7_000);
    expect(new Set(net.links.slice(2).map(({ address }) => address.host))).toEqual(new Set(['c']));
    expect(() => zk.updateServerList([])).toThrow('must not be empty');
  });
});
