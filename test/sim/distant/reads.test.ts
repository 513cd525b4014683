/** Counts the round trips of the scans, with the real client and scheduler on a simulated link. */
// @module-tag slow

import { beforeAll, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import type { EventPayload } from '#app/shared/contract/contract.ts';
import { scanForDeletion } from '#app/znodes/service/delete-scan.ts';
import { DistantApp } from './app.ts';
import { DistantServer, listTreePaths } from './server.ts';

const TREE = listTreePaths('/t', [10, 20, 25]);
const LOCKS = Array.from({ length: 200 }, (_, index) => [`/locks/l${index}`, `/locks/l${index}/lock-0000000001`]);
const SCAN = { scanId: 'scan', nodesPerSecondMax: null };
let app: DistantApp;
let output: string[] = [];

beforeAll(async () => {
  app = await DistantApp.start([...TREE, '/locks', ...LOCKS.flat(), '/s', '/s/a', '/s/a/x', '/s/c']);
  app.dispatcher.onEvent((name, payload) => {
    if (name !== 'console.output') return;
    for (const { parts } of (payload as EventPayload<'console.output'>).lines)
      output.push(parts.map(({ text }) => text).join(''));
  });
  await runConsole('ls /');
});

async function runConsole(text: string): Promise<{ readonly roundTrips: number }> {
  output = [];
  const { connectionId } = app;
  return app.measure(() => app.call('console.run', { connectionId, consoleId: 'console', text, language: 'en' }));
}

/** Lets the scheduler forget its window, so that each test starts slowly. */
const pause = (): Promise<void> => app.sleep(6_000);

test('a search by name visits 5,000 znodes in a few round trips, and its hits have stats', async () => {
  await pause();
  const stats: unknown[] = [];
  app.dispatcher.onEvent((name, payload) => {
    if (name === 'search.progress')
      stats.push(...(payload as EventPayload<'search.progress'>).hits.map(({ stat }) => stat));
  });
  const params = { ...SCAN, connectionId: app.connectionId, filter: 'below /t name n24', zoneMinutes: 0 };
  const result = await app.measure(() => app.call('search.run', params));
  expect(result).toMatchObject({ nodes: TREE.length, found: 200 });
  expect(stats).toMatchObject(Array(200).fill({ numChildren: 0 }));
  expect(result.roundTrips).toBeLessThanOrEqual(22);
});

test('the size analysis fills the scheduler’s window', async () => {
  await pause();
  const params = { ...SCAN, connectionId: app.connectionId, path: '/t', sample: false };
  const { total, roundTrips } = await app.measure(() => app.call('search.measure', params));
  expect(total.nodes).toBe(TREE.length);
  expect(roundTrips).toBeLessThanOrEqual(36);
});

test.each(['name n24', 'size > 100'])('a search for %s with a low rate does not read far ahead', async (condition) => {
  await pause();
  const params = { ...SCAN, connectionId: app.connectionId, filter: `below /t ${condition}`, zoneMinutes: 0 };
  const search = app.dispatcher.call('search', 'search.run', { ...params, nodesPerSecondMax: 50 });
  const startBytes = app.server.requestBytes;
  await app.sleep(3_000);
  // Each read of a znode has about 25 bytes.
  expect((app.server.requestBytes - startBytes) / 25).toBeLessThan(2_500);
  app.dispatcher.cancel('search');
  await app.server.run(search);
});

test('a deletion scan that reaches its limit drops its queued requests', async () => {
  const server = await DistantServer.start({ roundTripMs: 100 });
  await server.populate(listTreePaths('/t', [300, 2]));
  server.requestsPerMs = 1;
  const client = server.connect();
  let unsent = 0;
  client.requests.on(({ xid }) => (unsent += xid === 0 ? 1 : 0));
  const scan = scanForDeletion({ client }, ['/t'], 310, new AbortController().signal, () => undefined);
  expect(await server.run(scan)).toMatchObject({ truncated: true });
  await server.run(server.sleep(1_000));
  expect(unsent).toBeGreaterThan(0);
});

test.each([true, false])('a deletion scan of 2,000 siblings takes few round trips (ACLs: %s)', async (checkAcls) => {
  const server = await DistantServer.start({ roundTripMs: 100 });
  const paths = listTreePaths('/t', [2_000]);
  await server.populate(paths);
  const client = server.connect();
  await server.run(client.ready());
  for (const roots of [['/t'], paths.slice(1)]) {
    const scan = scanForDeletion({ client }, roots, 5_000, new AbortController().signal, () => undefined, {
      checkAcls,
    });
    expect((await server.measureMs(scan)) / 100).toBeLessThanOrEqual(10);
    expect((await scan).planned).toHaveLength(roots.length === 1 ? 2_001 : 2_000);
  }
});

test('the console lists all parents of a level together', async () => {
  await pause();
  const { roundTrips } = await runConsole('child_count /t');
  expect(output).toEqual(Array.from({ length: 10 }, (_, index) => `/t/n${index}: 520`));
  expect(roundTrips).toBeLessThanOrEqual(19);
});

test('a scan inspects its locks together', async () => {
  await pause();
  const params = { connectionId: app.connectionId, path: '/locks', searchId: 'scan', nodesPerSecondMax: null };
  const { found, roundTrips } = await app.measure(() => app.call('coordination.search', params));
  expect(found).toHaveLength(LOCKS.length);
  expect(roundTrips).toBeLessThanOrEqual(30);
});

test('the key/value table reads its values together', async () => {
  await pause();
  const params = { connectionId: app.connectionId, path: '/t/n0', nodesMax: 5_000 };
  const { settings, roundTrips } = await app.measure(() => app.call('configuration.read', params));
  expect(settings).toHaveLength(521);
  expect(roundTrips).toBeLessThanOrEqual(14);
});

test('tree draws the branches around an unreadable znode, and reports it', async () => {
  await app.server.run(
    app.server.connectDirectly().create('/s/b', encodeUtf8(''), { acl: [parseAcl('digest:other:hash:cdrwa') as Acl] }),
  );
  await runConsole('tree /s');
  expect(output.slice(0, 5)).toEqual(['/s', '├── a', '│   └── x', '├── b', '└── c']);
  expect(output[5]).toContain('/s/b');
  await runConsole('tree /s/b');
  expect(output.join()).toMatch(/^Insufficient permission/);
});

test('ls -R -w also watches the leaves, and tree includes /zookeeper', async () => {
  await runConsole('ls -R -w /s/a');
  await app.server.run(app.server.connectDirectly().create('/s/a/x/new', null));
  await pause();
  expect(output.join('\n')).toMatch(/NodeChildrenChanged.*\/s\/a\/x/);
  await runConsole('tree / 1');
  expect(output.at(-1)).toBe('└── zookeeper');
});
