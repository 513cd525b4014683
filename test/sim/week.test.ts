/**
 * A week of use leaves nothing behind. One connection stays open and monitored. Every two hours a window opens, works on it and
 * on a second connection, loses the network and closes; then the machine sleeps until the next visit, which costs the
 * sessions. ZOOSCOPE_AWAKE_MINUTES: how long it stays awake at least, each time.
 */

import { setMaxListeners } from 'node:events';
import { expect, test } from 'vitest';
import type { TransferJob } from '../../src/app/contract/jobs.ts';
import { DAY, MINUTE, SECOND } from '../../src/features/health/core/units.ts';
import { draftOf, text } from '../unit/services/harness.ts';
import { WeekWorld, type AppWindow } from './week-world.ts';

const AWAKE_MS = Number(process.env['ZOOSCOPE_AWAKE_MINUTES'] ?? 0) * MINUTE;
const VISITS_A_DAY = 12;
/** For compiled code, the feed and the requests, which are not full yet, and the thinned figures, whose files are on the heap here. */
const GROWTH_BYTES_MAX = 4_000_000;
const PLAIN = { kind: 'persistent', acl: null, ttlMs: null, parents: true } as const;
const TAKING = { ephemerals: false, acl: true };

const world = new WeekWorld();

async function jobDone(window: AppWindow, { jobId }: TransferJob): Promise<void> {
  await world.pass(3 * SECOND);
  expect((await window.call('jobs.list', {})).find((job) => job.jobId === jobId)?.state).toBe('done');
}

async function connected(window: AppWindow, connectionId: string): Promise<void> {
  await world.pass(15 * SECOND);
  const state = async () =>
    (await window.call('connections.list', {})).find((each) => each.connectionId === connectionId)?.state;
  if ((await state()) === 'expired') await window.call('connections.reopen', { connectionId });
  await world.pass(SECOND);
  expect(await state()).toBe('connected');
}

async function look(window: AppWindow, connectionId: string, path: string): Promise<void> {
  const walk = { connectionId, walkId: path, nodesPerSecondMax: null };
  await window.call('cluster.watch', { connectionId, on: true, seldom: true });
  await window.call('tree.children', { connectionId, path, wideAbove: null, watch: true });
  expect((await window.call('search.run', { ...walk, filter: `below ${path} value two`, zoneMinutes: 0 })).found).toBe(
    1,
  );
  await window.call('search.measure', { ...walk, path, sample: false });
  await window.call('sessions.list', { connectionId, anew: true });
  await window.call('coordination.find', { connectionId, path });
  await window.call('lenses.find', { connectionId, below: null });
  await window.call('health.check', { connectionId });
}

/** On nodes of its own, which are gone afterwards. */
async function work(window: AppWindow, connectionId: string, path: string): Promise<void> {
  const top = { connectionId, path };
  const leaf = { connectionId, path: `${path}/a` };
  const { watchId } = await window.call('watches.add', { ...top, kind: 'recursive' });
  await window.call('node.create', { ...leaf, ...PLAIN, data: text('one') });
  await window.call('node.read', { ...leaf, watch: true });
  await window.call('console.run', {
    connectionId,
    consoleId: path,
    text: `create -e ${path}/e x; get -w ${path}/e; set ${path}/e y`,
    language: 'en',
  });
  await window.call('node.write', { ...leaf, data: text('two'), version: 0 });
  await look(window, connectionId, path);

  const {
    operations: [saved],
  } = await window.call('history.list', { profileId: null, path: leaf.path, below: false, from: 0, count: 1 });
  await jobDone(
    window,
    await window.call('history.undo', {
      connectionId,
      operationId: saved?.operationId ?? '',
      indexes: null,
      conflicts: 'leave',
    }),
  );
  const file = '/exports/week.jsonl';
  await jobDone(
    window,
    await window.call('jobs.read', {
      work: { kind: 'export', ...top, ...TAKING, file, compression: 'none', overwriteFile: true },
      dryRun: false,
    }),
  );
  const opened = await window.call('connections.openFile', { file });
  await window.call('connections.close', { connectionId: opened.connectionId });

  const { token } = await window.call('node.deletePreview', { ...top, limit: 100, jobId: path });
  expect((await window.call('node.delete', { ...top, token, jobId: path })).deleted).toBe(3);
  await window.call('watches.remove', { connectionId, watchId });
}

async function liveVisit(visit: number, standing: string, profileId: string): Promise<void> {
  const beginMs = world.clock.nowMs;
  const window = world.openWindow();
  const { connectionId } = await window.call('connections.open', { profileId });
  await connected(window, standing);
  await work(window, standing, `/standing-${visit}`);
  await work(window, connectionId, `/passing-${visit}`);
  // Shorter than a session, and longer.
  await world.outage(visit % 2 === 0 ? 3 * SECOND : 40 * SECOND);
  if (visit % 3 !== 0) await connected(window, connectionId);
  await window.call('connections.close', { connectionId });
  await connected(window, standing);
  window.close();
  await world.pass(beginMs + AWAKE_MS - world.clock.nowMs);
  world.clock.freeze(beginMs + DAY / VISITS_A_DAY - world.clock.nowMs);
}

test('a week of use leaves no growth of timers, connections, files or memory', async () => {
  // As the hosts do.
  setMaxListeners(1_000);
  const server = await world.startServer();
  const window = world.openWindow();
  const save = async (name: string) =>
    (await window.call('profiles.save', draftOf({ name, connectString: '127.0.0.1:2181' }))).id;
  const { connectionId } = await window.call('connections.open', { profileId: await save('standing') });
  const passing = await save('passing');
  await window.call('watches.add', { connectionId, path: '/', kind: 'recursive' });
  await window.call('health.saveRules', { connectionId, rules: 'probe on' });

  const liveDays = async (from: number, to: number) => {
    for (let visit = from * VISITS_A_DAY; visit < to * VISITS_A_DAY; visit++)
      await liveVisit(visit, connectionId, passing);
    await connected(window, connectionId);
    // History is meant to grow, up to bounds that a week does not reach (journal.test.ts).
    await window.call('history.forget', { operationIds: null });
    return { handles: world.handles(), heap: world.heap(), files: await world.files() };
  };
  // By then the list of jobs is full.
  const early = await liveDays(0, 3);
  const late = await liveDays(3, 7);

  expect(late.handles).toEqual(early.handles);
  const moreFiles = (names: RegExp): number =>
    late.files.filter((name) => names.test(name)).length - early.files.filter((name) => names.test(name)).length;
  expect(moreFiles(/^jobs|^history|\.raw\./)).toBe(0);
  // Between two purges.
  expect(moreFiles(/^server/)).toBeLessThanOrEqual(2);
  // Kept by day, for a week or five: who was connected; thinned figures and events of each connection.
  expect(moreFiles(/^sessions|^health/)).toBeLessThanOrEqual(4 * 5);
  // Fewer than one a day, let alone one a visit.
  expect(late.heap.functions - early.heap.functions).toBeLessThan(4);
  expect(late.heap.promises - early.heap.promises).toBeLessThan(4);
  expect(late.heap.bytes - early.heap.bytes).toBeLessThan(GROWTH_BYTES_MAX);

  await world.finish(world.services.close());
  await world.finish(server.stop());
  expect(world.errors).toEqual([]);
  expect(world.handles()).toMatchObject({ timers: 0, connections: 0 });
});
