import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { AclReadResult, NodeReadResult } from '../../../../src/app/contract/nodes.ts';
import { READ_ACL } from '../../../../src/core/model/acl.ts';
import { onFlushPendingEdits } from '../../../../src/app/view/base/pending-edits.ts';
import { useAclStore } from '../../../../src/app/view/stores/acl.ts';
import { provideBackend } from '../../../../src/app/view/stores/backend.ts';
import { getCurrentNodeData, useNodeStore } from '../../../../src/app/view/stores/node.ts';
import {
  toUtf8Bytes,
  createApiError,
  createFakeApi,
  flushMicrotasks,
  createNodeReadResult,
  type FakeApi,
} from './fake-api.ts';

let api: FakeApi;
let store: ReturnType<typeof useNodeStore>;
const displayedText = (): string => new TextDecoder().decode(getCurrentNodeData(store.doc('c', '/a')!) ?? undefined);
const countCalls = (name: string): number => api.calls.filter((call) => call.name === name).length;

beforeEach(() => {
  vi.useRealTimers();
  api = createFakeApi();
  provideBackend(api);
  setActivePinia(createPinia());
  store = useNodeStore();
});

async function openNode(value: NodeReadResult = createNodeReadResult('one', 0)): Promise<void> {
  api.stub('node.read', () => value);
  store.open('c', '/a');
  await flushMicrotasks();
}

describe('the node store', () => {
  it('reads a znode once for all views, with a watch, and drops it when the last view closes', async () => {
    await openNode();
    store.open('c', '/a');
    await flushMicrotasks();
    expect(api.calls).toEqual([{ name: 'node.read', params: { connectionId: 'c', path: '/a', watch: true } }]);
    store.release('c', '/a');
    expect(displayedText()).toBe('one');
    store.release('c', '/a');
    expect(store.doc('c', '/a')).toBeNull();
  });

  it('shows the new ACL version after a save that removes the permission to read the znode', async () => {
    await openNode();
    const { stat } = createNodeReadResult('one', 0);
    const createAclResult = (aversion: number) =>
      ({ acl: [...READ_ACL], stat: { ...stat, aversion } }) as AclReadResult;
    const acls = useAclStore();
    api.stub('acl.read', () => createAclResult(0));
    api.stub('acl.write', () => ({ kind: 'written', value: createAclResult(1) }));
    await acls.read('c', '/a');
    acls.edit('c', '/a', [{ perms: 1, id: { scheme: 'ip', id: '192.0.2.1' } }]);
    expect(await acls.save('c', '/a')).toBe(true);
    expect(store.doc('c', '/a')?.base?.stat).toEqual({ ...stat, aversion: 1 });
  });

  it('saves with the version that was shown', async () => {
    await openNode(createNodeReadResult('one', 7));
    api.stub('node.write', () => ({
      kind: 'written',
      stat: createNodeReadResult('two', 8).stat,
      read: createNodeReadResult('two', 8).read,
    }));
    store.edit('c', '/a', toUtf8Bytes('two'));
    expect(store.dirtyDocs).toHaveLength(1);
    expect(await store.save('c', '/a')).toBe(true);
    expect(api.calls.at(-1)).toEqual({
      name: 'node.write',
      params: {
        connectionId: 'c',
        path: '/a',
        data: toUtf8Bytes('two'),
        version: 7,
        shown: { czxid: 100n, ctime: 0n },
      },
    });
    expect(store.dirtyDocs).toHaveLength(0);
    expect(store.doc('c', '/a')?.base?.stat.version).toBe(8);
  });

  it('sends one write for two quick saves, and uses the new version for the next write', async () => {
    await openNode(createNodeReadResult('one', 7));
    api.stub('node.write', () => ({
      kind: 'written',
      stat: createNodeReadResult('two', 8).stat,
      read: createNodeReadResult('two', 8).read,
    }));
    store.edit('c', '/a', toUtf8Bytes('two'));
    await Promise.all([store.save('c', '/a'), store.save('c', '/a')]);
    store.edit('c', '/a', toUtf8Bytes('three'));
    await store.save('c', '/a');
    expect(api.calls.filter(({ name }) => name === 'node.write')).toMatchObject([
      { params: { version: 7 } },
      { params: { version: 8 } },
    ]);
  });

  it('flushes pending editor input before a save or a read, so that it is neither missed nor replaced', async () => {
    await openNode(createNodeReadResult('one', 7));
    let typed = 'two';
    const stop = onFlushPendingEdits(() => store.edit('c', '/a', toUtf8Bytes(typed)));
    api.stub('node.write', () => ({
      kind: 'written',
      stat: createNodeReadResult('two', 8).stat,
      read: createNodeReadResult('two', 8).read,
    }));
    expect(await store.save('c', '/a')).toBe(true);
    expect(api.calls.at(-1)?.params).toMatchObject({ data: toUtf8Bytes('two') });
    typed = 'three';
    api.stub('node.read', () => createNodeReadResult('theirs', 9));
    await store.read('c', '/a');
    stop();
    expect(displayedText()).toBe('three');
    expect(store.doc('c', '/a')?.theirs?.stat.version).toBe(9);
  });

  it('keeps the edit on a conflict, then overwrites only the version that was compared', async () => {
    await openNode();
    api.stub('node.write', ({ version }) =>
      version === 4
        ? { kind: 'written', stat: createNodeReadResult('mine', 5).stat, read: createNodeReadResult('mine', 5).read }
        : { kind: 'conflict', current: createNodeReadResult('theirs', 4) },
    );
    store.edit('c', '/a', toUtf8Bytes('mine'));
    expect(await store.save('c', '/a')).toBe(false);
    expect(store.doc('c', '/a')?.conflict?.stat.version).toBe(4);
    expect(displayedText()).toBe('mine');
    expect(await store.overwrite('c', '/a')).toBe(true);
    expect(store.doc('c', '/a')?.conflict).toBeNull();
  });

  it('keeps the edit when a save fails and when its view is closed', async () => {
    await openNode();
    api.stub('node.write', () => {
      throw createApiError('ConnectionLoss', 'lost', 'weather');
    });
    store.edit('c', '/a', toUtf8Bytes('mine'));
    await store.save('c', '/a');
    expect(store.doc('c', '/a')?.failure?.code).toBe('ConnectionLoss');
    store.release('c', '/a');
    store.open('c', '/a');
    expect(displayedText()).toBe('mine');
    expect(countCalls('node.read')).toBe(1);
  });

  it('ignores a read that started before a write completed', async () => {
    await openNode();
    let resolveRead: ((value: NodeReadResult) => void) | undefined;
    api.stub('node.read', () => new Promise<NodeReadResult>((resolve) => (resolveRead = resolve)));
    api.stub('node.write', () => ({
      kind: 'written',
      stat: createNodeReadResult('two', 1).stat,
      read: createNodeReadResult('two', 1).read,
    }));
    const reading = store.read('c', '/a');
    store.edit('c', '/a', toUtf8Bytes('two'));
    await store.save('c', '/a');
    resolveRead!(createNodeReadResult('one', 0));
    await reading;
    expect(displayedText()).toBe('two');
    expect(store.doc('c', '/a')?.theirs).toBeNull();
  });

  it('reads again after stale events, and throttles those reads', async () => {
    vi.useFakeTimers();
    await openNode();
    api.stub('node.read', () => createNodeReadResult('two', 1));
    for (let i = 0; i < 20; i++) api.emit('tree.stale', { connectionId: 'c', path: '/a', what: 'data' });
    await vi.advanceTimersByTimeAsync(300);
    expect(countCalls('node.read')).toBe(2);
    expect(displayedText()).toBe('two');
  });

  it('marks a deleted znode, keeps its edit, and sends the edit when the znode is recreated', async () => {
    await openNode();
    store.edit('c', '/a', toUtf8Bytes('mine'));
    api.emit('tree.stale', { connectionId: 'c', path: '/a', what: 'deleted' });
    expect(store.doc('c', '/a')).toMatchObject({ gone: true });
    expect(displayedText()).toBe('mine');
    const recreated = createNodeReadResult('mine', 0, { mzxid: 900n });
    api.stub('node.create', () => ({ path: '/a', stat: recreated.stat, read: recreated.read, createdParents: [] }));
    api.stub('node.read', () => recreated);
    expect(await store.recreate('c', '/a', { acl: [...READ_ACL] })).toMatchObject({ path: '/a' });
    await flushMicrotasks();
    expect(store.doc('c', '/a')).toMatchObject({ gone: false, draft: null });
  });

  it('does not send two writes concurrently', async () => {
    await openNode();
    let release: (() => void) | undefined;
    api.stub('node.write', async () => {
      await new Promise<void>((resolve) => (release = resolve));
      return { kind: 'written', stat: createNodeReadResult('two', 1).stat, read: createNodeReadResult('two', 1).read };
    });
    store.edit('c', '/a', toUtf8Bytes('two'));
    const first = store.save('c', '/a');
    expect(await store.save('c', '/a')).toBe(false);
    release!();
    expect(await first).toBe(true);
    expect(countCalls('node.write')).toBe(1);
  });
});
