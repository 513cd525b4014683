/**
 * Tests that many small creates are batched into multi requests. Each znode must end up the same as with a single
 * create.
 */

import { expect, test } from 'vitest';
import { OPEN_ACL, Perms, type Acl } from '../../../../src/core/model/acl.ts';
import { MAX_CONCURRENT_REQUEST_LIMIT } from '../../../../src/core/transfer/concurrency-limiter.ts';
import { SUCCESSFUL_CREATES_BEFORE_BATCHING } from '../../../../src/core/transfer/write/create-batcher.ts';
import {
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  createLiveEnsembleSubtreeRef,
  runTransferJob,
  createSeededRandom,
} from './engine-helpers.ts';

const LEAVES = SUCCESSFUL_CREATES_BEFORE_BATCHING + 800;
const READ_ONLY: readonly Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }];

/** Creates a source with parents of 100 leaves each below /a, and an empty target ensemble. */
function setUp({ seed = 1, folderAcl = OPEN_ACL } = {}) {
  const from = new FakeTransferEnsemble(createSeededRandom(seed));
  const to = new FakeTransferEnsemble(createSeededRandom(seed));
  from.put('/a');
  for (let n = 0; n < LEAVES; n++) {
    const folder = `/a/${Math.floor(n / 100)}`;
    if (n % 100 === 0) from.put(folder, null, folderAcl);
    from.put(`${folder}/${n}`, n % 7 === 0 ? null : `value ${n}`, n % 5 === 0 ? READ_ONLY : OPEN_ACL);
  }
  const copy = () =>
    runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(from.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(to.source(), '/a'),
      policy: 'skip',
      removeExtra: false,
      only: null,
    });
  return { from, to, copy };
}

test('after the first creates, leaves are batched and arrive with their data and ACLs', async () => {
  const { from, to, copy } = setUp();
  await copy();
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(to.requests.get('create')! + to.requests.get('multi')!).toBeLessThan(SUCCESSFUL_CREATES_BEFORE_BATCHING + 250);
});

test('a znode that another client creates meanwhile is kept, and the rest of its batch is created within the concurrency limit', async () => {
  const { from, to, copy } = setUp();
  let contestedPath = '';
  let maxInFlight = 0;
  to.fault = (operation, path, session) => {
    maxInFlight = Math.max(maxInFlight, session.load.inFlight);
    if (operation === 'multi' && contestedPath === '') to.put((contestedPath = path), 'theirs');
    return null;
  };
  const { items } = await copy();
  expect(listJobOutcomesForPath(items, contestedPath.slice('/a/'.length))).toEqual(['leave exists']);
  from.put(contestedPath, 'theirs');
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(maxInFlight).toBeLessThanOrEqual(MAX_CONCURRENT_REQUEST_LIMIT);
});

test.each([
  ['cut', 1],
  ['cut', 2],
  ['drop', 3],
  ['expire', 4],
] as const)('a batch that meets the fault "%s" is created once and counted once (seed %i)', async (fault, seed) => {
  const { from, to, copy } = setUp({ seed });
  let faults = 0;
  to.fault = (operation) => (operation === 'multi' && ++faults > 0 ? fault : null);
  const { end, items } = await copy();
  expect({ state: end.state, faults }).toEqual({ state: 'done', faults: 1 });
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(items.map(({ action }) => action)).toEqual(Array.from(from.dump('/a'), () => 'create'));
});

test('znodes are not batched below a parent whose final ACL denies creates', async () => {
  const { from, to, copy } = setUp({ folderAcl: READ_ONLY });
  await copy();
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(to.requests.has('multi')).toBe(false);
});
