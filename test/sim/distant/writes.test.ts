/** Counts the round trips of bulk writes over a slow link, and interrupts them while a wide window is in flight. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import type { TransferJob, TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { DistantApp } from './app.ts';
import { listTreePaths } from './server.ts';
import { parseAclList } from '../undo/choices.ts';

const PATHS = listTreePaths('/t', [4, 10, 100]);
const NEW_ACL = parseAclList('world:anyone:cdrwa,ip:10.0.0.1:r');
const JOBS = {
  delete: { kind: 'delete', acl: true },
  deleteMatches: {
    kind: 'deleteMatches',
    filter: 'name like n*',
    keepNewest: 0,
    includeInUse: false,
    zoneMinutes: 0,
    baseline: null,
    acl: true,
  },
  setAcl: { kind: 'setAcl', acl: NEW_ACL, mode: 'replace' },
} as const;

const toTarget = ({ connectionId }: DistantApp) => ({ connectionId, path: '/t', jobId: 'job' });
const preview = (app: DistantApp) => app.call('node.deletePreview', { ...toTarget(app), limit: 100_000 });

function startJob(app: DistantApp, name: keyof typeof JOBS): Promise<TransferJob> {
  const { connectionId } = app;
  const work: TransferJobSpec = { connectionId, path: '/t', ephemerals: false, ...JOBS[name] };
  return app.call('jobs.write', {
    connectionId,
    work,
    accepts: ['largeValues'],
    previewId: null,
    nodesPerSecondMax: null,
  });
}

const runJob = async (app: DistantApp, name: keyof typeof JOBS) => app.awaitJob(await startJob(app, name));

async function readLastOperation(app: DistantApp) {
  const query = { profileId: null, path: null, below: false, from: 0, count: 1 };
  const { operationId = '', nodes } = (await app.call('history.list', query)).operations[0] ?? {};
  return {
    nodes,
    request: { connectionId: app.connectionId, operationId, indexes: null, conflicts: 'leave' as const },
  };
}

const undo = async (app: DistantApp) =>
  app.awaitJob(await app.call('history.undo', (await readLastOperation(app)).request));

/** Returns the number of znodes of `PATHS` that no longer exist. */
const countDeleted = (app: DistantApp): number => PATHS.filter((path) => app.server.getStat(path) === undefined).length;

/** Calls `interrupt` once, as soon as the server has deleted 1,500 znodes. */
function interruptDeletion(app: DistantApp, interrupt: () => void): void {
  app.server.onServed = () => {
    if (countDeleted(app) < 1_500) return;
    app.server.onServed = () => undefined;
    interrupt();
  };
}

describe('the round trips for 4,045 znodes', () => {
  test('of a deletion in the window, its preview and its undo', async () => {
    const app = await DistantApp.start(PATHS);
    const { token, roundTrips } = await app.measure(() => preview(app));
    expect(roundTrips).toBeLessThanOrEqual(20);
    const deletion = await app.measure(() => app.call('node.delete', { ...toTarget(app), token }));
    expect(deletion.deleted).toBe(PATHS.length);
    expect(deletion.roundTrips).toBeLessThanOrEqual(12);

    const { request } = await readLastOperation(app);
    expect((await app.measure(() => app.call('history.previewUndo', request))).roundTrips).toBeLessThanOrEqual(1);
    const restoration = await app.measure(() => undo(app));
    expect(restoration.counts.create).toBe(PATHS.length);
    expect(restoration.roundTrips).toBeLessThanOrEqual(20);
    const removal = await app.measure(() => undo(app));
    expect(removal.counts.remove).toBe(PATHS.length);
    expect(removal.roundTrips).toBeLessThanOrEqual(40);
  });

  test.each([
    ['delete', 38, PATHS.length],
    ['deleteMatches', 55, PATHS.length - 1],
  ] as const)('of the job %s', async (name, maxRoundTrips, deleted) => {
    const app = await DistantApp.start(PATHS);
    const { counts, roundTrips } = await app.measure(() => runJob(app, name));
    expect([counts.remove, countDeleted(app)]).toEqual([deleted, deleted]);
    expect(roundTrips).toBeLessThanOrEqual(maxRoundTrips);
  });

  test('of a recursive ACL change, its scan and its undo', async () => {
    const app = await DistantApp.start(PATHS);
    const scan = await app.measure(() => app.call('acl.scan', toTarget(app)));
    const change = await app.measure(() => runJob(app, 'setAcl'));
    const reversal = await app.measure(() => undo(app));
    expect([scan.scanned, change.counts.change, reversal.counts.change]).toEqual(Array(3).fill(PATHS.length));
    expect(scan.roundTrips).toBeLessThanOrEqual(28);
    expect(change.roundTrips).toBeLessThanOrEqual(38);
    expect(reversal.roundTrips).toBeLessThanOrEqual(28);
  });

  test('of setAcl -R in the console, which sends three requests for each znode', async () => {
    const app = await DistantApp.start(PATHS);
    const text = 'setAcl -R /t world:anyone:cdrwa,ip:10.0.0.1:r --yes';
    const params = { connectionId: app.connectionId, consoleId: 'console', text, language: 'en' } as const;
    const { roundTrips } = await app.measure(() => app.call('console.run', params));
    expect(PATHS.filter((path) => app.server.getStat(path)?.aversion !== 1)).toEqual([]);
    expect(app.server.requestCount / PATHS.length).toBeLessThanOrEqual(3.1);
    expect(roundTrips).toBeLessThanOrEqual(44);
  });

  test('of an access report, which adds the parent to the scan of a preview', async () => {
    const app = await DistantApp.start(PATHS);
    const report = await app.measure(() => app.call('acl.report', toTarget(app)));
    expect(report.scanned).toBe(PATHS.length);
    expect(report.roundTrips).toBeLessThanOrEqual(29);
  });

  test('of a bulk edit of ACLs and of values', async () => {
    const app = await DistantApp.start(PATHS);
    const { connectionId } = app;
    const read = async (part: 'acl' | 'value') => {
      const { nodes, roundTrips } = await app.measure(() =>
        app.call('bulkEdit.read', { connectionId, paths: PATHS, part }),
      );
      expect(roundTrips).toBeLessThanOrEqual(20);
      return nodes.flatMap((node) => ('stat' in node ? [{ path: node.path, ...node.stat }] : []));
    };
    const nodes = (await read('acl')).map(({ path, aversion, czxid }) => ({ path, aversion, czxid }));
    const acls = await app.measure(() => app.call('bulkEdit.writeAcl', { connectionId, acl: NEW_ACL, nodes }));
    const changes = (await read('value')).map(({ path, version, czxid, ctime }) => ({
      path,
      version,
      data: null,
      shown: { czxid, ctime },
    }));
    const values = await app.measure(() => app.call('node.writeValues', { connectionId, changes }));
    expect([acls.written, values.written]).toEqual([PATHS.length, PATHS.length]);
    expect(acls.roundTrips).toBeLessThanOrEqual(14);
    expect(values.roundTrips).toBeLessThanOrEqual(27);
  });
});

describe('with several multis in flight', () => {
  test('a deletion in the window that loses its connection reports and records exactly what it deleted', async () => {
    const app = await DistantApp.start(PATHS);
    const { token } = await preview(app);
    interruptDeletion(app, () => app.server.disconnect());
    const outcome = await app.call('node.delete', { ...toTarget(app), token });
    const { deleted, leftCount = 0, untouched = 0 } = outcome;
    expect(outcome.stopped?.code).toBe('ConnectionLoss');
    expect(outcome.unconfirmed).toBeUndefined();
    expect(deleted).toBeGreaterThanOrEqual(1_500);
    expect(leftCount).toBeGreaterThan(256);
    expect(deleted + leftCount + untouched).toBe(PATHS.length);
    expect([countDeleted(app), (await readLastOperation(app)).nodes]).toEqual([deleted, deleted]);
    await undo(app);
    expect(countDeleted(app)).toBe(0);
  });

  test.each([
    ['delete', PATHS.length],
    ['deleteMatches', PATHS.length - 1],
  ] as const)('the job %s deletes and counts each znode once after losing its connection', async (name, deleted) => {
    const app = await DistantApp.start(PATHS);
    interruptDeletion(app, () => app.server.disconnect());
    const { state, counts } = await runJob(app, name);
    expect({ state, ...counts }).toMatchObject({ state: 'done', remove: deleted, leave: 0, fail: 0 });
    expect([countDeleted(app), (await readLastOperation(app)).nodes]).toEqual([deleted, deleted]);
  });
});

describe('after the user interrupts it, only the writes on the wire are applied by', () => {
  /** Interrupts after the given number of writes. Returns that number after the requests on the wire have arrived. */
  async function interruptAt(app: DistantApp, count: number, countWrites: () => number, interrupt: () => unknown) {
    await app.server.runUntil(() => app.server.clock.nowMs % 10 === 0 && countWrites() >= count);
    interrupt();
    await app.sleep(52);
    return countWrites();
  }

  const control = (app: DistantApp, { jobId }: TransferJob, action: 'pause' | 'resume' | 'cancel') =>
    app.dispatcher.call(action, 'jobs.control', { jobId, action });

  test('a deletion in the window', async () => {
    const app = await DistantApp.start(PATHS);
    const { token } = await preview(app);
    const deletion = app.dispatcher.call('delete', 'node.delete', { ...toTarget(app), token });
    const deleted = await interruptAt(
      app,
      1,
      () => countDeleted(app),
      () => app.dispatcher.cancel('delete'),
    );
    const value = { deleted, cancelled: true, leftCount: 0, untouched: PATHS.length - deleted };
    expect(await app.server.run(deletion)).toMatchObject({ value });
    expect([countDeleted(app), (await readLastOperation(app)).nodes]).toEqual([deleted, deleted]);
  });

  test.each([
    ['delete', PATHS.length],
    ['deleteMatches', PATHS.length - 1],
  ] as const)('the job %s, which can be resumed', async (name, total) => {
    const app = await DistantApp.start(PATHS);
    const job = await startJob(app, name);
    const count = (): number => countDeleted(app);
    const atPause = await interruptAt(app, 1_500, count, () => control(app, job, 'pause'));
    await app.sleep(1_000);
    expect(count()).toBe(atPause);

    void control(app, job, 'resume');
    const atCancel = await interruptAt(app, atPause + 1, count, () => control(app, job, 'cancel'));
    const { state, counts } = await app.awaitJob(job);
    expect([state, counts.remove, counts.leave + counts.fail, count()]).toEqual(['cancelled', atCancel, 0, atCancel]);
    expect(atCancel).toBeLessThan(total);

    await app.server.run(control(app, job, 'resume'));
    await app.server.runUntil(() => app.server.clock.nowMs % 10 === 0 && count() === total);
  });

  test('a recursive ACL change and its undo', async () => {
    const app = await DistantApp.start(PATHS);
    const countWrites = (): number => PATHS.reduce((sum, path) => sum + (app.server.getStat(path)?.aversion ?? 0), 0);
    const job = await startJob(app, 'setAcl');
    const changed = await interruptAt(app, 2_500, countWrites, () => control(app, job, 'cancel'));
    const { state, counts } = await app.awaitJob(job);
    expect([state, counts.change, countWrites()]).toEqual(['cancelled', changed, changed]);

    const reversal = await app.call('history.undo', (await readLastOperation(app)).request);
    const written = await interruptAt(app, changed + 200, countWrites, () => control(app, reversal, 'cancel'));
    expect([(await app.awaitJob(reversal)).counts.change, countWrites()]).toEqual([written - changed, written]);
  });
});

test('a small copy takes one round trip to read a leaf, a stat and a list per level, and one to write', async () => {
  const app = await DistantApp.start([...listTreePaths('/t', [3, 3]), '/to']);
  const { connectionId } = app;
  const copy = async (...pairs: [string, string][]) => {
    const mappings = pairs.map(([from, to]) => ({ from, to }));
    const params = { connectionId, sourceConnectionId: connectionId, mappings, isDragged: false };
    const { kind, roundTrips } = await app.measure(() => app.call('node.transfer', { ...params, kind: 'copy' }));
    return `${kind} ${roundTrips}`;
  };
  const [, branch = '', ...rest] = listTreePaths('/t', [3, 3]);
  const leaves = rest.filter((path) => path.split('/').length === 4);
  // The first copy also reads the identities of the session.
  await copy([branch, '/to/first']);
  expect([
    await copy([leaves[0]!, `${leaves[0]}-copy`]),
    await copy(...leaves.slice(0, 6).map((path, at): [string, string] => [path, `/to/${at}`])),
    await copy([branch, '/to/branch']),
    await copy(['/t', '/to/t']),
  ]).toEqual(['done 2', 'done 2', 'done 5', 'done 7']);
});
