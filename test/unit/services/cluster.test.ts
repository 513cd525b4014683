import { describe, expect, test } from 'vitest';
import type { ServerStatus } from '../../../src/app/contract/cluster.ts';
import { parseConfig } from '../../../src/app/service/cluster/parse-config.ts';
import { parseMntr, parseSrvr } from '../../../src/app/service/cluster/parse-srvr.ts';
import { ConnectionLostError } from '../../../src/core/model/errors.ts';
import { settle } from './fake-clock.ts';
import { createHarness, type Harness } from './harness.ts';

const report = (
  mode: string,
  zxid: string,
  latency = '0/1.5/12',
): string => `Zookeeper version: 3.8.0-${'ab'.repeat(20)}, built on 2022-02-25 08:49 UTC
Latency min/avg/max: ${latency}
Received: 120
Sent: 119
Connections: 3
Outstanding: 0
Zxid: ${zxid}
Mode: ${mode}
Node count: 42
`;
const refusal = 'mntr is not executed because it is not in the whitelist.\n';

describe('parseSrvr', () => {
  test('a server of today', () => {
    expect(parseSrvr(report('leader', '0x500000abc'))).toEqual({
      product: 'zookeeper',
      version: '3.8.0',
      role: 'leader',
      zxid: 0x5_0000_0abcn,
      latencyMs: { min: 0, avg: 1.5, max: 12 },
      received: 120,
      sent: 119,
      connections: 3,
      outstanding: 0,
      nodeCount: 42,
    });
  });

  test.each([
    ['0/2/31', { min: 0, avg: 2, max: 31 }],
    ['0/0.3333/9', { min: 0, avg: 0.3333, max: 9 }],
    ['0/0,25/9', { min: 0, avg: 0.25, max: 9 }],
    ['-/-/-', null],
  ])('latency %s', (latency, expected) => {
    expect(parseSrvr(report('follower', '0x1', latency))?.latencyMs).toEqual(expected);
  });

  test('3.4 with a dash, a read-only server, a role that is not known', () => {
    const old =
      'Zookeeper version: 3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on 03/06/2019 16:18 GMT\nMode: follower\n';
    expect(parseSrvr(old)).toMatchObject({
      version: '3.4.14',
      role: 'follower',
      zxid: null,
      latencyMs: null,
      nodeCount: null,
    });
    const alone = `Zookeeper version: 3.9.2-x, built on now\nREAD-ONLY mode; serving only read-only clients\nMode: read-only\n`;
    expect(parseSrvr(alone)?.role).toBe('read-only');
    expect(parseSrvr(report('dictator', '0x1'))?.role).toBeNull();
  });

  test.each([
    ['v21.11.1.1-prestable-7a4a0b0e', 'Sent : 2\nZxid: 34', 'v21.11.1.1'],
    ['v25.12.1.649-stable-bc902a93', 'Sent: 2\nZxid: 0x22', 'v25.12.1.649'],
  ])('ClickHouse Keeper %s', (build, lines, version) => {
    expect(parseSrvr(`ClickHouse Keeper version: ${build}\n${lines}\nMode: leader\n`)).toMatchObject({
      product: 'keeper',
      version,
      role: 'leader',
      sent: 2,
      zxid: 34n,
    });
  });

  test('what is no report is none', () => {
    expect(parseSrvr('This ZooKeeper instance is not currently serving requests\n')).toBeNull();
    expect(parseSrvr('srvr is not executed because it is not in the whitelist.\n')).toBeNull();
    expect(parseSrvr('')).toBeNull();
  });
});

describe('parseConfig', () => {
  const at = (...names: string[]) =>
    names.map((name) => ({
      host: name.slice(0, name.lastIndexOf(':')),
      port: Number(name.slice(name.lastIndexOf(':') + 1)),
    }));
  const serversOf = (text: string, ...names: string[]) => parseConfig(text, at(...names))?.map(({ server }) => server);

  test('members by their client address, by an alias of it, and by their host where the line has none', () => {
    const lines =
      'server.1=10.0.0.1:2888:3888:participant;0.0.0.0:2181\nserver.2=10.0.0.2:2888:3888:participant;10.0.0.2:2182\nserver.3=10.0.0.3:2888:3888:observer;[::]:2183\nversion=0';
    expect(serversOf(lines, '10.0.0.3:2183', '10.0.0.1:2181')).toEqual(['10.0.0.1:2181', null, '10.0.0.3:2183']);
    expect(serversOf(lines, 'localhost:2181', 'localhost:2182')).toEqual(['localhost:2181', 'localhost:2182', null]);
    expect(parseConfig(lines, [])?.map(({ votes }) => votes)).toEqual([true, true, false]);
    const plain =
      'server.1=zk1:2888:3888:participant\nserver.2=ZK2|zk2b:2888:3888:participant\nserver.3=[fe80::3]:2888:3888:participant';
    expect(serversOf(plain.replace('ZK2|', 'ZK2:2888:3888|'), 'zk1:2181', 'zk2:2181', 'fe80::3:2181')).toEqual([
      'zk1:2181',
      'zk2:2181',
      '[fe80::3]:2181',
    ]);
    // On one machine, a line without a client port could be any of them.
    const local = 'server.1=127.0.0.1:2888:3888:participant\nserver.2=127.0.0.1:2889:3889:participant';
    expect(serversOf(local, '127.0.0.1:2181', '127.0.0.1:2182')).toEqual([null, null]);
  });

  test('groups and weights; a server alone names nobody', () => {
    const secure =
      'server.1=10.0.0.1:2888:3888:participant;10.0.0.1:2181;10.0.0.1:2281\nserver.2=zk2:2888:3888:participant;;0.0.0.0:2282\nversion=0';
    expect(serversOf(secure, '10.0.0.1:2181', 'zk2:2282')).toEqual(['10.0.0.1:2181', 'zk2:2282']);
    expect(serversOf(secure, '10.0.0.1:2281')).toEqual(['10.0.0.1:2281', null]);
    const grouped = parseConfig(
      'server.1=a:1:2:participant\nserver.2=b:1:2:participant\ngroup.7=1:2\nweight.1=3\nweight.2=0\nversion=0',
      [],
    );
    expect(grouped?.map(({ group, weight }) => [group, weight])).toEqual([
      [7n, 3n],
      [7n, 0n],
    ]);
    expect(parseConfig('', [])).toBeNull();
    expect(parseConfig('version=0', [])).toBeNull();
  });
});

test('parseMntr', () => {
  const values = parseMntr('zk_version\t3.8.0-x\nzk_watch_count\t7\nzk_avg_latency\t0.5\nnonsense\n');
  expect([...values]).toEqual([
    ['version', '3.8.0-x'],
    ['watch_count', '7'],
    ['avg_latency', '0.5'],
  ]);
});

function answering(h: Harness, roles: readonly (readonly [string, string, string])[]): void {
  for (const [server, role, zxid] of roles) {
    h.words.set(`${server} srvr`, report(role, zxid));
    h.words.set(
      `${server} mntr`,
      `zk_watch_count\t7\nzk_ephemerals_count\t2\nzk_approximate_data_size\t1000\n${role === 'leader' ? 'zk_synced_followers\t2\n' : ''}`,
    );
  }
}

const three = 'zk1:2181,zk2:2181,zk3:2181';
const column = <K extends keyof ServerStatus>(servers: readonly ServerStatus[], key: K) =>
  servers.map((server) => server[key]);

describe('cluster.status', () => {
  test('role, zxid, lag and figures of each server', async () => {
    const h = createHarness();
    answering(h, [
      ['zk1:2181', 'follower', '0x30000000a'],
      ['zk2:2181', 'leader', '0x30000000f'],
      ['zk3:2181', 'follower', '0x2000000ff'],
    ]);
    const connectionId = await h.open({ connectString: three });
    const { servers } = await h.call('cluster.status', { connectionId });
    expect(column(servers, 'server')).toEqual(['zk1:2181', 'zk2:2181', 'zk3:2181']);
    expect(column(servers, 'role')).toEqual(['follower', 'leader', 'follower']);
    expect(column(servers, 'lag')).toEqual([5, 0, null]);
    expect(column(servers, 'epoch')).toEqual([3, 3, 2]);
    expect(column(servers, 'counter')).toEqual([10, 15, 255]);
    expect(column(servers, 'current')).toEqual([true, false, false]);
    expect(column(servers, 'syncedFollowers')).toEqual([null, 2, null]);
    expect(servers[0]).toMatchObject({
      reach: 'up',
      version: '3.8.0',
      watchCount: 7,
      ephemerals: 2,
      dataBytes: 1_000,
      nodeCount: 42,
      failure: null,
    });
    expect(h.told('cluster.changed').length).toBe(1);
  });

  test('two rounds tell who is behind and who is slow: no leader lags, and an idle server is as quick as it was', async () => {
    const h = createHarness();
    const tell = (server: string, role: string, zxid: string, avg: string, sent: number) =>
      h.words.set(`${server} srvr`, report(role, zxid, `0/${avg}/900`).replace('Sent: 119', `Sent: ${sent}`));
    const connectionId = await h.open({ connectString: three });
    const round = async () => (await h.call('cluster.status', { connectionId })).servers;
    tell('zk1:2181', 'leader', '0x100000100', '1.5', 1_000);
    tell('zk2:2181', 'follower', '0x100000400', '80.25', 1_000);
    tell('zk3:2181', 'follower', '0x100000100', '2.5', 1_000);
    expect(column(await round(), 'lag')).toEqual([0, 0, 0x300]);
    tell('zk1:2181', 'leader', '0x100000900', '1.5', 1_002);
    tell('zk2:2181', 'follower', '0x100000500', '80.25', 1_002);
    tell('zk3:2181', 'follower', '0x100000200', '12.0833', 1_200);
    const servers = await round();
    expect(column(servers, 'lag')).toEqual([0, 0, 0x200]);
    expect(column(servers, 'recentLatencyMs').map((ms) => ms && Math.round(ms))).toEqual([null, null, 60]);
  });

  test('down, silent and not serving are told apart, and spoil nothing', async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'follower', '0x1']]);
    h.words.set('zk2:2181 srvr', 'This ZooKeeper instance is not currently serving requests\n');
    h.words.set('zk4:2181 srvr', async () => {
      throw new ConnectionLostError('zk4:2181: no answer within 3000 ms', true);
    });
    const connectionId = await h.open({ connectString: `${three},zk4:2181` });
    const { servers } = await h.call('cluster.status', { connectionId });
    expect(column(servers, 'reach')).toEqual(['up', 'silent', 'down', 'silent']);
    expect(servers[1]?.failure).toMatchObject({ code: 'NotServing', hint: 'hint.notServing' });
    expect(servers[3]?.failure?.code).not.toBe('NotServing');
    expect(servers[2]?.failure).toMatchObject({ code: 'ConnectionLoss', layer: 'socket' });
  });

  test('every word that is sent stands in the command log, answered or not', async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'leader', '0x1']]);
    h.words.set('zk2:2181 srvr', async () => {
      throw new ConnectionLostError('zk2:2181: no answer within 3000 ms', true);
    });
    const connectionId = await h.open({ connectString: 'zk1:2181,zk2:2181' });
    const before = (await h.call('requests.history', { connectionId, afterSeq: 0 })).at(-1)?.seq ?? 0;
    await h.call('cluster.status', { connectionId });
    const log = await h.call('requests.history', { connectionId, afterSeq: before });
    expect(log.map(({ operation, server, result }) => [operation, server, result]).sort()).toEqual([
      ['mntr', 'zk1:2181', 'Ok'],
      ['srvr', 'zk1:2181', 'Ok'],
      ['srvr', 'zk2:2181', 'ConnectionLoss'],
    ]);
    expect(log.find(({ operation }) => operation === 'srvr')).toMatchObject({ path: null, bytesOut: 4, zxid: null });
  });

  test('a server whose election cuts off the answer is asked once more in the same round; one that stays mute is not', async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'leader', '0x1']]);
    const said = ['', 'This ZooKeeper instance is not currently serving requests\n'];
    h.words.set('zk2:2181 srvr', async () => said.shift() ?? '');
    h.words.set('zk3:2181 srvr', '');
    const connectionId = await h.open({ connectString: three });
    const asked = h.call('cluster.status', { connectionId });
    await h.clock.advance(1_000);
    const { servers } = await asked;
    expect(servers.map(({ failure }) => failure?.code)).toEqual([undefined, 'NotServing', 'ServerSilent']);
    expect(column(servers, 'reach')).toEqual(['up', 'silent', 'silent']);
    expect(h.asked.filter((word) => word.endsWith('srvr')).sort()).toEqual([
      'zk1:2181 srvr',
      'zk2:2181 srvr',
      'zk2:2181 srvr',
      'zk3:2181 srvr',
      'zk3:2181 srvr',
    ]);
  });

  test('a refused mntr is remembered, until somebody asks by hand', async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'standalone', '0x1']]);
    h.words.set('zk1:2181 mntr', refusal);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await h.clock.advance(10_000);
    const rounds = h.told('cluster.changed');
    expect(rounds.length).toBe(6);
    expect(rounds.at(-1)?.servers[0]).toMatchObject({
      reach: 'up',
      role: 'standalone',
      refused: ['mntr'],
      watchCount: null,
      nodeCount: 42,
    });
    const mntrs = (): number => h.asked.filter((word) => word.endsWith('mntr')).length;
    expect(mntrs()).toBe(1);
    answering(h, [['zk1:2181', 'standalone', '0x1']]);
    expect((await h.call('cluster.status', { connectionId })).servers[0]).toMatchObject({ refused: [], watchCount: 7 });
    expect(mntrs()).toBe(2);
  });
});

describe('cluster.watch', () => {
  test('one round at a time, the next after a pause, none when nobody watches', async () => {
    const h = createHarness();
    const waiting: (() => void)[] = [];
    h.words.set(
      'zk1:2181 srvr',
      () => new Promise((resolve) => waiting.push(() => resolve(report('standalone', '0x1')))),
    );
    h.words.set('zk1:2181 mntr', refusal);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    const byHand = h.call('cluster.status', { connectionId });
    await h.clock.advance(60_000);
    expect(waiting.length).toBe(1);
    waiting.pop()?.();
    expect((await byHand).servers[0]?.role).toBe('standalone');
    await h.clock.advance(1_990);
    expect(waiting.length).toBe(0);
    await h.clock.advance(10);
    expect(waiting.length).toBe(1);
    await h.call('cluster.watch', { connectionId, on: false });
    waiting.pop()?.();
    await h.clock.advance(60_000);
    expect(waiting.length).toBe(0);
  });

  test("ends with its view, not with another's", async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'standalone', '0x1']]);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    const { createDispatcher } = await import('../../../src/app/node/dispatcher.ts');
    const other = createDispatcher(h.services);
    await h.call('cluster.watch', { connectionId, on: true });
    await other.call('1', 'cluster.watch', { connectionId, on: true });
    const rounds = async (): Promise<number> => {
      const before = h.told('cluster.changed').length;
      await h.clock.advance(4_000);
      return h.told('cluster.changed').length - before;
    };
    await settle();
    expect(await rounds()).toBe(2);
    other.close();
    expect(await rounds()).toBe(2);
    await h.call('cluster.watch', { connectionId, on: false });
    expect(await rounds()).toBe(0);
  });

  test('follows the interval of the settings; 0 is by hand only; the end of the connection ends it', async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'standalone', '0x1']]);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await settle();
    await h.call('settings.set', { clusterPollMs: 0 });
    await settle();
    const before = h.told('cluster.changed').length;
    await h.clock.advance(60_000);
    expect(h.told('cluster.changed').length).toBe(before);
    await h.call('settings.set', { clusterPollMs: 500 });
    await h.clock.advance(1_000);
    expect(h.told('cluster.changed').length).toBe(before + 2);
    await h.call('connections.close', { connectionId });
    await h.clock.advance(60_000);
    expect(h.told('cluster.changed').length).toBe(before + 2);
    expect(h.clock.timers).toBe(0);
  });

  test('seldom, for who is up: no figures, and one question more to the leader when somebody is missing', async () => {
    const h = createHarness();
    answering(h, [
      ['zk1:2181', 'follower', '0x1'],
      ['zk2:2181', 'leader', '0x1'],
      ['zk3:2181', 'follower', '0x1'],
    ]);
    const connectionId = await h.open({ connectString: three });
    await h.call('cluster.watch', { connectionId, on: true, seldom: true });
    await h.clock.advance(24_000);
    expect(h.told('cluster.changed').length).toBe(3);
    expect(h.asked).toHaveLength(9);
    expect(h.asked.every((word) => word.endsWith('srvr'))).toBe(true);
    h.words.delete('zk3:2181 srvr');
    h.words.set('zk2:2181 mntr', 'zk_synced_followers\t2\nzk_synced_non_voting_followers\t1\n');
    await h.clock.advance(12_000);
    expect(h.asked.slice(9).sort()).toEqual(['zk1:2181 srvr', 'zk2:2181 mntr', 'zk2:2181 srvr', 'zk3:2181 srvr']);
    expect(column(h.told('cluster.changed').at(-1)?.servers ?? [], 'syncedFollowers')).toEqual([null, 1, null]);
    // What changed may go on changing: the next round comes soon, and the one after it does not.
    await h.clock.advance(2_000);
    expect(h.told('cluster.changed').length).toBe(5);
    await h.clock.advance(11_000);
    expect(h.told('cluster.changed').length).toBe(5);
  });

  test('a view that wants every figure has them at once, from a round of their own after the one that runs', async () => {
    const h = createHarness();
    answering(h, [['zk1:2181', 'standalone', '0x1']]);
    const waiting: (() => void)[] = [];
    h.words.set(
      'zk1:2181 srvr',
      () => new Promise((resolve) => waiting.push(() => resolve(report('standalone', '0x1')))),
    );
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true, seldom: true });
    await settle();
    await h.call('cluster.watch', { connectionId, on: true, seldom: false });
    const byHand = h.call('cluster.status', { connectionId });
    await settle();
    expect(waiting.length).toBe(1);
    waiting.pop()?.();
    await settle();
    expect(waiting.length).toBe(1);
    waiting.pop()?.();
    expect((await byHand).servers[0]?.watchCount).toBe(7);
    await h.call('cluster.watch', { connectionId, on: true, seldom: true });
    await settle();
    await h.clock.advance(11_000);
    expect(waiting.length).toBe(0);
  });

  test('a session that is lost or goes to another server has the servers asked at once, unless that is by hand only', async () => {
    const h = createHarness();
    answering(h, [
      ['zk1:2181', 'follower', '0x1'],
      ['zk2:2181', 'leader', '0x1'],
    ]);
    const connectionId = await h.open({ connectString: 'zk1:2181,zk2:2181' });
    await h.call('cluster.watch', { connectionId, on: true, seldom: true });
    await h.clock.advance(1_000);
    const rounds = async (happens: () => void): Promise<number> => {
      const before = h.told('cluster.changed').length;
      happens();
      await h.clock.advance(1_000);
      return h.told('cluster.changed').length - before;
    };
    expect(await rounds(() => undefined)).toBe(0);
    expect(await rounds(() => h.client.change('connecting', 'the server closed the connection'))).toBe(1);
    expect(h.told('cluster.changed').at(-1)?.takesWrites).toBe(false);
    expect(await rounds(() => h.client.connect())).toBe(1);
    await h.call('settings.set', { clusterPollMs: 0 });
    expect(await rounds(() => h.client.change('connecting', 'the server closed the connection'))).toBe(0);
  });

  test('a server that allows no word is asked again: it may have ended since', async () => {
    const h = createHarness();
    h.words.set('zk1:2181 srvr', refusal.replace('mntr', 'srvr'));
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await settle();
    expect(h.told('cluster.changed').at(-1)?.servers[0]).toMatchObject({ reach: 'silent', refused: ['srvr'] });
    h.words.delete('zk1:2181 srvr');
    await h.clock.advance(2_000);
    expect(h.told('cluster.changed').at(-1)?.servers[0]?.reach).toBe('down');
  });

  test('the members are those of the configuration as it is now, which nobody is asked for again', async () => {
    const h = createHarness();
    answering(h, [
      ['zk1:2181', 'follower', '0x1'],
      ['zk2:2181', 'leader', '0x1'],
    ]);
    h.ensemble.put(
      '/zookeeper/config',
      'server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;0.0.0.0:2181\nversion=0',
    );
    const connectionId = await h.open({ connectString: 'zk1:2181,zk2:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await settle();
    expect(h.told('cluster.changed').at(-1)?.members).toEqual(
      [1n, 2n].map((id) => ({ id, votes: true, server: `zk${id}:2181`, group: null, weight: 1n })),
    );
    h.ensemble.put('/zookeeper/config', 'server.1=zk1:2888:3888:participant;2181\nversion=100000001');
    const votersSeen = (): number | undefined => h.told('cluster.changed').at(-1)?.members?.length;
    await h.clock.advance(4_000);
    expect(votersSeen()).toBe(1);
    const reads = h.client.count('getData');
    await h.clock.advance(120_000);
    expect(h.client.count('getData')).toBe(reads);
  });

  test('other servers in the settings are another ensemble: nothing of the former one is kept', async () => {
    const h = createHarness();
    answering(h, [
      ['zk1:2181', 'leader', '0x1'],
      ['zk9:2181', 'standalone', '0x1'],
    ]);
    h.ensemble.put(
      '/zookeeper/config',
      'server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;2181\nversion=0',
    );
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await settle();
    expect(h.told('cluster.changed').at(-1)?.members).toHaveLength(2);
    h.ensemble.put('/zookeeper/config', '');
    const {
      auth: _auth,
      labId: _labId,
      lastOpenedMs: _opened,
      keptSecrets: _kept,
      ...draft
    } = (await h.call('profiles.list', {}))[0]!;
    await h.call('profiles.save', { ...draft, auth: [], connectString: 'zk9:2181' });
    await h.call('connections.reopen', { connectionId });
    await h.clock.advance(4_000);
    expect(h.told('cluster.changed').at(-1)).toMatchObject({
      members: null,
      servers: [{ server: 'zk9:2181', role: 'standalone' }],
    });
  });

  test('an unknown connection is a failure', async () => {
    const h = createHarness();
    expect((await h.fail('cluster.watch', { connectionId: 'x', on: true })).code).toBe('UnknownConnection');
  });
});
