/** Tests what the engine promises to a rule of an import or a copy. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { formatAcl } from '#core/model/acl.ts';
import type { JobOptions, TransferJobDeps } from '#core/transfer/api.ts';
import { asNodeRecord } from '#core/transfer/source.ts';
import { isCreate, isWrite, refuseWrite, skipZnode, type WriteRule } from '#core/transfer/write/step.ts';
import { addTrialGuard } from '../../../support/trial-rule.ts';
import {
  ALICE_IDENTITY,
  createCopyJobSpec,
  createEnsembleWithAcls,
  formatZnodeAcl,
  readZnodeText,
} from './acl-helpers.ts';
import { AS_COMMAND, listJobOutcomesForPath, runTransferJob, type FakeTransferEnsemble } from './engine-helpers.ts';

const SOURCE = { '/a': 'root', '/a/changed': 'new', '/a/created': 'new', '/a/created/child': 'new' };
const TARGET = { '/a': 'root', '/a/changed': 'old' };

function copy(
  from: FakeTransferEnsemble,
  to: FakeTransferEnsemble,
  options: Partial<JobOptions> = {},
  deps: Partial<TransferJobDeps> = {},
) {
  const spec = createCopyJobSpec(from, to.source({ ids: [ALICE_IDENTITY] }), { policy: 'overwrite' });
  return runTransferJob(spec, options, deps);
}

test.each([
  ['inherits', { acl: false }, 'digest:alice:hash:cdrwa'],
  ['gets after a temporary one', { acl: true }, 'world:anyone:r'],
])('a guard sees the ACL that a new znode %s', async (_case, options, expected) => {
  const from = createEnsembleWithAcls({ '/a': 'root', '/a/new': 'x world:anyone:r', '/a/new/child': 'x' });
  const to = createEnsembleWithAcls({ '/a': 'root digest:alice:hash:cdrwa' });
  const seen = new Map<string, string>();
  const recordAcls: WriteRule = (step) => {
    if (isCreate(step)) seen.set(step.path, step.newAcl.acl.map(formatAcl).join());
    return step;
  };

  addTrialGuard(() => recordAcls);
  await copy(from, to, options);
  expect([seen.get('new'), formatZnodeAcl(to, '/a/new')]).toEqual([expected, expected]);
});

test('a guard that raises a stopping hazard refuses a planned job before its first write', async () => {
  const to = createEnsembleWithAcls(TARGET);
  const before = to.dump('/a');
  addTrialGuard(({ raise }) => (step) => {
    if (isCreate(step)) raise('brokenSyntax', step.path);
    return step;
  });

  const { end } = await copy(createEnsembleWithAcls(SOURCE), to, { ...AS_COMMAND, accepts: [] });
  expect(end.hazards).toEqual([{ kind: 'brokenSyntax', count: 2, paths: ['/a/created', '/a/created/child'] }]);
  expect(to.dump('/a')).toEqual(before);
});

test('a refused create skips its descendants, and the other writes are made', async () => {
  const to = createEnsembleWithAcls(TARGET);
  const refuse: WriteRule = (step) =>
    step.path === 'created' ? refuseWrite(step, 'leave', { reason: 'aclNotStated', message: null }) : step;

  addTrialGuard(() => refuse);
  const { end, items } = await copy(createEnsembleWithAcls(SOURCE), to);
  expect(listJobOutcomesForPath(items, 'created')).toEqual(['leave aclNotStated']);
  expect(end.progress.leftOut).toEqual({ aclNotStated: 1, below: 1 });
  expect([to.nodes.has('/a/created'), readZnodeText(to, '/a/changed')]).toEqual([false, 'new']);
});

test('a guard sees no write that a review has left out', async () => {
  const written: string[] = [];
  const recordWrites: WriteRule = (step) => {
    if (isWrite(step)) written.push(step.path);
    return step;
  };
  const spec = createCopyJobSpec(createEnsembleWithAcls(SOURCE), createEnsembleWithAcls(TARGET).source(), {
    policy: 'overwrite',
  });
  const { items } = await runTransferJob({ ...spec, review: 'list' }, { dryRun: true });
  const rows = items
    .filter(({ path }) => path === 'changed')
    .map(({ path, review }) => ({ path, token: review?.token ?? '' }));

  addTrialGuard(() => recordWrites);
  await runTransferJob({ ...spec, review: { rows, createsAfter: null, atomic: false } });
  expect(written).toEqual(['changed']);
});

test('after a conflict, a rule judges the state that the other client has left', async () => {
  const to = createEnsembleWithAcls(TARGET);
  const keepModified: WriteRule = (step) =>
    asNodeRecord(step.target)?.stat?.version === 1 ? skipZnode(step, 'changed', null, false) : step;
  const save = async (images: readonly { path: string }[]): Promise<void> => {
    if (images.some(({ path }) => path === '/a/changed')) to.set('/a/changed', encodeUtf8('theirs'));
  };

  addTrialGuard(() => keepModified);
  const { items } = await copy(createEnsembleWithAcls(SOURCE), to, {}, { before: { save } });
  expect(listJobOutcomesForPath(items, 'changed')).toEqual(['leave changed']);
  expect(readZnodeText(to, '/a/changed')).toBe('theirs');
});
