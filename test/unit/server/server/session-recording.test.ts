/** Tests what a server records about its clients, through the socket's client. Requests are encoded independently. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import type { SessionSockets } from '#core/model/session-socket.ts';
import { isFailedRequest, type SessionEvent } from '#core/model/session-timeline.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { formatSessionEvent } from '#features/sessions/core/event-text.ts';
import { findRecordedEnsemble, RecordedEnsemble } from '#features/sessions/service/recorded-ensemble.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { answerSessionSocketRequest } from '#server/clients/recording/session-socket-calls.ts';
import { restoreRecorder } from '#server/clients/recording/recording-file.ts';
import { RecordingSaver } from '#server/clients/recording/recording-saver.ts';
import { juteEncoders } from '#test/support/raw-client.ts';
import { ServerHarness, waitUntilIdle } from './harness.ts';

const { int, long, bool, string, buffer, vector, acl } = juteEncoders;
const RUNNING = { directory: '/ensemble', servers: [{ id: 1, clientPort: 2181, dataDir: '/data' }] };
const EPHEMERAL = 1;
const WRITE_ONLY = 2;

const read = (path: string, watch = false): Buffer => Buffer.concat([string(path), bool(watch)]);
const create = (path: string, flags = 0, perms = 31): Buffer =>
  Buffer.concat([string(path), buffer(Buffer.from('value')), vector([acl(perms, 'world', 'anyone')]), int(flags)]);
const set = (path: string): Buffer => Buffer.concat([string(path), buffer(Buffer.from('value')), int(-1)]);
const check = (path: string): Buffer => Buffer.concat([string(path), int(-1)]);
const multi = (ops: readonly (readonly [number, Buffer])[]): Buffer =>
  Buffer.concat([
    ...ops.flatMap(([type, body]) => [int(type), bool(false), int(-1), body]),
    int(-1),
    bool(true),
    int(-1),
  ]);

async function start() {
  const harness = await ServerHarness.start({ config: { maxClientCnxns: '0' } });
  const sockets: SessionSockets = {
    listEnsembles: () => Promise.resolve([RUNNING]),
    send: (_server, line) => Promise.resolve(answerSessionSocketRequest(harness.recorder, line)),
    isRunning: () => Promise.resolve(true),
    stampSaved: () => Promise.resolve(null),
    readSaved: () => Promise.resolve(null),
  };
  const deps = { sockets, clock: nodeJsClock };
  const ensemble = new RecordedEnsemble(deps, RUNNING);
  async function readAll(session: bigint | null, from: string | null = null) {
    const events: SessionEvent[] = [];
    for (let cursor = from; ;) {
      const page = await ensemble.readTimeline(session, cursor);
      events.push(...page.events);
      cursor = page.cursor;
      if (!page.hasMore) return { events, cursor };
    }
  }
  const readText = async (session: bigint): Promise<string[]> =>
    (await readAll(session)).events
      .flatMap((event) => formatSessionEvent(event, false, () => '').split('\n'))
      .map((line) => line.slice('  server 1 '.length));
  return { harness, deps, ensemble, readAll, readText };
}

describe('the timeline', () => {
  test('shows results, watches that were set, fired and denied, and hides pings', async () => {
    const { harness, ensemble, readText } = await start();
    const client = await harness.join();
    await client.request(OpCode.ping, undefined, -2);
    await client.request(OpCode.getData, read('/a', true));
    await client.request(OpCode.exists, read('/a', true));
    await client.request(OpCode.getChildren2, read('/', true));
    await client.request(OpCode.create, create('/a', 0, WRITE_ONLY));
    await client.request(
      OpCode.multiRead,
      multi([
        [OpCode.getChildren, read('/', true)],
        [OpCode.getData, read('/a')],
      ]),
    );
    await client.request(OpCode.setData, string('/truncated'));
    await client.request(OpCode.closeSession);

    expect(await readText(client.sessionId)).toEqual([
      '  connected from 127.0.0.1:5555, session timeout 5 s',
      '! getData /a: NoNode',
      '  exists /a: NoNode (existence watch set)',
      '  getChildren2 / (child watch set)',
      '  watch fired: NodeCreated /a (not sent, because the client may not read the znode)',
      '  watch fired: NodeChildrenChanged /',
      '  create /a',
      '! multiRead',
      '    getChildren /',
      '!   getData /a: NoAuth',
      '! setData /truncated: MarshallingError',
      '  closeSession',
      '  session closed by its client',
    ]);
    expect((await ensemble.listSessions()).sessions).toMatchObject([{ requests: 7, failures: 3 }]);
  });

  test('shows a write that took effect after its connection was lost, and the expiry that follows', async () => {
    const { harness, readText } = await start();
    const client = await harness.join();
    client.sendRequest(OpCode.create, create('/lock', EPHEMERAL));
    client.handler?.onClose();
    await waitUntilIdle();
    await harness.clock.advance(7_000);

    expect((await readText(client.sessionId)).slice(1)).toEqual([
      '  disconnected: the client or the network closed the connection',
      '  create /lock (EPHEMERAL) (the reply was lost with the connection)',
      '  session expired',
      '    deleted ephemeral znode /lock',
    ]);
    expect(harness.recorder.sessions.get(client.sessionId)?.spans).toMatchObject([{ lostWrites: [{ path: '/lock' }] }]);
  });

  test.each([
    ['the first write', 2n, ['/b', '/c']],
    ['every write', 5n, []],
    ['no zxid, as when it is started with a saved session', 0n, []],
  ])('knows which replies a reconnecting client has missed if it has seen %s', async (_name, lastZxidSeen, paths) => {
    const { harness } = await start();
    const client = await harness.join();
    await client.request(OpCode.create, create('/a'));
    await client.request(OpCode.create, create('/b'));
    for (const checked of ['/missing', '/a']) {
      const body = multi([
        [OpCode.check, check('/b')],
        [OpCode.create, create('/c')],
        [OpCode.check, check(checked)],
      ]);
      await client.request(OpCode.multi, body);
    }

    const { sessionId, password } = client;
    const reconnected = await harness.join({ sessionId, password, lastZxidSeen });
    await reconnected.request(OpCode.create, create('/d'));
    const span = harness.recorder.sessions.get(sessionId)?.openSpan;
    expect(span?.missedWrites?.map(({ path }) => path)).toEqual(paths);
  });

  test('shows a failed login without its credentials, and the watches that a reconnect restores', async () => {
    const { harness, readText } = await start();
    const first = await harness.join();
    await first.request(OpCode.auth, Buffer.concat([int(0), string('nosuch'), buffer(Buffer.from('bob:secret'))]), -4);
    const second = await harness.join({ sessionId: first.sessionId, password: first.password });
    const lists = [['/gone'], ['/awaited'], []].map((paths) => vector(paths.map(string)));
    await second.request(OpCode.setWatches, Buffer.concat([long(0n), ...lists]), -8);

    expect((await readText(first.sessionId)).slice(1)).toEqual([
      '! auth: AuthFailed',
      '  disconnected: the server closed the connection',
      '  reconnected from 127.0.0.1:5555, session timeout 5 s',
      '  watch fired: NodeDeleted /gone',
      '  setWatches',
      '    data watch on /gone',
      '    existence watch on /awaited',
    ]);
  });

  test('lists the failing operation of a multi that is too large to list, and shortens a very long path', async () => {
    const { harness, readAll } = await start();
    const client = await harness.join();
    const paths = Array.from({ length: 2_000 }, (_, at) => (at === 1_500 ? `/${'x'.repeat(5_000)}` : '/'));
    await client.request(OpCode.multi, multi(paths.map((path) => [OpCode.check, check(path)])));

    const event = (await readAll(client.sessionId)).events.at(-1);
    if (event?.kind !== 'request') throw new Error('the multi was not recorded');
    expect(isFailedRequest(event)).toBe(true);
    expect(event.operations?.at(-1)).toEqual({ op: 'check', path: `/${'x'.repeat(2_047)}…`, error: 'NoNode' });
    expect((event.operations?.length ?? 0) + (event.omitted ?? 0)).toBe(2_000);
  });
});

describe('the limits', () => {
  test(
    'busy clients lose their own oldest events behind a gap, and a quiet client loses none',
    { tags: 'slow' },
    async () => {
      const { harness, readAll } = await start();
      const quiet = await harness.join();
      await quiet.request(OpCode.exists, read('/quiet'));
      const busy = [];
      for (let count = 0; count < 8; count++) busy.push(await harness.join());
      const toPath = (at: number): string => `/${'p'.repeat(1_000)}${at}`;
      for (const client of busy) for (let at = 0; at < 1_000; at++) client.sendRequest(OpCode.exists, read(toPath(at)));

      expect((await readAll(quiet.sessionId)).events).toMatchObject([{ kind: 'connected' }, { path: '/quiet' }]);
      for (const { sessionId } of busy) {
        const [gap, ...kept] = (await readAll(sessionId)).events;
        expect(gap).toMatchObject({ kind: 'gap', reason: 'evicted', session: sessionId });
        expect(kept.length).toBeGreaterThan(500);
        expect(kept.map((event) => 'path' in event && event.path)).toEqual(
          kept.map((_, at) => toPath(1_000 - kept.length + at)),
        );
      }
    },
  );

  test(
    'pages of interleaved sessions hold each event once and in order, and a cursor continues after them',
    { tags: 'slow' },
    async () => {
      const { harness, readAll } = await start();
      const clients = [await harness.join(), await harness.join(), await harness.join()];
      const { cursor } = await readAll(null);
      const paths = Array.from({ length: 7_000 }, (_, at) => `/${at}`);
      paths.forEach((path, at) => clients[at % 3]?.sendRequest(OpCode.exists, read(path)));

      const next = await readAll(null, cursor);
      expect(next.events.map((event) => 'path' in event && event.path)).toEqual(paths);
      expect((await readAll(null, next.cursor)).events).toEqual([]);
    },
  );

  test('many short sessions push out each other behind a gap, but not one that had an ephemeral znode', async () => {
    const { harness, ensemble, readAll } = await start();
    const owner = await harness.join();
    await owner.request(OpCode.create, create('/lock', EPHEMERAL));
    await owner.request(OpCode.closeSession);
    const short = await Promise.all(Array.from({ length: 205 }, () => harness.join()));
    await Promise.all(short.map((client) => client.request(OpCode.closeSession)));

    const { sessions } = await ensemble.listSessions();
    expect(sessions).toHaveLength(201);
    expect(sessions[0]).toMatchObject({ session: owner.sessionId, end: { reason: 'closed', ephemerals: ['/lock'] } });
    const gaps = (await readAll(null)).events.filter(({ kind }) => kind === 'gap');
    expect(gaps).toMatchObject([{ reason: 'evicted', session: null }]);
  });
});

describe('watches and control', () => {
  test('lists all kinds of watches by session and by znode, until they fire', async () => {
    const { harness, ensemble } = await start();
    const client = await harness.join();
    await client.request(OpCode.create, create('/a'));
    await client.request(OpCode.getData, read('/a', true));
    await client.request(OpCode.getChildren, read('/a', true));
    await client.request(OpCode.exists, read('/b', true));
    await client.request(OpCode.addWatch, Buffer.concat([string('/a'), int(0)]));
    await client.request(OpCode.addWatch, Buffer.concat([string('/'), int(1)]));
    const format = ({ watches }: { watches: { kind: string; path: string }[] }): string[] =>
      watches.map(({ kind, path }) => `${kind} ${path}`).sort();

    const ofZnode = ['children /a', 'data /a', 'persistent /a', 'persistentRecursive /'];
    expect(format(await ensemble.listZnodeWatches('/a'))).toEqual(ofZnode);
    expect(format(await ensemble.listSessionWatches(client.sessionId))).toEqual([...ofZnode, 'exists /b'].sort());
    await client.request(OpCode.setData, set('/a'));
    expect(format(await ensemble.listZnodeWatches('/a'))).not.toContain('data /a');
  });

  test('disconnect and expire affect only the given session, and refuse one that is not connected or has ended', async () => {
    const { harness, ensemble } = await start();
    const client = await harness.join();
    const bystander = await harness.join();
    await client.request(OpCode.create, create('/lock', EPHEMERAL));

    expect(await ensemble.disconnect(client.sessionId)).toBe(1);
    expect(client.closed).toBe(true);
    await expect(ensemble.disconnect(client.sessionId)).rejects.toThrow('is not connected');
    expect((await bystander.request(OpCode.exists, read('/lock'))).err).toBe(0);

    expect(await ensemble.expire(client.sessionId)).toMatchObject({ reason: 'forced', ephemerals: ['/lock'] });
    expect((await bystander.request(OpCode.exists, read('/lock'))).err).toBe(-101);
    await expect(ensemble.expire(client.sessionId)).rejects.toThrow('has already ended');
  });

  test('expire is refused while no server is serving', async () => {
    const { harness, ensemble } = await start();
    const client = await harness.join();
    await harness.server.stop();
    await expect(ensemble.expire(client.sessionId)).rejects.toMatchObject({ code: 'NotServing' });
  });

  test("an ensemble is found only if it has the caller's port and holds the caller's session", async () => {
    const { harness, deps } = await start();
    const { sessionId } = await harness.join();
    const find = (session: bigint, port: number) => findRecordedEnsemble(deps, { session, servers: [{ port }] });

    expect(await find(sessionId, 2181)).toBeInstanceOf(RecordedEnsemble);
    expect(await find(sessionId + 1n, 2181)).toBeNull();
    expect(await find(sessionId, 2182)).toBeNull();
  });
});

describe('the saved recording', () => {
  async function startSaving() {
    const started = await start();
    const { recorder, clock } = started.harness;
    const disk = { chunks: [] as Uint8Array[], writes: 0, isFull: false };
    const append = (chunks: readonly Uint8Array[]): void => {
      if (disk.isFull) throw new Error('ENOSPC');
      disk.writes++;
      disk.chunks.push(Buffer.concat(chunks));
    };
    const remove = (): void => void (disk.chunks = []);
    const replace = (chunks: readonly Uint8Array[]): void => (remove(), append(chunks));
    const saver = new RecordingSaver(recorder, { file: { append, replace, remove }, clock, logger: silentLogger });

    /** Reads the ensemble as if its server had been killed now. */
    const kill = (bytes = Buffer.concat(disk.chunks)): RecordedEnsemble => {
      const sockets: SessionSockets = {
        ...started.deps.sockets,
        send: () => Promise.resolve(null),
        isRunning: () => Promise.resolve(false),
        stampSaved: () => Promise.resolve('stamp'),
        readSaved: () => Promise.resolve({ bytes, exitedAtMs: null }),
      };
      return new RecordedEnsemble({ sockets, clock }, RUNNING);
    };
    const restoreWatches = (session: bigint) =>
      restoreRecorder(clock, { bytes: Buffer.concat(disk.chunks), exitedAtMs: null }, false)?.sessions.get(session)
        ?.spans[0]?.watches;
    return { ...started, disk, saver, kill, restoreWatches };
  }

  const listKinds = async (ensemble: RecordedEnsemble, session: bigint): Promise<string[]> =>
    (await ensemble.readTimeline(session, null)).events.map(({ kind }) => kind);

  test('ends with a gap after a kill, and lacks nothing after an announced one', async () => {
    const { harness, saver, kill } = await startSaving();
    const client = await harness.join();
    await client.request(OpCode.exists, read('/saved'));
    await harness.clock.advance(100);
    await client.request(OpCode.exists, read('/unsaved'));
    expect(await listKinds(kill(), client.sessionId)).toEqual(['connected', 'request', 'gap']);

    saver.prepareForSignal();
    await client.request(OpCode.exists, read('/last'));
    const kinds = await listKinds(kill(), client.sessionId);
    expect(kinds).toEqual(['connected', 'request', 'request', 'request', 'disconnected']);
    expect(await kill().listFailovers()).toMatchObject([{ isEstimate: false, clients: [{ outcome: 'waiting' }] }]);
  });

  test('opens in version 1', () => {
    const bytes = readFileSync(new URL('../../../vectors/stored/a20d27a6/data.sessions', import.meta.url));
    const recording = restoreRecorder(nodeJsClock, { bytes, exitedAtMs: null }, false)?.sessions.get(
      0x3a2e9fdc2c90000n,
    );
    expect(recording).toMatchObject({
      requests: 3,
      spans: [{ address: '127.0.0.1:54480', watches: [{ kind: 'exists', path: '/config' }] }],
    });
  });

  test('has unknown watches only while a change of them is unsaved, and is not written at rest', async () => {
    const { harness, disk, restoreWatches } = await startSaving();
    const client = await harness.join();
    await client.request(OpCode.exists, read('/a', true));
    expect(restoreWatches(client.sessionId)).toBeNull();

    await harness.clock.advance(100);
    await client.request(OpCode.exists, read('/b'));
    expect(restoreWatches(client.sessionId)).toEqual([{ kind: 'exists', path: '/a' }]);

    await harness.clock.advance(100);
    const { writes } = disk;
    await client.request(OpCode.ping, undefined, -2);
    await harness.clock.advance(3_000);
    expect(disk.writes).toBe(writes);
  });

  test('ignores a frame that was cut off, and a damaged file', async () => {
    const { harness, disk, kill } = await startSaving();
    const client = await harness.join();
    await client.request(OpCode.exists, read('/a'));
    await harness.clock.advance(100);
    expect(await listKinds(kill(Buffer.concat(disk.chunks).subarray(0, -1)), client.sessionId)).toEqual([
      'connected',
      'gap',
    ]);
    expect(await kill(Buffer.alloc(64)).listSessions()).toEqual({ sessions: [], downServers: [1] });
  });

  test('is deleted if the disk is full, while the server keeps serving', async () => {
    const { harness, disk, readText } = await startSaving();
    disk.isFull = true;
    const client = await harness.join();
    await client.request(OpCode.exists, read('/a'));
    expect(disk.chunks).toEqual([]);
    expect(await readText(client.sessionId)).toHaveLength(2);
  });
});
