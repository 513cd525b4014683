/** Stops a copy of the window after its first write, and resumes it with and without an undo in between. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { runCommand } from './undo/mixed/command.ts';
import { GatedEnsemble } from './undo/mixed/ensemble.ts';
import { BackendWindow } from './undo/mixed/window.ts';

const SOURCE_PATHS = ['/from', '/from/a', '/from/a/b', '/from/a/b/c', '/from/a/b/c/d'];

async function stopCopy() {
  const ensemble = await GatedEnsemble.start();
  for (const path of ['/to', ...SOURCE_PATHS]) await ensemble.other.create(path, encodeUtf8(path));

  const home = createTemporaryDirectory();
  vi.stubEnv('ZOOSCOPE_HOME', home);
  let window = await BackendWindow.open(home, [ensemble.address]);
  onTestFinished(async () => {
    await window.close();
    ensemble.close();
    removeTemporaryDirectory(home);
  });

  const connectionId = window.getConnectionId(ensemble.address);
  const from = { kind: 'live', connectionId, path: '/from' } as const;
  const options = { policy: 'overwrite', ephemerals: false, acl: true, removeExtra: false, only: null } as const;
  const work = { kind: 'write', from, connectionId, path: '/to', ...options } as const;

  const stop = new AbortController();
  ensemble.gate = (frame) => {
    stop.abort();
    return Promise.resolve(frame);
  };
  const start = () => window.call('jobs.write', { connectionId, work, previewId: null, nodesPerSecondMax: 20 });
  expect(await window.runJob(start, stop.signal)).toMatchObject({ canResume: true });

  const { jobId } = (await window.call('jobs.list', {}))[0]!;
  const [undoId, change] = [...(await window.listChanges())][0]!;
  return {
    ensemble,
    undoInWindow: async () => (await window.undo(change, 'leave')).succeeded,
    undoByCommand: async () => (await runCommand(['undo', undoId])).code === 0,
    resume: () => window.runJob(() => window.call('jobs.control', { jobId, action: 'resume' }).then(() => ({ jobId }))),
    async readJobAfterRestart() {
      await window.call('history.forget', { operationIds: null });
      await window.close();
      window = await BackendWindow.open(home, [ensemble.address]);
      return (await window.call('jobs.list', {})).find((job) => job.jobId === jobId);
    },
  };
}

test.each(['undoInWindow', 'undoByCommand'] as const)('a stopped job cannot be resumed after %s', async (route) => {
  const job = await stopCopy();
  expect(await job[route]()).toBe(true);

  await expect(job.resume()).rejects.toThrow('cannot be resumed');
  expect(job.ensemble.readTree('/to').size).toBe(0);
  expect(await job.readJobAfterRestart()).toMatchObject({ state: 'cancelled', resumable: false });
});

test('a stopped job that is not undone can be resumed', async () => {
  const job = await stopCopy();

  expect(await job.resume()).toMatchObject({ succeeded: true });
  expect(job.ensemble.readTree('/to').size).toBe(SOURCE_PATHS.length - 1);
});
