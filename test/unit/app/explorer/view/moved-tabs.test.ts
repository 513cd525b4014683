import { beforeEach, expect, test, vi } from 'vitest';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import type { NodeReadResult } from '#app/znodes/contract/nodes.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useMovedTabsStore } from '#app/explorer/view/stores/moved-tabs.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { OPEN_ACL, READ_ACL } from '#core/model/acl.ts';
import { toConfigTableId } from '#features/configuration/view/configuration-state.ts';
import { useConfigurationStore } from '#features/configuration/view/store.ts';
import { connectStores, mount } from '../../shared/view/connected-stores.ts';
import {
  createApiError,
  createFakeApi,
  createNodeReadResult,
  toUtf8Bytes,
  type FakeApi,
} from '../../shared/view/fake-api.ts';
import '../../shared/view/load-features.ts';

let api: FakeApi;
let server: Record<string, string>;
let czxid: bigint;

function read({ path }: { path: string }): NodeReadResult {
  if (server[path] === undefined) throw createApiError('NoNode');
  const value = createNodeReadResult(server[path], 0, { path });
  return { ...value, stat: { ...value.stat, czxid } };
}

async function edit(path: string): Promise<void> {
  useWorkbenchStore().openNode('c', path, true);
  const views = [useNodeStore(), useAclStore()].map((store) => mount(() => store.use('c', path, () => true)));
  await vi.advanceTimersByTimeAsync(0);
  useNodeStore().edit('c', path, toUtf8Bytes(`draft of ${path}`));
  useAclStore().edit('c', path, READ_ACL);
  for (const view of views) view.close();
}

async function report(znodes: typeof server, fields: Partial<HistoryOperation> = { renamedTo: '/b' }): Promise<void> {
  server = znodes;
  czxid++;
  api.emit('history.operation', {
    operationId: 'o',
    profileId: 'p',
    path: '/a',
    state: 'done',
    ...fields,
  } as HistoryOperation);
  await vi.advanceTimersByTimeAsync(0);
}

const listEditedTabs = (id = 'c'): string[] =>
  useWorkbenchStore()
    .tabsOf(id)
    .map(({ path }) => path)
    .filter((path) => useNodeStore().isNodeDirty(id, path));

beforeEach(async () => {
  vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined });
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('innerWidth', 1_280);
  vi.useFakeTimers();
  api = createFakeApi();
  server = { '/a': 'one', '/a/x': 'two' };
  czxid = 1n;
  api.stub('node.read', read);
  api.stub('acl.read', (params) => ({
    ...read(params),
    acl: [...OPEN_ACL],
    masked: false,
    rights: { read: true, write: true, create: true, delete: true, admin: true },
    identities: null,
  }));
  connectStores(api, 'c');
  useMovedTabsStore();
  useWorkbenchStore().show('c');
  await edit('/a');
  return () => void vi.useRealTimers();
});

test('all drafts in both groups follow a rename and its undo, without a conflict', async () => {
  await edit('/a/x');
  useWorkbenchStore().openBeside('c', '/a/x');
  useConfigurationStore().edit(toConfigTableId('c', '/a'), '/a/x', read({ path: '/a/x' }), toUtf8Bytes('cell'));
  await report({ '/b': 'one', '/b/x': 'two' });
  expect([listEditedTabs(), useWorkbenchStore().rightId]).toEqual([['/b', '/b/x'], 'c']);
  const base = { stat: { czxid } };
  expect(useNodeStore().doc('c', '/b/x')).toMatchObject({
    base,
    theirs: null,
    draft: { data: toUtf8Bytes('draft of /a/x') },
  });
  expect(useAclStore().doc('c', '/b')).toMatchObject({ base, theirs: null, draft: READ_ACL });
  expect(useConfigurationStore().of(toConfigTableId('c', '/b')).edits.get('/b/x')?.before).toMatchObject(base);
  await report({ '/a': 'one', '/a/x': 'two' }, { operationId: 'undo', undoes: 'o' });
  expect(listEditedTabs()).toEqual(['/a', '/a/x']);
});

test("a key/value edit follows the rename of its own znode, unless that would replace another's", async () => {
  const store = useConfigurationStore();
  const table = toConfigTableId('c', '/a');
  server['/a/z'] = 'three';
  for (const path of ['/a/x', '/a/z']) store.edit(table, path, read({ path }), toUtf8Bytes(`cell of ${path}`));
  await report({ '/a': 'one', '/a/y': 'two', '/a/z': 'three' }, { path: '/a/x', renamedTo: '/a/y' });
  const moved = { data: toUtf8Bytes('cell of /a/x'), before: { stat: { czxid } }, theirs: undefined };
  expect(Object.fromEntries(store.of(table).edits)).toMatchObject({ '/a/y': moved });
  await report({ '/a': 'one', '/a/z': 'two' }, { path: '/a/y', renamedTo: '/a/z' });
  expect([...store.of(table).edits.keys()].sort()).toEqual(['/a/y', '/a/z']);
  expect(store.of(table).edits.get('/a/z')?.data).toEqual(toUtf8Bytes('cell of /a/z'));
});

test('a change by another client is still a conflict after the move', async () => {
  api.stub('acl.read', (params) => ({
    ...read(params),
    acl: [...OPEN_ACL, ...READ_ACL],
    masked: false,
    rights: { read: true, write: true, create: true, delete: true, admin: true },
    identities: null,
  }));
  await report({ '/b': 'changed' });
  expect(useNodeStore().doc('c', '/b')?.theirs?.data).toEqual(toUtf8Bytes('changed'));
  expect(useAclStore().doc('c', '/b')?.theirs?.acl).toHaveLength(2);
});

test.each<typeof server>([{ '/a': 'one', '/b': 'one' }, {}])(
  'a tab stays if the server then has %j',
  async (znodes) => {
    await report(znodes);
    expect(listEditedTabs()).toEqual(['/a']);
  },
);

test('a draft does not replace the draft of the target', async () => {
  server['/b'] = 'other';
  await edit('/b');
  await report({ '/b': 'one' });
  expect(listEditedTabs()).toEqual(['/a', '/b']);
});

test('a draft follows a job to a connection that was never shown', async () => {
  const connections = useConnectionsStore();
  connections.byId = new Map(connections.byId).set('d', { ...connections.list[0]!, connectionId: 'd', profileId: 'q' });
  const work = {
    kind: 'move',
    from: { connectionId: 'c', path: '/' },
    children: ['a'],
    connectionId: 'd',
    path: '/to',
  };
  useJobsStore().byId = new Map([['j', { work, profiles: { c: 'p', d: 'q' } } as unknown as TransferJob]]);
  await report({ '/to/a': 'one' }, { jobId: 'j' });
  expect([listEditedTabs(), listEditedTabs('d')]).toEqual([[], ['/to/a']]);
});
