/** Tests the client against fake ClickHouse Keeper servers over real sockets. */

import { afterEach, describe, expect, test, vi } from 'vitest';
import type { ClientOptions, WatchedEvent, ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { Op } from '#core/client/op.ts';
import { OPEN_ACL, parseAcl, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { AddWatchMode, EventType, WatcherType } from '#core/model/watch.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { startFakeKeeper } from '#test/support/keeper.ts';
import { FakeClock } from './fake-clock.ts';

const clients: ZooKeeper[] = [];
afterEach(() => Promise.all(clients.splice(0).map((client) => client.close())));

function connect(connectString: string, options: Partial<ClientOptions> = {}): ZooKeeper {
  const transport = createNodeTcpTransport({ random: cryptoRandomGenerator });
  const client = connectZooKeeper({
    connectString,
    transport,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    ...options,
  });
  clients.push(client);
  return client;
}

const toAcl = (...entries: string[]): Acl[] => entries.map((entry) => parseAcl(entry)!);

test('a container is created on a Keeper that announces the flag create_container', async () => {
  await using keeper = await startFakeKeeper('withContainers');
  const client = connect(keeper.connectString);

  const { stat } = await client.create('/locks', null, { mode: CreateMode.CONTAINER });
  expect(stat.ephemeralOwner).toBe(-(2n ** 63n));
  expect(keeper.unknownOperations).toEqual([]);
});

describe.each(['old', 'new'] as const)('the client on the %s Keeper release', (release) => {
  test('returns the stat from create, under a chroot and without four-letter commands', async () => {
    await using keeper = await startFakeKeeper(release, { commands: [] });
    await connect(keeper.connectString).create('/app', null);
    const client = connect(`${keeper.connectString}/app`);
    const created = await client.create('/n-', new Uint8Array(3), { mode: CreateMode.EPHEMERAL_SEQUENTIAL });
    expect(created.path).toBe('/n-0000000000');
    expect(created.stat).toEqual((await client.exists(created.path)).stat);
    expect(await client.identifyServer()).toMatchObject({
      product: 'keeper',
      version: null,
      features: { multiRead: 'yes', create2: release === 'new' ? 'yes' : 'no', whoAmI: 'no' },
    });
    expect(new TextDecoder().decode((await client.getConfig()).data!)).toMatch(/^server\.1=/);
    expect(keeper.unknownOperations).toEqual([]);
  });

  test('rejects an unsupported operation with the reason, and keeps the session', async () => {
    await using keeper = await startFakeKeeper(release);
    const client = connect(keeper.connectString);
    const attempts = [
      client.create('/a', null, { mode: CreateMode.CONTAINER }),
      client.create('/a', null, { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 1_000n }),
      client.multi([{ type: 19, request: { path: '/a', data: null, acl: [...OPEN_ACL], flags: 4 } }]),
      client.whoAmI(),
      client.getEphemerals('/'),
      client.getAllChildrenNumber('/'),
      client.reconfigure({ leavingServers: '1' }),
    ];
    for (const error of await Promise.all(attempts.map((attempt) => attempt.catch((caught: unknown) => caught)))) {
      expect(error).toMatchObject({
        code: 'Unimplemented',
        message: expect.stringMatching(/^ClickHouse Keeper does not support/),
      });
    }
    expect((await client.getChildren('/')).children).toEqual(['keeper']);
    expect(keeper.unknownOperations).toEqual([]);
  });

  test('reports a missing znode in multiRead and still reads the later operations', async () => {
    await using keeper = await startFakeKeeper(release);
    const read = (type: 4 | 8, path: string) => ({ type, request: { path, watch: false } });
    const { results } = await connect(keeper.connectString).multiRead([
      read(4, '/gone'),
      read(8, '/gone'),
      read(8, '/'),
    ]);
    const missing = { type: -1, err: ErrorCode.NoNode };
    expect(results).toEqual([missing, missing, { type: 8, children: ['keeper'] }]);
  });

  test('reports the open ACL for an unrestricted znode, and rejects an ACL that would lose entries', async () => {
    await using keeper = await startFakeKeeper(release);
    const client = connect(keeper.connectString);
    await client.create('/a', null);
    expect((await client.getACL('/a')).acl).toEqual(OPEN_ACL);
    const lossy = [toAcl('digest:a:b:cdrwa', 'ip:10.0.0.1:r'), toAcl('digest:a:b:r', 'world:anyone:cdrwa')];
    const readOnly = toAcl('world:anyone:r');
    for (const acl of release === 'old' ? [...lossy, readOnly] : lossy) {
      await expect(client.setACL('/a', acl, -1)).rejects.toMatchObject({ code: 'InvalidAcl' });
      await expect(client.create('/b', null, { acl })).rejects.toMatchObject({ code: 'InvalidAcl' });
      await expect(client.multi([Op.create('/b', null, { acl })])).rejects.toMatchObject({ code: 'InvalidAcl' });
    }
    expect((await client.getChildren('/')).children).toEqual(['keeper', 'a']);
    if (release === 'old') return;
    await client.setACL('/a', readOnly, -1);
    expect((await client.getACL('/a')).acl).toEqual(readOnly);
  });

  test('does not fire a removed watch, and adds a persistent watch only with the feature flag', async () => {
    await using keeper = await startFakeKeeper(release);
    const client = connect(keeper.connectString);
    const events: EventType[] = [];
    const watch = ({ type }: WatchedEvent): void => void events.push(type);
    await client.exists('/a', { watch });
    await client.removeWatches('/a', watch, WatcherType.Data);
    const added = client.addWatch('/', AddWatchMode.PERSISTENT_RECURSIVE, watch);
    if (release === 'old') await expect(added).rejects.toThrow('does not support persistent watches');
    await client.create('/a', null);
    expect(events).toEqual([EventType.DataWatchRemoved, ...(release === 'new' ? [EventType.NodeCreated] : [])]);
    expect(keeper.unknownOperations).toEqual([]);
  });
});

test('the client gets no session from Keeper until a leader is elected', async () => {
  await using keeper = await startFakeKeeper('new', { servers: 3 });
  await Promise.all(keeper.members.slice(1).map((member) => member.stop()));
  const client = connect(keeper.members[0]!.connectString);
  const changes: string[] = [];
  client.stateChanges.on(({ state, reason }) => changes.push(`${state} ${reason}`));
  await vi.waitFor(() => expect(changes[0]).toMatch(/^connecting .* because it has no leader$/), 10_000);
  await keeper.members[1]!.start();
  await client.ready();
  expect(client.sessionId).toBe(1n);
});

test('the client does not send a SASL login to Keeper', async () => {
  await using keeper = await startFakeKeeper('new');
  const begin = vi.fn();
  const client = connect(keeper.connectString, { sasl: { mechanism: 'DIGEST-MD5', user: 'alice', begin } });
  await expect(client.ready()).rejects.toThrow('ClickHouse Keeper does not support SASL authentication');
  expect(begin).not.toHaveBeenCalled();
});

describe('a Keeper that does not reply to srvr', () => {
  test('is asked only once, because its feature flags announce multiRead', async () => {
    await using keeper = await startFakeKeeper('new', { commands: [] });
    const client = connect(keeper.connectString, { clock: new FakeClock() });
    await client.ready();
    expect(await client.identifyServer()).toMatchObject({ version: null, features: { multiRead: 'yes' } });
    await client.multiRead([{ type: 8, request: { path: '/', watch: false } }]);
    await client.identifyServer();
    expect(keeper.receivedCommands).toEqual(['srvr']);
  });

  test('is asked again after five seconds, and then accepts an ACL that depends on its version', async () => {
    const commands: string[] = [];
    await using keeper = await startFakeKeeper('new', { commands });
    const clock = new FakeClock();
    const client = connect(keeper.connectString, { clock });
    const acl = toAcl('world:anyone:r');
    await expect(client.create('/a', null, { acl })).rejects.toMatchObject({ code: 'InvalidAcl' });
    commands.push('srvr');
    await clock.advance(5_001);
    await client.identifyServer();
    await client.create('/a', null, { acl });
    expect((await client.getACL('/a')).acl).toEqual(acl);
    expect(keeper.receivedCommands).toEqual(['srvr', 'srvr']);
  });
});
