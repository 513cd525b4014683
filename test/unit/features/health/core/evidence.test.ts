/** Tests that a health check never passes without data, and that an inferred result is labelled as inferred. */

import { describe, expect, test } from 'vitest';
import { WORLD_ANYONE_ID, Perms, READ_ACL } from '#core/model/acl.ts';
import { findSecurityAdvisories } from '#features/health/core/checkup/security-advisories.ts';
import { getMetricValueFromSample } from '#features/health/core/metrics.ts';
import { HEALTH_FINDING_TEXTS } from '#features/health/core/messages/findings.ts';
import { StoredHealthTimeline } from '#features/health/service/stored-timeline.ts';
import { simulateHealthCheck } from '#test/support/health/simulated-checkup.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';
import { createInMemoryLogFolder } from '#test/unit/app/shared/service/memory-logs.ts';

function createServers(change: (servers: SimulatedHealthEnsemble) => void = () => undefined): SimulatedHealthEnsemble {
  const servers = new SimulatedHealthEnsemble();
  change(servers);
  return servers;
}

test('a healthy ensemble that allows every command passes every check', async () => {
  const { results } = await simulateHealthCheck(createServers((each) => (each.at(3).figures = { uptime: 600_000 })));
  expect(Object.entries(results).filter(([, result]) => result !== 'ok')).toEqual(
    ['packet', 'rollover', 'sequences', 'growth', 'version', 'purge', 'snapshots'].map((point) => [
      point,
      'ok inferred',
    ]),
  );
});

test.each([
  [16, /^info/],
  [900_000, /^warning/],
])('a peak above jute.maxbuffer is a warning only if it is current: last response of %d bytes', async (last, state) => {
  const figures = { max_client_response_size: 2_300_000, last_client_response_size: last };
  const { results } = await simulateHealthCheck(createServers((each) => (each.at(3).figures = figures)));
  expect(results['packet']).toMatch(state);
});

describe.each(['down', 'hangs', 'looking'] as const)('a server at a guessed address in the state "%s"', (state) => {
  const config = [1, 2, 3].map((id) => `server.${id}=zk-${id}:2888:3888:participant`).join('\n');
  const check = (figures: Record<string, number>) => {
    const servers = createServers();
    for (const id of [1, 2, 3]) servers.at(id).answers['conf'] = `serverId=${id}\nmembership: \n${config}`;
    servers.at(2).state = state;
    servers.at(3).figures = figures;
    return simulateHealthCheck(servers, { config, listed: [1], reachesUnlisted: true });
  };

  test('is only an inferred warning', async () => {
    const { results, text } = await check({});
    expect([results['down'], text]).toEqual(['warning inferred', expect.stringContaining('zk-2:2181')]);
  });

  test('is an error if the leader reports a missing follower', async () => {
    expect((await check({ synced_followers: 1 })).results['down']).toMatch(/^error/);
  });
});

test('the only known server is not also called "not joined" while it is in read-only mode', async () => {
  const servers = createServers((each) => (each.at(1).answers['srvr'] = 'Zookeeper version: 3.9.7-x\nMode: read-only'));
  const client = { state: 'connectedReadOnly' } as const;
  const { results, text } = await simulateHealthCheck(servers, { listed: [1], config: '', client });
  expect([results['leader'], results['down']]).toEqual(['error inferred', 'error']);
  expect(text).toMatch(/No server that replies accepts writes.*zk-1:2181 is in read-only mode/s);
  expect(text).not.toContain('has not joined');
});

describe('servers with different znode counts', () => {
  const diverged = (): SimulatedHealthEnsemble =>
    createServers((servers) => {
      servers.allowed = ['srvr'];
      servers.at(2).nodes = 19_999;
    });

  test('fail the health check at the same zxid, with only srvr allowed', async () => {
    const { results, text } = await simulateHealthCheck(diverged());
    expect(results).toMatchObject({ consistency: 'error', errors: 'unknown untold mntr' });
    expect(text).toContain('At zxid 0x100000001, the znode counts are 20000 (zk-1:2181), 19999 (zk-2:2181)');
  });

  test('are only inferred to have diverged if there were writes between the polls', async () => {
    const servers = diverged();
    const between = (): void => servers.all.forEach((server) => server.counter++);
    expect((await simulateHealthCheck(servers, { between })).results['consistency']).toBe('error inferred');
  });

  test('are unknown if only one poll shows the difference, or if the zxids differ', async () => {
    const once = createServers();
    const between = (): void => void once.at(2).nodes++;
    expect((await simulateHealthCheck(once, { between })).results['consistency']).toBe('unknown zxid');
    const busy = diverged();
    busy.at(2).counter = 2;
    expect((await simulateHealthCheck(busy)).results['consistency']).toBe('unknown zxid');
  });

  test('fire an alert that lasts while writes prevent a comparison, and resolves when the counts agree', async () => {
    const servers = diverged();
    const { read } = createSimulatedHealthMonitor(servers);
    const next = async (): Promise<string[]> =>
      (await read(60_000)).notifications.map(({ state, alert }) => `${state} ${alert.code} ${alert.confidence}`);
    expect([await next(), await next()]).toEqual([[], ['firing diverged confirmed']]);
    servers.at(2).counter = 2;
    expect(await next()).toEqual([]);
    Object.assign(servers.at(2), { counter: 1, nodes: 20_000 });
    expect(await next()).toEqual(['resolved diverged confirmed']);
  });
});

describe('a reply that cannot be parsed', () => {
  test('to srvr is neither a hung server nor a serving one', async () => {
    const servers = createServers((each) => (each.at(2).answers = { srvr: 'HTTP/1.1 400 Bad Request\n' }));
    const { results } = await simulateHealthCheck(servers);
    expect(results).toMatchObject({ leader: 'ok', down: 'unknown noReply srvr', latency: 'unknown partial' });
    expect(Object.values(results).filter((result) => /error|warning/.test(result))).toEqual([]);
  });

  test.each([
    ['conf', { settings: 'unknown noReply conf', log: 'unknown noReply conf', words: 'unknown noReply conf' }],
    ['cons', { clients: 'unknown noReply cons' }],
    ['mntr', { errors: 'unknown noReply mntr', sessions: 'unknown noReply mntr' }],
    ['envi', { memory: 'unknown noReply envi' }],
  ])('to %s leaves its checks unknown', async (command, expected) => {
    const servers = createServers((each) => (each.at(2).answers = { [command]: '???\n' }));
    expect((await simulateHealthCheck(servers)).results).toMatchObject(expected);
  });

  test('in the member list does not produce an even number of voters', async () => {
    const config = 'server.1=zk-1:2888:3888\nserver.2=zk-2:2888:3888\nserver.3=';
    const { results } = await simulateHealthCheck(createServers(), { config });
    expect(results).toMatchObject({ voters: 'unknown members', hosts: 'unknown members', listed: 'unknown members' });
  });
});

test('a server that closes connections is not reported as hung', async () => {
  const { text } = await simulateHealthCheck(createServers((each) => (each.at(2).answers = { srvr: '' })));
  expect(text).toContain('zk-2:2181 closes connections without responding [inferred]');
});

test.each([[[1]], [[3]], [[1, 2]]])(
  'with only servers %j reachable, nothing is claimed about all servers',
  async (listed) => {
    const { results } = await simulateHealthCheck(createServers(), { listed });
    expect(results).toMatchObject({ lag: 'unknown epoch', errors: 'unknown partial', nodes: 'ok', listed: 'info' });
    expect(results['consistency']).toMatch(/^unknown/);
  },
);

test('ACLs that were not read do not pass', async () => {
  const check = async (acls: object): Promise<string | undefined> =>
    (await simulateHealthCheck(createServers(), { acls: { ...acls } })).results['acl'];
  expect(await check({ a: READ_ACL })).toBe('ok');
  expect(await check({ a: null })).toBe('unknown nodes');
  expect(await check({ a: null, b: [{ perms: Perms.WRITE, id: WORLD_ANYONE_ID }] })).toBe('warning');
});

test.each([
  [{ a: null }, 'no permission to read /a (NoAuth)'],
  [
    Object.fromEntries(Array.from({ length: 101 }, (_, at) => [`n${at}`, READ_ACL])),
    'Zooscope reads at most 100 children of a znode (/)',
  ],
])('an incomplete ACL check gives the real reason (%#)', async (acls, reason) => {
  const { text } = await simulateHealthCheck(createServers(), { acls });
  expect(text).toContain(`Cannot verify that the root znode and its children are not world-writable: ${reason}\n`);
});

test('cons of one port does not show that no client is near its limit on the other', async () => {
  const conf = 'clientPort=2181\nsecureClientPort=2281\nmaxClientCnxns=60\n';
  const servers = createServers((each) => (each.at(1).answers = { conf }));
  expect((await simulateHealthCheck(servers)).results['clients']).toBe('unknown otherPort');
});

test('on ZooKeeper 3.4, each unavailable check names the release it needs, and dirs is not sent', async () => {
  const servers = createServers(({ all }) =>
    all.forEach((server, index) => {
      const srvr = `Zookeeper version: 3.4.14-x\nZxid: 0x100000001\nMode: ${index === 2 ? 'leader' : 'follower'}\nNode count: 4\n`;
      server.answers = { srvr, mntr: 'zk_watch_count\t1\nzk_approximate_data_size\t27\n' };
    }),
  );
  const { results, sent } = await simulateHealthCheck(servers, { config: '' });
  expect(results).toMatchObject({
    consistency: 'ok',
    errors: 'unknown release 3.6',
    fsync: 'unknown release 3.6',
    memory: 'unknown release 3.5',
    voters: 'unknown release 3.5',
    version: 'warning inferred',
  });
  expect(sent).not.toContain('dirs');
  const { monitor, read } = createSimulatedHealthMonitor(servers);
  await read(5_000);
  expect((await read(5_000)).evidence.health.confidence).toBe('inferred');
  expect(monitor.unmeasured).toEqual(['errors', 'fsync', 'expired', 'descriptors', 'memory', 'disk']);
});

test.each(['3.4.14', '3.5.10'])(
  'a standalone %s server that allows mntr gets no advice to allow it',
  async (version) => {
    const srvr = `Zookeeper version: ${version}-x\nZxid: 0x1\nMode: standalone\nNode count: 4\n`;
    const servers = createServers((each) => (each.at(1).answers = { srvr, mntr: 'zk_watch_count\t1\n' }));
    const { results } = await simulateHealthCheck(servers, { listed: [1], config: '' });
    expect(results).toMatchObject({ packet: 'unknown release 3.6', descriptors: 'unknown unreported mntr' });
    expect(Object.values(results).filter((result) => /untold.*mntr/.test(result))).toEqual([]);
  },
);

test('the heap is read under the names of ZooKeeper 3.10', async () => {
  const envi = 'jvm.memory.free=600MB\njvm.memory.max=1000MB\njvm.memory.total=900MB\n';
  const { read } = createSimulatedHealthMonitor(createServers((each) => (each.at(1).answers = { envi })));
  await read(5_000);
  expect(getMetricValueFromSample((await read(5_000)).evidence.sample, 'zk-1:2181', 'memory')).toBe(30);
});

test('advisories cover the listed releases, and say nothing about others', () => {
  expect(findSecurityAdvisories('3.9.5')).toMatchObject({
    faults: expect.arrayContaining(['CVE-2026-79993']),
    fixedIn: '3.9.7',
  });
  expect(['3.8.8', '3.9.7'].map((version) => findSecurityAdvisories(version)?.faults)).toEqual([[], []]);
  expect(['3.3.6', '3.8.9', '3.9.8', '3.10.0', 'v24.1.1.2048', ''].map(findSecurityAdvisories)).toEqual(
    Array(6).fill(null),
  );
});

test('no advice says to restart one server, resynchronise it or purge its files', () => {
  const risky = Object.entries(HEALTH_FINDING_TEXTS).filter(([, { next }]) =>
    /restart (it|the server)|resync|zkCleanup|^Delete/.test(next),
  );
  expect(risky).toEqual([]);
});

test('stored events about servers outside the quorum are loaded', async () => {
  const folder = createInMemoryLogFolder();
  const lines = ['{"kind":"outside","atMs":5,"server":"a:1"}', '{"kind":"readOnly","atMs":6,"server":"a:1"}'];
  await folder.log('k.events.0.v1.jsonl').append(lines);
  const stored = new StoredHealthTimeline(folder, 'k');
  await stored.load();
  expect(stored.timeline.getTimeSeries(0, 10, 10).events.map((event) => JSON.stringify(event))).toEqual(lines);
});

test('an alert stored without a confidence is loaded as inferred', async () => {
  const folder = createInMemoryLogFolder();
  const finding = { code: 'down', facts: {}, paths: [], servers: ['a:1'] };
  await folder
    .log('k.events.0.v1.jsonl')
    .append([JSON.stringify({ kind: 'firing', atMs: 5, finding: { ...finding, tone: 'wrong' } })]);
  const stored = new StoredHealthTimeline(folder, 'k');
  await stored.load();
  expect(stored.timeline.getTimeSeries(0, 10, 10).events).toEqual([
    { kind: 'firing', atMs: 5, finding: { ...finding, severity: 'error', confidence: 'inferred' } },
  ]);
});
