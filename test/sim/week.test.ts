/**
 * Checks that a simulated week of use leaks no resources. One connection stays open and monitored all week.
 *
 * The week consists of two-hour cycles. In each cycle, a window opens and works on two connections. The network then
 * fails, and the window closes. The machine sleeps until the next cycle, which expires the sessions.
 * ZOOSCOPE_AWAKE_MINUTES sets the minimum time that the machine stays awake in each cycle.
 */
// @module-tag slow

import { setMaxListeners } from 'node:events';
import { expect, test } from 'vitest';
import { MS_PER_DAY, MS_PER_MINUTE, MS_PER_SECOND } from '../../src/core/base/units.ts';
import type { TransferJob } from '../../src/app/jobs/contract/jobs.ts';
import { createProfileDraft, toUtf8Bytes } from '../unit/app/shared/service/service-harness.ts';
import { LongRunSimulation, type SimulatedUiWindow } from './week-world.ts';

const AWAKE_MS = Number(process.env['ZOOSCOPE_AWAKE_MINUTES'] ?? 0) * MS_PER_MINUTE;
const CYCLES_PER_DAY = 12;
/**
 * The maximum heap growth that does not count as a leak. Some growth is expected: V8 compiles more code, and the event
 * feed and request log have not reached their size limits. In this test, the files of downsampled metrics are also kept
 * in memory.
 */
const MAX_HEAP_GROWTH_BYTES = 4_000_000;
const CREATE_OPTIONS = { kind: 'persistent', acl: null, ttlMs: null, parents: true } as const;
const EXPORT_OPTIONS = { ephemerals: false, acl: true };

const simulation = new LongRunSimulation();

async function expectJobDone(window: SimulatedUiWindow, { jobId }: TransferJob): Promise<void> {
  await simulation.advance(3 * MS_PER_SECOND);
  expect((await window.call('jobs.list', {})).find((job) => job.jobId === jobId)?.state).toBe('done');
}

async function expectConnected(window: SimulatedUiWindow, connectionId: string): Promise<void> {
  await simulation.advance(15 * MS_PER_SECOND);
  const state = async () =>
    (await window.call('connections.list', {})).find((each) => each.connectionId === connectionId)?.state;
  if ((await state()) === 'expired') await window.call('connections.reopen', { connectionId });
  await simulation.advance(MS_PER_SECOND);
  expect(await state()).toBe('connected');
}

async function useReadFeatures(window: SimulatedUiWindow, connectionId: string, path: string): Promise<void> {
  const scan = { connectionId, scanId: path, nodesPerSecondMax: null };
  await window.call('cluster.watch', { connectionId, on: true, slow: true });
  await window.call('tree.children', {
    connectionId,
    path,
    wideAbove: null,
    subscription: { id: 'children', readsAll: false },
  });
  expect((await window.call('search.run', { ...scan, filter: `below ${path} value two`, zoneMinutes: 0 })).found).toBe(
    1,
  );
  await window.call('search.measure', { ...scan, path, sample: false });
  await window.call('sessions.list', { connectionId, rescan: true });
  await window.call('coordination.find', { connectionId, path });
  await window.call('lenses.find', { connectionId, below: null });
  await window.call('health.check', { connectionId });
}

/** Exercises the write features on znodes below `path`, and deletes those znodes at the end. */
async function useWriteFeatures(window: SimulatedUiWindow, connectionId: string, path: string): Promise<void> {
  const top = { connectionId, path };
  const leaf = { connectionId, path: `${path}/a` };
  const { watchId } = await window.call('watches.add', { ...top, kind: 'recursive' });
  await window.call('node.create', { ...leaf, ...CREATE_OPTIONS, data: toUtf8Bytes('one') });
  await window.call('node.read', { ...leaf, subscription: { id: 'data', readsAll: false } });
  await window.call('console.run', {
    connectionId,
    consoleId: path,
    text: `create -e ${path}/e x; get -w ${path}/e; set ${path}/e y`,
    language: 'en',
  });
  await window.call('node.write', { ...leaf, data: toUtf8Bytes('two'), version: 0 });
  await useReadFeatures(window, connectionId, path);

  const {
    operations: [saved],
  } = await window.call('history.list', { profileId: null, path: leaf.path, below: false, from: 0, count: 1 });
  await expectJobDone(
    window,
    await window.call('history.undo', {
      connectionId,
      operationId: saved?.operationId ?? '',
      indexes: null,
      conflicts: 'leave',
    }),
  );
  const file = '/exports/week.jsonl';
  await expectJobDone(
    window,
    await window.call('jobs.read', {
      work: { kind: 'export', ...top, ...EXPORT_OPTIONS, file, compression: 'none', overwriteFile: true },
      dryRun: false,
    }),
  );
  const opened = await window.call('connections.openFile', { file });
  await window.call('connections.close', { connectionId: opened.connectionId });

  const { token } = await window.call('node.deletePreview', { ...top, limit: 100, jobId: path });
  expect((await window.call('node.delete', { ...top, token, jobId: path })).deleted).toBe(3);
  await window.call('watches.remove', { connectionId, watchId });
}

async function simulateUsageCycle(cycle: number, monitoredConnectionId: string, profileId: string): Promise<void> {
  const beginMs = simulation.clock.nowMs;
  const window = simulation.openWindow();
  const { connectionId } = await window.call('connections.open', { profileId });
  await expectConnected(window, monitoredConnectionId);
  await useWriteFeatures(window, monitoredConnectionId, `/standing-${cycle}`);
  await useWriteFeatures(window, connectionId, `/passing-${cycle}`);
  // Alternate between an outage that is shorter than the session timeout and one that is longer.
  await simulation.simulateOutage(cycle % 2 === 0 ? 3 * MS_PER_SECOND : 40 * MS_PER_SECOND);
  if (cycle % 3 !== 0) await expectConnected(window, connectionId);
  await window.call('connections.close', { connectionId });
  await expectConnected(window, monitoredConnectionId);
  window.close();
  await simulation.advance(beginMs + AWAKE_MS - simulation.clock.nowMs);
  simulation.clock.freeze(beginMs + MS_PER_DAY / CYCLES_PER_DAY - simulation.clock.nowMs);
}

test('a week of use does not increase the number of timers, connections or files, or the memory', async () => {
  // Raise the limit on event listeners, as the real app does.
  setMaxListeners(1_000);
  const server = await simulation.startServer();
  const window = simulation.openWindow();
  const save = async (name: string) =>
    (await window.call('profiles.save', createProfileDraft({ name, connectString: '127.0.0.1:2181' }))).id;
  const { connectionId } = await window.call('connections.open', { profileId: await save('standing') });
  const temporaryProfileId = await save('passing');
  await window.call('watches.add', { connectionId, path: '/', kind: 'recursive' });
  await window.call('health.saveRules', { connectionId, rules: 'probe on' });

  const simulateDays = async (from: number, to: number) => {
    for (let cycle = from * CYCLES_PER_DAY; cycle < to * CYCLES_PER_DAY; cycle++)
      await simulateUsageCycle(cycle, connectionId, temporaryProfileId);
    await expectConnected(window, connectionId);
    // Clear History before measuring, because its growth is not a leak. It has size limits, but a week does not reach
    // them. The journal's own tests cover those limits.
    await window.call('history.forget', { operationIds: null });
    return { handles: simulation.countHandles(), heap: simulation.measureHeap(), files: await simulation.listFiles() };
  };
  // Take the first measurement after three days, when the job list has reached its maximum length and stops growing.
  const early = await simulateDays(0, 3);
  const late = await simulateDays(3, 7);

  expect(late.handles).toEqual(early.handles);
  const countAddedFiles = (names: RegExp): number =>
    late.files.filter((name) => names.test(name)).length - early.files.filter((name) => names.test(name)).length;
  expect(countAddedFiles(/^jobs|^history|\.raw\./)).toBe(0);
  // The server's automatic purge deletes old files, so their number grows only until the next purge.
  expect(countAddedFiles(/^server/)).toBeLessThanOrEqual(2);
  // Some growth is expected here. The app writes daily files for session records, and for each connection's downsampled
  // metrics and events. It keeps them for one or five weeks.
  expect(countAddedFiles(/^sessions|^health(?!.*\.growth\.)/)).toBeLessThanOrEqual(4 * 5);
  // Each of the two connections also has a daily file with the measurements for forecasts, which is kept for five weeks.
  expect(countAddedFiles(/^health.*\.growth\./)).toBeLessThanOrEqual(4 * 2);
  // The heap must grow by fewer than one object per simulated day. A leak would add at least one object in each
  // two-hour cycle of the simulation.
  expect(late.heap.functions - early.heap.functions).toBeLessThan(4);
  expect(late.heap.promises - early.heap.promises).toBeLessThan(4);
  expect(late.heap.bytes - early.heap.bytes).toBeLessThan(MAX_HEAP_GROWTH_BYTES);

  await simulation.runUntilSettled(simulation.services.close());
  await simulation.runUntilSettled(server.stop());
  expect(simulation.errors).toEqual([]);
  expect(simulation.countHandles()).toMatchObject({ timers: 0, connections: 0 });
});
