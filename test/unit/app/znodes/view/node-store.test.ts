import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { NodeReadResult } from '#app/znodes/contract/nodes.ts';
import { READ_ACL } from '#core/model/acl.ts';
import { onFlushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { connectStores, emitZnodeChange, mount } from '../../shared/view/connected-stores.ts';
import { getCurrentNodeData, useNodeStore } from '#app/znodes/view/stores/node.ts';
import {
  toUtf8Bytes,
  createApiError,
  createFakeApi,
  createNodeReadResult,
  type FakeApi,
} from '../../shared/view/fake-api.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';

let api: FakeApi;
let store: ReturnType<typeof useNodeStore>;
const displayedText = (): string => new TextDecoder().decode(getCurrentNodeData(store.doc('c', '/a')!) ?? undefined);
const countCalls = (name: string): number => api.calls.filter((call) => call.name === name).length;

beforeEach(() => {
  vi.useFakeTimers();
  api = createFakeApi();
  connectStores(api, 'c');
  store = useNodeStore();
  return () => void vi.useRealTimers();
});

/** Opens a view of the znode, and returns a function that closes the view. Later reads wait until a test stubs them. */
async function openNode(value: NodeReadResult = createNodeReadResult('one', 0)): Promise<() => void> {
  api.stub('node.read', () => value);
  const { close } = mount(() => store.use('c', '/a', () => true));
  await vi.advanceTimersByTimeAsync(0);
  api.stub('node.read', () => new Promise(() => undefined));
  return close;
}

const findLastWrite = () => api.calls.findLast(({ name }) => name === 'node.write');

describe('the node store', () => {
  it('reads a znode once for all views, and drops it when the last view closes', async () => {
    const closeFirst = await openNode();
    const closeSecond = await openNode();
    expect(countCalls('node.read')).toBe(1);
    closeFirst();
    expect(displayedText()).toBe('one');
    closeSecond();
    expect(store.doc('c', '/a')).toBeNull();
  });

  it('saves with the version that was shown', async () => {
    await openNode(createNodeReadResult('one', 7));
    api.stub('node.write', () => ({
      kind: 'written',
      stat: createNodeReadResult('two', 8).stat,
      read: createNodeReadResult('two', 8).read,
    }));
    store.edit('c', '/a', toUtf8Bytes('two'));
    expect(store.isNodeDirty('c', '/a')).toBe(true);
    expect(await store.save('c', '/a')).toBe(true);
    expect(findLastWrite()).toEqual({
      name: 'node.write',
      params: {
        connectionId: 'c',
        path: '/a',
        data: toUtf8Bytes('two'),
        version: 7,
        shown: { czxid: 100n, ctime: 0n },
        saveId: expect.any(String),
      },
    });
    expect(store.isNodeDirty('c', '/a')).toBe(false);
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
    api.stub('node.read', () => createNodeReadResult('two', 8));
    let typed = 'two';
    const stop = onFlushPendingEdits(() => store.edit('c', '/a', toUtf8Bytes(typed)));
    api.stub('node.write', () => ({
      kind: 'written',
      stat: createNodeReadResult('two', 8).stat,
      read: createNodeReadResult('two', 8).read,
    }));
    expect(await store.save('c', '/a')).toBe(true);
    expect(findLastWrite()?.params).toMatchObject({ data: toUtf8Bytes('two') });
    typed = 'three';
    api.stub('node.read', () => createNodeReadResult('theirs', 9));
    await store.refresh('c', '/a');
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

  it('keeps the edit when a save fails and when its view is unmounted, until its tab is closed', async () => {
    vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined });
    useWorkbenchStore().show('c');
    useWorkbenchStore().openNode('c', '/a', true);
    const close = await openNode();
    api.stub('node.read', () => createNodeReadResult('one', 0));
    api.stub('node.write', () => {
      throw createApiError('ConnectionLoss', 'lost', 'transient');
    });
    store.edit('c', '/a', toUtf8Bytes('mine'));
    await store.save('c', '/a');
    await store.refresh('c', '/a');
    expect(useSavesStore().getFailure(toEditRef('data', 'c', '/a'))?.code).toBe('ConnectionLoss');
    close();
    expect(displayedText()).toBe('mine');
    useWorkbenchStore().closeTab('c', '/a');
    await vi.advanceTimersByTimeAsync(0);
    expect(store.doc('c', '/a')).toBeNull();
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
    const reading = store.refresh('c', '/a');
    await vi.advanceTimersByTimeAsync(0);
    store.edit('c', '/a', toUtf8Bytes('two'));
    await store.save('c', '/a');
    resolveRead!(createNodeReadResult('one', 0));
    await reading;
    expect(displayedText()).toBe('two');
    expect(store.doc('c', '/a')?.theirs).toBeNull();
  });

  it('reads again after stale events, and throttles those reads', async () => {
    await openNode();
    api.stub('node.read', () => createNodeReadResult('two', 1));
    for (let i = 0; i < 20; i++) emitZnodeChange(api, '/a');
    await vi.advanceTimersByTimeAsync(300);
    expect(countCalls('node.read')).toBe(2);
    expect(displayedText()).toBe('two');
  });

  it('marks a deleted znode, keeps its edit, and sends the edit when the znode is recreated', async () => {
    await openNode();
    store.edit('c', '/a', toUtf8Bytes('mine'));
    api.stub('node.read', () => Promise.reject(createApiError('NoNode')));
    await store.refresh('c', '/a');
    expect(store.doc('c', '/a')).toMatchObject({ gone: true });
    expect(displayedText()).toBe('mine');
    const recreated = createNodeReadResult('mine', 0, { mzxid: 900n });
    api.stub('node.create', () => ({ path: '/a', stat: recreated.stat, read: recreated.read, createdParents: [] }));
    api.stub('node.read', () => recreated);
    expect(await store.recreate('c', '/a', { acl: [...READ_ACL] })).toMatchObject({ path: '/a' });
    await vi.advanceTimersByTimeAsync(0);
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
