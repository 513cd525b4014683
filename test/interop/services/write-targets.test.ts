/** Tests on two Apache servers that editing a saved connection never redirects a write or lifts a restriction. */

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { createProfileDraft, pollUntilValueAvailable, startInteropApp } from './app.ts';
import { runCliAndKillAfterZnodeCount, runCliCommand } from '../transfer/support.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { createFolder, runCommand } from '../../sim/review/command-line.ts';
import { startForward } from '../../support/port-forward.ts';

const CHILDREN = 200;

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'the target of a write', () => {
  let production: ServerGroupHandle;
  let development: ServerGroupHandle;
  let observers: KazooClient[] = [];
  let treeCount = 0;

  beforeAll(async () => {
    const start = () => startApacheStandalone({ config: { forceSync: 'no' } });
    [production, development] = await Promise.all([start(), start()]);
    observers = await Promise.all([production, development].map(({ connectString }) => startKazoo(connectString)));
  });
  afterAll(async () => {
    for (const observer of observers) await observer[Symbol.asyncDispose]();
    await Promise.all([production?.stopAll(), development?.stopAll()]);
  });

  /** Creates the same subtree on both servers, and opens a connection. */
  async function setUp(draft: Partial<ProfileDraft> = {}) {
    const path = `/orders-${++treeCount}`;
    const script = `
t = zk.transaction()
t.create(args[0])
for i in range(args[1]): t.create('%s/n%d' % (args[0], i))
t.commit()`;
    for (const observer of observers) await observer.run(script, [path, CHILDREN]);
    const app = startInteropApp();
    onTestFinished(() => app.close());
    let connectionId = await app.open(production.connectString, draft);
    const readState = async () => (await app.call('connections.list', {}))[0]!;
    const { profileId } = await readState();
    const waitForJob = (jobId: string, isReached = (job: TransferJob) => job.endedAtMs !== null) =>
      pollUntilValueAvailable('the job', async () =>
        (await app.call('jobs.list', {})).find((job) => job.jobId === jobId && isReached(job)),
      );
    const startDelete = async (): Promise<string> => {
      const work = { kind: 'delete', connectionId, path, ephemerals: false, acl: true } as const;
      const { jobId } = await app.call('jobs.write', {
        connectionId,
        work,
        accepts: ['largeValues'],
        previewId: null,
        nodesPerSecondMax: 5,
      });
      await waitForJob(jobId, ({ nodes }) => nodes > 0);
      return jobId;
    };
    return {
      app,
      path,
      readState,
      waitForJob,
      startDelete,
      ref: () => ({ connectionId }),
      edit: (fields: Partial<ProfileDraft>) =>
        app.call('profiles.save', createProfileDraft(production.connectString, { ...draft, id: profileId, ...fields })),
      async reopen(): Promise<void> {
        ({ connectionId } = await app.call('connections.reopen', { connectionId }));
        await pollUntilValueAvailable('connected', async () => (await readState()).state === 'connected');
      },
      type: (text: string) => app.call('console.run', { consoleId: 'console', connectionId, text, language: 'en' }),
      async cancelDelete(): Promise<string> {
        const jobId = await startDelete();
        await app.call('jobs.control', { jobId, action: 'cancel' });
        await waitForJob(jobId);
        await app.call('jobs.setRate', { jobId, nodesPerSecondMax: null });
        return jobId;
      },
      /** Returns the number of children in production and in development. */
      count: () => Promise.all(observers.map(async (observer) => (await observer.exists(path))?.numChildren ?? 0)),
    };
  }

  test('a console follows a reopened connection to its new address', async () => {
    const { app, path, ref, edit, reopen, type, count } = await setUp({ readOnly: true });
    const before = ref();
    await type('ls /');
    await edit({ connectString: development.connectString, readOnly: false });
    await reopen();
    await type(`delete ${path}/n0`);
    expect(await count()).toEqual([CHILDREN, CHILDREN - 1]);
    expect(await app.callExpectingFailure('node.stat', { ...before, path })).toMatchObject({
      code: 'UnknownConnection',
    });
  });

  test('saving another address leaves the labels and the restriction of the open session', async () => {
    const labels = { name: 'orders', environment: 'production', colour: 'red', readOnly: true } as const;
    const { path, edit, type, count, readState } = await setUp(labels);
    await edit({ connectString: development.connectString, name: 'dev', environment: 'local', readOnly: false });
    expect(await readState()).toMatchObject({ ...labels, retargeted: true });
    await type(`delete --yes ${path}/n0`);
    expect(await count()).toEqual([CHILDREN, CHILDREN]);
  });

  test('a cancelled job resumes only on its own ensemble, also after a rename', async () => {
    const { app, edit, reopen, cancelDelete, waitForJob, count } = await setUp();
    const jobId = await cancelDelete();
    await edit({ connectString: development.connectString });
    await reopen();
    const failure = await app.callExpectingFailure('jobs.control', { jobId, action: 'resume', confirmTarget: true });
    expect(failure.code).toBe('OtherEnsemble');
    await edit({ name: 'renamed' });
    await reopen();
    await app.call('jobs.control', { jobId, action: 'resume' });
    expect(await waitForJob(jobId)).toMatchObject({ state: 'done' });
    expect(await count()).toEqual([0, CHILDREN]);
  });

  test('a job resumes on an ensemble that has moved, once the user confirms it', async () => {
    const { app, edit, reopen, cancelDelete, waitForJob, count } = await setUp();
    const jobId = await cancelDelete();
    await edit({ connectString: (await startForward(production)).connectString });
    await reopen();
    const failure = await app.callExpectingFailure('jobs.control', { jobId, action: 'resume' });
    expect(failure.code).toBe('TargetUnconfirmed');
    await app.call('jobs.control', { jobId, action: 'resume', confirmTarget: true });
    await waitForJob(jobId);
    expect(await count()).toEqual([0, CHILDREN]);
  });

  test('a job neither starts nor resumes after its address has begun to lead to another ensemble', async () => {
    const forward = await startForward(production);
    const { app, path, ref, type, reopen, cancelDelete, waitForJob, count } = await setUp({
      connectString: forward.connectString,
    });
    const jobId = await cancelDelete();
    forward.switchTo(development);
    await type(`delete ${path}/n0`);
    const work = { kind: 'delete', ...ref(), path, ephemerals: false, acl: true } as const;
    const started = await app.call('jobs.write', { ...ref(), work, previewId: null, nodesPerSecondMax: null });
    expect((await waitForJob(started.jobId)).failure?.code).toBe('OtherEnsemble');
    await reopen();
    expect((await app.callExpectingFailure('jobs.control', { jobId, action: 'resume' })).code).toBe('OtherEnsemble');
    expect((await count())[1]).toBe(CHILDREN);
  });

  test('a command does not resume after its address has begun to lead to another ensemble', async () => {
    const { path, count } = await setUp();
    const forward = await startForward(production);
    const options = { home: createTemporaryDirectory('zooscope-targets-') };
    onTestFinished(() => removeTemporaryDirectory(options.home));
    const command = ['delete', forward.connectString, path, '-r', '-y'];
    expect(await runCliAndKillAfterZnodeCount(3, options, ...command, '--save-large', '--rate', '5')).toBe(true);
    forward.switchTo(development);
    expect((await runCliCommand(options, ...command, '--resume')).err).toContain('leads to another ensemble');
    forward.switchTo(production);
    await runCliCommand(options, ...command, '--resume');
    expect(await count()).toEqual([0, CHILDREN]);
  });

  test('an import that starts over on another ensemble does not continue the archive of the first', async () => {
    const { path, count } = await setUp();
    const forward = await startForward(production);
    const home = createTemporaryDirectory('zooscope-targets-');
    onTestFinished(() => removeTemporaryDirectory(home));
    const command = ['import', createFolder(home, { a: '', b: '', c: '', d: '' }), forward.connectString, path];
    expect((await runCommand(home, [...command, '--rate', '10'], { interruptAt: 1 })).code).toBe(130);
    forward.switchTo(development);
    const { undo } = await runCommand(home, [...command, '--restart']);
    expect([(await runCommand(home, undo)).code, (await count())[1]]).toEqual([0, CHILDREN]);
  });

  test('commands warn and continue if their address leads to a younger chroot, which proves nothing', async () => {
    const script = `
while zk.set('/', b'').mzxid <= args[1]: pass
for i in range(args[0]): zk.create('/young/app/n%d' % i, makepath=True)
result = zk.exists('/young/app').pzxid + 100`;
    const zxid = await observers[1]!.run(script, [40, 0]);
    await observers[0]!.run(script, [40, Number(zxid)]);
    const forward = await startForward(development);
    const hosts = `${forward.connectString}/young`;
    const options = { home: createTemporaryDirectory('zooscope-targets-') };
    onTestFinished(() => removeTemporaryDirectory(options.home));
    const command = ['delete', hosts, '/app', '-r', '-y'];
    const sh = (text: string) => runCliCommand(options, 'sh', hosts, '-c', text);
    await sh('create /one 1; delete /one');
    const id = /\b[0-9a-f]{8}\b/.exec((await sh('undo --list')).out)?.[0];
    expect(await runCliAndKillAfterZnodeCount(3, options, ...command, '--save-large', '--rate', '5')).toBe(true);
    forward.switchTo(production);
    const warned = { code: 0, err: expect.stringMatching(/warning: cannot confirm that .* is still the same/i) };
    expect(await sh(`undo ${id}`)).toMatchObject(warned);
    expect(await runCliCommand(options, ...command, '--resume')).toMatchObject(warned);
    expect(await observers[0]!.run("result = zk.get_children('/young')")).toEqual(['one']);
  });

  test('a paused job does not resume after the write period has ended', async () => {
    const { app, ref, startDelete, waitForJob, count } = await setUp({ readOnly: true });
    await app.call('connections.allowWrites', { ...ref(), allowed: true });
    const jobId = await startDelete();
    await app.call('jobs.control', { jobId, action: 'pause' });
    await app.call('connections.allowWrites', { ...ref(), allowed: false });
    await app.call('jobs.setRate', { jobId, nodesPerSecondMax: null });
    const failure = await app.callExpectingFailure('jobs.control', { jobId, action: 'resume' });
    expect(failure.code).toBe('ReadOnlyConnection');
    await app.call('connections.allowWrites', { ...ref(), allowed: true });
    await app.call('jobs.control', { jobId, action: 'resume' });
    await waitForJob(jobId);
    expect(await count()).toEqual([0, CHILDREN]);
  });

  test.each([
    ['open connection becomes read-only', false, { readOnly: true }, 'ReadOnlyConnection'],
    ['closed connection becomes read-only', true, { readOnly: true }, 'ReadOnlyConnection'],
    ['closed connection gets another address', true, { connectString: 'zk.invalid:2181' }, 'TargetUnconfirmed'],
  ])('a running job stops when its %s', async (_title, isClosed, fields, code) => {
    const { app, ref, edit, startDelete, waitForJob, count } = await setUp();
    const jobId = await startDelete();
    if (isClosed) await app.call('connections.close', ref());
    await edit(fields);
    await app.call('jobs.setRate', { jobId, nodesPerSecondMax: null });
    expect(await waitForJob(jobId)).toMatchObject({ state: 'stopped', resumable: true, failure: { code } });
    expect((await count())[0]).toBeGreaterThan(CHILDREN / 2);
  });

  test('an undo on another ensemble needs a confirmation, in the window and in the console', async () => {
    const { app, path, ref, edit, reopen, type, count } = await setUp();
    await type(`create ${path}/secret value\ndelete ${path}/secret`);
    const { operationId } = app.getEvents('history.operation').at(-1)!;
    await edit({ connectString: development.connectString });
    await reopen();
    const request = { ...ref(), operationId, indexes: null, conflicts: 'leave' } as const;
    expect((await app.callExpectingFailure('history.undo', request)).code).toBe('OtherEnsemble');
    expect(await app.call('history.previewUndo', { ...request, confirmTarget: true })).toMatchObject({ total: 1 });
    await type(`undo ${operationId.slice(0, 8)}`);
    expect(await count()).toEqual([CHILDREN, CHILDREN]);
    await type(`undo --confirm-target ${operationId.slice(0, 8)}`);
    expect(await count()).toEqual([CHILDREN, CHILDREN + 1]);
  });
});
