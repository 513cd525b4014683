/** Many small new nodes go in groups, and each comes to what it would have come to alone. */

import { expect, test } from 'vitest';
import { OPEN_ACL, Perms, type Acl } from '../../../src/core/model/acl.ts';
import { WINDOW_MAX } from '../../../src/core/transfer/pace.ts';
import { ALONE_FIRST } from '../../../src/core/transfer/write/create-groups.ts';
import { FakeKeeper, itemsAt, liveAt, runJob, seededRandom } from './engine-support.ts';

const LEAVES = ALONE_FIRST + 800;
const READ_ONLY: readonly Acl[] = [{ perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } }];

/** /a with folders of a hundred leaves, and an empty ensemble to copy it to. */
function scene({ seed = 1, folderAcl = OPEN_ACL } = {}) {
  const from = new FakeKeeper(seededRandom(seed));
  const to = new FakeKeeper(seededRandom(seed));
  from.put('/a');
  for (let n = 0; n < LEAVES; n++) {
    const folder = `/a/${Math.floor(n / 100)}`;
    if (n % 100 === 0) from.put(folder, null, folderAcl);
    from.put(`${folder}/${n}`, n % 7 === 0 ? null : `value ${n}`, n % 5 === 0 ? READ_ONLY : OPEN_ACL);
  }
  const copy = () =>
    runJob({
      kind: 'write',
      from: liveAt(from.source(), '/a'),
      to: liveAt(to.source(), '/a'),
      policy: 'skip',
      removeExtra: false,
      only: null,
    });
  return { from, to, copy };
}

test('behind the first, leaves share requests, and arrive with their data and ACLs', async () => {
  const { from, to, copy } = scene();
  await copy();
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(to.requests.get('create')! + to.requests.get('multi')!).toBeLessThan(ALONE_FIRST + 250);
});

test('a node that somebody else made meanwhile stays theirs, and its group is made without it, within the window', async () => {
  const { from, to, copy } = scene();
  let theirs = '';
  let most = 0;
  to.fault = (operation, path, session) => {
    most = Math.max(most, session.load.inFlight);
    if (operation === 'multi' && theirs === '') to.put((theirs = path), 'theirs');
    return null;
  };
  const { items } = await copy();
  expect(itemsAt(items, theirs.slice('/a/'.length))).toEqual(['leave exists']);
  from.put(theirs, 'theirs');
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(most).toBeLessThanOrEqual(WINDOW_MAX);
});

test.each([
  ['cut', 1],
  ['cut', 2],
  ['drop', 3],
  ['expire', 4],
] as const)('groups that meet a %s are made once, and counted once (seed %i)', async (fault, seed) => {
  const { from, to, copy } = scene({ seed });
  let faults = 0;
  to.fault = (operation) => (operation === 'multi' && ++faults > 0 ? fault : null);
  const { end, items } = await copy();
  expect({ state: end.state, faults }).toEqual({ state: 'done', faults: 1 });
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(items.map(({ action }) => action)).toEqual(Array.from(from.dump('/a'), () => 'create'));
});

test('below a folder that is closed behind them, nodes go alone and in order', async () => {
  const { from, to, copy } = scene({ folderAcl: READ_ONLY });
  await copy();
  expect(to.dump('/a')).toEqual(from.dump('/a'));
  expect(to.requests.has('multi')).toBe(false);
});
