/** Tests the health service: polling rate, alert receivers and the health check. */

import { expect, test } from 'vitest';
import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { formatHealthFinding } from '#features/health/core/messages/format-findings.ts';
import { createJobStartDetector } from '#features/health/service/job-starts.ts';
import { SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';
import { createInMemoryLogFolder } from '#test/unit/app/shared/service/memory-logs.ts';

async function openMonitoredConnection(draft: Partial<ProfileDraft> = {}) {
  const servers = new SimulatedHealthEnsemble();
  const folder = createInMemoryLogFolder();
  const webhook = { fails: false, texts: [] as string[] };
  const post = async (_to: string, json: string) => {
    if (!webhook.fails) webhook.texts.push((JSON.parse(json) as { text: string }).text);
    return { status: webhook.fails ? 500 : 200, body: '' };
  };
  const harness = createServiceHarness({
    monitoring: { folder, messenger: { post, hmacSha256: () => '', run: () => Promise.resolve() } },
  });
  for (const id of [1, 2, 3]) {
    for (const command of ['srvr', 'mntr', 'envi', 'dirs', 'conf', 'cons'])
      harness.commandReplies.set(`zk-${id}:2181 ${command}`, async () =>
        servers.answer(id, command, harness.clock.monotonicMs()),
      );
  }
  const connectionId = await harness.open({ name: 'orders', connectString: 'zk-1:2181,zk-2:2181,zk-3:2181', ...draft });
  async function check() {
    const [{ points }] = await Promise.all([
      harness.call('health.check', { connectionId }),
      harness.clock.advance(2_000),
    ]);
    return {
      titles: points.flatMap(({ findings }) => findings.map((each) => formatHealthFinding(each).title)),
      states: Object.fromEntries(points.map(({ point, state }) => [point, state])),
    };
  }
  return {
    h: harness,
    servers,
    folder,
    webhook,
    connectionId,
    check,
    state: () => harness.call('health.state', { connectionId }),
  };
}

test('the service sends four commands a minute per server in the background, shares polls with an open view, and stops on close', async () => {
  const { h: harness, connectionId } = await openMonitoredConnection();
  const countPerMinute = async (): Promise<number[]> => {
    await harness.clock.advance(5_000);
    harness.sentCommands.length = 0;
    await harness.clock.advance(2 * MS_PER_MINUTE);
    return ['srvr', 'mntr', ''].map(
      (command) => harness.sentCommands.filter((each) => each.startsWith(`zk-1:2181 ${command}`)).length / 2,
    );
  };
  expect(await countPerMinute()).toEqual([1, 1, 4]);
  await harness.call('cluster.watch', { connectionId, on: true });
  expect(await countPerMinute()).toEqual([30, 30, 62]);
  await harness.call('cluster.watch', { connectionId, on: true, slow: true });
  expect(await countPerMinute()).toEqual([5, 1, 8]);
  await harness.call('cluster.watch', { connectionId, on: false });
  expect(await countPerMinute()).toEqual([1, 1, 4]);
  await harness.call('connections.close', { connectionId });
  expect(await countPerMinute()).toEqual([0, 0, 0]);
});

test('an alert is delivered despite a full disk and an initial webhook failure, and both are reported without the secret', async () => {
  const { h: harness, connectionId, servers, folder, webhook, state } = await openMonitoredConnection();
  await harness.call('health.saveRules', {
    connectionId,
    rules: 'webhook https://ann:secret@chat.example/hooks/secret',
  });
  folder.failFrom = 0;
  webhook.fails = true;
  servers.at(1).state = 'down';
  await harness.clock.advance(70_000);
  expect((await state()).troubles).toMatchObject([
    { part: 'history' },
    {
      part: 'delivery',
      reason: 'webhook chat.example: the service responded with HTTP status 500',
      reasonKeyed: expect.anything(),
    },
  ]);
  folder.failFrom = Infinity;
  webhook.fails = false;
  await harness.clock.advance(5 * MS_PER_MINUTE);
  expect(webhook.texts).toEqual([
    expect.stringContaining('orders: zk-1:2181 is down (for 1 min). Voting members online: 2 of 3'),
  ]);
  expect((await state()).troubles).toEqual([]);
});

test('rules and metrics survive reopening the connection, and invalid rules change nothing', async () => {
  const { h: harness, connectionId: first } = await openMonitoredConnection();
  await harness.call('health.saveRules', { connectionId: first, rules: 'watches off' });
  expect((await harness.fail('health.saveRules', { connectionId: first, rules: 'x' })).message).toContain('line 1');
  await harness.clock.advance(3 * MS_PER_MINUTE);
  const [open] = await harness.call('connections.list', {});
  await harness.call('connections.close', { connectionId: first });
  const { connectionId } = await harness.call('connections.open', { profileId: open?.profileId ?? '' });
  expect((await harness.call('health.state', { connectionId })).rules).toBe('version 3\nwatches off\n');
  expect(
    (await harness.call('health.span', { connectionId, fromMs: 0, toMs: MS_PER_DAY, pointsMax: 99 })).lines[
      'requests'
    ]?.[0],
  ).toEqual([null, 200, 200]);
});

test.each([
  [false, 'probe', 4],
  [true, 'probe', 1],
  [false, '', 1],
])('a connection with readOnly=%s and the rules "%s" opens %i sessions', async (readOnly, rules, sessions) => {
  const { h: harness, connectionId } = await openMonitoredConnection({ readOnly });
  await harness.call('health.saveRules', { connectionId, rules });
  await harness.clock.advance(3_000);
  expect(harness.clients).toHaveLength(sessions);
});

test('when mntr is refused, the AdminServer is used if it belongs to the same server', async () => {
  const { h: harness, servers, state } = await openMonitoredConnection();
  servers.allowed = ['srvr'];
  for (const [id, port] of [
    [1, 2181],
    [2, 2999],
  ]) {
    harness.commandReplies.set(
      `zk-${id}:8080 configuration`,
      JSON.stringify({ command: 'configuration', client_port: port }),
    );
    harness.commandReplies.set(`zk-${id}:8080 monitor`, JSON.stringify({ command: 'monitor', watch_count: 7 }));
  }
  await harness.clock.advance(5 * MS_PER_MINUTE);
  expect((await state()).serversWithoutMetrics).toEqual(['zk-2:2181', 'zk-3:2181']);
  expect(harness.sentCommands.filter((each) => each.startsWith('zk-3:8080'))).toHaveLength(1);
});

test('the health check finds misconfigurations, and marks checks without data as unknown', async () => {
  const { servers, check } = await openMonitoredConnection();
  expect((await check()).states).toMatchObject({
    settings: 'ok',
    purge: 'ok',
    snapshots: 'ok',
    clients: 'ok',
    sessions: 'ok',
    version: 'ok',
  });
  servers.at(1).answers = { conf: 'maxClientCnxns=1\n', dirs: 'datadir_size: 40000000000\nlogdir_size: 40000000000\n' };
  servers.at(3).figures = { uptime: 30 * MS_PER_DAY, stale_sessions_expired: 90_000 };
  expect((await check()).titles).toEqual([
    '10.0.5.17 is using 1 of 1 allowed connections to zk-1:2181',
    'Sessions expire frequently',
    'maxClientCnxns differs between servers',
    'Anyone can modify /',
    'Old transaction logs on zk-1:2181 do not appear to be purged',
    'zk-3:2181 has gone 30 d without taking a snapshot',
  ]);
  servers.allowed = ['srvr'];
  expect((await check()).states).toMatchObject({
    leader: 'ok',
    words: 'info',
    settings: 'unknown',
    purge: 'unknown',
    fsync: 'unknown',
    sessions: 'unknown',
  });
});

test('the zxid forecast uses the measurements from before the connection was reopened', async () => {
  const { h: harness, servers, connectionId: first } = await openMonitoredConnection();
  servers.allowed = ['srvr'];
  for (let minutes = 0; minutes <= 100; minutes += 10) {
    servers.all.forEach((server) => (server.counter = 3e9 + minutes * 6e6));
    await harness.clock.advance(10 * MS_PER_MINUTE);
  }
  const [open] = await harness.call('connections.list', {});
  await harness.call('connections.close', { connectionId: first });
  const { connectionId } = await harness.call('connections.open', { profileId: open?.profileId ?? '' });
  servers.all.forEach((server) => (server.counter += 6e7));
  const [{ points }] = await Promise.all([
    harness.call('health.check', { connectionId }),
    harness.clock.advance(2_000),
  ]);
  expect(points.find(({ point }) => point === 'rollover')).toMatchObject({
    findings: [{ code: 'zxidForecast', facts: { countPerSecond: expect.closeTo(1e5, -5) } }],
  });
});

test('a job that waits for its session or is paused starts once, and starts again only after it has ended', () => {
  const isStart = createJobStartDetector();
  const states = ['running', 'waiting', 'running', 'paused', 'running', 'cancelled', 'running', 'done'] as const;
  expect(states.flatMap((state, at) => (isStart({ jobId: 'export', state }) ? [at] : []))).toEqual([0, 6]);
});

test.each([
  ['in /locks/leak at most 100', /450,000/],
  ['in /locks never children > 100', /children > 100/],
  ['below /locks never size > 1 kB', /leak has 450,000 children/],
])('the rule "%s" reports a wide parent without listing it', async (rules, text) => {
  const { h, connectionId } = await openMonitoredConnection();
  h.ensemble.put('/locks/leak');
  Object.assign(h.ensemble.node('/locks/leak').stat, { numChildren: 450_000 });
  const listed: unknown[] = [];
  h.ensemble.before = (operation, path) => void (operation === 'getChildren2' && listed.push(path));
  await h.call('health.saveRules', { connectionId, rules });
  let isDone = false;
  const report = h.call('health.check', { connectionId }).finally(() => (isDone = true));
  while (!isDone) await h.clock.advance(100);
  const findings = (await report).points.flatMap((point) => (point.point === 'path' ? point.findings : []));
  expect(JSON.stringify(findings.map((each) => formatHealthFinding(each)))).toMatch(text);
  expect(findings.map(({ code }) => code === 'unchecked')).toEqual([rules.startsWith('below')]);
  expect(listed).not.toContain('/locks/leak');
});
