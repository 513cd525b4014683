/** Undoes a reviewed copy of the window after another client has changed a znode that the preview found unchanged. */

import { expect, onTestFinished, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../support/process-guard.ts';
import { GatedEnsemble } from './undo/mixed/ensemble.ts';
import { BackendWindow } from './undo/mixed/window.ts';

async function applyReview(atomic: boolean) {
  const ensemble = await GatedEnsemble.start();
  const values = { '/from': '', '/from/a': 'new', '/from/b': 'new', '/to': '', '/to/a': 'old', '/to/b': 'old' };
  for (const [path, value] of Object.entries(values)) await ensemble.other.create(path, encodeUtf8(value));

  const home = createTemporaryDirectory();
  const window = await BackendWindow.open(home, [ensemble.address]);
  onTestFinished(async () => {
    await window.close();
    ensemble.close();
    removeTemporaryDirectory(home);
  });

  const connectionId = window.getConnectionId(ensemble.address);
  const from = { kind: 'live', connectionId, path: '/from' } as const;
  const options = { policy: 'overwrite', ephemerals: false, acl: true, removeExtra: false, only: null } as const;
  const work = { kind: 'write', from, connectionId, path: '/to', reviewed: true, ...options } as const;

  await window.runJob(() => window.call('jobs.read', { work, dryRun: true }));
  const { jobId } = (await window.call('jobs.list', {}))[0]!;
  const { items } = await window.call('jobs.items', { jobId, actions: ['change'], from: 0, count: 100 });
  const rows = items.map(({ path, review }) => ({ path, token: review!.token! }));
  const selection = { rows, createsAfter: null, atomic };
  await window.runJob(() =>
    window.call('jobs.write', { connectionId, work, previewId: jobId, selection, nodesPerSecondMax: null }),
  );

  const [operation] = [...(await window.listChanges()).values()][0]!;
  const request = { connectionId, operationId: operation.operationId, indexes: null, conflicts: 'leave' } as const;
  return { other: ensemble.other, undo: () => window.runJob(() => window.call('history.undo', request)) };
}

test.each([
  ['one transaction', true, 'new'],
  ['written in steps', false, 'old'],
])('the undo of a review that was %s', async (_name, atomic, otherValue) => {
  const { other, undo } = await applyReview(atomic);
  await other.setData('/to/a', encodeUtf8('later'), -1);

  expect((await undo()).output).toContain('a: changed');
  expect(decodeUtf8((await other.getData('/to/b')).data!)).toBe(otherValue);
});
