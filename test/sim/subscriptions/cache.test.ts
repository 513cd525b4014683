/** Tests the value cache, from the stores down to the server. */

import { describe, expect, test } from 'vitest';
import { ref } from 'vue';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useValueCacheStore } from '#app/subscriptions/view/value-cache.ts';
import { buildTreeRowViewModel } from '#app/tree/view/tree-row-view.ts';
import { toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import { OWNER, OWNER_ACL, SubscriptionWorld, toText } from './world.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';

const listChildren = (parent: string, length: number): string[] => Array.from({ length }, (_, n) => `${parent}/${n}`);
const listValueReads = (requests: string[]): string[] => requests.filter((each) => /^(getData|multiRead)/.test(each));

function getCached({ connectionId }: SubscriptionWorld, path: string): string | null {
  const value = useValueCacheStore().get(connectionId, path);
  return value && toText(value.data);
}

/** Starts a world in which `/a` was shown and closed. Nothing follows it, so the cache misses any change. */
async function startAfterVisit(): Promise<SubscriptionWorld> {
  const world = await SubscriptionWorld.start(['/a']);
  const editor = world.openEditor('/a');
  expect(editor.getDoc()).toMatchObject({ base: null, isProvisional: false });
  await world.advance(100);
  editor.close();
  await world.advance(500);
  return world;
}

describe('a cached value', () => {
  test('is shown immediately, and is provisional until one read has replaced it', async () => {
    const world = await startAfterVisit();
    await world.set('/a', 'two');
    const editor = world.openEditor('/a');
    expect([editor.getText(), editor.getDoc().isProvisional]).toEqual(['one', true]);
    expect(listValueReads(await world.recordRequests(() => world.advance(100)))).toEqual(['getData /a']);
    expect([editor.getText(), editor.getDoc().isProvisional]).toEqual(['two', false]);
  });

  test.each([
    ['NoNode', (world: SubscriptionWorld) => world.delete('/a')],
    ['NoAuth', (world: SubscriptionWorld) => world.setAcl('/a', OWNER_ACL)],
  ])('disappears when the read fails with %s', async (code, change) => {
    const world = await startAfterVisit();
    await change(world);
    const editor = world.openEditor('/a');
    await world.advance(100);
    expect(editor.getDoc()).toMatchObject({ base: null, isProvisional: false, failure: { code } });
    expect(getCached(world, '/a')).toBeNull();
  });

  test('is confirmed before an edit of it is saved', async () => {
    const world = await startAfterVisit();
    const editor = world.openEditor('/a');
    editor.type('mine');
    const release = world.network.holdReplies();
    const saved = editor.save();
    await world.advance(100);
    expect(editor.getDoc()).toMatchObject({ isProvisional: true });
    expect(useSavesStore().getStatus(toEditRef('data', world.connectionId, '/a'))).toBe('waiting');
    release();
    expect(await world.run(saved)).toBe(true);
    expect(toText((await world.run(world.other.getData('/a'))).data)).toBe('mine');
  });

  test('is saved without the text that is typed while it is being confirmed', async () => {
    const world = await startAfterVisit();
    const editor = world.openEditor('/a');
    editor.type('mine');
    const saved = editor.save();
    editor.type('mine, half typ');
    expect(await world.run(saved)).toBe(true);
    expect(toText((await world.run(world.other.getData('/a'))).data)).toBe('mine');
    expect(toText(editor.getDoc().draft?.data)).toBe('mine, half typ');
  });

  test('that is outdated keeps the typed text, and a save reports the conflict without a write call', async () => {
    const world = await startAfterVisit();
    await world.set('/a', 'two');
    const calls: string[] = [];
    const backend = getBackend();
    const call = backend.call.bind(backend);
    backend.call = (name, ...rest) => (calls.push(name), call(name, ...rest));
    const editor = world.openEditor('/a');
    editor.type('mine');
    expect([await world.run(editor.save()), await world.run(editor.save())]).toEqual([false, false]);
    expect([editor.getText(), toText(editor.getDoc().conflict?.data)]).toEqual(['mine', 'two']);
    expect(calls).not.toContain('node.write');
  });

  test('whose znode was deleted keeps the typed text', async () => {
    const world = await startAfterVisit();
    await world.delete('/a');
    const editor = world.openEditor('/a');
    editor.type('mine');
    expect(await world.run(editor.save())).toBe(false);
    expect([editor.getText(), editor.getDoc().gone]).toEqual(['mine', true]);
  });

  test.each<[string, (world: SubscriptionWorld) => unknown]>([
    [
      'new credentials',
      (w) => w.run(getBackend().call('connections.addAuth', { connectionId: w.connectionId, ...OWNER })),
    ],
    ['a disconnect', (world) => world.network.setDown(true)],
    ['a new session', (world) => world.run(useConnectionsStore().reopen(world.connectionId))],
    ['closing the connection', (world) => world.run(useConnectionsStore().close(world.connectionId))],
    ['the loss of the backend link', (world) => world.setLinkOpen(false)],
    [
      'a write by the app',
      (w) =>
        w.run(
          getBackend().call('node.write', {
            connectionId: w.connectionId,
            path: '/a',
            data: toUtf8Bytes('two'),
            version: 0,
          }),
        ),
    ],
  ])('is dropped after %s', async (_cause, change) => {
    const world = await startAfterVisit();
    expect(getCached(world, '/a')).toBe('one');
    await change(world);
    await world.advance(20);
    expect(getCached(world, '/a')).toBeNull();
  });
});

test('a tab that is shown again keeps its value, which is provisional until it is read', async () => {
  const world = await SubscriptionWorld.start(['/a']);
  const isShown = ref(true);
  const editor = world.openEditor('/a', () => isShown.value);
  await world.advance(100);
  isShown.value = false;
  await world.set('/a', 'two');
  isShown.value = true;
  expect([editor.getText(), editor.getDoc().isProvisional]).toEqual(['one', true]);
  await world.advance(100);
  expect([editor.getText(), editor.getDoc().isProvisional]).toEqual(['two', false]);
});

describe('reading ahead', () => {
  async function startWithRows(count: number) {
    const world = await SubscriptionWorld.start(['/a', ...listChildren('/a', count)]);
    await world.set('/a/1', 'x'.repeat(2_000));
    await world.set('/a/2', 'x'.repeat(100_000));
    await world.setAcl('/a/3', OWNER_ACL);
    const tree = await world.openTree(['/']);
    // The first poll identifies the server.
    await world.advance(2_500);
    const getNode = () => tree.model.locate('/a') ?? expect.unreachable();
    const expand = () => world.run(tree.expand(getNode())).then(() => world.advance(300));
    return { world, tree, expand, getNode };
  }

  test('fetches the small, readable values of new rows with one request and no watch', async () => {
    const { world, expand } = await startWithRows(20);
    const watches = await world.countWatches();
    expect(listValueReads(await world.recordRequests(expand))).toEqual([expect.stringMatching(/^multiRead/)]);
    expect(listChildren('/a', 5).map((path) => getCached(world, path))).toEqual(['one', null, null, null, 'one']);
    // The list of children has the only new watch.
    expect(await world.countWatches()).toBe(watches + 1);
  });

  test('fetches a larger value for a likely row, but no large, unreadable or cached one', async () => {
    const { world, tree, expand } = await startWithRows(20);
    await expand();
    for (const path of [...listChildren('/a', 5), '/a/1']) tree.readAhead.readRow(path);
    await world.advance(100);
    expect(world.requests.filter((each) => each.startsWith('multiRead /a/'))).toEqual(['multiRead /a/1']);
    expect(getCached(world, '/a/1')).toHaveLength(2_000);
  });

  test('follows an arrow key beyond the visible rows, and checks their sizes first', async () => {
    const { world, tree, expand } = await startWithRows(60);
    await world.set('/a/51', 'x'.repeat(100_000));
    await expand();
    tree.readAhead.readFrom(tree.rowOf('/a/49'), 1);
    await world.advance(100);
    expect(world.requests.filter((each) => each.startsWith('multiRead /a/'))).toEqual([
      'multiRead /a/50',
      'multiRead /a/52',
    ]);
  });

  test('leaves the changes of other clients to polling, which updates or drops the values', async () => {
    const { world, expand } = await startWithRows(6);
    await expand();
    await world.advance(8_000);
    await world.create('/a/new');
    await world.set('/a/0', 'two');
    await world.set('/a/4', 'x'.repeat(100_000));
    await world.setAcl('/a/5', OWNER_ACL);
    await world.advance(8_000);
    expect(['new', 0, 4, 5].map((name) => getCached(world, `/a/${name}`))).toEqual(['one', 'two', null, null]);
    expect(world.requests.filter((each) => /^(getData|multiRead) \/a\//.test(each))).toEqual([]);
  });

  test('emits nothing while no value changes', async () => {
    const { world, expand } = await startWithRows(6);
    await expand();
    await world.advance(8_000);
    const events: unknown[] = [];
    getBackend().on('subscriptions.values', (event) => events.push(event));
    await world.advance(20_000);
    expect(events).toEqual([]);
  });

  test('lets rows that are expanded again show their child counts immediately', async () => {
    const { world, tree, expand, getNode } = await startWithRows(6);
    await world.create('/a/0/x');
    await expand();
    tree.collapse(getNode());
    await world.advance(300);
    void tree.expand(getNode());
    const getRow = () => buildTreeRowViewModel(tree, tree.rowOf('/a/0'));
    expect(getRow()).toMatchObject({ count: null, provisionalCount: 1 });
    await world.advance(300);
    expect(getRow()).toMatchObject({ count: 1, provisionalCount: null });
  });
});
