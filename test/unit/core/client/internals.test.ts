/** Tests the client's small components in isolation. */

import { describe, expect, test } from 'vitest';
import { InvariantError } from '#core/base/invariant.ts';
import { createSeededRandom } from '#core/base/random.ts';
import {
  addChrootToOps,
  removeChrootFromResults,
  toServerPathWithChroot,
  toClientPathWithoutChroot,
} from '#core/client/chroot.ts';
import { ClientCall } from '#core/client/call.ts';
import { DELETE_REQUEST_DEFINITION } from '#core/client/call-kinds.ts';
import { FifoQueue } from '#core/client/fifo.ts';
import { HostProvider } from '#core/client/host-provider.ts';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';
import { PendingCalls } from '#core/client/pending-calls.ts';
import { encodeRequestFrame } from '#core/client/request-frame.ts';
import { assertPhaseTransition, isFinalPhase, type SessionPhase } from '#core/client/session-phase.ts';
import { buildWatchRenewalBatches } from '#core/client/watch-renewal.ts';
import { ZkWatchManager } from '#core/client/zk-watch-manager.ts';
import { UsageError, WireError } from '#core/model/errors.ts';
import { EventType, WatcherType } from '#core/model/watch.ts';
import { nullableUstringCodec } from '#core/wire/jute/codec.ts';

describe('HostProvider', () => {
  const servers = ['a', 'b', 'c'].map((host) => ({ host, port: 1 }));

  test('tries each server in turn, and backs off after each round from about one second to at most six', () => {
    const hosts = new HostProvider(servers, createSeededRandom(1), true);
    const attempts = Array.from({ length: 61 }, () => hosts.next());
    expect(attempts.map(({ address }) => address.host).join('')).toBe('abc'.repeat(20) + 'a');
    const waits = attempts.filter((_, i) => i > 0 && i % 3 === 0).map(({ delayMs }) => delayMs);
    expect(attempts.filter((_, i) => i % 3 !== 0).every(({ delayMs }) => delayMs === 0)).toBe(true);
    expect(waits[0]).toBeGreaterThanOrEqual(800);
    expect(waits[0]).toBeLessThanOrEqual(1_200);
    expect(Math.max(...waits)).toBeLessThanOrEqual(6_000);
    expect(waits.slice(-10).every((wait) => wait >= 4_000)).toBe(true);
    expect(new Set(waits).size).toBeGreaterThan(10);
  });

  test('returns the next server without delay after a stable connection', () => {
    const hosts = new HostProvider(servers, createSeededRandom(1), true);
    for (let i = 0; i < 3; i++) hosts.next();
    hosts.resetBackoff();
    expect(hosts.next()).toEqual({ address: servers[0], delayMs: 0 });
  });

  test('shuffles the servers unless the order must be kept, and continues after a selected server', () => {
    const firsts = new Set(
      Array.from(
        { length: 50 },
        (_, seed) => new HostProvider(servers, createSeededRandom(seed), false).next().address.host,
      ),
    );
    expect([...firsts].sort()).toEqual(['a', 'b', 'c']);
    const hosts = new HostProvider(servers, createSeededRandom(1), true);
    hosts.skipTo(servers[1]!);
    expect(hosts.next().address.host).toBe('c');
  });

  const toAddresses = (hosts: string) => [...hosts].map((host) => ({ host, port: 1 }));
  test('requests a reconnect only if the current server is not in the new list, ignoring case', () => {
    const hosts = new HostProvider(toAddresses('abc'), createSeededRandom(1), false);
    expect([
      hosts.update(toAddresses('ACDEF'), toAddresses('a')[0]!),
      hosts.update(toAddresses('cd'), toAddresses('a')[0]!),
    ]).toEqual([false, true]);
  });

  test('tries every new server before it backs off when the current server was removed', () => {
    const hosts = new HostProvider(toAddresses('abc'), createSeededRandom(1), false);
    expect(hosts.update(toAddresses('bcde'), toAddresses('a')[0]!)).toBe(true);
    const attempts = Array.from({ length: 5 }, () => hosts.next());
    expect(
      attempts
        .slice(0, 4)
        .map(({ address }) => address.host)
        .sort()
        .join(''),
    ).toBe('bcde');
    expect(attempts.map(({ delayMs }) => delayMs > 0)).toEqual([false, false, false, false, true]);
  });
});

describe('chroot', () => {
  test.each([
    ['', '/a', '/a'],
    ['', '/', '/'],
    ['/r', '/', '/r'],
    ['/r', '/a', '/r/a'],
  ])('adds and removes the chroot %j for the path %s', (chroot, path, server) => {
    expect(toServerPathWithChroot(chroot, path)).toBe(server);
    expect(toClientPathWithoutChroot(chroot, server)).toBe(path);
  });

  test('leaves a path outside the chroot unchanged', () => {
    expect(toClientPathWithoutChroot('/r', '/rx/a')).toBe('/rx/a');
    expect(toClientPathWithoutChroot('/r', '/zookeeper/config')).toBe('/zookeeper/config');
  });

  test('applies to the operations and results of a multi', () => {
    const ops = [{ type: 2, request: { path: '/a', version: 0 } }] as const;
    expect(addChrootToOps('/r', ops)).toEqual([{ type: 2, request: { path: '/r/a', version: 0 } }]);
    expect(addChrootToOps('', ops)).toBe(ops);
    expect(removeChrootFromResults('/r', [{ type: 1, path: '/r/a' }, { type: 2 }])).toEqual([
      { type: 1, path: '/a' },
      { type: 2 },
    ]);
  });
});

test('session phases allow no transition out of a terminal phase, and reject undefined transitions', () => {
  const phases: SessionPhase[] = [
    'resting',
    'opening',
    'greeting',
    'connected',
    'connectedReadOnly',
    'closing',
    'expired',
    'authFailed',
    'closed',
  ];
  expect(phases.filter(isFinalPhase)).toEqual(['expired', 'authFailed', 'closed']);
  expect(() => assertPhaseTransition('connected', 'expired')).toThrow(InvariantError);
  expect(() => assertPhaseTransition('closed', 'resting')).toThrow('cannot go from closed to resting');
  expect(() => assertPhaseTransition('greeting', 'connected')).not.toThrow();
});

test('FifoQueue keeps its order and length over many pushes and shifts', { tags: 'slow' }, () => {
  const fifo = new FifoQueue<number>();
  let next = 0;
  let out = 0;
  for (let round = 0; round < 50; round++) {
    for (let i = 0; i < 1_000; i++) fifo.push(next++);
    for (let i = 0; i < 900; i++) expect(fifo.shift()).toBe(out++);
  }
  expect(fifo.length).toBe(5_000);
  fifo.retain((n) => n % 2 === 0);
  expect(fifo.length).toBe(2_500);
  expect(fifo.drain()[0]).toBe(45_000);
  expect([fifo.shift(), fifo.peek(), fifo.length]).toEqual([undefined, undefined, 0]);
});

describe('PendingCalls', () => {
  const call = (log: string[] = [], name = ''): ClientCall =>
    new ClientCall(
      {
        kind: DELETE_REQUEST_DEFINITION,
        path: '/a',
        serverPath: '/a',
        chroot: '',
        frame: encodeRequestFrame(2, null, null, 1_000),
        watch: null,
      },
      { resolve: () => log.push(`${name} done`), reject: (error) => log.push(`${name} ${error.code}`) },
    );

  const takeNext = (pending: PendingCalls) => {
    const next = pending.peekNext(0);
    return next && { call: next, frame: pending.take(next, 0) };
  };

  test('writes the xid into the frame and wraps to 1 after 2^31 - 1', () => {
    const pending = new PendingCalls({ maxInFlight: 9, queuedMax: 9 }, new FakeScheduler(), 0x7fff_fffe);
    for (let i = 0; i < 2; i++) pending.add(call());
    const frames = [takeNext(pending)!, takeNext(pending)!].map(({ frame }) => Buffer.from(frame).readInt32BE(4));
    expect(frames).toEqual([0x7fff_ffff, 1]);
    expect(takeNext(pending)).toBeNull();
  });

  test('accepts replies in order and throws WireError for any other xid', () => {
    const pending = new PendingCalls({ maxInFlight: 9, queuedMax: 9 }, new FakeScheduler());
    pending.add(call());
    pending.add(call());
    const first = takeNext(pending)!;
    takeNext(pending);
    expect(() => pending.takeForReply(2, 0, 0)).toThrow(new WireError('xid out of order: received 2, expected 1'));
    expect(pending.takeForReply(1, 0, 0)).toBe(first.call);
    pending.takeForReply(2, 0, 0);
    expect(() => pending.takeForReply(3, 0, 0)).toThrow('xid 3, but no request is outstanding');
  });

  test('bounds both queues, and frees the slots of cancelled calls immediately', () => {
    const pending = new PendingCalls({ maxInFlight: 2, queuedMax: 1_000 }, new FakeScheduler());
    const calls = Array.from({ length: 1_000 }, () => call());
    for (const each of calls) pending.add(each);
    expect(() => pending.add(call())).toThrow(UsageError);
    for (const each of calls.slice(0, 999)) {
      each.reject(new UsageError('Closed', 'x'));
      pending.noteCancelled(each);
    }
    expect(pending.queued).toBe(1);
    pending.add(call());
    expect(takeNext(pending)?.call).toBe(calls[999]);
    expect(takeNext(pending)).not.toBeNull();
    pending.add(call());
    expect(takeNext(pending)).toBeNull();
    expect([pending.inFlight, pending.queued]).toEqual([2, 1]);
    expect(pending.takeSent()).toHaveLength(2);
    expect(pending.takeQueued()).toHaveLength(1);
    expect([pending.inFlight, pending.queued]).toEqual([0, 0]);
  });

  test('never hands out or settles a call twice', () => {
    const log: string[] = [];
    const pending = new PendingCalls({ maxInFlight: 9, queuedMax: 9 }, new FakeScheduler());
    const one = call(log, 'one');
    pending.markSent(one, 0);
    expect(() => pending.markSent(one, 0)).toThrow(InvariantError);
    one.resolve(1);
    one.reject(new UsageError('Closed', ''));
    one.resolve(2);
    expect(log).toEqual(['one done']);
  });
});

test("encodeRequestFrame rejects a frame above the server's limit without affecting the next frame", () => {
  const room = 100 - 8 - 4;
  expect(encodeRequestFrame(2, nullableUstringCodec, 'x'.repeat(room), 100)).toHaveLength(104);
  expect(() => encodeRequestFrame(2, nullableUstringCodec, 'x'.repeat(room + 1), 100)).toThrow(
    '101 bytes exceeds the limit of 100',
  );
  expect(Buffer.from(encodeRequestFrame(11, null, null, 100)).toString('hex')).toBe('00000008000000000000000b');
});

describe('ZkWatchManager', () => {
  const KINDS = ['data', 'exist', 'child', 'persistent', 'recursive'] as const;
  /** Creates a registry with one watcher of each kind on `path`. `fire` returns the kinds that an event triggers. */
  const createFilledRegistry = (path: string) => {
    const watches = new ZkWatchManager();
    const names = new Map(KINDS.map((kind) => [() => undefined, kind] as const));
    for (const [watcher, kind] of names) watches.add(kind, path, watcher);
    return {
      watches,
      fire: (type: number, at: string) =>
        watches
          .fire(type, at)
          .map((watcher) => names.get(watcher as () => undefined))
          .sort(),
    };
  };

  test.each([
    [EventType.NodeCreated, ['data', 'exist', 'persistent', 'recursive'], ['persistent', 'recursive'], ['recursive']],
    [
      EventType.NodeDataChanged,
      ['data', 'exist', 'persistent', 'recursive'],
      ['persistent', 'recursive'],
      ['recursive'],
    ],
    [
      EventType.NodeDeleted,
      ['child', 'data', 'exist', 'persistent', 'recursive'],
      ['persistent', 'recursive'],
      ['recursive'],
    ],
    [EventType.NodeChildrenChanged, ['child', 'persistent'], ['persistent'], []],
    [99, [], [], []],
  ])(
    'event type %i triggers the right watchers the first time, the second time and for a descendant',
    (type, first, second, below) => {
      const { fire } = createFilledRegistry('/a');
      expect(fire(type, '/ab')).toEqual([]);
      expect(fire(type, '/a/b')).toEqual(below);
      expect(fire(type, '/a')).toEqual(first);
      expect(fire(type, '/a')).toEqual(second);
    },
  );

  test('triggers a recursive watch on the root for every path', () => {
    const { fire } = createFilledRegistry('/');
    expect(fire(EventType.NodeCreated, '/x/y')).toEqual(['recursive']);
  });

  test('registers a function once per kind and path, and calls it once per event', () => {
    const watches = new ZkWatchManager();
    const watcher = (): void => undefined;
    for (const kind of ['data', 'data', 'child', 'recursive'] as const) watches.add(kind, '/a', watcher);
    expect(watches.size).toBe(3);
    expect(watches.fire(EventType.NodeDeleted, '/a')).toEqual([watcher]);
    expect(watches.size).toBe(1);
    expect(watches.takeAll()).toEqual([watcher]);
    expect(watches.size).toBe(0);
  });

  test('removes watches by type and watcher', () => {
    const watches = new ZkWatchManager();
    const one = () => undefined;
    const two = () => undefined;
    watches.add('data', '/a', one);
    watches.add('exist', '/a', two);
    watches.add('child', '/a', one);
    expect(watches.has('/a', one, WatcherType.Data)).toBe(true);
    expect(watches.has('/a', two, WatcherType.Children)).toBe(false);
    expect(watches.has('/b', null, WatcherType.Any)).toBe(false);
    expect(watches.hasOthers('/a', one, WatcherType.Data)).toBe(true);
    expect(watches.remove('/a', null, WatcherType.Data).map(({ kind }) => kind)).toEqual(['data', 'exist']);
    expect(watches.hasOthers('/a', one, WatcherType.Any)).toBe(false);
    expect(watches.remove('/a', one, WatcherType.Any)).toEqual([{ kind: 'child', watcher: one }]);
    expect(watches.size).toBe(0);
  });

  test('re-registers each path once, in requests below the size limit, using setWatches2 only for persistent watches', () => {
    const watches = new ZkWatchManager();
    const watcher = (): void => undefined;
    for (let i = 0; i < 500; i++) watches.add('data', `/d${i}`, watcher);
    for (let i = 0; i < 500; i++) watches.add('child', `/c${i}`, watcher);
    watches.add('exist', '/e', watcher);
    watches.add('recursive', '/r', watcher);
    const batches = buildWatchRenewalBatches(watches, 7n, 4_000);
    const bytes = batches.map(
      ({ request: { relativeZxid: _, ...lists } }) => Object.values(lists).flat().join('').length,
    );
    expect(Math.max(...bytes)).toBeLessThan(4_000);
    const all = batches.flatMap(({ request: { relativeZxid: _, ...lists } }) => Object.values(lists).flat());
    expect(all).toHaveLength(1_002);
    expect(new Set(all).size).toBe(1_002);
    expect(batches.filter((batch) => batch.persistent)).toHaveLength(1);
    expect(batches.at(-1)?.request.persistentRecursiveWatches).toEqual(['/r']);
    expect(batches.every(({ request }) => request.relativeZxid === 7n)).toBe(true);
    expect(buildWatchRenewalBatches(new ZkWatchManager(), 7n)).toEqual([]);
  });
});
