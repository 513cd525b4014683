// @module-tag slow

import { describe, expect, test } from 'vitest';
import {
  getEntryValueBytes,
  MAX_BASELINE_ZNODES,
  MAX_EVENT_FEED_ENTRIES,
  MAX_RETAINED_VALUE_BYTES,
  MAX_WATCH_VALUE_BYTES,
  type UserWatchStatus,
} from '#app/watches/contract/watches.ts';
import { MAX_WATCH_READS_PER_SECOND, WatchReadScheduler } from '#app/connections/service/watches/read-scheduler.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { Perms } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { FakeScheduler, MAX_FAKE_BULK_REQUESTS } from '#test/support/fake-scheduler.ts';
import { createFakeClock, flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const LOCKED = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:x' } }];

/** Opens a connection to a server that behaves like the given release. */
async function openServer(release: '3.5' | '3.8' | '3.9') {
  const h = createServiceHarness();
  const connectionId = await h.open();
  const { client } = h;
  const deliver = client.deliver.bind(client);
  if (release !== '3.9') client.deliver = (event) => deliver({ ...event, zxid: null });
  if (release === '3.5') client.addWatch = () => Promise.reject(new KeeperError(ErrorCode.Unimplemented));
  const readFeed = () => h.call('feed.history', { connectionId, afterSeq: 0 });
  const text = (data?: Uint8Array | null) => (data ? new TextDecoder().decode(data) : '?');
  const countReads = () => client.count('exists') + client.count('getData') + client.count('getChildren2');
  /** Lets the reads finish, including those that wait for the rate limit. */
  async function settle(): Promise<void> {
    for (let reads = -1; reads !== countReads();) {
      reads = countReads();
      await h.clock.advance(200);
      do await flushAsyncWork();
      while (client.busy > 0);
    }
  }
  async function watch(path: string, kind: UserWatchStatus['kind'] = 'recursive') {
    const { watchId } = await h.call('watches.add', { connectionId, path, kind });
    await settle();
    return (await h.call('watches.list', { connectionId })).find((each) => each.watchId === watchId)!;
  }
  async function listChanges(): Promise<string[]> {
    await settle();
    return (await readFeed())
      .filter(({ watchId, type }) => watchId !== null || type === 'disconnected')
      .map(({ kind, type, path, before, beforeOutdated, after, afterMissing }) =>
        kind === 'gap'
          ? 'gap'
          : `${type} ${path} ${text(before)}${beforeOutdated ? '*' : ''} > ${afterMissing ?? text(after)}`,
      );
  }
  return { h, connectionId, client, ensemble: h.ensemble, watch, settle, readFeed, listChanges };
}

describe.each(['3.5', '3.8', '3.9'] as const)('a recursive watch on %s', (release) => {
  test('reports the old and new values of the first change, a creation and a deletion', async () => {
    const { ensemble, watch, settle, listChanges } = await openServer(release);
    ensemble.put('/a/b/c', 'one');
    ensemble.put('/a/d', 'old');
    expect(await watch('/a')).toMatchObject({
      baseline: { znodes: 4, state: 'complete' },
      emulated: release === '3.5',
    });
    for (const change of [
      () => ensemble.put('/a/b/c', 'two'),
      () => ensemble.put('/a/b/c/e', 'new'),
      () => ensemble.remove('/a/d'),
      () => ensemble.put('/a/b/c/e', 'newer'),
    ]) {
      change();
      await settle();
    }
    expect(await listChanges()).toEqual([
      'NodeDataChanged /a/b/c one > two',
      'NodeCreated /a/b/c/e ? > new',
      'NodeDeleted /a/d old > ?',
      'NodeDataChanged /a/b/c/e new > newer',
    ]);
  });

  test('waits for a znode that does not exist, also after its deletion, and ends when removed', async () => {
    const { h, connectionId, ensemble, watch, settle, listChanges } = await openServer(release);
    const { watchId } = await watch('/a');
    for (const change of [() => ensemble.put('/a', 'x'), () => ensemble.remove('/a'), () => ensemble.put('/a', 'y')]) {
      change();
      await settle();
    }
    await h.call('watches.remove', { connectionId, watchId });
    ensemble.put('/a', 'z');
    expect(await listChanges()).toEqual(['NodeCreated /a ? > x', 'NodeDeleted /a x > ?', 'NodeCreated /a ? > y']);
  });

  test('reads a bounded baseline, and reports that it is incomplete', async () => {
    const { client, ensemble, watch } = await openServer(release);
    for (let index = 0; index < MAX_BASELINE_ZNODES + 50; index++) ensemble.put(`/a/n${index}`, 'x');
    // The fake lists children by scanning all znodes, which is needlessly slow for leaves.
    const listChildren = ensemble.children.bind(ensemble);
    ensemble.children = (path) => (path === '/a' ? listChildren(path) : []);
    const reads = client.count('getData');
    expect((await watch('/a')).baseline).toEqual({ znodes: MAX_BASELINE_ZNODES, state: 'incomplete' });
    expect(client.count('getData') - reads).toBe(MAX_BASELINE_ZNODES);
    expect(client.maxInFlight).toBeLessThanOrEqual(MAX_FAKE_BULK_REQUESTS);
  });

  test('reads only the stat of a large value, and no stat before a value of known size', async () => {
    const { client, ensemble, watch, settle, readFeed } = await openServer(release);
    ensemble.put('/a/small', 'one');
    ensemble.put('/a/large', new Uint8Array(900_000));
    await watch('/a');
    ensemble.put('/a/large', new Uint8Array(800_000));
    await settle();
    expect([(await readFeed()).at(-1)?.afterStat?.dataLength, client.count('getData')]).toEqual([800_000, 2]);
    client.counts.clear();
    ensemble.put('/a/small', 'two');
    await settle();
    expect([...client.counts]).toEqual([['getData', 1]]);
  });

  test('requests no value beyond the bytes of the baseline, nor beyond the rate', async () => {
    const { h, client, ensemble, watch } = await openServer(release);
    for (let index = 0; index < 100; index++) ensemble.put(`/a/n${index}`, new Uint8Array(MAX_WATCH_VALUE_BYTES));
    const times: number[] = [];
    ensemble.before = (operation) => void (operation === 'getData' && times.push(h.clock.monotonicMs()));
    expect((await watch('/a')).baseline?.state).toBe('incomplete');
    expect(client.count('getData')).toBe(1 + 64);
    expect(times.at(-1)! - times[1]!).toBeGreaterThanOrEqual(400);
  });

  test('lists no wide parent, and only one of several long lists', async () => {
    const { ensemble, watch } = await openServer(release);
    for (const [name, numChildren] of Object.entries({ b: 450_000, c: 15_000, d: 15_000 })) {
      ensemble.put(`/a/${name}`);
      Object.assign(ensemble.node(`/a/${name}`).stat, { numChildren });
    }
    const listed: unknown[] = [];
    ensemble.before = (operation, path) => void (operation === 'getChildren2' && listed.push(path));
    expect([(await watch('/a')).baseline?.state, listed]).toEqual(['incomplete', ['/a', '/a/c']]);
  });

  test('names the unreadable znodes of a baseline, apart from its limits', async () => {
    const { ensemble, watch } = await openServer(release);
    for (const path of ['/a/locked', '/a/secret']) ensemble.put(path, 'x', LOCKED);
    expect((await watch('/a')).baseline).toMatchObject({
      state: 'complete',
      unreadable: { count: 2, firstPath: '/a/locked' },
    });
  });
});

describe.each(['3.8', '3.9'] as const)('on %s, a value', (release) => {
  test('belongs only to the event that wrote it', async () => {
    const { ensemble, watch, listChanges } = await openServer(release);
    ensemble.put('/a/b', 'one');
    ensemble.put('/a/c', 'one');
    await watch('/a');
    ensemble.put('/a/b', 'two');
    ensemble.put('/a/b', 'three');
    ensemble.put('/a/c', 'two');
    ensemble.remove('/a/c');
    ensemble.put('/a/c', 'again');
    expect(await listChanges()).toEqual([
      'NodeDataChanged /a/b one > replaced',
      'NodeDataChanged /a/b one* > three',
      'NodeDataChanged /a/c one > replaced',
      'NodeDeleted /a/c one* > ?',
      'NodeCreated /a/c ? > again',
    ]);
  });

  test('of a later write is not shown for a one-time watch', async () => {
    const { ensemble, watch, listChanges } = await openServer(release);
    ensemble.put('/a', 'one');
    await watch('/a', 'data');
    ensemble.put('/a', 'two');
    ensemble.put('/a', 'three');
    expect(await listChanges()).toEqual(['NodeDataChanged /a one > replaced']);
  });

  test('from before a disconnect is marked as outdated, unless the version proves otherwise', async () => {
    const { client, ensemble, watch, listChanges } = await openServer(release);
    for (const name of ['b', 'c', 'd']) ensemble.put(`/a/${name}`, 'one');
    await watch('/a');
    client.change('connecting', 'lost');
    ensemble.clients.delete(client);
    ensemble.put('/a/b', 'missed');
    ensemble.clients.add(client);
    client.connect();
    ensemble.put('/a/b', 'two');
    ensemble.put('/a/c', 'two');
    ensemble.remove('/a/d');
    expect(await listChanges()).toEqual([
      'gap',
      'NodeDeleted /a/d one* > ?',
      'NodeDataChanged /a/b one* > two',
      'NodeDataChanged /a/c one > two',
    ]);
  });
});

test('an emulated watch combines changes in quick succession, and marks the old value', async () => {
  const { ensemble, watch, listChanges } = await openServer('3.5');
  ensemble.put('/a', 'one');
  await watch('/a');
  ensemble.put('/a', 'two');
  ensemble.put('/a', 'three');
  expect(await listChanges()).toEqual(['NodeDataChanged /a one* > three']);
});

test('an emulated watch does not show a later value as the value of a creation', async () => {
  const { ensemble, watch, listChanges } = await openServer('3.5');
  ensemble.put('/a', 'root');
  await watch('/a');
  ensemble.put('/a/b', 'one');
  ensemble.put('/a/b', 'two');
  expect(await listChanges()).toEqual(['NodeCreated /a/b ? > replaced', 'NodeDataChanged /a/b ? > two']);
});

test('an emulated watch marks an old value from before a disconnect as outdated', async () => {
  const { client, ensemble, watch, listChanges } = await openServer('3.5');
  ensemble.put('/a/b', 'one');
  await watch('/a');
  client.change('connecting', 'lost');
  client.connect();
  ensemble.remove('/a/b');
  expect(await listChanges()).toEqual(['gap', 'NodeDeleted /a/b one* > ?']);
});

test('an emulated watch stops listing a znode that has more children than it can watch', async () => {
  const { client, ensemble, watch, settle } = await openServer('3.5');
  for (let index = 0; index < MAX_BASELINE_ZNODES; index++) ensemble.put(`/a/n${index}`, 'x');
  const listChildren = ensemble.children.bind(ensemble);
  ensemble.children = (path) => (path === '/a' ? listChildren(path) : []);
  await watch('/a');
  const listings = client.count('getChildren2');
  ensemble.put('/a/extra', 'x');
  await settle();
  expect(client.count('getChildren2')).toBe(listings);
});

test('a parent that has become wide is not listed after each event, and gets no children watch', async () => {
  const { h, connectionId, client, ensemble, watch, settle } = await openServer('3.5');
  ensemble.put('/a');
  await watch('/a', 'persistent');
  client.counts.clear();
  for (let index = 0; index < 20_004; index++) {
    ensemble.put(`/a/n${index}`);
    if (index > 20_000) await settle();
  }
  expect((await h.fail('watches.add', { connectionId, path: '/a', kind: 'children' })).code).toBe('TooManyNodes');
  expect(client.count('getChildren2')).toBe(1);
});

test('a data watch that was refused reports no later event', async () => {
  const { h, connectionId, ensemble, listChanges } = await openServer('3.9');
  expect((await h.fail('watches.add', { connectionId, path: '/a', kind: 'data' })).code).toBe('NoNode');
  ensemble.put('/a');
  expect(await listChanges()).toEqual([]);
});

test('events that arrive together all get their values, although the first read is not sent yet', async () => {
  const { client, ensemble, watch, listChanges } = await openServer('3.8');
  const paths = ['/a/b', '/a/c', '/a/d'];
  for (const path of paths) ensemble.put(path, 'one');
  await watch('/a');
  // The real client queues every request until the end of the tick.
  Object.defineProperty(client, 'load', { value: { inFlight: 0, queued: 1, watches: 1 } });
  for (const path of paths) ensemble.put(path, 'two');
  expect(await listChanges()).toEqual(paths.map((path) => `NodeDataChanged ${path} one > two`));
});

describe('a flood of events', () => {
  test('at 5,000 per second causes a bounded number of reads and entries, and marks the values that were not read', async () => {
    const { h, client, ensemble, watch, settle, readFeed } = await openServer('3.9');
    for (let index = 0; index < 2_000; index++) ensemble.put(`/a/n${index}`, 'x');
    await watch('/a');
    const reads = client.count('getData');
    for (let step = 0; step < 20; step++) {
      for (let index = 0; index < 500; index++) ensemble.put(`/a/n${(step * 500 + index) % 2_000}`, `v${step}`);
      do await flushAsyncWork();
      while (client.busy > 0);
      await h.clock.advance(100);
    }
    // Two seconds touch at most eleven of the limiter's windows of 200 ms.
    expect(client.count('getData') - reads).toBeLessThanOrEqual(2.2 * MAX_WATCH_READS_PER_SECOND);
    expect(client.maxInFlight).toBeLessThanOrEqual(MAX_FAKE_BULK_REQUESTS);
    await settle();
    const feed = await readFeed();
    expect(feed).toHaveLength(MAX_EVENT_FEED_ENTRIES);
    expect(feed.every(({ after, afterMissing }) => (after === undefined) !== (afterMissing === undefined))).toBe(true);
    expect(feed.some(({ afterMissing }) => afterMissing === 'skipped')).toBe(true);
    expect(feed.filter(({ afterStat, zxid }) => afterStat && afterStat.mzxid !== zxid)).toEqual([]);
  });

  test('with large values retains only the newest values', async () => {
    const { ensemble, watch, settle, readFeed } = await openServer('3.9');
    await watch('/a');
    for (let round = 0; round < 20; round++) {
      for (let index = 0; index < 10; index++) ensemble.put(`/a/n${index}`, new Uint8Array(MAX_WATCH_VALUE_BYTES));
      await settle();
    }
    const feed = await readFeed();
    expect(feed.reduce((sum, entry) => sum + getEntryValueBytes(entry), 0)).toBeLessThanOrEqual(
      MAX_RETAINED_VALUE_BYTES,
    );
    expect([feed.at(-190)?.after?.length, feed.at(-1)?.after?.length]).toEqual([undefined, MAX_WATCH_VALUE_BYTES]);
  });
});

test('replies that exceed the byte budget of the watches delay the next read until the average rate fits', async () => {
  const clock = createFakeClock();
  const reads = new WatchReadScheduler(clock, { client: { scheduler: new FakeScheduler() } as unknown as ZooKeeper });
  await reads.run('event', async () => reads.countBytes(10 * 1024 * 1024));
  let isSent = false;
  void reads.run('event', async () => (isSent = true));
  await clock.advance(1_900);
  expect(isSent).toBe(false);
  await clock.advance(200);
  expect(isSent).toBe(true);
});
