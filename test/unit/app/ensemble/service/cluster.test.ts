import { describe, expect, test } from 'vitest';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { parseEnsembleConfig } from '#app/ensemble/core/parse-config.ts';
import { parseMntr, parseSrvr } from '#app/ensemble/service/parse-srvr.ts';
import { ResponseTimeoutError } from '#core/model/errors.ts';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createProfileDraft, createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';

const srvrOutput = (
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
const NOT_WHITELISTED = 'mntr is not executed because it is not in the whitelist.\n';

describe('parseSrvr', () => {
  test('parses the output of a current server', () => {
    expect(parseSrvr(srvrOutput('leader', '0x500000abc'))).toEqual({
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
  ])('parses the latency %s', (latency, expected) => {
    expect(parseSrvr(srvrOutput('follower', '0x1', latency))?.latencyMs).toEqual(expected);
  });

  test('parses the output of a 3.4 server, a read-only server and an unknown role', () => {
    const old =
      'Zookeeper version: 3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on 03/06/2019 16:18 GMT\nMode: follower\n';
    expect(parseSrvr(old)).toMatchObject({
      version: '3.4.14',
      role: 'follower',
      zxid: null,
      latencyMs: null,
      nodeCount: null,
    });
    const readOnly = `Zookeeper version: 3.9.2-x, built on now\nREAD-ONLY mode; serving only read-only clients\nMode: read-only\n`;
    expect(parseSrvr(readOnly)?.role).toBe('read-only');
    expect(parseSrvr(srvrOutput('dictator', '0x1'))?.role).toBeNull();
  });

  test.each([
    ['v21.11.1.1-prestable-7a4a0b0e', 'Sent : 2\nZxid: 34', 'v21.11.1.1'],
    ['v25.12.1.649-stable-bc902a93', 'Sent: 2\nZxid: 0x22', 'v25.12.1.649'],
  ])('parses the output of ClickHouse Keeper %s', (build, lines, version) => {
    expect(parseSrvr(`ClickHouse Keeper version: ${build}\n${lines}\nMode: leader\n`)).toMatchObject({
      product: 'keeper',
      version,
      role: 'leader',
      sent: 2,
      zxid: 34n,
    });
  });

  test('returns null for text that is not a srvr report', () => {
    expect(parseSrvr('This ZooKeeper instance is not currently serving requests\n')).toBeNull();
    expect(parseSrvr('srvr is not executed because it is not in the whitelist.\n')).toBeNull();
    expect(parseSrvr('')).toBeNull();
  });
});

describe('parseEnsembleConfig', () => {
  const toAddresses = (...names: string[]) =>
    names.map((name) => ({
      host: name.slice(0, name.lastIndexOf(':')),
      port: Number(name.slice(name.lastIndexOf(':') + 1)),
    }));
  const serversOf = (text: string, ...names: string[]) =>
    parseEnsembleConfig(text, toAddresses(...names))?.map(({ server }) => server);

  test('matches members by client address, by an alias of it, or by host if the line has no client address', () => {
    const lines =
      'server.1=10.0.0.1:2888:3888:participant;0.0.0.0:2181\nserver.2=10.0.0.2:2888:3888:participant;10.0.0.2:2182\nserver.3=10.0.0.3:2888:3888:observer;[::]:2183\nversion=0';
    expect(serversOf(lines, '10.0.0.3:2183', '10.0.0.1:2181')).toEqual(['10.0.0.1:2181', null, '10.0.0.3:2183']);
    expect(serversOf(lines, 'localhost:2181', 'localhost:2182')).toEqual(['localhost:2181', 'localhost:2182', null]);
    expect(parseEnsembleConfig(lines, [])?.map(({ votes }) => votes)).toEqual([true, true, false]);
    const plain =
      'server.1=zk1:2888:3888:participant\nserver.2=ZK2|zk2b:2888:3888:participant\nserver.3=[fe80::3]:2888:3888:participant';
    expect(serversOf(plain.replace('ZK2|', 'ZK2:2888:3888|'), 'zk1:2181', 'zk2:2181', 'fe80::3:2181')).toEqual([
      'zk1:2181',
      'zk2:2181',
      '[fe80::3]:2181',
    ]);
    // All servers share one host here, so only the client port could identify a server. These `server.N` lines have no
    // client port, so they match no server.
    const local = 'server.1=127.0.0.1:2888:3888:participant\nserver.2=127.0.0.1:2889:3889:participant';
    expect(serversOf(local, '127.0.0.1:2181', '127.0.0.1:2182')).toEqual([null, null]);
  });

  test('parses secure ports, groups and weights, and returns null for a standalone server', () => {
    const secure =
      'server.1=10.0.0.1:2888:3888:participant;10.0.0.1:2181;10.0.0.1:2281\nserver.2=zk2:2888:3888:participant;;0.0.0.0:2282\nversion=0';
    expect(serversOf(secure, '10.0.0.1:2181', 'zk2:2282')).toEqual(['10.0.0.1:2181', 'zk2:2282']);
    expect(serversOf(secure, '10.0.0.1:2281')).toEqual(['10.0.0.1:2281', null]);
    const grouped = parseEnsembleConfig(
      'server.1=a:1:2:participant\nserver.2=b:1:2:participant\ngroup.7=1:2\nweight.1=3\nweight.2=0\nversion=0',
      [],
    );
    expect(grouped?.map(({ group, weight }) => [group, weight])).toEqual([
      [7n, 3n],
      [7n, 0n],
    ]);
    expect(parseEnsembleConfig('', [])).toBeNull();
    expect(parseEnsembleConfig('version=0', [])).toBeNull();
  });
});

test('parseMntr strips the zk_ prefix and skips malformed lines', () => {
  const values = parseMntr('zk_version\t3.8.0-x\nzk_watch_count\t7\nzk_avg_latency\t0.5\nnonsense\n');
  expect([...values]).toEqual([
    ['version', '3.8.0-x'],
    ['watch_count', '7'],
    ['avg_latency', '0.5'],
  ]);
});

function stubServers(h: ServiceHarness, roles: readonly (readonly [string, string, string])[]): void {
  for (const [server, role, zxid] of roles) {
    h.commandReplies.set(`${server} srvr`, srvrOutput(role, zxid));
    h.commandReplies.set(
      `${server} mntr`,
      `zk_watch_count\t7\nzk_ephemerals_count\t2\nzk_approximate_data_size\t1000\n${role === 'leader' ? 'zk_synced_followers\t2\n' : ''}`,
    );
  }
}

const THREE_SERVERS = 'zk1:2181,zk2:2181,zk3:2181';
const column = <K extends keyof ServerStatus>(servers: readonly ServerStatus[], key: K) =>
  servers.map((server) => server[key]);

describe('cluster.status', () => {
  test('returns the role, zxid, lag and metrics of each server', async () => {
    const h = createServiceHarness();
    stubServers(h, [
      ['zk1:2181', 'follower', '0x30000000a'],
      ['zk2:2181', 'leader', '0x30000000f'],
      ['zk3:2181', 'follower', '0x2000000ff'],
    ]);
    const connectionId = await h.open({ connectString: THREE_SERVERS });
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
    expect(h.emitted('cluster.changed').length).toBe(1);
  });

  test('derives lag and recent latency from two polls, with no lag for the leader and no latency for an idle server', async () => {
    const h = createServiceHarness();
    const stubSrvr = (server: string, role: string, zxid: string, avg: string, sent: number) =>
      h.commandReplies.set(
        `${server} srvr`,
        srvrOutput(role, zxid, `0/${avg}/900`).replace('Sent: 119', `Sent: ${sent}`),
      );
    const connectionId = await h.open({ connectString: THREE_SERVERS });
    const poll = async () => (await h.call('cluster.status', { connectionId })).servers;
    stubSrvr('zk1:2181', 'leader', '0x100000100', '1.5', 1_000);
    stubSrvr('zk2:2181', 'follower', '0x100000400', '80.25', 1_000);
    stubSrvr('zk3:2181', 'follower', '0x100000100', '2.5', 1_000);
    expect(column(await poll(), 'lag')).toEqual([0, 0, 0x300]);
    stubSrvr('zk1:2181', 'leader', '0x100000900', '1.5', 1_002);
    stubSrvr('zk2:2181', 'follower', '0x100000500', '80.25', 1_002);
    stubSrvr('zk3:2181', 'follower', '0x100000200', '12.0833', 1_200);
    const servers = await poll();
    expect(column(servers, 'lag')).toEqual([0, 0, 0x200]);
    expect(column(servers, 'recentLatencyMs').map((ms) => ms && Math.round(ms))).toEqual([null, null, 60]);
  });

  test('distinguishes down, silent and non-serving servers without failing the call', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'follower', '0x1']]);
    h.commandReplies.set('zk2:2181 srvr', 'This ZooKeeper instance is not currently serving requests\n');
    h.commandReplies.set('zk4:2181 srvr', async () => {
      throw new ResponseTimeoutError('zk4:2181', 3000);
    });
    const connectionId = await h.open({ connectString: `${THREE_SERVERS},zk4:2181` });
    const { servers } = await h.call('cluster.status', { connectionId });
    expect(column(servers, 'reach')).toEqual(['up', 'silent', 'down', 'silent']);
    expect(servers[1]?.failure).toMatchObject({ code: 'NotServing', hint: 'hint.notServing' });
    expect(servers[3]?.failure?.code).not.toBe('NotServing');
    expect(servers[2]?.failure).toMatchObject({ code: 'ConnectionLoss', layer: 'socket' });
  });

  test('logs every four-letter command in the command log, whether or not it gets a reply', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'leader', '0x1']]);
    h.commandReplies.set('zk2:2181 srvr', async () => {
      throw new ResponseTimeoutError('zk2:2181', 3000);
    });
    const connectionId = await h.open({ connectString: 'zk1:2181,zk2:2181' });
    const before = (await h.call('requests.history', { connectionId, afterSeq: 0 })).at(-1)?.seq ?? 0;
    await h.call('cluster.status', { connectionId });
    const log = await h.call('requests.history', { connectionId, afterSeq: before });
    expect(log.map(({ operation, server, result }) => [operation, server, result]).sort()).toEqual([
      ['mntr', 'zk1:2181', 'Ok'],
      ['mntr', 'zk2:2181', 'ConnectionLoss'],
      ['srvr', 'zk1:2181', 'Ok'],
      ['srvr', 'zk2:2181', 'ConnectionLoss'],
    ]);
    await h.call('cluster.status', { connectionId });
    const later = await h.call('requests.history', { connectionId, afterSeq: log.at(-1)?.seq ?? 0 });
    expect(later.filter(({ server }) => server === 'zk2:2181').map(({ operation }) => operation)).toEqual(['srvr']);
    expect(log.find(({ operation }) => operation === 'srvr')).toMatchObject({ path: null, bytesOut: 4, zxid: null });
  });

  test('retries once in the same poll when a reply is empty, as it is during an election', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'leader', '0x1']]);
    const replies = ['', 'This ZooKeeper instance is not currently serving requests\n'];
    h.commandReplies.set('zk2:2181 srvr', async () => replies.shift() ?? '');
    h.commandReplies.set('zk3:2181 srvr', '');
    const connectionId = await h.open({ connectString: THREE_SERVERS });
    const pendingStatus = h.call('cluster.status', { connectionId });
    await h.clock.advance(1_000);
    const { servers } = await pendingStatus;
    expect(servers.map(({ failure }) => failure?.code)).toEqual([undefined, 'NotServing', 'ServerSilent']);
    expect(column(servers, 'reach')).toEqual(['up', 'silent', 'silent']);
    expect(h.sentCommands.filter((command) => command.endsWith('srvr')).sort()).toEqual([
      'zk1:2181 srvr',
      'zk2:2181 srvr',
      'zk2:2181 srvr',
      'zk3:2181 srvr',
      'zk3:2181 srvr',
    ]);
  });

  test('stops sending a refused mntr until the user refreshes manually', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'standalone', '0x1']]);
    h.commandReplies.set('zk1:2181 mntr', NOT_WHITELISTED);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await h.clock.advance(10_000);
    const polls = h.emitted('cluster.changed');
    expect(polls.length).toBe(6);
    expect(polls.at(-1)?.servers[0]).toMatchObject({
      reach: 'up',
      role: 'standalone',
      refused: ['mntr'],
      watchCount: null,
      nodeCount: 42,
    });
    const countMntrCommands = (): number => h.sentCommands.filter((command) => command.endsWith('mntr')).length;
    expect(countMntrCommands()).toBe(1);
    stubServers(h, [['zk1:2181', 'standalone', '0x1']]);
    expect((await h.call('cluster.status', { connectionId, refresh: true })).servers[0]).toMatchObject({
      refused: [],
      watchCount: 7,
    });
    expect(countMntrCommands()).toBe(2);
  });
});

describe('cluster.watch', () => {
  test('runs one poll at a time, waits between polls, and stops when no view is subscribed', async () => {
    const h = createServiceHarness();
    const waiting: (() => void)[] = [];
    h.commandReplies.set(
      'zk1:2181 srvr',
      () => new Promise((resolve) => waiting.push(() => resolve(srvrOutput('standalone', '0x1')))),
    );
    h.commandReplies.set('zk1:2181 mntr', NOT_WHITELISTED);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    const manualPoll = h.call('cluster.status', { connectionId });
    await h.clock.advance(60_000);
    expect(waiting.length).toBe(1);
    waiting.pop()?.();
    expect((await manualPoll).servers[0]?.role).toBe('standalone');
    await h.clock.advance(1_990);
    expect(waiting.length).toBe(0);
    await h.clock.advance(10);
    expect(waiting.length).toBe(1);
    await h.call('cluster.watch', { connectionId, on: false });
    waiting.pop()?.();
    await h.clock.advance(60_000);
    expect(waiting.length).toBe(0);
  });

  test('keeps polling until the last view unsubscribes', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'standalone', '0x1']]);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    const { createCallDispatcher } = await import('#app/backend/node/dispatcher.ts');
    const other = createCallDispatcher(h.services);
    await h.call('cluster.watch', { connectionId, on: true });
    await other.call('1', 'cluster.watch', { connectionId, on: true });
    const polls = async (): Promise<number> => {
      const before = h.emitted('cluster.changed').length;
      await h.clock.advance(4_000);
      return h.emitted('cluster.changed').length - before;
    };
    await flushAsyncWork();
    expect(await polls()).toBe(2);
    other.close();
    expect(await polls()).toBe(2);
    await h.call('cluster.watch', { connectionId, on: false });
    expect(await polls()).toBe(0);
  });

  test('follows the interval setting, polls only manually at 0, and stops when the connection closes', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'standalone', '0x1']]);
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await flushAsyncWork();
    await h.call('settings.set', { clusterPollMs: 0 });
    await flushAsyncWork();
    const before = h.emitted('cluster.changed').length;
    await h.clock.advance(60_000);
    expect(h.emitted('cluster.changed').length).toBe(before);
    await h.call('settings.set', { clusterPollMs: 500 });
    await h.clock.advance(1_000);
    expect(h.emitted('cluster.changed').length).toBe(before + 2);
    await h.call('connections.close', { connectionId });
    await h.clock.advance(60_000);
    expect(h.emitted('cluster.changed').length).toBe(before + 2);
    expect(h.clock.timers).toBe(0);
  });

  test('in slow mode, sends only srvr, plus mntr to the leader when a server is missing', async () => {
    const h = createServiceHarness();
    stubServers(h, [
      ['zk1:2181', 'follower', '0x1'],
      ['zk2:2181', 'leader', '0x1'],
      ['zk3:2181', 'follower', '0x1'],
    ]);
    const connectionId = await h.open({ connectString: THREE_SERVERS });
    await h.call('cluster.watch', { connectionId, on: true, slow: true });
    await h.clock.advance(24_000);
    expect(h.emitted('cluster.changed').length).toBe(3);
    expect(h.sentCommands).toHaveLength(9);
    expect(h.sentCommands.every((command) => command.endsWith('srvr'))).toBe(true);
    h.commandReplies.delete('zk3:2181 srvr');
    h.commandReplies.set('zk2:2181 mntr', 'zk_synced_followers\t2\nzk_synced_non_voting_followers\t1\n');
    await h.clock.advance(12_000);
    expect(h.sentCommands.slice(9).sort()).toEqual([
      'zk1:2181 srvr',
      'zk2:2181 mntr',
      'zk2:2181 srvr',
      'zk3:2181 srvr',
    ]);
    expect(column(h.emitted('cluster.changed').at(-1)?.servers ?? [], 'syncedFollowers')).toEqual([null, 1, null]);
    // After a server's status changes, the next poll comes early, because more changes may follow. Polling then returns
    // to the slow interval.
    await h.clock.advance(2_000);
    expect(h.emitted('cluster.changed').length).toBe(5);
    await h.clock.advance(11_000);
    expect(h.emitted('cluster.changed').length).toBe(5);
  });

  test('reads all metrics every six seconds for an idle window', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'standalone', '0x1']]);
    let polls = 0;
    h.commandReplies.set('zk1:2181 mntr', () => Promise.resolve(`zk_znode_count\t${++polls}\n`));
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true, idle: true });
    await flushAsyncWork();
    const before = polls;
    await h.clock.advance(30_000);
    expect(polls - before).toBe(5);
  });

  test('starts a full poll right after the running one when a view leaves slow mode', async () => {
    const h = createServiceHarness();
    stubServers(h, [['zk1:2181', 'standalone', '0x1']]);
    const waiting: (() => void)[] = [];
    h.commandReplies.set(
      'zk1:2181 srvr',
      () => new Promise((resolve) => waiting.push(() => resolve(srvrOutput('standalone', '0x1')))),
    );
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true, slow: true });
    await flushAsyncWork();
    await h.call('cluster.watch', { connectionId, on: true, slow: false });
    const manualPoll = h.call('cluster.status', { connectionId });
    await flushAsyncWork();
    expect(waiting.length).toBe(1);
    waiting.pop()?.();
    await flushAsyncWork();
    expect(waiting.length).toBe(1);
    waiting.pop()?.();
    expect((await manualPoll).servers[0]?.watchCount).toBe(7);
    await h.call('cluster.watch', { connectionId, on: true, slow: true });
    await flushAsyncWork();
    await h.clock.advance(11_000);
    expect(waiting.length).toBe(0);
  });

  test('polls immediately when the session disconnects or reconnects, unless polling is manual', async () => {
    const h = createServiceHarness();
    stubServers(h, [
      ['zk1:2181', 'follower', '0x1'],
      ['zk2:2181', 'leader', '0x1'],
    ]);
    const connectionId = await h.open({ connectString: 'zk1:2181,zk2:2181' });
    await h.call('cluster.watch', { connectionId, on: true, slow: true });
    await h.clock.advance(1_000);
    const polls = async (action: () => void): Promise<number> => {
      const before = h.emitted('cluster.changed').length;
      action();
      await h.clock.advance(1_000);
      return h.emitted('cluster.changed').length - before;
    };
    expect(await polls(() => undefined)).toBe(0);
    expect(await polls(() => h.client.change('connecting', 'the server closed the connection'))).toBe(1);
    expect(h.emitted('cluster.changed').at(-1)?.takesWrites).toBe(false);
    expect(await polls(() => h.client.connect())).toBe(1);
    await h.call('settings.set', { clusterPollMs: 0 });
    expect(await polls(() => h.client.change('connecting', 'the server closed the connection'))).toBe(0);
  });

  test('keeps polling a server that refuses every command, to detect when it goes down', async () => {
    const h = createServiceHarness();
    h.commandReplies.set('zk1:2181 srvr', NOT_WHITELISTED.replace('mntr', 'srvr'));
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await flushAsyncWork();
    expect(h.emitted('cluster.changed').at(-1)?.servers[0]).toMatchObject({ reach: 'silent', refused: ['srvr'] });
    h.commandReplies.delete('zk1:2181 srvr');
    await h.clock.advance(2_000);
    expect(h.emitted('cluster.changed').at(-1)?.servers[0]?.reach).toBe('down');
  });

  test('follows membership changes without rereading the configuration on each poll', async () => {
    const h = createServiceHarness();
    stubServers(h, [
      ['zk1:2181', 'follower', '0x1'],
      ['zk2:2181', 'leader', '0x1'],
    ]);
    h.ensemble.put(
      '/zookeeper/config',
      'server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;0.0.0.0:2181\nversion=0',
    );
    const connectionId = await h.open({ connectString: 'zk1:2181,zk2:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await flushAsyncWork();
    expect(h.emitted('cluster.changed').at(-1)?.members).toEqual(
      [1n, 2n].map((id) => ({ id, votes: true, server: `zk${id}:2181`, group: null, weight: 1n })),
    );
    h.ensemble.put('/zookeeper/config', 'server.1=zk1:2888:3888:participant;2181\nversion=100000001');
    const memberCount = (): number | undefined => h.emitted('cluster.changed').at(-1)?.members?.length;
    await h.clock.advance(4_000);
    expect(memberCount()).toBe(1);
    const reads = h.client.count('getData');
    await h.clock.advance(120_000);
    expect(h.client.count('getData')).toBe(reads);
  });

  test('confirms the members again after an address override has changed, but not after a mere reconnection', async () => {
    const h = createServiceHarness();
    stubServers(h, [
      ['zk1:2181', 'leader', '0x1'],
      ['zk2:2181', 'follower', '0x1'],
    ]);
    h.commandReplies.set('zk2:2181 conf', 'serverId=2\n');
    h.ensemble.put('/zookeeper/config', 'server.1=zk1:2888:3888:participant\nserver.2=zk2:2888:3888:participant');
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    const reopenAndListServers = async (): Promise<(string | null)[] | undefined> => {
      await h.call('connections.reopen', { connectionId });
      return (await h.call('cluster.status', { connectionId })).members?.map(({ server }) => server);
    };
    expect(await reopenAndListServers()).toEqual(['zk1:2181', 'zk2:2181']);
    h.commandReplies.set('zk2:2181 conf', 'serverId=7\n');
    expect(await reopenAndListServers()).toEqual(['zk1:2181', 'zk2:2181']);
    const { id, access } = (await h.call('profiles.list', {}))[0]!;
    const addresses = [{ name: 'zk2:2181', address: '10.0.0.7' }];
    await h.call(
      'profiles.save',
      createProfileDraft({ id, connectString: 'zk1:2181', access: { ...access, addresses } }),
    );
    expect(await reopenAndListServers()).toEqual(['zk1:2181', null]);
  });

  test('discards the old members when the saved connection points to other servers', async () => {
    const h = createServiceHarness();
    stubServers(h, [
      ['zk1:2181', 'leader', '0x1'],
      ['zk9:2181', 'standalone', '0x1'],
    ]);
    h.ensemble.put(
      '/zookeeper/config',
      'server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;2181\nversion=0',
    );
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    await h.call('cluster.watch', { connectionId, on: true });
    await flushAsyncWork();
    expect(h.emitted('cluster.changed').at(-1)?.members).toHaveLength(2);
    h.ensemble.put('/zookeeper/config', '');
    const {
      auth: _auth,
      labId: _labId,
      lastOpenedMs: _opened,
      keptSecrets: _kept,
      ...draft
    } = (await h.call('profiles.list', {}))[0]!;
    await h.call('profiles.save', { ...draft, auth: [], connectString: 'zk9:2181' });
    const reopened = await h.call('connections.reopen', { connectionId });
    await h.call('cluster.watch', { connectionId: reopened.connectionId, on: true });
    await h.clock.advance(4_000);
    expect(h.emitted('cluster.changed').at(-1)).toMatchObject({
      members: null,
      servers: [{ server: 'zk9:2181', role: 'standalone' }],
    });
  });

  test('fails with UnknownConnection for an unknown connection id', async () => {
    const h = createServiceHarness();
    expect((await h.fail('cluster.watch', { connectionId: 'x', on: true })).code).toBe('UnknownConnection');
  });
});
