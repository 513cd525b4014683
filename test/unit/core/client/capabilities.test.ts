/** Tests how the client detects a server's version, and which requests it sends to each version. */

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { compareVersions, deriveCapabilities, parseSrvrProbeInfo } from '#core/model/capabilities.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { AddWatchMode, EventType } from '#core/model/watch.ts';
import { toFramePart, type FramePart } from '#core/wire/framing.ts';
import { getOperationName } from '#core/wire/operations.ts';
import { StatResponse } from '#core/wire/operations/exists.ts';
import { PathRecord } from '#core/wire/operations/get-acl.ts';
import { GetDataResponse } from '#core/wire/operations/get-data.ts';
import { createClientFixture } from './client-fixture.ts';
import { flushPromises } from './fake-clock.ts';
import { FakeClientTransport, type FakeServerConnection } from './fake-net.ts';

const STAT = {
  ...{ czxid: 7n, mzxid: 7n, pzxid: 7n, ctime: 1_000n, mtime: 1_000n, ephemeralOwner: 0n },
  ...{ version: 0, cversion: 0, aversion: 0, dataLength: 0, numChildren: 0 },
};
/** With this session timeout, a server can stay silent for minutes. */
const LONG_SESSION_MS = 600_000;
const MEMBERS = 'server.1=a:2888:3888:participant\nserver.2=b:2888:3888:participant\nversion=0';
const formatSrvr = (version: string, mode = 'follower'): string =>
  `Zookeeper version: ${version}-abc, built on 2020\nMode: ${mode}\nNode count: 475000\n`;
const listSent = (link: FakeServerConnection): string[] => link.requests().map(({ type }) => getOperationName(type));

/** Connects a client to the servers `a` and `b`. A server without an entry in `versions` never replies to `srvr`. */
async function connect(versions: Record<string, string>, connectString = 'a:1,b:2', timeoutMs = 9_000) {
  const world = createClientFixture({ connectString, knownServer: undefined });
  const link = await world.accept({ timeoutMs });
  /** Sends the `srvr` reply on each extra connection that the client has opened for that command. */
  const answerSrvr = async (): Promise<void> => {
    await flushPromises();
    for (const each of world.net.links.filter(
      ({ state, address }) => state === 'opening' && address.host in versions,
    )) {
      each.write = () => undefined;
      each.open();
      each.send(encodeUtf8(formatSrvr(versions[each.address.host]!)));
      each.drop();
    }
    await flushPromises();
  };
  const reply = async (err: number, ...body: readonly FramePart[]): Promise<void> => {
    await flushPromises();
    link.reply(link.requests().at(-1)!.xid, 7n, err, ...body);
    await flushPromises();
  };
  /**
   * Replies to the client's read of the config znode.
   *
   * @param config The znode data, or null if the znode is missing.
   */
  const answerConfig = (config: string | null): Promise<void> =>
    config === null
      ? reply(ErrorCode.NoNode)
      : reply(0, toFramePart(GetDataResponse, { data: encodeUtf8(config), stat: STAT }));
  return { ...world, link, answerSrvr, answerConfig, reply };
}

const ignore = (promise: Promise<unknown>): void => void promise.catch(() => undefined);

describe('the capability table', () => {
  test('compares versions numerically', () => {
    expect(['3.10.0', '3.9.7', '3.4', '3.5.3-beta'].sort(compareVersions)).toEqual([
      '3.4',
      '3.5.3-beta',
      '3.9.7',
      '3.10.0',
    ]);
  });

  test.each([
    [formatSrvr('3.4.14', 'standalone'), { product: 'zookeeper', version: '3.4.14', standalone: true }],
    [
      'ClickHouse Keeper version: v24.1.1.2048-stable-abc\nMode: leader',
      { product: 'keeper', version: '24.1.1.2048', standalone: false },
    ],
    ['This ZooKeeper instance is not currently serving requests', null],
  ])('parses the srvr reply %j', (reply, evidence) => expect(parseSrvrProbeInfo(reply)).toEqual(evidence));

  test.each([
    [{ version: null, configZnode: 'missing' }, 'no', 'no'],
    [{ version: null, configZnode: 'empty' }, 'yes', 'unknown'],
    [{ version: null, configZnode: 'present' }, 'unknown', 'unknown'],
    [{ version: '3.6.4', configZnode: 'missing', standalone: true }, 'yes', 'yes'],
    [{ version: '3.6.4', configZnode: 'missing', standalone: false }, 'no', 'no'],
    [{ version: '3.6.4', oldestPeerVersion: '3.4.14' }, 'no', 'yes'],
  ] as const)('with %j, create2 is %s and multiRead is %s', (evidence, create2, multiRead) => {
    expect(deriveCapabilities({ product: 'zookeeper', ...evidence }).features).toMatchObject({ create2, multiRead });
  });
});

describe('server identification', () => {
  test('a client that only reads sends nothing extra', async () => {
    const { zk, link, net } = await connect({});
    ignore(zk.getChildren('/'));
    await flushPromises();
    expect([listSent(link), net.links.length]).toEqual([['getChildren2'], 1]);
  });

  test('costs one read outside the chroot on a standalone server, and keeps later requests in order', async () => {
    const { zk, link, net, answerConfig } = await connect({}, 'a:1/app');
    for (const request of [zk.exists('/a'), zk.create('/a', null), zk.delete('/a', -1), zk.create('/b', null)])
      ignore(request);
    await flushPromises();
    expect(listSent(link)).toEqual(['exists', 'getData']);
    expect(PathRecord.read(link.requests()[1]!.reader).path).toBe('/zookeeper/config');
    link.reply(1, 7n, ErrorCode.NoNode);
    await answerConfig('');
    expect([listSent(link).slice(2), net.links.length]).toEqual([['create2', 'delete', 'create2'], 1]);
  });

  test.each([
    ['all servers are current', { a: '3.8.0', b: '3.5.10' }, MEMBERS, 'create2'],
    ['another server is down', { a: '3.8.0' }, MEMBERS, 'create2'],
    ['another server runs 3.4', { a: '3.5.10', b: '3.4.14' }, MEMBERS, 'create'],
    ['a 3.4 follower has the znode of its leader', { a: '3.4.14', b: '3.5.10' }, MEMBERS, 'create'],
    ['an ensemble does not answer srvr', {}, MEMBERS, 'create'],
    ['3.4 does not answer srvr', {}, null, 'create'],
  ])('chooses a safe create operation when %s', async (_, versions, config, operation) => {
    const { zk, link, clock, answerConfig, answerSrvr } = await connect(versions);
    ignore(zk.create('/a', null));
    await answerConfig(config);
    for (let round = 0; round < 2; round++) {
      await answerSrvr();
      await answerSrvr();
      await clock.advance(2_000);
    }
    expect(listSent(link).filter((name) => name !== 'ping')).toEqual(['getData', operation]);
  });

  test.each([
    ['was changed since', 0, { ...STAT, version: 3, mzxid: 9n, numChildren: 1 }, true],
    ['was replaced', 0, { ...STAT, czxid: 9n }, false],
    ['cannot be read', ErrorCode.NoAuth, STAT, false],
  ])('returns the creation-time stat without create2 when the znode %s', async (_, err, stat, hasServerTime) => {
    const { zk, clock, answerConfig, answerSrvr, reply } = await connect({ a: '3.4.14' });
    const created = zk.create('/a', null);
    await answerConfig(null);
    await answerSrvr();
    await reply(0, toFramePart(PathRecord, { path: '/a' }));
    await reply(err, toFramePart(StatResponse, { stat }));
    const ctime = hasServerTime ? STAT.ctime : BigInt(clock.wallMs());
    expect((await created).stat).toEqual({ ...STAT, ctime, mtime: ctime });
  });

  test('rejects an unsupported request with the required release, and sends the next request', async () => {
    const { zk, link, answerConfig, answerSrvr } = await connect({ a: '3.4.14' });
    const container = zk.create('/a', null, { mode: CreateMode.CONTAINER }).catch((error: unknown) => error);
    ignore(zk.sync('/'));
    await answerConfig(null);
    await answerSrvr();
    expect(await container).toMatchObject({
      code: 'Unimplemented',
      message: 'ZooKeeper 3.4.14 does not support container znodes (every server must run 3.5 or later): /a',
    });
    expect(listSent(link)).toEqual(['getData', 'sync']);
  });

  test('rejects a request that waits for identification as unsent when the connection breaks', async () => {
    const { zk, link, net } = await connect({});
    const result = zk.whoAmI().catch((error: unknown) => error);
    await flushPromises();
    const srvrLink = net.last;
    link.drop();
    expect(await result).toMatchObject({ code: 'ConnectionLoss', retrySafe: true });
    expect(srvrLink.state).toBe('closedByClient');
  });

  test("fails the create with the server's error when the server requires authentication", async () => {
    const { zk, reply } = await connect({});
    const result = zk.create('/a', null).catch((error: unknown) => error);
    await reply(ErrorCode.SessionClosedRequireSaslAuth);
    expect(await result).toMatchObject({ code: 'SessionClosedRequireSaslAuth', path: '/a' });
  });

  test('removes persistent watches after a move to a 3.5 server, and keeps the connection', async () => {
    const world = await connect({ a: '3.6.4', b: '3.5.10' });
    const events: EventType[] = [];
    const added = world.zk.addWatch('/a', AddWatchMode.PERSISTENT, ({ type }) => events.push(type));
    await world.answerSrvr();
    await world.answerSrvr();
    await world.reply(0);
    await added;
    world.link.drop();
    await world.clock.advance(100);
    const second = await world.accept();
    await world.answerSrvr();
    expect([second.address.host, listSent(second), events]).toEqual(['b', [], [EventType.PersistentWatchRemoved]]);
    expect(world.zk.capabilities).toMatchObject({ version: '3.5.10', features: { persistentWatches: 'no' } });
  });
});

describe('an early probe', () => {
  /** The first server answers `srvr` before its handshake. */
  async function probeEarly() {
    const probes = new FakeClientTransport();
    const world = createClientFixture({ knownServer: undefined, earlyProbeTransport: probes });
    await flushPromises();
    world.net.last.open();
    await flushPromises();
    probes.last.write = () => undefined;
    probes.last.open();
    probes.last.send(encodeUtf8(formatSrvr('3.9.7')));
    probes.last.drop();
    await flushPromises();
    return world;
  }

  test('identifies the server without a further connection', async () => {
    const { zk, net, accept } = await probeEarly();
    await accept();
    expect((await zk.identifyServer()).features.multiRead).toBe('yes');
    expect(net.links).toHaveLength(1);
  });

  test('says nothing about the next server, if the first grants no session', async () => {
    const { zk, net, clock, accept } = await probeEarly();
    net.last.drop();
    await clock.advance(1_000);
    expect((await accept()).address.host).toBe('b');
    expect(zk.capabilities.features.multiRead).toBe('unknown');
  });
});

describe('a server that did not reply to srvr', () => {
  async function connectAndRead(versions: Record<string, string>) {
    const world = await connect(versions, 'a:1', LONG_SESSION_MS);
    const read = (): void => ignore(world.zk.bulk.getData('/a', { stat: STAT }));
    read();
    await flushPromises();
    return { ...world, read };
  }

  test('is asked again after its pause, and a bulk read waits for the slow reply', async () => {
    const { link, clock, net, answerConfig, answerSrvr } = await connectAndRead({ a: '3.9.7' });
    await clock.advance(9_000);
    expect(net.links).toHaveLength(2);
    await answerConfig(MEMBERS);
    await clock.advance(4_000);
    await answerSrvr();
    expect(listSent(link).filter((name) => name !== 'ping')).toEqual(['getData', 'multiRead']);
  });

  test.each(['', 'This ZooKeeper instance is not currently serving requests'])(
    'is asked again by identifyServer after the reply %j, and then every five seconds',
    async (reply) => {
      const { zk, net, clock, answerConfig, answerSrvr } = await connect({ a: '3.9.7' }, 'a:1', LONG_SESSION_MS);
      const refuse = (): void => {
        net.last.write = () => undefined;
        net.last.open();
        net.last.send(encodeUtf8(reply));
        net.last.drop();
      };
      const unidentified = zk.identifyServer();
      await flushPromises();
      refuse();
      await answerConfig(MEMBERS);
      refuse();
      await unidentified;
      void zk.identifyServer();
      await flushPromises();
      expect(net.links).toHaveLength(3);
      await clock.advance(5_001);
      const identified = zk.identifyServer();
      await answerSrvr();
      expect((await identified).features.multiRead).toBe('yes');
    },
  );

  test('is asked again at once by a caller that expects a feature', async () => {
    const { zk, clock, answerConfig, answerSrvr } = await connectAndRead({ a: '3.9.7' });
    await clock.advance(2_000);
    await answerConfig(MEMBERS);
    await clock.advance(5_000);
    const identified = zk.identifyServer('persistentWatches');
    await answerSrvr();
    expect((await identified).features.persistentWatches).toBe('yes');
  });

  test('delays reads only twice, and is then asked once a minute', async () => {
    const { zk, link, clock, net, read, answerConfig, answerSrvr } = await connectAndRead({ a: '3.9.7' });
    await clock.advance(2_000);
    await answerConfig(MEMBERS);
    await clock.advance(5_000);
    await answerConfig('');
    for (const connectionCount of [3, 4]) {
      await clock.advance(55_000);
      read();
      await flushPromises();
      expect([listSent(link).at(-1), net.links.length]).toEqual(['getData', connectionCount]);
      await answerConfig('');
    }
    await answerSrvr();
    expect(zk.capabilities.features.multiRead).toBe('yes');
  });

  test.each([
    ['is asked again before a create', {}, 'create'],
    ['is not asked again if it has reported a current version', { b: '3.8.0' }, 'create2'],
  ])('as another member, %s', async (_, peer, operation) => {
    const versions: Record<string, string> = { a: '3.5.10', ...peer };
    const { zk, link, clock, answerConfig, answerSrvr } = await connect(versions, 'a:1,b:2', LONG_SESSION_MS);
    ignore(zk.create('/a', null));
    await answerConfig(MEMBERS);
    await answerSrvr();
    await clock.advance(62_000);
    versions['b'] = '3.4.14';
    ignore(zk.create('/b', null));
    await answerSrvr();
    expect(listSent(link).filter((name) => name !== 'ping')).toEqual(['getData', 'create2', operation]);
  });
});

describe("the number of the server's znodes", () => {
  test('comes from the reply that identified the server, and is requested again after a minute', async () => {
    const { zk, clock, net, answerSrvr } = await connect({ a: '3.9.5' }, 'a:1', LONG_SESSION_MS);
    await Promise.all([zk.identifyServer(), answerSrvr()]);
    expect(await zk.readServerZnodeCount()).toBe(475_000);
    expect(net.links).toHaveLength(2);

    await clock.advance(61_000);
    const [count] = await Promise.all([zk.readServerZnodeCount(), answerSrvr()]);
    expect(count).toBe(475_000);
    expect(net.links).toHaveLength(3);
  });

  test('is null if a later srvr gets no reply, and the version stays known', async () => {
    const { zk, clock, answerSrvr } = await connect({ a: '3.9.5' }, 'a:1', LONG_SESSION_MS);
    await Promise.all([zk.identifyServer(), answerSrvr()]);
    await clock.advance(61_000);

    const [count] = await Promise.all([zk.readServerZnodeCount(), clock.advance(3_000)]);
    expect(count).toBeNull();
    expect(zk.capabilities.version).toBe('3.9.5');
  });
});
