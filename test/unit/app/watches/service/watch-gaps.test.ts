import { describe, expect, test } from 'vitest';
import { MAX_BASELINE_ZNODES } from '#app/watches/contract/watches.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { MAX_COMPARISON_BYTES } from '#app/connections/service/watches/gap-comparison.ts';
import { MAX_KNOWN_ZNODES } from '#app/connections/service/watches/known-znodes.ts';
import { Perms } from '#core/model/acl.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { MAX_FAKE_BULK_REQUESTS } from '#test/support/fake-scheduler.ts';
import { openGapFixture, OUTAGES, RELEASES } from './watch-gap-fixture.ts';

const LOCKED = [{ perms: Perms.ALL, id: { scheme: 'digest', id: 'bob:x' } }];
const CASES = RELEASES.flatMap((release) => OUTAGES.map((outage) => [release, outage] as const));

async function openWatchedTree(release: (typeof RELEASES)[number] = '3.8') {
  const fixture = await openGapFixture(release);
  for (const name of ['b', 'c', 'd']) fixture.ensemble.put(`/a/${name}`, 'old');
  return { ...fixture, watchId: await fixture.watch('/a') };
}
const expected = (rows: unknown[], unknownPaths: string[] = []) => ({
  rows,
  summaries: [
    { changes: rows.filter((row) => typeof row !== 'string' || !row.startsWith('live')).length, unknownPaths },
  ],
});

describe.each(CASES)('on %s, after %s, the feed', (release, outage) => {
  test('lists each net change once, despite overlapping watches and replayed events', async () => {
    const { h, connectionId, ensemble, watch, interrupt, read } = await openWatchedTree(release);
    await watch('/a/b');
    await watch('/a/c', 'data');
    await watch('/a/c', 'children');
    await watch('/a/d', 'exists');
    interrupt(outage, () => {
      for (const path of ['/a/b', '/a/brief']) ensemble.put(path, 'between');
      for (const path of ['/a/c', '/a/d', '/a/brief']) ensemble.remove(path);
      for (const path of ['/a/b', '/a/d', '/a/e', '/a/e/f']) ensemble.put(path, 'new');
    });
    expect(await read()).toMatchObject(
      expected([
        'DataChanged /a/b old>new',
        'Deleted /a/c old>?',
        'Deleted /a/d old>?',
        'Created /a/d ?>new',
        'Created /a/e ?>new',
        'Created /a/e/f ?>new',
      ]),
    );
    expect((await h.call('watches.list', { connectionId }))[0]?.events).toBe(6);
    ensemble.put('/a/b', 'newer');
    expect((await read()).rows).toEqual(['live DataChanged /a/b new>newer']);
    interrupt(outage);
    expect(await read()).toMatchObject(expected([]));
  });

  test('lists only what a persistent or one-time watch covers', async () => {
    const { ensemble, watch, interrupt, read } = await openGapFixture(release);
    for (const path of ['/children', '/data', '/fired', '/gone', '/persistent', '/quiet']) ensemble.put(path, 'old');
    for (const kind of ['children', 'data', 'exists', 'persistent'] as const) await watch(`/${kind}`, kind);
    for (const path of ['/fired', '/gone']) await watch(path, 'data');
    await watch('/quiet', 'persistent');
    for (const path of ['/fired', '/quiet/child']) ensemble.put(path);
    await read();
    interrupt(outage, () => {
      for (const path of ['/children', '/data', '/exists', '/fired', '/persistent']) {
        ensemble.put(path, 'new');
        ensemble.put(`${path}/child`);
      }
      ensemble.remove('/gone');
    });
    expect(await read()).toMatchObject(
      expected([
        'ChildrenChanged /children ?>?',
        expect.stringMatching(/^DataChanged \/data old/),
        expect.stringMatching(/^Created \/exists/),
        'Deleted /gone old>?',
        'DataChanged /persistent old>new',
        'ChildrenChanged /persistent ?>?',
      ]),
    );
  });

  test('reports unreadable znodes as unknown, and never as created or deleted', async () => {
    const { ensemble, watch, interrupt, read } = await openGapFixture(release);
    ensemble.put('/a/locked/child');
    ensemble.put('/a/unlocked', 'x', LOCKED);
    ensemble.put('/a/unlocked/child');
    await watch('/a');
    interrupt(outage, () => {
      ensemble.node('/a/locked').acl = LOCKED;
      ensemble.node('/a/unlocked').acl = ensemble.node('/a').acl;
    });
    expect(await read()).toMatchObject(expected([], ['/a/unlocked', '/a/locked']));
  });

  test.each(OUTAGES)('has one summary and no duplicates if %s interrupts the comparison', async (second) => {
    const { ensemble, interrupt, beforeNext, read } = await openWatchedTree(release);
    beforeNext('getData', '/a/c', () => {
      interrupt(second, () => ensemble.remove('/a/d'));
      throw new ConnectionLostError('lost', true);
    });
    interrupt(outage, () => ['/a/b', '/a/c'].forEach((path) => ensemble.put(path, 'new')));
    expect(await read()).toMatchObject(
      expected(['DataChanged /a/b old>new', 'DataChanged /a/c old>new', 'Deleted /a/d old>?']),
    );
  });

  test('does not list the znodes beyond an incomplete baseline as created', { tags: 'slow' }, async () => {
    const { ensemble, watch, interrupt, read } = await openGapFixture(release);
    for (let index = 0; index < MAX_BASELINE_ZNODES + 5; index++) ensemble.put(`/a/n${index}`, 'old');
    const listChildren = ensemble.children.bind(ensemble);
    ensemble.children = (path) => (path === '/a' ? listChildren(path) : []);
    await watch('/a');
    interrupt(outage, () => ensemble.remove('/a/n0'));
    expect(await read()).toMatchObject(expected(['Deleted /a/n0 old>?'], ['/a']));
  });
});

describe('the comparison', () => {
  test('lists what an overtaking event proves, and reports what it hides as unknown', async () => {
    const { ensemble, interrupt, beforeNext, read } = await openWatchedTree();
    beforeNext('exists', '/a', () => ['/a/b', '/a/c', '/a/e'].forEach((path) => ensemble.put(path, 'new')));
    interrupt('reconnect', () => {
      for (const path of ['/a/b', '/a/e']) ensemble.put(path, 'hidden');
      ensemble.remove('/a/c');
    });
    expect(await read()).toMatchObject(
      expected(
        [
          'live DataChanged /a/b old>new',
          'Deleted /a/c old>?',
          'live Created /a/c ?>new',
          'Created /a/e ?>?',
          'live DataChanged /a/e ?>new',
        ],
        ['/a/b', '/a/c'],
      ),
    );
  });

  test('does not repeat an event whose value was not read, and ignores a lagging reply before the sync', async () => {
    const { ensemble, interrupt, beforeNext, read } = await openWatchedTree();
    const older = ensemble.node('/a/b');
    ensemble.put('/a/b', 'new');
    const newer = ensemble.node('/a/b');
    beforeNext('sync', '/', () => ensemble.nodes.set('/a/b', newer));
    interrupt('reconnect', () => ensemble.nodes.set('/a/b', older));
    expect(await read()).toMatchObject(expected(['live DataChanged /a/b old>?'], ['/a/b']));
  });

  test('does not lose a deletion that precedes the restored emulated watch on the znode', async () => {
    const { ensemble, watch, interrupt, beforeNext, read } = await openGapFixture('3.4');
    ensemble.put('/a/b/c/d', 'old');
    await watch('/a');
    beforeNext('getChildren2', '/a/b', () => ensemble.remove('/a/b/c/d'));
    interrupt('expiry');
    expect((await read()).rows).toEqual(['live Deleted /a/b/c/d old>?']);
  });

  test('skips a watch that is removed meanwhile, and does not run without watches', async () => {
    const { h, connectionId, watchId, ensemble, interrupt, read } = await openWatchedTree();
    h.client.change('connecting', 'lost');
    h.client.removeWatches = () => Promise.resolve();
    ensemble.remove('/a/b');
    await h.call('watches.remove', { connectionId, watchId });
    h.client.connect();
    expect(await read()).toMatchObject(expected([], ['/a']));
    interrupt('reconnect');
    expect((await read()).summaries).toEqual([]);
    expect(h.client.count('sync')).toBe(1);
  });

  test('continues if the connection is lost while a watch is being restored', async () => {
    const { h, connectionId, ensemble, interrupt, beforeNext, read } = await openWatchedTree();
    beforeNext('addWatch', '/a', () => {
      interrupt('reconnect');
      throw new ConnectionLostError('lost', true);
    });
    interrupt('expiry', () => ensemble.remove('/a/b'));
    expect(await read()).toMatchObject(expected(['Deleted /a/b old>?']));
    expect(await h.call('watches.list', { connectionId })).toMatchObject([{ ended: null }]);
  });
});

describe('nothing is compared', () => {
  test('if the new session sees an older zxid', async () => {
    const { ensemble, interrupt, read } = await openWatchedTree();
    ensemble.zxid = 1n;
    interrupt('expiry', () => ensemble.remove('/a'));
    expect(await read()).toMatchObject({ rows: [], summaries: [{ skipped: 'serverBehind' }] });
  });

  test.each(OUTAGES)('if the sync fails after %s', async (outage) => {
    const { ensemble, interrupt, beforeNext, read } = await openWatchedTree();
    beforeNext('sync', '/', () => {
      throw new KeeperError(ErrorCode.SystemError);
    });
    interrupt(outage, () => ensemble.remove('/a/b'));
    expect(await read()).toMatchObject({ rows: [], summaries: [{ skipped: 'serverBehind' }] });
  });

  test('on a read-only server', async () => {
    const { h, read } = await openWatchedTree();
    h.client.change('connecting', 'lost');
    h.client.change('connectedReadOnly', null);
    expect((await read()).summaries).toMatchObject([{ skipped: 'serverBehind' }]);
    expect(h.client.count('sync')).toBe(0);
  });
});

describe('the limits', () => {
  test.each([
    ['new znodes', MAX_BASELINE_ZNODES + 5, 1, MAX_BASELINE_ZNODES],
    ['children', WIDE_PARENT_CHILDREN, 1, 0],
  ])('on %s bound the requests, and the rest is unknown', async (_, count, size, changes) => {
    const { h, ensemble, interrupt, read } = await openWatchedTree();
    h.client.counts.clear();
    interrupt('reconnect', () => {
      for (let index = 0; index < count; index++) ensemble.put(`/a/n${index}`, new Uint8Array(size));
    });
    const [summary] = (await read()).summaries;
    // The other read is that of the ensemble configuration. The unchanged values are not read again.
    expect([summary?.changes, h.client.count('getData')]).toEqual([changes, changes + 1]);
    expect(summary?.unknown).toBeGreaterThan(0);
    expect(h.client.maxInFlight).toBeLessThanOrEqual(MAX_FAKE_BULK_REQUESTS);
  });

  test('on bytes hold before the values are requested, and the other changes are listed without theirs', async () => {
    const { h, ensemble, interrupt, read } = await openWatchedTree();
    h.client.counts.clear();
    interrupt('reconnect', () => {
      for (let index = 0; index < 400; index++) ensemble.put(`/a/n${index}`, new Uint8Array(60_000));
    });
    expect((await read()).summaries).toMatchObject([{ changes: 400, unknown: 0 }]);
    expect(h.client.count('getData') - 1).toBeLessThanOrEqual(MAX_COMPARISON_BYTES / 60_000);
  });

  test('on tracked znodes do not cause a creation to be listed again', { tags: 'slow' }, async () => {
    const { ensemble, interrupt, read } = await openWatchedTree('3.9');
    ensemble.children = (path) => (path === '/a/c' ? ['untracked'] : []);
    for (let index = 0; index < MAX_KNOWN_ZNODES - 4; index++) ensemble.put(`/a/b/n${index}`);
    ensemble.put('/a/c/untracked');
    for (let index = 0; index < MAX_KNOWN_ZNODES - 4; index++) ensemble.remove(`/a/b/n${index}`);
    await read();
    interrupt('reconnect');
    expect(await read()).toMatchObject(expected([], ['/a/c']));
  });
});
