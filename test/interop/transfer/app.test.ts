/**
 * Tests transfer jobs, the journal and undo through the app's calls, on a real Apache server with kazoo as the other
 * client.
 */

import { setMaxListeners } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AnyTransferJobSpec, TransferJob } from '#app/jobs/contract/jobs.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { createFakeLocalServers, toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { createInMemoryTransferStorage } from '../../unit/app/shared/service/memory-logs.ts';
import { startInteropApp, pollUntilValueAvailable, type InteropTestApp } from '../services/app.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], "the app's transfers on an Apache server", () => {
  let apache: ServerGroupHandle;
  let other: KazooClient;

  beforeAll(async () => {
    // Raise Node's limit on event listeners, as the app does at startup, because one call may have many requests in
    // flight.
    setMaxListeners(1_000);
    apache = await startApacheStandalone({
      jvm: ['-Dzookeeper.extendedTypesEnabled=true'],
      config: { forceSync: 'no' },
    });
    other = await startKazoo(apache.connectString);
  });
  afterAll(async () => {
    await other?.[Symbol.asyncDispose]();
    await apache?.stopAll();
  });

  const waitForJob = (app: InteropTestApp, jobId: string): Promise<TransferJob> =>
    pollUntilValueAvailable('the job ends', async () =>
      (await app.call('jobs.list', {})).find((job) => job.jobId === jobId && job.endedAtMs !== null),
    );
  const transferOptions = { ephemerals: false, acl: true };

  async function createTree(app: InteropTestApp, connectionId: string, root: string, children: number): Promise<void> {
    const plain = { connectionId, kind: 'persistent', acl: null, ttlMs: null, parents: true } as const;
    await app.call('node.create', { ...plain, path: root, data: toUtf8Bytes('top') });
    // Create the tree with one kazoo transaction. That is much faster than one app call per znode, and this step is not
    // under test.
    await other.run(
      `
top, count = args
transaction = zk.transaction()
for i in range(10):
    transaction.create('%s/n%d' % (top, i))
for i in range(count):
    transaction.create('%s/n%d/leaf-%d' % (top, i % 10, i), b'value %d' % i)
assert not any(isinstance(each, Exception) for each in transaction.commit())`,
      [root, children],
    );
  }

  /** Returns every path in the subtree with its data, sorted. */
  async function readTree(app: InteropTestApp, connectionId: string, root: string): Promise<string[]> {
    const { token, sample } = await app.call('node.deletePreview', {
      connectionId,
      path: root,
      limit: 10_000,
      jobId: 'count',
    });
    expect(token).not.toBe('');
    const out = await Promise.all(
      sample.map(async ({ path }) => {
        const { data } = await app.call('node.read', { connectionId, path });
        return `${path}=${data === null ? 'null' : new TextDecoder().decode(data)}`;
      }),
    );
    return out.sort();
  }

  test('undoes a recursive delete of 1,000 znodes', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString);
    await createTree(app, connectionId, '/undo', 1_000);
    const before = await readTree(app, connectionId, '/undo');
    const { token } = await app.call('node.deletePreview', { connectionId, path: '/undo', limit: 10_000, jobId: 'j' });
    expect(await app.call('node.delete', { connectionId, path: '/undo', token, jobId: 'j' })).toMatchObject({
      deleted: 1_011,
      left: [],
    });
    expect(await other.exists('/undo')).toBeNull();

    const { operations } = await app.call('history.list', {
      profileId: null,
      path: '/undo',
      below: true,
      from: 0,
      count: 1,
    });
    expect(operations).toMatchObject([{ kind: 'delete', path: '/undo', nodes: 1_011, state: 'done' }]);
    const { operationId } = operations[0]!;
    const page = await app.call('history.entries', { operationId, from: 1_000, count: 100 });
    expect(page.total).toBe(1_011);
    expect(page.entries.length).toBe(11);
    expect(page.entries[0]).toMatchObject({ index: 1_000, action: 'delete', kind: 'persistent', undone: false });

    const { jobId } = await app.call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' });
    expect(await waitForJob(app, jobId)).toMatchObject({
      state: 'done',
      nodes: 1_011,
      counts: { create: 1_011, leave: 0, fail: 0 },
    });
    expect(await readTree(app, connectionId, '/undo')).toEqual(before);
    expect(
      (
        await app.call('history.list', { profileId: null, path: '/undo', below: false, from: 0, count: 10 })
      ).operations.find((each) => each.operationId === operationId),
    ).toMatchObject({ state: 'undone' });
    // A second undo must have nothing to do.
    const again = await app.call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' });
    expect(await waitForJob(app, again.jobId)).toMatchObject({ counts: { same: 1_011, create: 0 } });
  });

  test('a rename, its undo and its redo each keep the sequence counter inside their transaction', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString);
    await other.run("for _ in range(3): zk.delete(zk.create('/drained/n-', sequence=True, makepath=True))");
    async function expectCounterAt(path: string): Promise<void> {
      const { stat } = await app.call('node.read', { connectionId, path });
      expect([stat.cversion, stat.numChildren, stat.pzxid]).toEqual([6, 0, stat.czxid]);
    }
    await app.call('node.rename', { connectionId, path: '/drained', to: '/renamed' });
    await expectCounterAt('/renamed');
    for (const path of ['/drained', '/renamed']) {
      const query = { profileId: null, path: null, below: true, from: 0, count: 1 };
      const { operationId } = (await app.call('history.list', query)).operations[0]!;
      const job = await app.call('history.undo', { connectionId, operationId, indexes: null, conflicts: 'leave' });
      await waitForJob(app, job.jobId);
      await expectCounterAt(path);
    }
  });

  test('undoes a save, and keeps a later change by another client unless overwrite is chosen', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString);
    await other.create('/save', 'one');
    await app.call('node.write', { connectionId, path: '/save', data: toUtf8Bytes('two'), version: 0 });
    const [saved] = (
      await app.call('history.list', { profileId: null, path: '/save', below: false, from: 0, count: 10 })
    ).operations;
    expect(saved).toMatchObject({ kind: 'setData', nodes: 1, bytes: 3 });
    const operationId = saved!.operationId;
    expect((await app.call('history.value', { operationId, index: 0 })).data).toEqual(toUtf8Bytes('one'));

    await other.set('/save', 'theirs');
    const undo = (conflicts: 'leave' | 'overwrite') =>
      app.call('history.undo', { connectionId, operationId, indexes: null, conflicts });
    expect(await waitForJob(app, (await undo('leave')).jobId)).toMatchObject({ counts: { leave: 1, change: 0 } });
    expect((await other.get('/save')).data.toString()).toBe('theirs');
    expect(await waitForJob(app, (await undo('overwrite')).jobId)).toMatchObject({ counts: { leave: 0, change: 1 } });
    expect((await other.get('/save')).data.toString()).toBe('one');

    // The undo overwrote the other client's value. Check that the undo can be undone too.
    const [undone] = (
      await app.call('history.list', { profileId: null, path: '/save', below: false, from: 0, count: 10 })
    ).operations;
    expect(undone).toMatchObject({ kind: 'undo' });
    const redo = await app.call('history.undo', {
      connectionId,
      operationId: undone!.operationId,
      indexes: null,
      conflicts: 'leave',
    });
    expect(await waitForJob(app, redo.jobId)).toMatchObject({ counts: { change: 1 } });
    expect((await other.get('/save')).data.toString()).toBe('theirs');
  });

  test('undoes an ACL change, records no History entry for a conflict, and refuses writes when the disk is full', async () => {
    const transfer = createInMemoryTransferStorage();
    await using app = startInteropApp(createFakeLocalServers(), transfer);
    const connectionId = await app.open(apache.connectString);
    await other.create('/rights', 'one');
    const acl = [{ perms: 17, id: { scheme: 'world', id: 'anyone' } }];
    await app.call('acl.write', { connectionId, path: '/rights', acl, aversion: 0 });
    const [operation] = (
      await app.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 10 })
    ).operations;
    const { jobId } = await app.call('history.undo', {
      connectionId,
      operationId: operation!.operationId,
      indexes: null,
      conflicts: 'leave',
    });
    expect(await waitForJob(app, jobId)).toMatchObject({ counts: { change: 1 } });
    expect((await app.call('acl.read', { connectionId, path: '/rights' })).acl).toMatchObject([{ perms: 31 }]);

    const { total } = await app.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 10 });
    expect(
      await app.call('node.write', { connectionId, path: '/rights', data: toUtf8Bytes('x'), version: 7 }),
    ).toMatchObject({
      kind: 'conflict',
    });
    expect(
      (await app.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 10 })).total,
    ).toBe(total);

    transfer.history.failFrom = transfer.history.appends;
    expect(
      await app.callExpectingFailure('node.write', {
        connectionId,
        path: '/rights',
        data: toUtf8Bytes('x'),
        version: 0,
      }),
    ).toMatchObject({
      code: 'FileFailed',
      hint: 'hint.checkDisk',
    });
    expect((await other.get('/rights')).data.toString()).toBe('one');
    const { token } = await app.call('node.deletePreview', { connectionId, path: '/rights', limit: 10, jobId: 'j' });
    expect(await app.call('node.delete', { connectionId, path: '/rights', token, jobId: 'j' })).toMatchObject({
      deleted: 0,
      untouched: 1,
      stopped: { code: 'FileFailed' },
    });
    expect(await other.exists('/rights')).not.toBeNull();
  });

  test('exports, compares and imports a subtree, and the import does what its preview showed', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString);
    await createTree(app, connectionId, '/round', 200);
    const before = await readTree(app, connectionId, '/round');
    const file = '/exports/round.jsonl';
    const exportWork: AnyTransferJobSpec = {
      kind: 'export',
      connectionId,
      path: '/round',
      ...transferOptions,
      file,
      compression: 'none',
      overwriteFile: false,
    };
    const exported = await app.call('jobs.read', { work: exportWork, dryRun: false });
    expect(await waitForJob(app, exported.jobId)).toMatchObject({ state: 'done', nodes: 211, changed: 0 });
    expect(await app.call('files.info', { file })).toMatchObject({ format: 'zooscope', root: '/round' });

    await other.set('/round/n3/leaf-3', 'changed');
    await other.delete('/round/n4/leaf-4');
    await other.create('/round/new', 'extra');
    const a = { kind: 'live', connectionId, path: '/round' } as const;
    const b = { kind: 'file', file, below: '' } as const;
    const compared = await app.call('jobs.read', {
      work: { kind: 'compare', a, b, ...transferOptions },
      dryRun: false,
    });
    const comparison = await waitForJob(app, compared.jobId);
    expect(comparison).toMatchObject({ state: 'done', counts: { create: 1, change: 1, remove: 1 } });
    const { items } = await app.call('jobs.items', {
      jobId: comparison.jobId,
      actions: ['create', 'change', 'remove'],
      from: 0,
      count: 100,
    });
    expect(items.map(({ path, action }) => `${action} ${path}`)).toEqual([
      'change n3/leaf-3',
      'create n4/leaf-4',
      'remove new',
    ]);
    const difference = await app.call('jobs.difference', { jobId: comparison.jobId, path: 'n3/leaf-3' });
    expect([difference.a?.data, difference.b?.data]).toEqual([toUtf8Bytes('changed'), toUtf8Bytes('value 3')]);

    const write: AnyTransferJobSpec = {
      kind: 'write',
      from: b,
      connectionId,
      path: '/round',
      ...transferOptions,
      policy: 'overwrite',
      removeExtra: true,
      only: null,
    };
    const preview = await waitForJob(app, (await app.call('jobs.read', { work: write, dryRun: true })).jobId);
    expect(preview.counts).toMatchObject({ create: 1, change: 1, remove: 1 });
    expect((await other.get('/round/n3/leaf-3')).data.toString()).toBe('changed');
    const imported = await waitForJob(
      app,
      (
        await app.call('jobs.write', {
          connectionId,
          work: write,
          previewId: preview.jobId,
          nodesPerSecondMax: null,
        })
      ).jobId,
    );
    expect(imported).toMatchObject({ state: 'done', counts: { create: 1, change: 1, remove: 1, fail: 0, leave: 0 } });
    expect(imported.operationId).not.toBeNull();
    expect(await readTree(app, connectionId, '/round')).toEqual(before);

    // Undo restores what the import overwrote and removed.
    const undo = await app.call('history.undo', {
      connectionId,
      operationId: imported.operationId!,
      indexes: null,
      conflicts: 'leave',
    });
    expect(await waitForJob(app, undo.jobId)).toMatchObject({ state: 'done', counts: { change: 1, create: 1 } });
    expect((await other.get('/round/n3/leaf-3')).data.toString()).toBe('changed');
    expect((await other.get('/round/new')).data.toString()).toBe('extra');
  });

  test('marks the job of a closed app as interrupted, and resumes it in the next app', async () => {
    const transfer = createInMemoryTransferStorage();
    const first = startInteropApp(createFakeLocalServers(), transfer);
    const stores = first.ports.openStore;
    const connectionId = await first.open(apache.connectString);
    await createTree(first, connectionId, '/long', 300);
    const work: AnyTransferJobSpec = {
      kind: 'write',
      from: { kind: 'live', connectionId, path: '/long' },
      connectionId,
      path: '/long-copy',
      ...transferOptions,
      policy: 'stop',
      removeExtra: false,
      only: null,
    };
    const { jobId } = await first.call('jobs.write', {
      connectionId,
      work,
      previewId: null,
      nodesPerSecondMax: 100,
    });
    await pollUntilValueAvailable('some are copied', () =>
      first.getEvents('jobs.changed').find((job) => job.jobId === jobId && job.nodes > 20),
    );
    // Simulate a crash: keep the files as they are now, without anything that the app writes on close.
    const disk = new Map([...transfer.jobs.files].map(([name, lines]) => [name, [...lines]]));
    await first.close();
    transfer.jobs.files.clear();
    for (const [name, lines] of disk) transfer.jobs.files.set(name, lines);

    await using second = startInteropApp(createFakeLocalServers(), transfer, stores);
    expect((await second.call('jobs.list', {})).find((job) => job.jobId === jobId)).toMatchObject({
      state: 'interrupted',
      resumable: true,
    });
    await second.call('jobs.control', { jobId, action: 'resume' });
    expect(await waitForJob(second, jobId)).toMatchObject({ state: 'done', counts: { fail: 0, leave: 0 } });
    const again = (await second.call('connections.list', {}))[0]!.connectionId;
    const from = await readTree(second, again, '/long');
    const to = await readTree(second, again, '/long-copy');
    expect(to.map((line) => line.replace('/long-copy', '/long'))).toEqual(from);
  });

  test('undoes an ACL change of a subtree, and a move of a subtree', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString);
    await createTree(app, connectionId, '/rights-below', 40);
    const acl = [
      { perms: 31, id: { scheme: 'world', id: 'anyone' } },
      { perms: 1, id: { scheme: 'ip', id: '10.0.0.0/8' } },
    ];
    const setAcl: AnyTransferJobSpec = {
      kind: 'setAcl',
      connectionId,
      path: '/rights-below',
      ephemerals: true,
      acl,
      mode: 'replace',
    };
    const set = await waitForJob(
      app,
      (await app.call('jobs.write', { connectionId, work: setAcl, previewId: null, nodesPerSecondMax: null })).jobId,
    );
    expect(set).toMatchObject({ state: 'done', counts: { change: 51, fail: 0 } });
    expect((await other.getAcl('/rights-below/n3/leaf-3')).acl).toHaveLength(2);
    const undone = await waitForJob(
      app,
      (
        await app.call('history.undo', {
          connectionId,
          operationId: set.operationId!,
          indexes: null,
          conflicts: 'leave',
        })
      ).jobId,
    );
    expect(undone.counts).toMatchObject({ change: 51, leave: 0, fail: 0 });
    expect((await other.getAcl('/rights-below/n3/leaf-3')).acl).toHaveLength(1);

    const before = await readTree(app, connectionId, '/rights-below');
    const move: AnyTransferJobSpec = {
      kind: 'move',
      from: { kind: 'live', connectionId, path: '/rights-below' },
      connectionId,
      path: '/moved-away',
      ...transferOptions,
      policy: 'stop',
    };
    const moved = await waitForJob(
      app,
      (await app.call('jobs.write', { connectionId, work: move, previewId: null, nodesPerSecondMax: null })).jobId,
    );
    expect(moved).toMatchObject({ state: 'done', counts: { create: 51, fail: 0, leave: 0 } });
    expect(await other.exists('/rights-below')).toBeNull();
    expect(
      (await readTree(app, connectionId, '/moved-away')).map((line) => line.replace('/moved-away', '/rights-below')),
    ).toEqual(before);
    await waitForJob(
      app,
      (
        await app.call('history.undo', {
          connectionId,
          operationId: moved.operationId!,
          indexes: null,
          conflicts: 'leave',
        })
      ).jobId,
    );
    expect(await readTree(app, connectionId, '/rights-below')).toEqual(before);
  });

  test('refuses invalid jobs and job actions with a specific error code', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString);
    await createTree(app, connectionId, '/busy', 300);
    const exportTo = (file: string): AnyTransferJobSpec => ({
      kind: 'export',
      connectionId,
      path: '/busy',
      ...transferOptions,
      file,
      compression: 'none',
      overwriteFile: false,
    });
    expect(
      (await app.callExpectingFailure('jobs.read', { work: exportTo('relative.jsonl') as never, dryRun: false })).code,
    ).toBe('BadFileName');
    const nowhere = await app.call('jobs.read', {
      work: {
        kind: 'compare',
        a: { kind: 'file', file: '/nowhere', below: '' },
        b: { kind: 'live', connectionId, path: '/busy' },
        ...transferOptions,
      },
      dryRun: false,
    });
    expect(await waitForJob(app, nowhere.jobId)).toMatchObject({
      state: 'stopped',
      failure: { code: 'FileFailed', hint: 'hint.checkDisk' },
    });
    const intoItself: AnyTransferJobSpec = {
      kind: 'write',
      from: { kind: 'live', connectionId, path: '/busy' },
      connectionId,
      path: '/busy/n1',
      ...transferOptions,
      policy: 'skip',
      removeExtra: false,
      only: null,
    };
    const refused = await app.call('jobs.write', {
      connectionId,
      work: intoItself,
      previewId: null,
      nodesPerSecondMax: null,
    });
    expect(await waitForJob(app, refused.jobId)).toMatchObject({
      state: 'stopped',
      failure: { code: 'IntoItself' },
      counts: { create: 0 },
    });

    const slow = (i: number): AnyTransferJobSpec => ({ ...intoItself, path: `/busy-copy-${i}` }) as AnyTransferJobSpec;
    const running: string[] = [];
    for (let i = 0; i < 4; i++)
      running.push(
        (
          await app.call('jobs.write', {
            connectionId,
            work: slow(i) as never,
            previewId: null,
            nodesPerSecondMax: 5,
          })
        ).jobId,
      );
    expect(
      await app.callExpectingFailure('jobs.write', {
        connectionId,
        work: slow(4) as never,
        previewId: null,
        nodesPerSecondMax: 5,
      }),
    ).toMatchObject({ code: 'TooManyJobs', reason: { key: 'reason.limit.jobs', params: { most: 4 } } });
    expect((await app.callExpectingFailure('jobs.control', { jobId: running[0]!, action: 'forget' })).code).toBe(
      'JobRunning',
    );
    for (const jobId of running) await app.call('jobs.control', { jobId, action: 'cancel' });
    for (const jobId of running)
      expect(await waitForJob(app, jobId)).toMatchObject({ state: 'cancelled', resumable: true });
    await app.call('jobs.control', { jobId: running[0]!, action: 'forget' });
    expect((await app.callExpectingFailure('jobs.control', { jobId: running[0]!, action: 'resume' })).code).toBe(
      'UnknownJob',
    );
  });

  test('no job writes to a read-only connection, whether it is the source or the target', async () => {
    await using app = startInteropApp();
    const connectionId = await app.open(apache.connectString, { name: 'writable' });
    const readOnly = await app.open(apache.connectString, { name: 'locked', readOnly: true });
    const move: AnyTransferJobSpec = {
      kind: 'move',
      from: { kind: 'live', connectionId: readOnly, path: '/save' },
      connectionId,
      path: '/moved',
      ...transferOptions,
      policy: 'stop',
    };
    expect(
      (
        await app.callExpectingFailure('jobs.write', {
          connectionId,
          work: move,
          previewId: null,
          nodesPerSecondMax: null,
        })
      ).code,
    ).toBe('ReadOnlyConnection');
    const remove: AnyTransferJobSpec = { kind: 'delete', connectionId: readOnly, path: '/save', ...transferOptions };
    expect(
      (
        await app.callExpectingFailure('jobs.write', {
          connectionId,
          work: remove,
          previewId: null,
          nodesPerSecondMax: null,
        })
      ).code,
    ).toBe('InvalidParams');
    expect(await other.exists('/save')).not.toBeNull();
  });
});
