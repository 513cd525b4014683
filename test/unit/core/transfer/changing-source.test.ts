/** Tests a copy whose source changes, on an in-memory ensemble that has no recursive watches, like ZooKeeper 3.4. */

import { expect, test } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import type { JobOptions } from '#core/transfer/api.ts';
import {
  AS_COMMAND,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
} from './engine-helpers.ts';
import { runTransferJob } from './engine-helpers.ts';

/** Copies /src, which gets a new child after each of the first `changes` syncs. Every walk starts with one. */
async function copy(changes: number, mode: CreateMode, options: Partial<JobOptions> = {}) {
  const source = new FakeTransferEnsemble(createSeededRandom(1));
  const target = new FakeTransferEnsemble(createSeededRandom(2));
  for (const path of ['/src', '/src/url']) source.put(path);
  for (const path of ['/dst', '/dst/other']) target.put(path);

  let added = 0;
  let hasSynced = false;
  source.fault = (operation) => {
    if (hasSynced && operation !== 'sync' && added < changes) source.put(`/src/job${added++}`, null, OPEN_ACL, mode);
    hasSynced = operation === 'sync';
    return null;
  };

  const from = createLiveEnsembleSubtreeRef(
    source.source({ server: { product: 'zookeeper', version: '3.4.14' } }),
    '/src',
  );
  const to = createLiveEnsembleSubtreeRef(target.source({ host: 'target' }), '/dst');
  const spec = { kind: 'write', from, to, policy: 'skip', removeExtra: false, only: null } as const;
  const { end } = await runTransferJob(spec, { accepts: [], ...AS_COMMAND, ...options });
  return { end, copied: target.dump('/dst').size - 2 };
}

test('a copy plans again until its source is quiet', async () => {
  const { end, copied } = await copy(3, CreateMode.PERSISTENT);
  expect([end.state, end.mayMixStates, end.changed, copied]).toEqual(['done', undefined, 0, 4]);
});

test('a copy writes nothing if its source changes during the fourth plan too', async () => {
  const { end, copied } = await copy(4, CreateMode.PERSISTENT);
  expect([end.failure?.code, copied]).toEqual(['NotConfirmed', 0]);
});

test('a dry run lists a change of its source as a hazard', async () => {
  const { end } = await copy(1, CreateMode.PERSISTENT, { dryRun: true, plannedLogin: 'unknown' });
  expect(end.hazards).toMatchObject([{ kind: 'sourceChanged', paths: ['/src/job0'] }]);
});

test('ephemeral znodes never make a copy fail', async () => {
  const { end, copied } = await copy(Infinity, CreateMode.EPHEMERAL);
  expect([end.state, end.mayMixStates, copied]).toEqual(['done', undefined, 1]);
});
