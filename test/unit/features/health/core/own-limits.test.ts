/** Tests that a failure of the operator's link, or a limit of ours, is not presented as a fact about the ensemble. */

import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { createEmptyStatus } from '#app/ensemble/core/empty-status.ts';
import { areAllInSync, buildServerRows, findLatestZxid } from '#app/ensemble/core/server-rows.ts';
import { addLagAndRecentLatency } from '#app/ensemble/service/compare-polls.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { HealthMonitorOutput } from '#features/health/cli/monitor-output.ts';
import { formatTimeSeriesCsv } from '#features/health/core/exports/time-series-export.ts';
import { HealthTimeline } from '#features/health/core/history/timeline.ts';
import { scanForGrowth } from '#features/health/service/growth-scan.ts';
import { buildChartGaps } from '#features/health/view/chart-geometry.ts';
import { simulateHealthCheck } from '#test/support/health/simulated-checkup.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';
import { createFakeClock } from '../../../app/shared/service/fake-clock.ts';
import { UNLIMITED_SCHEDULER } from '#test/support/round-trips.ts';

function createMonitor() {
  const servers = new SimulatedHealthEnsemble();
  const { read, sleep, monitor } = createSimulatedHealthMonitor(servers, undefined, 0);
  const timeline = new HealthTimeline();
  /** Polls every 10 seconds, and returns the kinds of the events. */
  async function poll(count: number): Promise<string[]> {
    const kinds: string[] = [];
    for (let index = 0; index < count; index++) {
      const { evidence, events } = await read(10_000);
      timeline.add(evidence.sample);
      kinds.push(...events.map((event) => ('server' in event ? `${event.kind} ${event.server}` : event.kind)));
    }
    return kinds;
  }
  // One pixel is one second.
  const axis = { fromMs: 0, toMs: 1e6, left: 0, right: 1_000 };
  const listGaps = () => buildChartGaps(timeline.getTimeSeries(0, 1e6, 1_000), axis);
  return { servers, monitor, timeline, sleep, poll, listGaps };
}

test.each(['timesOut', 'down', 'hangs'] as const)(
  'if every server %s, none is recorded as down, the alert fires, and the time is a gap',
  async (state) => {
    const { servers, monitor, timeline, poll, listGaps } = createMonitor();
    await poll(3);
    for (const server of servers.all) server.state = state;
    expect(await poll(7)).toEqual(['unreachable', 'firing']);
    expect([...(monitor.last?.states.values() ?? [])]).toEqual(['unreachable', 'unreachable', 'unreachable']);
    for (const id of [2, 3]) servers.at(id).state = 'up';
    expect(await poll(3)).toEqual(['reachable', 'down zk-1:2181', 'resolved']);
    expect(listGaps()).toEqual([{ x: 30, width: 80 }]);
    expect(formatTimeSeriesCsv(timeline.getTimeSeries(40_000, 40_000, 1), String)).toContain('"zk-1:2181",,,');
  },
);

test.each([1, 3])('monitor --json prints down and back for each of %i servers if none is reachable', async (count) => {
  const servers = new SimulatedHealthEnsemble(count);
  const { read, monitor } = createSimulatedHealthMonitor(servers, undefined, 0);
  const stdout = new PassThrough();
  const output = new HealthMonitorOutput(stdout as unknown as NodeJS.WriteStream, true, { name: '', requests: 0 });
  async function poll(): Promise<object[]> {
    output.print(await read(10_000), monitor.alerts, false);
    const lines = String(stdout.read()).trim().split('\n');
    return lines.map((line) => JSON.parse(line) as { type: string }).filter(({ type }) => type === 'event');
  }
  const forEachServer = (event: object) => servers.all.map((_each, at) => ({ ...event, server: `zk-${at + 1}:2181` }));
  expect(await poll()).toEqual([]);
  for (const server of servers.all) server.state = 'down';
  const down = forEachServer({ kind: 'down', confidence: 'unknown' });
  expect(await poll()).toMatchObject([...down, { kind: 'unreachable' }]);
  expect(await poll()).toEqual([]);
  for (const server of servers.all) server.state = 'up';
  expect(await poll()).toMatchObject([...forEachServer({ kind: 'back' }), { kind: 'reachable' }]);
  servers.at(1).state = 'down';
  expect(await poll()).toMatchObject([{ kind: 'down', server: 'zk-1:2181' }, ...(count === 1 ? [{}] : [])]);
});

test('a short sleep of the computer is a gap, and ends the quiet period', async () => {
  const { sleep, poll, listGaps, timeline } = createMonitor();
  await poll(3);
  sleep(40_000);
  expect(await poll(2)).toEqual([]);
  expect([listGaps(), timeline.quietSinceMs()]).toEqual([[{ x: 30, width: 50 }], 80_000]);
});

test('check does not pass "all servers are online" if members are not reachable from here', async () => {
  const { results } = await simulateHealthCheck(new SimulatedHealthEnsemble(), { listed: [1] });
  expect(results['down']).toBe('unknown tolerance');
});

test.each([
  [2, 'ok'],
  [1, 'error'],
])('check with only the leader, which has %i synced followers, gives %s', async (followers, result) => {
  const servers = new SimulatedHealthEnsemble();
  servers.at(3).figures = { synced_followers: followers };
  expect((await simulateHealthCheck(servers, { listed: [3] })).results['down']).toBe(result);
});

const createStatus = (id: number, zxid: bigint, atMs = 0): ServerStatus => ({
  ...createEmptyStatus(`zk${id}:2181`, id === 1, atMs),
  reach: 'up',
  role: id === 3 ? 'leader' : 'follower',
  roundTripMs: 600,
  zxid,
});

test('in the first poll, a server does not lag behind members that were found and queried later', () => {
  const servers = [createStatus(1, 100n), createStatus(2, 500n, 3_000), createStatus(3, 900n, 3_000)];
  expect(addLagAndRecentLatency(servers, []).map(({ lag }) => lag)).toEqual([null, 400, 0]);
});

function buildRows(servers: ServerStatus[]) {
  const status = { connectionId: '', atMs: 0, servers, members: null, takesWrites: true };
  return buildServerRows(status, new Map(servers.map(({ server, reach }) => [server, reach === 'up' ? 'up' : 'down'])));
}

test.each([
  [3n, 6n],
  [9n, 9n],
])('with the zxid %i in the last reply, the status bar shows %i', (lastZxid, zxid) => {
  const rows = buildRows([createStatus(1, 5n), createStatus(2, 4n), createStatus(3, 6n)]);
  expect(findLatestZxid(rows, lastZxid)).toBe(zxid);
});

test.each<[Partial<ServerStatus>, boolean]>([
  [{}, true],
  [{ lag: 3 }, false],
  [{ lag: null }, false],
  [{ reach: 'down' }, false],
  [{ role: 'leader' }, false],
])('with the follower %o, the status bar says "in sync": %s', (change, isInSync) => {
  const create = (id: number): ServerStatus => ({ ...createStatus(id, 5n), lag: 0 });
  expect(areAllInSync(buildRows([{ ...create(1), ...change }, create(2), create(3)]))).toBe(isInSync);
});

/** Scans a tree in which each znode has `width` children, down to `depth`. Each request takes 300 ms. */
async function scanSlowly(width: number, depth: number) {
  const clock = createFakeClock();
  const names = Buffer.concat([
    Buffer.from([0, 0, 0, width]),
    ...Array.from({ length: width }, (_, index) => Buffer.from(`\0\0\0\x03${100 + index}`)),
  ]);
  const client = {
    chroot: '',
    capabilities: { systemPath: '/zookeeper' },
    scheduler: { ...UNLIMITED_SCHEDULER, window: 64 },
    get bulk() {
      return this;
    },
    async exists(path: string) {
      await cancellableSleep(clock, 300, undefined);
      const numChildren = Math.floor(path.length / 4) < depth ? width : 0;
      return { stat: { ctime: 0n, mtime: 0n, czxid: 1n, mzxid: 1n, cversion: 0, numChildren, dataLength: 0 } };
    },
    async getChildrenRaw(path: string) {
      await cancellableSleep(clock, 300, undefined);
      if (path === '/101') throw new KeeperError(ErrorCode.NoAuth, path);
      return { names, count: width };
    },
  } as unknown as ZooKeeper;
  const scan = scanForGrowth({ client, clock, juteMaxBuffer: 1e6, knownPaths: [] }, new AbortController().signal);
  await clock.advance(15_000);
  return (await scan).incomplete;
}

test('on a slow link, the forecasts cover 1,000 znodes, and name a subtree that they may not read', async () => {
  expect(await scanSlowly(10, 3)).toEqual([{ kind: 'denied', count: 1, path: '/101' }]);
});

test('a walk that runs out of time says so, instead of calling the tree too large', async () => {
  expect(await scanSlowly(1, 50)).toEqual([{ kind: 'timeout', ms: 5_000 }]);
});
