/** What the transfer dialog suggests. */

import { expect, test } from 'vitest';
import {
  compressionOf,
  importPlaces,
  newForm,
  otherPath,
  otherPlaces,
  withEnding,
  withFormat,
  workOf,
} from '../../../src/features/transfer/view/transfer-form.ts';

const end = (isSameEnsemble: boolean, lastFolder: string | null = null, many = false) => ({
  isSameEnsemble,
  lastFolder,
  many,
});

test.each([
  ['copy', '/a/app', end(true), '/a/app-copy'],
  ['copy', '/a/app', end(false, '/archive'), '/a/app'],
  ['copy', '/a/app', end(true, '/archive'), '/archive/app'],
  // Where it stands already, and below itself.
  ['copy', '/a/app', end(true, '/a'), '/a/app-copy'],
  ['copy', '/a/app', end(true, '/a/app/old'), '/a/app-copy'],
  ['copy', '/a', end(true, '/archive', true), '/archive'],
  ['copy', '/a', end(true, null, true), '/a'],
  ['move', '/a/app', end(true), '/a/app'],
  ['move', '/a/app', end(true, '/archive'), '/archive/app'],
  ['compare', '/a/app', end(true, '/archive'), '/a/app'],
] as const)('a %s of %s is proposed to go, %j, to %s', (kind, path, other, proposed) => {
  expect(otherPath(kind, path, other)).toBe(proposed);
});

test('beside what is typed stands the same with the own name below it, and the last place', () => {
  expect(otherPlaces('/a/app', '/archive', '/old')).toEqual(['/archive/app', '/old/app']);
  expect(otherPlaces('/a/app', '/archive/app', '/old')).toEqual(['/old/app']);
  expect(otherPlaces('/a/app', '/a/app-copy', null)).toEqual([]);
  expect(otherPlaces('/a/app', '/a', null)).toEqual([]);
  expect(otherPlaces('/a/app', 'no path', '/old')).toEqual([]);
});

test('nothing is copied, moved or compared onto itself, and chosen nodes go below the target', () => {
  const to = (otherPath: string) => newForm({ otherId: 'c', otherPath });
  for (const kind of ['copy', 'move', 'compare'] as const) expect(workOf(kind, 'c', '/app', to('/app'))).toBeNull();
  expect(workOf('copy', 'c', '/app', to('/archive'), [{ path: 'x', below: true }])).toMatchObject({
    path: '/archive',
    only: [{ path: 'x', below: true }],
  });
});

test('a blank at the end of a name is part of where it goes', () => {
  expect(workOf('move', 'c', '/app ', newForm({ otherId: 'c', otherPath: '/app ' }))).toBeNull();
  expect(workOf('copy', 'c', '/app ', newForm({ otherId: 'other', otherPath: '/app ' }))).toMatchObject({
    connectionId: 'other',
    path: '/app ',
  });
});

test.each([
  ['/x/app.jsonl.gz', 'none', '/x/app.jsonl'],
  ['/x/app.jsonl', 'gzip', '/x/app.jsonl.gz'],
  ['/x/app.jsonl.gz', 'zstd', '/x/app.jsonl.zst'],
  ['/x/my own name', 'gzip', '/x/my own name'],
] as const)('the file %s packed as %s is called %s', (file, compression, named) => {
  expect(withEnding(file, compression)).toBe(named);
});

test.each([
  ['/x/app.jsonl.gz', 'gzip'],
  ['/x/app.jsonl ', 'none'],
  ['/x/app.json.ZST', 'zstd'],
  ['/x/none.gz', 'gzip'],
  ['/x/app', null],
  ['', null],
] as const)('%s is packed as %s', (file, compression) => {
  expect(compressionOf(file)).toBe(compression);
});

test.each([
  ['zk1:2181', '/app/db', '/', '', { original: '/app/db', below: '/db' }],
  ['zk1:2181/prod', '/app/db', '/copies', '/prod', { original: '/app/db', below: '/copies/db' }],
  // Another connection to the same ensemble, with a longer chroot, and with none.
  ['zk1:2181,zk2:2181/prod', '/app/db', '/', '/prod/app', { original: '/db', below: '/db' }],
  ['zk1:2181/prod', '/app', '/', '', { original: '/app', below: '/app' }],
  ['orders / eu', '/', '/x', '', { original: '/', below: '/x' }],
  ['zk1:2181', '/', '/x', '', { original: '/', below: '/x' }],
] as const)('an export of %s%s goes back to where it was, or below %s', (source, root, here, chroot, places) => {
  expect(importPlaces({ format: 'zooscope', source, root }, here, chroot)).toStrictEqual(places);
});

test('paths of zk_shell and zkui are whole; what ZooNavigator exported goes below the node that is chosen, as there', () => {
  const file = { source: null, root: '/' };
  for (const format of ['zk_shell', 'zkui'] as const)
    expect(importPlaces({ ...file, format }, '/x', '')).toStrictEqual({ original: '/', below: '/x' });
  expect(importPlaces({ ...file, format: 'zoonavigator' }, '/x', '')).toStrictEqual({ original: '/x', below: '/x' });
});

test('text for zkui is not packed', () => {
  expect(withFormat('/x/app.jsonl.gz', 'zkui')).toBe('/x/app.txt');
  expect(withFormat('/x/app.txt', 'zooscope')).toBe('/x/app.jsonl.gz');
  expect(withFormat('/x/mine', 'zkui')).toBe('/x/mine');
});
