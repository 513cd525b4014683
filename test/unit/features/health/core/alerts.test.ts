/** Tests the default alert rules on simulated servers: which alerts fire, when, and with which text. */
// @module-tag slow

import { expect, test } from 'vitest';
import { MS_PER_HOUR, MS_PER_MINUTE } from '#core/base/units.ts';
import { getMetricValueFromSample } from '#features/health/core/metrics.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { pickHealthMetrics } from '#app/ensemble/core/mntr-metrics.ts';
import { parseMetricValue } from '#features/health/core/units.ts';
import { formatHealthFinding } from '#features/health/core/messages/format-findings.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';

async function createMonitoredEnsemble(count = 3) {
  const servers = new SimulatedHealthEnsemble(count);
  const simulated = createSimulatedHealthMonitor(servers);
  /** Polls for `seconds` and returns the alert notifications, each prefixed with its time in seconds. */
  async function reported(seconds: number, step = 5): Promise<string[]> {
    const lines: string[] = [];
    for (let second = step; second <= seconds; second += step) {
      for (const { state, alert } of (await simulated.read(step * 1000)).notifications)
        lines.push(`${second} ${state}: ${formatHealthFinding(alert).title}`);
    }
    return lines;
  }
  expect(await reported(60)).toEqual([]);
  return {
    ...simulated,
    servers,
    reported,
    set: (id: number, changes: object) => Object.assign(servers.at(id), changes),
  };
}

test('a killed leader gives an election event immediately, and an alert after a minute', async () => {
  const { servers, reported, read, set } = await createMonitoredEnsemble();
  set(3, { state: 'down' });
  servers.elect(2);
  expect((await read(5_000)).events).toMatchObject([
    { kind: 'down', server: 'zk-3:2181' },
    { kind: 'election', server: 'zk-2:2181', leaderlessMs: 2_400, epoch: 2 },
  ]);
  expect(await reported(600)).toEqual(['60 firing: zk-3:2181 is down']);
  set(3, { state: 'looking' });
  await reported(5);
  servers.at(3).restart();
  expect(await reported(60)).toEqual(['20 resolved: zk-3:2181 is down']);
});

test('a server that comes back has recovered only when it has joined the quorum', async () => {
  const { servers, read, set } = await createMonitoredEnsemble();
  const kinds = async (): Promise<string[]> => (await read(2_000)).events.map(({ kind }) => kind);
  set(1, { state: 'down' });
  expect(await kinds()).toEqual(['down']);
  set(1, { state: 'looking' });
  expect([await kinds(), await kinds()]).toEqual([['outside'], []]);
  servers.at(1).restart();
  expect(await kinds()).toEqual(['back']);
});

test('each loss of the quorum is one event', async () => {
  const { servers, read, set } = await createMonitoredEnsemble();
  const kinds = async (): Promise<string[]> => (await read(2_000)).events.map(({ kind }) => kind);
  set(1, { state: 'down' });
  expect(await kinds()).toEqual(['down']);
  for (let time = 0; time < 2; time++) {
    set(2, { state: 'down' });
    set(3, { state: 'looking' });
    expect([await kinds(), await kinds()]).toEqual([['down', 'majorityLost'], []]);
    for (const id of [2, 3]) servers.at(id).restart();
    servers.elect(3);
    expect(await kinds()).toContain('election');
  }
});

test.each([
  [{ state: 'hangs' }, '65 firing: zk-1:2181 accepts connections but does not respond'],
  [{ state: 'timesOut' }, '65 firing: zk-1:2181 is not responding'],
  [{ state: 'looking' }, '65 firing: zk-1:2181 is running but has not joined the quorum'],
  [{ fsyncMs: 400, latencyMs: 500, outstanding: 200 }, '125 firing: Slow disk writes on zk-1:2181'],
  [{ perSecond: 30_000, outstanding: 900 }, '130 firing: 10.0.5.17:40112 is sending 30,000 requests per second'],
  [{ latencyMs: 148 }, '185 firing: Average latency on zk-1:2181 is 148 ms'],
  [{ figures: { digest_mismatches_count: 1 } }, '5 firing: zk-1:2181 reports a digest mismatch or a serious error'],
  [{ figures: { open_file_descriptor_count: 4_000 } }, '65 firing: zk-1:2181 is using 98% of its file descriptors'],
  [{ figures: { stale_sessions_expired: 80 } }, '5 firing: Frequent session expiry: 80 in 15 minutes'],
])('the server condition %j fires exactly one alert', async (changes, alert) => {
  const { reported, set } = await createMonitoredEnsemble();
  set(1, changes);
  expect(await reported(600)).toEqual([alert]);
});

test('with only srvr allowed, a slow disk shows as latency, and mntr is retried after a restart', async () => {
  const { servers, reported, set, monitor } = await createMonitoredEnsemble();
  servers.allowed = ['srvr'];
  set(3, { fsyncMs: 400, latencyMs: 500 });
  expect(await reported(200)).toEqual(['185 firing: Average latency on zk-3:2181 is 500 ms']);
  servers.allowed = null;
  servers.at(1).restart();
  await reported(10);
  expect(monitor.serversWithoutMetrics).toEqual(['zk-2:2181', 'zk-3:2181']);
});

test('a growing znode fires an alert, but a single large write does not', async () => {
  const { reported, set } = await createMonitoredEnsemble();
  set(3, { figures: { max_client_response_size: 780_000, last_client_response_size: 780_000 } });
  expect(await reported(1_200)).toEqual([]);
  set(3, { figures: { max_client_response_size: 800_000 } });
  await reported(60);
  set(3, { figures: { max_client_response_size: 850_000 } });
  expect(await reported(60)).toEqual(['5 firing: A write or response has reached 85% of jute.maxbuffer']);
});

test('a day with a rolling restart, snapshots and a nightly batch fires no alert', async () => {
  const { servers, reported, set } = await createMonitoredEnsemble(5);
  const lines: string[] = [];
  const runWithLoad = async (seconds: number, changes: object): Promise<void> => {
    for (const server of servers.all)
      Object.assign(server, { perSecond: 200, latencyMs: 2, fsyncMs: 3, outstanding: 0 }, changes);
    lines.push(...(await reported(seconds, seconds > 60 ? 60 : 5)));
  };
  for (const id of [5, 4, 3, 2, 1]) {
    set(id, { state: 'down' });
    if (servers.leader === id) servers.elect(id === 5 ? 4 : 5);
    await runWithLoad(45, {});
    servers.at(id).restart();
  }
  for (let hour = 0; hour < 24; hour++) {
    await runWithLoad(60, { fsyncMs: 600, latencyMs: 700, outstanding: 300 });
    await runWithLoad(3_540, hour === 2 ? { perSecond: 1_500, latencyMs: 40, fsyncMs: 20, outstanding: 30 } : {});
  }
  expect(lines).toEqual([]);
});

test('an error alert resolves after the server recovers, and the next error fires again', async () => {
  const { reported, set } = await createMonitoredEnsemble();
  for (const count of [1, 2]) {
    set(1, { figures: { unrecoverable_error_count: count } });
    expect((await reported(1_200, 60)).map((line) => line.split(':')[0])).toEqual(['60 firing', '900 resolved']);
  }
});

test("a leader's slow disk suppresses the latency alerts of its followers", async () => {
  const { reported, set } = await createMonitoredEnsemble();
  set(3, { fsyncMs: 300 });
  set(1, { latencyMs: 300 });
  expect(await reported(300)).toEqual(['125 firing: Slow disk writes on zk-3:2181']);
});

test('a lost quorum fires within seconds, without an alert for the remaining server', async () => {
  const { reported, set } = await createMonitoredEnsemble();
  ['looking', 'down', 'down'].forEach((state, index) => set(index + 1, { state }));
  expect(await reported(300)).toEqual([
    '20 firing: The ensemble has no leader',
    '65 firing: zk-2:2181 is down',
    '65 firing: zk-3:2181 is down',
  ]);
});

test('the alert for a single leaderless server does not blame the ensemble', async () => {
  const { read, set } = await createMonitoredEnsemble(1);
  set(1, { state: 'looking' });
  await read(5_000);
  expect((await read(20_000)).notifications.map(({ alert }) => formatHealthFinding(alert).why)).toEqual([
    expect.stringMatching(/unknown whether the other members have a quorum/),
  ]);
});

test('the alert for a digest mismatch does not claim that the data differs', async () => {
  const { read, set } = await createMonitoredEnsemble();
  set(1, { figures: { digest_mismatches_count: 1 } });
  expect((await read(5_000)).notifications.map(({ alert }) => formatHealthFinding(alert).why)).toEqual([
    expect.stringMatching(/can mean that the server’s data differs.* snapshot .* harmless mismatches/),
  ]);
});

test('an alert does not resolve while its server is unreachable', async () => {
  const { reported, set } = await createMonitoredEnsemble();
  set(1, { fsyncMs: 400 });
  await reported(130);
  set(1, { fsyncMs: 0 });
  expect(await reported(120)).toEqual([]);
  for (const id of [1, 2, 3]) set(id, { state: 'down' });
  expect(await reported(1_800)).toEqual(['65 firing: No server is reachable from here']);
});

test('a stopped local ensemble fires no alert and resolves its existing ones', async () => {
  const { reported, set, target, monitor } = await createMonitoredEnsemble();
  set(1, { state: 'down' });
  await reported(70);
  for (const id of [2, 3]) set(id, { state: 'down' });
  Object.assign(target, { stopped: true });
  expect(await reported(600)).toEqual(['5 resolved: zk-1:2181 is down']);
  expect(monitor.alerts.pending).toEqual([]);
  Object.assign(target, { stopped: false });
  expect(await reported(600)).toEqual(['65 firing: No server is reachable from here']);
});

test('local servers that the user halts fire no alert, even if the quorum is lost', async () => {
  const { servers, reported, set, target, monitor } = await createMonitoredEnsemble();
  Object.assign(target, { deliberateOutage: true });
  for (const id of [1, 2, 1, 2, 3]) {
    servers.elect(id);
    expect(await reported(10)).toEqual([]);
  }
  Object.assign(target, { deliberateOutage: false });
  expect(await reported(10)).toEqual([]);
  Object.assign(target, { deliberateOutage: true });
  for (const id of [1, 2, 3]) {
    set(id, { state: 'down' });
    expect([...(await reported(120)), ...monitor.alerts.pending]).toEqual([]);
  }
});

test('after the machine sleeps, the history has a gap, no rate spans it, and alert durations restart', async () => {
  const { reported, set, read } = await createMonitoredEnsemble();
  set(1, { state: 'down' });
  await reported(10);
  const {
    notifications,
    evidence: { sample },
  } = await read(8 * MS_PER_HOUR);
  expect([notifications, sample.joined, getMetricValueFromSample(sample, 'zk-2:2181', 'requests')]).toEqual([
    [],
    false,
    NaN,
  ]);
});

test('a silenced alert that recurs fires when the silence ends, and disabling its rule resolves it', async () => {
  const { reported, set, monitor, clock } = await createMonitoredEnsemble();
  set(1, { state: 'down' });
  await reported(70);
  monitor.alerts.silence('down zk-1:2181', clock.wallMs() + 10 * MS_PER_MINUTE);
  set(1, { state: 'up' });
  await reported(60);
  set(1, { state: 'down' });
  expect(await reported(600)).toEqual(['540 firing: zk-1:2181 is down']);
  await monitor.setRules(parseAlertRules('down off').rules);
  expect(await reported(10)).toEqual(['5 resolved: zk-1:2181 is down']);
});

test('mntr metrics are recognised under the names of the Prometheus provider', () => {
  const reported = new Map([
    ['fsynctime_sum', 1626],
    ['fsynctime_count', 329],
    ['max_proposal_size', -1],
  ]);
  expect(pickHealthMetrics((name) => reported.get(name) ?? null)).toEqual({ sum_fsynctime: 1626, cnt_fsynctime: 329 });
});

test('a duration in an alert rule may have a Chinese unit', () => {
  const durations = ['200 毫秒', '5秒', '2 分钟', '1 小时', '5 个'].map((text) => parseMetricValue(text, 'ms'));
  expect(durations).toEqual([200, 5000, 2 * MS_PER_MINUTE, MS_PER_HOUR, null]);
});
