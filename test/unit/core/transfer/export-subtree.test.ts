import { expect, test } from 'vitest';
import { findSubtreeInExport, type ExportOrigin, type LivePlace } from '#core/transfer/export-subtree.ts';

const PATHS = ['', 'app', 'app/state', 'app-old', 'kafka', 'kafka/config', 'state'];

const find = (origin: Partial<ExportOrigin>, place: Partial<LivePlace>) =>
  findSubtreeInExport(
    { source: 'zk-1:2181,zk-2:2181', root: '/', ...origin },
    { name: 'zk-9:2181', chroot: '', path: '/app/state', ...place },
    async function* () {
      for (const path of PATHS) yield [{ path }];
    },
  );

test.each<[string, Partial<ExportOrigin>, Partial<LivePlace>, string]>([
  ['an export of /', {}, {}, 'app/state'],
  ['a name that sorts after a slash', {}, { path: '/app-old' }, 'app-old'],
  ['an export of the parent', { root: '/app' }, {}, 'state'],
  ['an export through a chroot', { source: 'zk-1:2181/app' }, {}, 'state'],
  ['a target with a chroot', {}, { chroot: '/kafka', path: '/config' }, 'kafka/config'],
  ['the root of a chroot', {}, { chroot: '/kafka', path: '/' }, 'kafka'],
  ['an export of the same connection', { source: 'prod' }, { name: 'prod', chroot: '/kafka' }, 'app/state'],
  ['another connection without a chroot', { source: 'eu/prod' }, { chroot: '/kafka', path: '/config' }, 'kafka/config'],
  ['another connection with the same chroot', { source: 'staging' }, { chroot: '/kafka' }, 'app/state'],
])('the subtree is found for %s', async (_title, origin, place, subtree) => {
  expect(await find(origin, place)).toBe(subtree);
});

test.each<[string, Partial<ExportOrigin>, Partial<LivePlace>]>([
  ['the exported root itself', { root: '/app' }, { path: '/app' }],
  ['the exported root, which was a chroot', { source: 'zk-1:2181/app' }, { path: '/app' }],
  ['the root of a chroot that another connection may share', { source: 'staging' }, { chroot: '/kafka', path: '/' }],
  ['a path that the export lacks', {}, { path: '/app/restored' }],
  ['a path after its last znode', {}, { path: '/zone' }],
  ['a sibling with a longer name', { root: '/app' }, { path: '/app-state' }],
  ['an export through another chroot', { source: 'zk-1:2181/staging' }, {}],
  ['a file without a root', { source: null, root: null }, {}],
  ['a change archive', { changes: 'write' }, {}],
  ['the archive of a deletion', { deletion: true }, {}],
])('no subtree is found for %s', async (_title, origin, place) => {
  expect(await find(origin, place)).toBeNull();
});
