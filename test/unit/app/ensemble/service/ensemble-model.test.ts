/** Tests how members are located. interop/server-ensemble/addresses.test.ts runs the same set-ups on Apache. */

import { expect, test, vi } from 'vitest';
import { dateOutage, deriveEnsembleStatus } from '#app/ensemble/core/ensemble-status.ts';
import { listRefusingMembers } from '#app/ensemble/core/match-members.ts';
import { toEnsemblePollResult } from '#app/ensemble/core/poll-result.ts';
import { buildServerRows } from '#app/ensemble/core/server-rows.ts';
import { createClusterPollState, pollAllServers } from '#app/ensemble/service/cluster-poll.ts';
import { EnsembleModel } from '#app/ensemble/service/ensemble-model.ts';
import { withLocatedServers, type ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { formatServer, parseConnectString } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { ConnectionLostError, ResponseTimeoutError } from '#core/model/errors.ts';
import { cancellableSleep, createCancelSource } from '#core/tasks/cancel.ts';
import { CounterSource } from '#features/traffic/service/counter-source.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';

const listMembers = (client = '', self = 0, prefix = 'zk'): string =>
  [1, 2, 3]
    .map((id) => `server.${id}=${id === self ? '0.0.0.0' : prefix + id}:2888:3888:participant${client}`)
    .join('\n');
const DIRECT = { 'zk1:2181': [1], 'zk2:2181': [2], 'zk3:2181': [3] };

/** @param routes The IDs of the servers to which each address leads in turn. Server 3 leads, and only `srvr` is allowed. */
function createWorld(connect: string, routes: Record<string, number[]>, getConfig = (_id: number) => listMembers()) {
  const world = {
    frozen: new Set<number>(),
    leaderless: new Set<number>(),
    isReadOnly: false,
    /** The addresses that lead to another ensemble, which has the same member list. */
    twins: new Set<string>(),
    grantsSessions: true,
    sessions: 0,
    /** Whether each session is a transaction that all servers apply. */
    logsSessions: false,
    admin: new Map<string, object>(),
    isAdminFirewalled: false,
    adminQueries: 0,
    srvrQueries: 0,
    clock: createFakeClock(),
  };
  let turn = 0;
  const route = (address: ServerAddress): number => {
    const ids = routes[formatServer(address)] ?? [];
    const id = ids[turn++ % ids.length];
    if (id === undefined) throw new ConnectionLostError('connection refused', false);
    if (world.frozen.has(id)) throw new ResponseTimeoutError(formatServer(address), 3_000);
    return id;
  };
  const openAnonymousSession = (address: ServerAddress): ZooKeeper => {
    world.sessions++;
    const id = route(address);
    const config = { data: new TextEncoder().encode(getConfig(id)) };
    const sessionId = world.grantsSessions ? (BigInt(id) << 56n) + 1n : 0n;
    const ctime = world.twins.has(formatServer(address)) ? 2n : 1n;
    const succeed = async (): Promise<void> => {};
    return {
      sessionId,
      chroot: '',
      ready: succeed,
      sync: succeed,
      getConfig: async () => config,
      getChildren: async () => ({ children: ['app'] }),
      exists: async (path: string) => ({
        stat: { czxid: path === '/' ? 0n : 2n, ctime, pzxid: 2n, cversion: 0, numChildren: 0 },
      }),
      abandon: () => undefined,
    } as unknown as ZooKeeper;
  };
  const queries: ServerQueryDeps = {
    clock: world.clock,
    servers: parseConnectString(connect).servers,
    model: new EnsembleModel({ usesTls: false, openAnonymousSession }),
    refused: new Map(),
    config: async () => getConfig(1),
    async askAdmin({ host }, command) {
      world.adminQueries++;
      if (!world.isAdminFirewalled) return JSON.stringify({ command, client_port: 2181, ...world.admin.get(host) });
      await cancellableSleep(world.clock, 3_000, undefined);
      throw new ResponseTimeoutError(host, 3_000);
    },
    async ask(address, command) {
      if (command !== 'srvr') return `${command} is not executed because it is not in the whitelist.\n`;
      world.srvrQueries += Number(address.host === 'lb');
      const id = route(address);
      if (world.leaderless.has(id)) return 'This ZooKeeper instance is not currently serving requests\n';
      if (world.isReadOnly) return 'Zookeeper version: 3.9.7-x\nZxid: 0x100000005\nMode: read-only\n';
      const zxid = 0x100000005 + (world.logsSessions ? world.sessions : 0);
      return `Zookeeper version: 3.9.7-x\nZxid: 0x${zxid.toString(16)}\nMode: ${id === 3 ? 'leader' : 'follower'}\n`;
    },
  };
  const client = { state: 'connected', server: null, capabilities: {} } as unknown as ZooKeeper;
  const state = { ...createClusterPollState(createCancelSource()), waitsForAdminServer: false };
  async function poll() {
    const status = await pollAllServers(queries, { id: '', client }, state, true);
    const { states, health } = deriveEnsembleStatus(toEnsemblePollResult(status, undefined));
    const rows = buildServerRows(status, states).map(
      ({ myid, address, state, unreached }) => `${myid} ${address} ${unreached ? 'unreached' : state}`,
    );
    return { status, health, rows };
  }
  return Object.assign(world, { poll, queries, client });
}

const ALL_UP = ['1 zk1:2181 up', '2 zk2:2181 up', '3 zk3:2181 up'];

test('one address finds every member, without further sessions, and a member that was found can be down', async () => {
  const routes: Record<string, number[]> = { ...DIRECT };
  const world = createWorld('zk1:2181', routes);
  const { rows, status } = await world.poll();
  expect(rows).toEqual(ALL_UP);
  expect(status.servers.map(({ isGuess }) => isGuess)).toEqual([undefined, true, true]);
  delete routes['zk2:2181'];
  expect((await world.poll()).rows).toEqual(ALL_UP.with(1, '2 zk2:2181 down'));
  expect(world.sessions).toBe(2);
});

test('the member list outlasts a lost session, but not a change to another ensemble', async () => {
  const world = createWorld('zk1:2181', DIRECT);
  await world.poll();
  Object.assign(world.queries, { config: async () => '' });
  expect((await world.poll()).rows).toEqual(ALL_UP);
  Object.assign(world.queries, { model: new EnsembleModel() });
  expect((await world.poll()).status.members).toBeNull();
});

test.each([
  ['nothing listens', []],
  ['another member replies', [3]],
])('a member is not reachable from here if %s at its guessed address', async (_title, ids) => {
  const { rows, health } = await createWorld('zk1:2181', { ...DIRECT, 'zk2:2181': ids }).poll();
  expect(rows).toEqual(ALL_UP.with(1, '2 server.2 unreached'));
  expect(health).toMatchObject({ verdict: 'atLeast', up: 2, notes: [] });
});

test.each([
  ['a follower, while the guess works for the leader', { 'zk2:2181': [] }, ['zk2:2181']],
  ['the only member that can be the leader', { 'zk3:2181': [] }, []],
  ['every guessed address', { 'zk2:2181': [], 'zk3:2181': [] }, []],
  ['no member, although another one replies in its place', { 'zk2:2181': [3] }, []],
])('a refusal by %s decides whether that member is probably down', async (_title, routes, suspects) => {
  const { status } = await createWorld('zk1:2181', { ...DIRECT, ...routes }).poll();
  expect(listRefusingMembers(status).map(({ address }) => address)).toEqual(suspects);
});

test('a server of another ensemble is not taken for the member with the same myid', async () => {
  const world = createWorld('zk1:2181', DIRECT, (id) => listMembers('', 0, id === 2 ? 'other' : 'zk'));
  expect((await world.poll()).rows).toEqual(ALL_UP.with(1, '2 server.2 unreached'));
});

test('a leader that still lists the former hosts is recognised by its transactions, once', async () => {
  const world = createWorld('zk1:2181', DIRECT, (id) => listMembers('', 0, id === 3 ? 'old' : 'zk'));
  world.logsSessions = true;
  expect((await world.poll()).rows).toEqual(ALL_UP);
  const { sessions } = world;
  expect((await world.poll()).rows).toEqual(ALL_UP);
  expect(world.sessions).toBe(sessions);
});

test.each([[[1, 2, 3]], [[2]]])('a balancer that picks the servers %j is not a member', async (ids) => {
  expect((await createWorld('lb:2181', { ...DIRECT, 'lb:2181': ids }).poll()).rows).toEqual(ALL_UP);
});

test('behind a balancer that hides the members, each one has a row and none is called offline', async () => {
  const { rows, health, status } = await createWorld('lb:2181', { 'lb:2181': [1, 2, 3] }).poll();
  expect(rows).toEqual([1, 2, 3].map((id) => `${id} server.${id} unreached`));
  expect([status.balancers, health.verdict, health.up]).toEqual([['lb:2181'], 'atLeast', 2]);
});

test.each([
  ['leaderless', 'outside', listMembers()],
  ['leaderless', 'outside', ''],
  ['frozen', 'hangs', listMembers()],
] as const)('a %s server behind a balancer is reported as "%s", but as no member (%#)', async (fault, kind, config) => {
  const world = createWorld('lb:2181', { 'lb:2181': [1, 2, 3] }, () => config);
  world[fault].add(1);
  const notes = [{ kind, servers: ['lb:2181'], via: 'balancer' }];
  expect(await world.poll()).toMatchObject({ status: { servers: [] }, health: { severity: 'warning', notes } });
  world[fault].clear();
  // One round can miss a server.
  expect((await world.poll()).health.notes).toEqual(notes);
  expect((await world.poll()).health.notes).toEqual([]);
});

test('a read-only server behind a balancer is the member that granted the session, and not a fourth server', async () => {
  const world = Object.assign(createWorld('lb:2181', { 'lb:2181': [2] }), { isReadOnly: true });
  const session = { state: 'connectedReadOnly', server: world.queries.servers[0], sessionId: (2n << 56n) + 1n };
  Object.assign(world.client, session);
  expect((await world.poll()).rows).toEqual(['1 server.1 unreached', '2 lb:2181 readOnly', '3 server.3 unreached']);
});

test('a session that has moved to a read-only server does not identify it', async () => {
  const world = Object.assign(createWorld('lb:2181', { 'lb:2181': [2] }), { grantsSessions: false });
  Object.assign(world.client, { server: world.queries.servers[0], sessionId: (1n << 56n) + 1n });
  await world.poll();
  world.isReadOnly = true;
  Object.assign(world.client, { state: 'connectedReadOnly' });
  expect((await world.poll()).rows).toContain('null lb:2181 readOnly');
});

test('a balancer whose first reply is healthy is recognised although no myid is known', async () => {
  const world = createWorld('lb:2181', { 'lb:2181': [1, 2, 3] });
  world.grantsSessions = false;
  world.leaderless.add(2);
  expect((await world.poll()).health.notes).toEqual([{ kind: 'outside', servers: ['lb:2181'], via: 'balancer' }]);
});

test('a healthy balancer is sampled every 20 seconds, and immediately after a faulty reply', async () => {
  const ids = [1, 2, 3];
  const world = createWorld('lb:2181', { 'lb:2181': ids });
  const countQueries = async (afterMs: number): Promise<number> => {
    await world.clock.advance(afterMs);
    world.srvrQueries = 0;
    expect((await world.poll()).health.verdict).not.toBe('unknown');
    return world.srvrQueries;
  };
  await world.poll();
  expect([await countQueries(2_000), await countQueries(17_000), await countQueries(1_000)]).toEqual([1, 1, 7]);
  world.leaderless = new Set(ids);
  expect(await countQueries(2_000)).toBe(7);
});

test('an old reply through a balancer is no evidence of a fault', async () => {
  const world = createWorld('lb:2181', { 'lb:2181': [1, 2, 3] });
  world.leaderless.add(1);
  await world.poll();
  world.leaderless.clear();
  await world.clock.advance(60_000);
  expect((await world.poll()).health.notes).toEqual([]);
});

test('a forwarded server that leaves and rejoins the quorum is not taken for a balancer', async () => {
  const world = createWorld('tunnel:1', { 'tunnel:1': [1] });
  await world.poll();
  world.leaderless.add(1);
  expect((await world.poll()).rows[0]).toBe('1 tunnel:1 noQuorum');
  world.leaderless.clear();
  expect((await world.poll()).rows[0]).toBe('1 tunnel:1 up');
});

test.each(['zk1:2181', 'lb:2181'])(
  'from %s, a leaderless server at a guessed address is reported once',
  async (entry) => {
    const world = createWorld(entry, { ...DIRECT, 'lb:2181': [1, 2, 3] });
    world.leaderless.add(2);
    expect((await world.poll()).health.notes).toEqual([{ kind: 'outside', servers: ['zk2:2181'], via: 'guess' }]);
  },
);

test('a faulty server at a guessed address is ignored if no guess has worked, or if all voters are up', async () => {
  const unproven = createWorld('zk1:2181', DIRECT);
  unproven.leaderless = new Set([2, 3]);
  expect((await unproven.poll()).health.notes).toEqual([]);
  const counted = createWorld('zk1:2181', DIRECT);
  counted.leaderless.add(2);
  counted.admin.set('zk3', { synced_followers: 2 });
  expect((await counted.poll()).health).toMatchObject({ up: 3, notes: [] });
});

test('a forwarded server that changes its role between simultaneous replies is not taken for a balancer', async () => {
  const world = createWorld('tunnel:1', { 'tunnel:1': [1] });
  const { ask } = world.queries;
  let replies = 0;
  const askAndFlap: typeof ask = (address, command, options) => {
    if (command === 'srvr' && address.host === 'tunnel') world.leaderless = new Set(++replies === 3 ? [1] : []);
    return ask(address, command, options);
  };
  Object.assign(world.queries, { ask: askAndFlap });
  expect((await world.poll()).status.balancers).toBeUndefined();
  expect(replies).toBeGreaterThan(3);
});

test('a session that is lost during a poll is no proof of a quorum', async () => {
  const world = createWorld('zk1:2181,zk2:2181,zk3:2181', DIRECT);
  world.leaderless = new Set([1, 2, 3]);
  const polled = world.poll();
  Object.assign(world.client, { state: 'connecting' });
  expect((await polled).health.verdict).toBe('electing');
});

test('an outage keeps the times of the last reply with a quorum and of the next poll, until a quorum is seen', async () => {
  const world = createWorld('zk1:2181', DIRECT);
  const { status } = await world.poll();
  const serving = { ...status, atMs: 1.9, servers: status.servers.map((server) => ({ ...server, atMs: 1 })) };
  world.leaderless = new Set([1, 2, 3]);
  const lost = { ...(await world.poll()).status, takesWrites: false, atMs: 2 };
  const dated = { ...lost, ...dateOutage(lost, serving) };
  expect(dateOutage({ ...lost, atMs: 3 }, dated)).toEqual({ outage: { sinceMs: 2, lastServingAtMs: 1 } });
  expect(dateOutage(lost, null).outage?.lastServingAtMs).toBeNull();
  expect(dateOutage(serving, dated)).toEqual({});
});

test("Strimzi's shared client address identifies no member, and a server's own 0.0.0.0 is resolved by the others", async () => {
  const getConfig = (id: number): string => listMembers(';127.0.0.1:12181', id);
  expect((await createWorld('lb:2181', { ...DIRECT, 'lb:2181': [1, 2, 3] }, getConfig).poll()).rows).toEqual(ALL_UP);
  const forwarded = await createWorld('127.0.0.1:12181', { '127.0.0.1:12181': [2] }, getConfig).poll();
  expect(forwarded.rows).toEqual(['1 server.1 unreached', '2 127.0.0.1:12181 up', '3 server.3 unreached']);
});

test('published Docker ports are matched to the members by their sessions', async () => {
  const routes = { 'host:1': [3], 'host:2': [1], 'host:3': [2] };
  const { rows } = await createWorld('host:1,host:2,host:3', routes, (id) => listMembers(';2181', id)).poll();
  expect(rows).toEqual(['1 host:2 up', '2 host:3 up', '3 host:1 up']);
});

test('a session that has not yet noticed the outage does not make frozen servers count as serving', async () => {
  const world = createWorld('zk1:2181,zk2:2181,zk3:2181', DIRECT);
  world.frozen = new Set([1, 2, 3]);
  expect((await world.poll()).health).toMatchObject({ verdict: 'none', severity: 'error' });
});

test("the AdminServer supplies the metrics if mntr is refused, unless it is another server's", async () => {
  const world = createWorld('zk1:2181', DIRECT);
  world.admin.set('zk2', { client_port: 2999, watch_count: 9 }).set('zk3', { watch_count: 7, synced_followers: 2 });
  expect((await world.poll()).status.servers.slice(1)).toMatchObject([
    { watchCount: null },
    { watchCount: 7, syncedFollowers: 2, usesAdminServer: true },
  ]);
});

test('an AdminServer that has supplied metrics is still in use while it times out', async () => {
  const world = createWorld('zk1:2181', DIRECT);
  await world.poll();
  world.isAdminFirewalled = true;
  world.frozen.add(3);
  const polled = world.poll();
  await world.clock.advance(1_000);
  expect((await polled).status.servers.map(({ usesAdminServer }) => usesAdminServer)).toEqual([true, true, true]);
});

test.each(['frozen', 'leaderless'] as const)(
  'a %s server at a guessed address is not taken for the member until it has confirmed its myid',
  async (state) => {
    const world = createWorld('zk1:2181', DIRECT);
    world[state].add(2);
    expect((await world.poll()).rows).toEqual(ALL_UP.with(1, '2 server.2 unreached'));
    world[state].clear();
    if (state === 'frozen') await world.clock.advance(30_000);
    expect((await world.poll()).rows).toEqual(ALL_UP);
  },
);

const listLoopbackMembers = (): string =>
  [1, 2, 3].map((id) => `server.${id}=127.0.0.1:288${id}:388${id}:participant;0.0.0.0:218${id}`).join('\n');

test("behind a forwarded port, a member's loopback address that is refused here does not make it offline", async () => {
  const { rows } = await createWorld('127.0.0.1:9000', { '127.0.0.1:9000': [1] }, listLoopbackMembers).poll();
  expect(rows).toEqual(['1 127.0.0.1:9000 up', '2 server.2 unreached', '3 server.3 unreached']);
});

test("a remote ensemble's loopback addresses are not tried on this machine while the remote server is down", async () => {
  const { status } = await createWorld('remote:2181', { '127.0.0.1:2182': [2] }, listLoopbackMembers).poll();
  expect(status.servers.map(({ server }) => server)).toEqual(['remote:2181']);
});

test.each([
  ['lb:2181', DIRECT, () => listMembers(';2181')],
  ['127.0.0.1:2181', { '127.0.0.1:2182': [2], '127.0.0.1:2183': [3] }, listLoopbackMembers],
])('from %s, another ensemble with the same member list supplies no member', async (entry, twins, getConfig) => {
  const world = createWorld(entry, { ...twins, [entry]: [1] }, getConfig);
  world.twins = new Set(Object.keys(twins));
  expect((await world.poll()).rows).toEqual([`1 ${entry} up`, '2 server.2 unreached', '3 server.3 unreached']);
});

test('a guessed address that later leads to another ensemble is dropped, even if it first grants no session', async () => {
  let prefix = 'zk';
  const world = createWorld('zk1:2181', DIRECT, (id) => listMembers('', 0, id === 2 ? prefix : 'zk'));
  await world.poll();
  world.frozen.add(2);
  await world.poll();
  world.frozen.clear();
  prefix = 'other';
  world.grantsSessions = false;
  await world.poll();
  world.grantsSessions = true;
  await world.clock.advance(30_000);
  expect((await world.poll()).rows).toEqual(ALL_UP.with(1, '2 server.2 unreached'));
});

test.each([
  ['new2:2181', [2], (config: string) => config.replace('zk2', 'new2')],
  ['zk2:2191', [], (config: string) => config.replace(/(zk2.*);2181/, '$1;2191')],
])('a member that moves to %s is found there, while its old address leads to %j', async (address, oldRoute, move) => {
  let config = listMembers(';2181');
  const routes: Record<string, number[]> = { ...DIRECT };
  const world = createWorld('zk1:2181', routes, () => config);
  await world.poll();
  config = move(config);
  routes['zk2:2181'] = oldRoute;
  routes[address] = [2];
  expect((await world.poll()).rows).toEqual(ALL_UP.with(1, `2 ${address} up`));
});

test("a second name of a member is not counted, and the member's own address is preferred", async () => {
  const world = createWorld('lb:2181,zk1:2181,zk2:2181,zk3:2181', { ...DIRECT, 'lb:2181': [1] });
  expect((await world.poll()).rows).toEqual(ALL_UP);
  expect(withLocatedServers(world.queries).servers.map(formatServer)).toEqual(Object.keys(DIRECT));
});

test('a balancer that hangs does not stand in for the only member that was not found', async () => {
  const world = createWorld('lb:2181', { ...DIRECT, 'lb:2181': [2] }, () => listMembers('', 2));
  world.frozen.add(2);
  expect((await world.poll()).rows).toEqual(ALL_UP.with(1, '2 server.2 unreached'));
});

test('a firewalled AdminServer delays one poll by less than a second, and is queried once', async () => {
  const world = createWorld('zk1:2181', DIRECT);
  world.isAdminFirewalled = true;
  const startedMs = world.clock.wallMs();
  const first = world.poll();
  await world.clock.advance(900);
  expect((await first).status.atMs - startedMs).toBeLessThan(900);
  await world.poll();
  await world.clock.advance(3_000);
  await world.poll();
  expect(world.adminQueries).toBe(3);
});

test('Traffic samples every member instead of the balancer', async () => {
  const { queries } = createWorld('lb:2181', { ...DIRECT, 'lb:2181': [1, 2, 3] });
  const ask = vi.fn(queries.ask);
  const source = new CounterSource({ queries: () => ({ ...queries, ask }) });
  await source.sample();
  ask.mockClear();
  await source.sample();
  expect(new Set(ask.mock.calls.map(([address]) => formatServer(address)))).toEqual(new Set(Object.keys(DIRECT)));
});
