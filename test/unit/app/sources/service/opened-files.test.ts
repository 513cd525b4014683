/**
 * Tests an export file that is opened in the app. The backend responds to tree and znode calls from the file as it
 * would from a read-only ensemble.
 */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { buildExportText, createNodeRecord } from '#test/unit/core/transfer/memory-export.ts';
import { flushAsyncWork } from '../../shared/service/fake-clock.ts';
import { createServiceHarness, toUtf8Bytes, type ServiceHarness } from '../../shared/service/service-harness.ts';

const STAT = {
  czxid: 0x1_0000_0001n,
  mzxid: 0x1_0000_0002n,
  ctime: 1_700_000_000_000n,
  mtime: 1_700_000_001_000n,
  version: 3,
  cversion: 2,
  aversion: 1,
  ephemeralOwner: 0n,
  dataLength: 5,
  numChildren: 7,
  pzxid: 0x1_0000_0003n,
};
const OPEN_ENTRIES = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }];
const NODES: readonly NodeRecord[] = [
  createNodeRecord('', { acl: OPEN_ENTRIES, stat: { ...STAT, dataLength: 0 } }),
  createNodeRecord('config', { acl: OPEN_ENTRIES, stat: STAT, data: toUtf8Bytes('hello') }),
  createNodeRecord('config/配置', { data: toUtf8Bytes('{}'), stat: { ...STAT, numChildren: 0, dataLength: 2 } }),
  createNodeRecord('locks', { acl: OPEN_ENTRIES, stat: { ...STAT, dataLength: 0 } }),
];
const FILE = '/exports/app.jsonl';

async function openExport(): Promise<{ h: ServiceHarness; connectionId: string }> {
  const h = createServiceHarness();
  h.transfer.files.contents.set(FILE, encodeUtf8(buildExportText(NODES).text));
  const { connectionId } = await h.call('connections.openFile', { file: FILE });
  return { h, connectionId };
}

test('an opened file is listed as a connection, with its metadata and capabilities', async () => {
  const { h, connectionId } = await openExport();
  const [state] = await h.call('connections.list', {});
  expect(state).toMatchObject({
    connectionId,
    name: 'app.jsonl',
    readOnly: true,
    chroot: '/app',
    state: 'connected',
    source: {
      kind: 'file',
      file: FILE,
      nodes: 4,
      format: 'zooscope',
      from: 'zk1:2181,zk2:2181/chroot',
      root: '/app',
      can: { write: false, watch: false, acls: true, servers: false },
    },
  });
  expect(h.emitted('connections.changed').at(-1)).toEqual(state);
  expect((await h.call('connections.openFile', { file: FILE })).connectionId).toBe(connectionId);
});

test('an opened file serves the tree and znode calls', async () => {
  const { h, connectionId } = await openExport();
  const target = { connectionId, path: '/config' };
  expect(await h.call('tree.children', { connectionId, path: '/', wideAbove: null })).toMatchObject({
    kind: 'listed',
    count: 2,
    names: Uint8Array.of(0, 0, 0, 2, 0, 0, 0, 6, ...toUtf8Bytes('config'), 0, 0, 0, 5, ...toUtf8Bytes('locks')),
  });
  expect(await h.call('tree.children', { connectionId, path: '/', wideAbove: 1 })).toMatchObject({
    kind: 'wide',
    count: 2,
  });
  // The znode had seven children, but the file contains only one. The tree counts only the children in the file.
  expect(await h.call('tree.stats', { connectionId, paths: ['/config', '/none'] })).toMatchObject([
    { stat: { numChildren: 1 }, locked: false, error: null },
    { stat: null, error: 'NoNode' },
  ]);
  expect(await h.call('node.read', { ...target })).toMatchObject({
    data: toUtf8Bytes('hello'),
    stat: STAT,
    read: { server: 'app.jsonl', zxid: 0x1_0000_0abcn, atMs: 1_790_000_000_000 },
  });
  expect(await h.call('node.stat', { connectionId, path: '/none' })).toBeNull();
  expect(await h.call('acl.read', target)).toMatchObject({ acl: OPEN_ENTRIES, masked: false, identities: null });
  expect(await h.fail('acl.read', { connectionId, path: '/config/配置' })).toMatchObject({ code: 'NotInFile' });
  expect(await h.fail('node.read', { connectionId, path: '/none' })).toMatchObject({
    kind: 'server',
    code: 'NoNode',
  });
});

test('an opened file rejects writes, and is unknown after it is closed', async () => {
  const { h, connectionId } = await openExport();
  expect(await h.fail('node.write', { connectionId, path: '/config', data: null, version: 3 })).toMatchObject({
    code: 'ReadOnlyConnection',
  });
  await h.call('connections.close', { connectionId });
  expect(h.emitted('connections.closed')).toEqual([{ connectionId }]);
  expect(await h.fail('node.read', { connectionId, path: '/config' })).toMatchObject({
    code: 'UnknownConnection',
  });
});

test('copy and compare jobs read an opened file as a file source', async () => {
  const { h, connectionId } = await openExport();
  const live = await h.open();
  const from = { kind: 'live' as const, connectionId, path: '/config' };
  const job = await h.call('jobs.read', {
    dryRun: true,
    work: {
      kind: 'write',
      from,
      connectionId: live,
      path: '/copy',
      policy: 'stop',
      removeExtra: false,
      only: null,
      acl: true,
      ephemerals: false,
    },
  });
  expect(job.work).toMatchObject({ from: { kind: 'file', file: FILE, below: 'config' } });
  const compared = await h.call('jobs.read', {
    dryRun: false,
    work: {
      kind: 'compare',
      a: from,
      b: { kind: 'live', connectionId: live, path: '/config' },
      acl: true,
      ephemerals: false,
    },
  });
  expect(compared).toMatchObject({ work: { a: { kind: 'file', file: FILE, below: 'config' } }, fromName: FILE });
  await flushAsyncWork();
});

test('a path that starts with ~/ is resolved in the home directory', async () => {
  const h = createServiceHarness();
  const file = '/home/ann/app.jsonl';
  h.transfer.files.contents.set(file, encodeUtf8(buildExportText(NODES).text));
  const opened = await h.call('connections.openFile', { file: '~/app.jsonl' });
  expect(opened.source).toMatchObject({ file });
  expect(await h.call('connections.openFile', { file })).toMatchObject({ connectionId: opened.connectionId });
  expect(await h.call('files.info', { file: '~/app.jsonl' })).toMatchObject({ format: 'zooscope' });
  const side = { kind: 'file', file: '~/app.jsonl', below: '' } as const;
  await h.call('jobs.read', {
    dryRun: false,
    work: { kind: 'compare', a: side, b: side, acl: true, ephemerals: false },
  });
  await flushAsyncWork();
  expect(await h.fail('files.info', { file: '~bob/app.jsonl' })).toMatchObject({ code: 'BadFileName' });
});

test('a damaged file, a missing file and a relative path are rejected', async () => {
  const h = createServiceHarness();
  h.transfer.files.contents.set(
    FILE,
    encodeUtf8(buildExportText(NODES).text.replace('"path":"config"', '"path":"config')),
  );
  expect(await h.fail('connections.openFile', { file: FILE })).toMatchObject({
    code: 'BadExport',
    message: expect.stringMatching(/line 3/),
    hint: 'hint.checkFile',
  });
  expect(await h.fail('connections.openFile', { file: '/none' })).toMatchObject({ code: 'FileFailed' });
  expect(await h.fail('connections.openFile', { file: 'app.jsonl' })).toMatchObject({ code: 'BadFileName' });
  expect(await h.call('connections.list', {})).toEqual([]);
});
