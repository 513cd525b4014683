/**
 * Uses the desktop app as much as a person does in weeks, and checks that it leaks neither memory nor watches.
 * A cycle has 100 clicks, a connection that is opened and closed, a disconnect and 5,000 watch events.
 */

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect, Op } from '#hosts/library/client.ts';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { MAX_CACHED_PATHS } from '#app/connections/service/connection-cache.ts';
import { MAX_ROWS_PER_CALL } from '#app/znodes/contract/nodes.ts';
import { MAX_CACHED_VALUES } from '#app/subscriptions/view/value-cache.ts';
import {
  getConnectionTab,
  getTreeRow,
  retryUntilPasses,
  runPaletteCommand,
  waitUntilConnected,
} from '../e2e/support/workbench.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startFaultProxy, type FaultProxy } from '../support/fault-proxy.ts';
import { pickFreePort } from '../support/ports.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { createDataDirectoryWithProfile, launchApp, type DesktopApp } from './support/app.ts';
import { callBackend } from './support/bridge.ts';
import { attachToHeap, type Heap } from './support/heap.ts';
import { DesktopSession } from './support/session.ts';
import { openSavedConnection } from './support/window.ts';

const ROUNDS = 10;
const CYCLES_PER_ROUND = Number(process.env['ZOOSCOPE_SOAK_CYCLES'] ?? 20);
/** Even a short run needs these to fill the logs and the caches of the watch. */
const MIN_WARM_UP_CYCLES = 10;
const SNAPSHOT_FOLDER = process.env['ZOOSCOPE_HEAP_SNAPSHOTS'];
const MAX_HEAP_GROWTH = 1.1;
const CLICKS_PER_CYCLE = 100;
/** Each cycle clicks znodes that are new, so that state which outlives its znode adds up. */
const ZNODES_PER_CYCLE = 20;
const EVENTS_PER_CYCLE = 5_000;
const WRITES_PER_MULTI = 100;
const WATCHED_ZNODES = 500;
const WAIT_MS = 60_000;

/**
 * In one cycle, these keep as much as a full run would if it leaked about 10 kB per socket and 400 bytes per click.
 */
const PLANTED_LEAKS: Readonly<Record<string, string>> = {
  main: `{
    const leaked = [];
    const { prototype } = process.getBuiltinModule('node:net').Socket;
    const { connect } = prototype;
    prototype.connect = function (...args) {
      leaked.push(Buffer.alloc(1_800_000));
      return connect.apply(this, args);
    };
  }`,
  renderer: `{
    const leaked = [];
    addEventListener('click', () => leaked.push(new Array(9_000).fill(0.5)), true);
  }`,
};

const toMb = (bytes: number): string => (bytes / 1e6).toFixed(2);
const toValue = (path: string): Buffer => Buffer.from(JSON.stringify({ owner: path, timeoutMs: 3_000 }, null, 2));

/** Clicks rows from inside the page, which costs far less than the mouse. Each click waits for its value. */
const clickRows = (page: Page, paths: readonly string[]): Promise<void> =>
  page.evaluate(
    async ([rows, waitMs]) => {
      const waitFor = async (description: string, isMet: () => boolean): Promise<void> => {
        for (const deadline = performance.now() + waitMs; !isMet(); await new Promise(requestAnimationFrame))
          if (performance.now() > deadline)
            throw new Error(`The window did not show ${description}, but: ${document.body.innerText.slice(0, 2_000)}`);
      };
      for (const path of rows) {
        const findRow = () => document.querySelector<HTMLElement>(`[role=tree] [data-key="${path}"]`);
        await waitFor(`the row ${path}`, () => findRow() !== null);
        findRow()?.click();
        await waitFor(`the value of ${path}`, () =>
          [...document.querySelectorAll('.view-lines')].some(({ textContent }) => textContent.includes(`"${path}"`)),
        );
      }
    },
    [paths, WAIT_MS] as const,
  );

describeWithPrerequisites(['electron', 'desktop', 'zookeeper'], 'weeks of use', () => {
  let servers: ServerGroupHandle;
  let proxy: FaultProxy;
  let writer: Awaited<ReturnType<typeof connect>>;
  let session: DesktopSession;
  let app: DesktopApp;
  let heaps: readonly Heap[];
  let connectionId: string;
  let idleWatches: number;
  let writtenEvents = 0;
  let createdBatches = 0;

  beforeAll(async () => {
    servers = await startApacheStandalone({ config: { forceSync: 'no', maxSessionTimeout: '60000' } });
    proxy = await startFaultProxy({ port: servers.server(1).clientPort });
    writer = await connect(servers.connectString);
    const watched = Array.from({ length: WATCHED_ZNODES }, (_, n) => `/watched/n${n}`);
    await writer.multi(['/home', '/watched', ...watched].map((path) => Op.create(path, toValue(path))));
    session = await DesktopSession.start();
    const dataDirectory = createDataDirectoryWithProfile(session, proxy.connectString);
    const inspectorPort = await pickFreePort();
    app = await launchApp(session, { dataDirectory, args: [`--inspect=127.0.0.1:${inspectorPort}`] });
    heaps = [await attachToHeap('main', inspectorPort), await attachToHeap('renderer', app.port)];
    app.page.setDefaultTimeout(WAIT_MS);
    await openSavedConnection(app.page);
    const second = { ...PROFILE_DEFAULTS, id: null, auth: [], name: 'billing', connectString: servers.connectString };
    await callBackend(app.page, 'profiles.save', second);
    ({ connectionId } = (await callBackend(app.page, 'connections.list', {}))[0]!);
    await callBackend(app.page, 'watches.add', { connectionId, path: '/watched', kind: 'recursive' });
    await runPaletteCommand(app.page, 'Show watch events in panel');
    await clickRows(app.page, ['/home']);
    idleWatches = await countWatches();
  });
  afterAll(async () => {
    for (const heap of heaps ?? []) heap.close();
    await app?.stop();
    await session?.stop();
    await writer?.close();
    await proxy?.close();
    await servers?.stopAll();
  });

  const countWatches = async (): Promise<number> =>
    Number(/zk_watch_count\s+(\d+)/.exec(await servers.server(1).fourLetterWord('mntr'))?.[1]);

  async function expectWatchCount(count: number): Promise<void> {
    await retryUntilPasses(async () => expect(await countWatches()).toBe(count), WAIT_MS);
  }

  async function openAndCloseConnection(paths: readonly string[]): Promise<void> {
    const { page } = app;
    await page.getByRole('button', { name: 'Start page' }).click();
    await openSavedConnection(page, 'billing');
    await clickRows(page, paths);
    await runPaletteCommand(page, 'Close connection');
    await getConnectionTab(page, 'billing').waitFor({ state: 'detached' });
  }

  async function disconnect(): Promise<void> {
    expect(proxy.cut()).toBeGreaterThan(0);
    // Only a connection that has been restored can show this znode.
    await writer.create('/reconnected', null);
    await getTreeRow(app.page, '/reconnected').waitFor();
    await waitUntilConnected(app.page);
    await writer.delete('/reconnected', -1);
  }

  async function sendWatchEvents(): Promise<void> {
    const countEvents = async () => (await callBackend(app.page, 'watches.list', { connectionId }))[0]?.events ?? 0;
    const expected = (await countEvents()) + EVENTS_PER_CYCLE;
    for (let sent = 0; sent < EVENTS_PER_CYCLE; sent += WRITES_PER_MULTI)
      await writer.multi(
        Array.from({ length: WRITES_PER_MULTI }, () =>
          Op.setData(`/watched/n${++writtenEvents % WATCHED_ZNODES}`, Buffer.from(`{"weight":${writtenEvents}}`), -1),
        ),
      );
    await retryUntilPasses(async () => expect(await countEvents()).toBe(expected), WAIT_MS);
    const marker = `/watched/after-${writtenEvents}`;
    await writer.multi([Op.create(marker, null), Op.delete(marker, -1)]);
    await app.page.locator('.events [aria-posinset="1"]', { hasText: marker }).waitFor();
  }

  async function createZnodes(): Promise<string[]> {
    const batch = ++createdBatches;
    const paths = Array.from({ length: ZNODES_PER_CYCLE }, (_, n) => `/job-${batch}-${n}`);
    await writer.multi(paths.map((path) => Op.create(path, toValue(path))));
    return paths;
  }

  async function runCycle(): Promise<void> {
    const paths = await createZnodes();
    const clicks = Array.from({ length: CLICKS_PER_CYCLE - 2 }, (_, n) => paths[n % paths.length]!);
    await clickRows(app.page, [...clicks, '/home']);
    await openAndCloseConnection(paths.slice(0, 1));
    // Deleting the znodes would remove their watches, and so hide a leak.
    await expectWatchCount(idleWatches);
    await writer.multi(paths.map((path) => Op.delete(path, -1)));
    await sendWatchEvents();
    // This comes last, because the watch then compares its subtree, and adds the result to the events.
    await disconnect();
  }

  /** The first round fills the logs and the caches of the watch, but it clicks too few znodes for this cache. */
  async function fillValueCache(): Promise<void> {
    for (let clicked = 0; clicked < MAX_CACHED_VALUES; clicked += ZNODES_PER_CYCLE) {
      const paths = await createZnodes();
      await clickRows(app.page, [...paths, '/home']);
      await writer.multi(paths.map((path) => Op.delete(path, -1)));
    }
  }

  /**
   * The backend remembers the ACL and the child count of each row that the tree has read. Each cache is filled twice,
   * because V8 doubles the table of a full map once more, when the slots of evicted entries have used up its capacity.
   */
  async function fillPathCaches(): Promise<void> {
    for (let read = 0; read < 2 * MAX_CACHED_PATHS; read += MAX_ROWS_PER_CALL) {
      const paths = Array.from({ length: MAX_ROWS_PER_CALL }, (_, n) => `/home/${read + n}`);
      await writer.multi(paths.map((path) => Op.create(path, null)));
      await callBackend(app.page, 'tree.stats', { connectionId, paths });
      await writer.multi(paths.map((path) => Op.delete(path, -1)));
    }
  }

  /** Returns the bytes of data in each heap. */
  async function measureData(label: string): Promise<number[]> {
    const sizes = [];
    for (const heap of heaps) {
      const file = SNAPSHOT_FOLDER && join(SNAPSHOT_FOLDER, `${heap.name}-${label}.heapsnapshot`);
      const { data, code } = await heap.measure(file);
      process.stdout.write(`${label}, ${heap.name}: ${toMb(data)} MB of data, ${toMb(code)} MB of code\n`);
      sizes.push(data);
    }
    return sizes;
  }

  const findLeakingHeaps = (before: number[], after: number[]): string[] =>
    heaps.filter((_heap, at) => after[at]! / before[at]! >= MAX_HEAP_GROWTH).map(({ name }) => name);

  async function runCycles(count: number): Promise<void> {
    for (let cycle = 0; cycle < count; cycle++) await runCycle();
    await expectWatchCount(idleWatches);
  }

  test('the data in the heaps stops growing once the caches are full', async () => {
    await fillPathCaches();
    await fillValueCache();
    await runCycles(Math.max(CYCLES_PER_ROUND, MIN_WARM_UP_CYCLES));
    const before = await measureData('first-round');
    await runCycles((ROUNDS - 1) * CYCLES_PER_ROUND);
    expect(findLeakingHeaps(before, await measureData('last-round'))).toEqual([]);
  }, 7_200_000);

  test('the same check finds a planted leak in each process', async () => {
    const before = await measureData('before-leak');
    for (const heap of heaps) await heap.evaluate(PLANTED_LEAKS[heap.name]!);
    await runCycles(1);
    expect(findLeakingHeaps(before, await measureData('after-leak'))).toEqual(['main', 'renderer']);
  }, 900_000);

  test('closing the connection removes its last watches from the server', async () => {
    await callBackend(app.page, 'connections.close', { connectionId });
    await expectWatchCount(0);
  });
});
