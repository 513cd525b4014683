/** Tests the engine's guards for a copy that ignores the ACLs of its source. */

import { expect, test } from 'vitest';
import { needsExplicitSelection } from '#core/model/hazards.ts';
import { PRIVATE } from './config-app.ts';
import {
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from './engine-helpers.ts';

test('a review without ACLs selects a row by default unless it publishes a private znode', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/s', '/s/open', '/t', '/t/overwritten']) ensemble.put(path, 'old');
  for (const path of ['/s/created', '/s/overwritten']) ensemble.put(path, 'secret', PRIVATE);
  const source = ensemble.source({ ids: PRIVATE.map(({ id }) => id) });
  const sides = { from: createLiveEnsembleSubtreeRef(source, '/s'), to: createLiveEnsembleSubtreeRef(source, '/t') };

  const { items } = await runTransferJob(
    { kind: 'write', ...sides, only: null, policy: 'overwrite', removeExtra: false, review: 'list' },
    { acl: false, dryRun: true },
  );
  const rows = items.filter(({ action }) => action !== 'same');
  expect(Object.fromEntries(rows.map(({ path, warnings }) => [path, needsExplicitSelection(warnings)]))).toEqual({
    created: true,
    open: false,
    overwritten: true,
  });
});

test.each([
  ['/private', 'AclNotAccepted'],
  ['/open', undefined],
])('a job without a plan that creates open parents below %s ends with %s', async (parent, code) => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/s', '/open']) ensemble.put(path, '');
  ensemble.put('/private', '', PRIVATE);
  const source = ensemble.source({ ids: PRIVATE.map(({ id }) => id) });
  const sides = {
    from: createLiveEnsembleSubtreeRef(source, '/s'),
    to: createLiveEnsembleSubtreeRef(source, `${parent}/x/y`),
  };

  const { end } = await runTransferJob(
    { kind: 'write', ...sides, only: null, policy: 'stop', removeExtra: false, parents: true },
    { acl: false, openAcl: true, accepts: [] },
  );
  expect([end.failure?.code, ensemble.nodes.has(`${parent}/x`)]).toEqual([code, code === undefined]);
});
