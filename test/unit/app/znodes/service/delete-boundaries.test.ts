/** Tests the boundaries of what a deletion may remove. */

import { expect, test } from 'vitest';
import { planDeletion } from '#app/znodes/service/delete-plan.ts';
import { DeletePreviewCache } from '#app/znodes/service/delete-preview-cache.ts';
import { throwIfRootPath, throwIfSystemPath, type ClientChrootAndCapabilities } from '#core/transfer/path-guards.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';

const VERSIONS = { czxid: 1n, version: 0, aversion: 0 };

/** Plans the deletion of subtrees, after the user has seen /a with the given versions. */
function plan(selected: string[], seen: Partial<typeof VERSIONS> = {}) {
  const planned = ['/a', '/a/b', '/a/c'].map((path) => ({ path, ...VERSIONS, ephemeral: false, dataLength: 0 }));
  const scan = { planned, found: 3, unreadable: [], closed: [], truncated: false };
  return planDeletion(scan, { paths: new Set(selected), expected: [{ path: '/a', ...VERSIONS, ...seen }] }, true, true);
}

test.each([
  ['czxid', 2n],
  ['version', 1],
  ['aversion', 1],
])('a znode with another %s stays, and so do its descendants unless they are selected', (field, value) => {
  expect(plan(['/a', '/a/c']).nodes).toHaveLength(3);
  expect(plan(['/a', '/a/c'], { [field]: value }).nodes).toMatchObject([{ path: '/a/c' }]);
});

test.each([
  ['is readable', { mustRecord: true }, ['/a', '/a/b', '/a/c']],
  ['is not known to be readable', {}, ['/a/c']],
  ['has a masked ACL', { mustRecord: true, aclMasked: true }, ['/a/c']],
])('a deletion with an undo plans only what it can save, parents first, if a child %s', (_title, fields, expected) => {
  const planned = ['/a/b', '/a/c', '/a'].map((path) => ({
    path,
    ...VERSIONS,
    ephemeral: false,
    dataLength: 0,
    ...(path === '/a/b' ? fields : { mustRecord: true }),
  }));
  const scan = { planned, found: 3, unreadable: [], closed: [], truncated: false };
  const { nodes } = planDeletion(scan, { paths: new Set(['/a']), expected: [] }, true, false);
  expect(nodes.map(({ path }) => path)).toEqual(expected);
});

test('a token gives only its own preview, on its own connection, for less than ten minutes', async () => {
  const clock = createFakeClock();
  const cache = new DeletePreviewCache(clock);
  for (const token of ['1', '2', '3'])
    cache.add({ token, connectionId: 'c', path: '/a', only: null, plan: plan(['/a']) });
  const take = (token: string, connectionId = 'c') => cache.take({ token, connectionId, path: '/a' }).token;
  expect(() => take('2', 'other')).toThrow('/a');
  await clock.advance(10 * 60_000 - 1);
  expect([take('2'), take('1')]).toEqual(['2', '1']);
  await clock.advance(1);
  expect(() => take('3')).toThrow('/a');
});

test('a job may not delete or move the root', () => {
  expect(() => throwIfRootPath('/', 'deleted')).toThrow(/delete/);
  expect(() => throwIfRootPath('/', 'moved')).toThrow(/move/);
  expect(() => throwIfRootPath('/a', 'deleted')).not.toThrow();
});

test("a job may not change the server's own subtree, wherever the chroot is", () => {
  const check = (chroot: string, path: string) => () =>
    throwIfSystemPath({ chroot, capabilities: { systemPath: '/zookeeper' } } as ClientChrootAndCapabilities, path);
  expect(check('', '/zookeeper')).toThrow('/zookeeper');
  expect(check('/zookeeper', '/quota')).toThrow('/quota');
  expect(check('', '/zookeeper2')).not.toThrow();
  expect(check('/app', '/zookeeper')).not.toThrow();
});
