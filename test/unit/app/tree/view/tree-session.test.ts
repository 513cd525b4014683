import { beforeEach, describe, expect, test, vi } from 'vitest';
import { nextTick } from 'vue';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import { NATURAL_NAME_ORDER } from '#app/shared/view/names/name-order.ts';
import { buildTreeRowViewModel } from '#app/tree/view/tree-row-view.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { resolveTypedPath } from '#app/tree/view/stores/existence.ts';
import { ZnodeTreeController } from '#app/tree/view/stores/tree-session.ts';
import { FakeZnodeTree } from '#test/support/fake-tree.ts';
import { connectStores, emitZnodeChange, mount } from '../../shared/view/connected-stores.ts';
import { createApiError, createFakeApi, type FakeApi } from '../../shared/view/fake-api.ts';

const WIDE_ABOVE = 50;

interface Fixture {
  readonly api: FakeApi;
  readonly nodes: FakeZnodeTree;
  readonly tree: ZnodeTreeController;
  readonly saved: { expanded: readonly string[]; roots: readonly string[] };
  /** The expanded paths that the tree saved, with one list per save, oldest first. */
  readonly savedHistory: (readonly string[])[];
}

let fixture: Fixture;
const read = { server: 's', zxid: 1n, atMs: 0 };

function listChildren(nodes: FakeZnodeTree, path: string, wideAbove: number | null): CommandResult<'tree.children'> {
  const node = nodes.find(path);
  if (node === undefined) throw createApiError('NoNode');
  if (node.failsWith !== null) throw createApiError(node.failsWith);
  const count = node.children.size;
  if (wideAbove !== null && count > wideAbove)
    return { kind: 'wide', count, stat: { ...node.stat, numChildren: count }, read };
  return {
    kind: 'listed',
    count,
    names: nodes.encodeChildNames(node),
    stat: { ...node.stat, numChildren: count },
    read,
  };
}

beforeEach(() => {
  const api = createFakeApi();
  const nodes = new FakeZnodeTree();
  for (const path of ['/a/x', '/a/y', '/b', '/c/deep/er', '/e']) nodes.put(path);
  const saved: Fixture['saved'] = { expanded: [], roots: [] };
  const savedHistory: Fixture['savedHistory'] = [];
  api.stub('tree.children', ({ path, wideAbove }) => listChildren(nodes, path, wideAbove));
  api.stub('tree.stats', ({ paths }) => paths.map((path) => nodes.rowStat(path)));
  connectStores(api, 'c1');
  useAppStore().settings = { ...useAppStore().settings, wideNodeChildren: WIDE_ABOVE };
  const tree = mount(
    () =>
      new ZnodeTreeController({
        connectionId: 'c1',
        saveState: (state) => savedHistory.push(Object.assign(saved, state).expanded),
      }),
  );
  tree.shownViews.value = 1;
  fixture = { api, nodes, tree, saved, savedHistory };
});

const rows = (): string[] =>
  Array.from({ length: fixture.tree.model.rowCount }, (_, row) => {
    const position = fixture.tree.model.at(row);
    return position.index === -1 ? `(${position.listing.note?.kind})` : fixture.tree.model.pathOf(position);
  });
const locate = (path: string) => {
  const position = fixture.tree.model.locate(path);
  if (position === null) expect.unreachable(`${path} is not in the tree`);
  return position;
};
const callsTo = (name: string): readonly unknown[] =>
  fixture.api.calls.filter((call) => call.name === name).map(({ params }) => params);

describe('a locked row', () => {
  const isLocked = (): boolean => buildTreeRowViewModel(fixture.tree, fixture.tree.rowOf('/a')).locked;

  test.each(['collapsed', 'expanded'])('is unlocked after a refresh while it is %s', async (action) => {
    const { tree, nodes, api } = fixture;
    const node = nodes.find('/a') ?? expect.unreachable();
    let locked = true;
    api.stub('tree.stats', ({ paths }) => paths.map((path) => ({ ...nodes.rowStat(path), locked })));
    node.failsWith = 'NoAuth';
    await tree.start(['/'], []);
    if (action === 'expanded') await tree.expand(locate('/a'));
    tree.setVisibleRows(0, 4);
    await vi.waitFor(() => expect(isLocked()).toBe(true));

    locked = false;
    node.failsWith = null;
    await tree.refreshAll();
    await vi.waitFor(() => expect(isLocked()).toBe(false));
  });
});

describe('a tree session', () => {
  test('lists a znode in one call, and shows its children in order', async () => {
    await fixture.tree.start(['/'], []);
    expect(rows()).toEqual(['/', '/a', '/b', '/c', '/e']);
    expect(callsTo('tree.children')).toMatchObject([{ connectionId: 'c1', path: '/', wideAbove: WIDE_ABOVE }]);
    await fixture.tree.expand(locate('/a'));
    expect(rows()).toEqual(['/', '/a', '/a/x', '/a/y', '/b', '/c', '/e']);
    expect(fixture.saved.expanded).toEqual(['/', '/a']);
  });

  test('ends the subscriptions below a collapsed znode, and catches up when it is expanded again', async () => {
    await fixture.tree.start(['/', '/c', '/c/deep'], []);
    fixture.tree.collapse(locate('/c'));
    expect(callsTo('subscriptions.end')).toHaveLength(2);
    fixture.nodes.put('/c/deep/z');
    await fixture.tree.expand(locate('/c'));
    await vi.waitFor(() => expect(rows()).toContain('/c/deep/z'));
  });

  test('stays collapsed if the user collapses a znode before its children have arrived', async () => {
    await fixture.tree.start(['/', '/a'], []);
    fixture.tree.collapse(locate('/a'));
    const expanding = fixture.tree.expand(locate('/a'));
    fixture.tree.collapse(locate('/a'));
    await expanding;
    expect(rows()).not.toContain('/a/x');
  });

  test('shows znodes that were added while a filter hid all rows', async () => {
    await fixture.tree.start(['/'], []);
    fixture.tree.setQuery('no such name');
    fixture.nodes.put('/new');
    emitZnodeChange(fixture.api, '/');
    fixture.tree.setQuery('');
    await vi.waitFor(() => expect(rows()).toContain('/new'));
  });

  test('applies the newest of overlapping filter and sort changes, also to znodes listed meanwhile', async () => {
    await fixture.tree.start(['/', '/a'], []);
    await Promise.all([fixture.tree.setQueryInBackground('x'), fixture.tree.setQueryInBackground('y')]);
    expect(rows()).toEqual(['/', '/a', '/a/y']);
    const overtaken = fixture.tree.setQueryInBackground('b');
    fixture.tree.setQuery('');
    await overtaken;
    expect(fixture.tree.model.query).toBe('');

    const orders = [
      { ...NATURAL_NAME_ORDER, ignoreCase: true },
      { ...NATURAL_NAME_ORDER, descending: true },
    ].map((order) => fixture.tree.setOrder(order));
    fixture.tree.model.setChildren(locate('/a'), ['x', 'y', 'z'], null);
    await Promise.all(orders);
    expect(fixture.tree.model.order).toEqual({ ...NATURAL_NAME_ORDER, descending: true });
    expect(rows()).toEqual(['/', '/e', '/c', '/b', '/a', '/a/z', '/a/y', '/a/x']);
  });

  test('shares one call between concurrent listings of a znode', async () => {
    await Promise.all([fixture.tree.expand(locate('/')), fixture.tree.expand(locate('/'))]);
    expect(callsTo('tree.children')).toHaveLength(1);
  });

  test('asks for confirmation before it lists a znode with many children', async () => {
    for (let i = 0; i <= WIDE_ABOVE; i++) fixture.nodes.put(`/b/n-${i}`);
    await fixture.tree.start(['/', '/b'], []);
    expect(rows()).toEqual(['/', '/a', '/b', '(wide)', '/c', '/e']);
    await fixture.tree.listAnyway('/b');
    expect(rows().slice(2, 5)).toEqual(['/b', '/b/n-0', '/b/n-1']);
    expect(rows()).toHaveLength(5 + WIDE_ABOVE + 1);
  });

  test('shows a note for a znode that cannot be listed, without affecting its siblings', async () => {
    const locked = fixture.nodes.find('/b');
    if (locked !== undefined) locked.failsWith = 'NoAuth';
    await fixture.tree.start(['/', '/b'], []);
    expect(rows()).toEqual(['/', '/a', '/b', '(denied)', '/c', '/e']);
  });

  test('keeps a row until the server confirms that its znode is deleted', async () => {
    await fixture.tree.start(['/', '/a'], []);
    let sendReply: () => void = () => undefined;
    const requested = new Promise<void>((resolve) => {
      fixture.api.stub('tree.children', ({ path, wideAbove }) => {
        resolve();
        return new Promise((done) => (sendReply = () => done(listChildren(fixture.nodes, path, wideAbove))));
      });
    });
    emitZnodeChange(fixture.api, '/');
    await requested;
    expect(rows()).toContain('/a');
    fixture.nodes.remove('/a');
    expect(rows()).toContain('/a');
    sendReply();
    await vi.waitFor(() => expect(rows()).toEqual(['/', '/b', '/c', '/e']));
  });

  test('lists a znode again if it changes during a listing', async () => {
    await fixture.tree.start(['/'], []);
    const before = listChildren(fixture.nodes, '/', null);
    let sendReply: () => void = () => undefined;
    fixture.api.stub('tree.children', () => new Promise((done) => (sendReply = () => done(before))));
    vi.useFakeTimers();
    try {
      const running = fixture.tree.refresh('/');
      await vi.advanceTimersByTimeAsync(0);
      fixture.nodes.put('/new');
      emitZnodeChange(fixture.api, '/');
      await vi.advanceTimersByTimeAsync(1000);
      fixture.api.stub('tree.children', ({ path, wideAbove }) => listChildren(fixture.nodes, path, wideAbove));
      sendReply();
      await running;
      await vi.advanceTimersByTimeAsync(1000);
      expect(rows()).toContain('/new');
    } finally {
      vi.useRealTimers();
    }
  });

  test('keeps the listed names when the connection is lost, and lists again after it recovers', async () => {
    await fixture.tree.start(['/', '/a'], []);
    const node = fixture.nodes.find('/a');
    if (node === undefined) expect.unreachable();
    node.failsWith = 'ConnectionLoss';
    await fixture.tree.refresh('/a');
    expect(rows().slice(1, 5)).toEqual(['/a', '(failed)', '/a/x', '/a/y']);
    node.failsWith = null;
    await vi.waitFor(() => expect(rows()).not.toContain('(failed)'));
  });
});

describe('restoring the expanded paths', () => {
  const SAVED_PATHS = ['/', '/a', '/c', '/c/deep'];

  test('never saves a partial list, even if the user expands another znode meanwhile', async () => {
    const opening = fixture.tree.start(SAVED_PATHS, []);
    await vi.waitFor(() => expect(rows()).toContain('/b'));
    await fixture.tree.expand(locate('/b'));
    await opening;
    expect(fixture.savedHistory.length).toBeGreaterThan(1);
    for (const saved of fixture.savedHistory) expect(saved).toEqual(expect.arrayContaining(SAVED_PATHS));
    expect(rows()).toContain('/c/deep/er');
  });

  test('resumes when the connection recovers', async () => {
    const node = fixture.nodes.find('/c');
    if (node === undefined) expect.unreachable();
    node.failsWith = 'ConnectionLoss';
    await fixture.tree.start(SAVED_PATHS, []);
    fixture.tree.collapse(locate('/a'));
    expect(fixture.saved.expanded).toEqual(['/', '/c', '/c/deep']);
    node.failsWith = null;
    await vi.waitFor(() => expect(rows()).toContain('/c/deep/er'));
  });

  test('skips deleted znodes and those that the user collapses first', async () => {
    fixture.nodes.remove('/a');
    const opening = fixture.tree.start(['/', '/a', '/c', '/c/deep'], []);
    await vi.waitFor(() => expect(rows()).toContain('/c'));
    fixture.tree.collapse(locate('/c'));
    await opening;
    await fixture.tree.expand(locate('/b'));
    expect(fixture.saved.expanded).toEqual(['/', '/b']);
  });
});

describe('after a watch event', () => {
  test('the change is not lost if the names are still being sorted', async () => {
    await fixture.tree.start(['/'], []);
    for (let n = 0; n < 20_000; n++) fixture.nodes.put(`/b/n-${n}`);
    let nowMs = 0;
    let isNotified = false;
    fixture.api.stub('tree.children', ({ path, wideAbove }) => {
      // The sort yields to the event loop after a slow step. Fake the clock so that every step looks slow. The watch
      // event then arrives at the first yield.
      vi.spyOn(performance, 'now').mockImplementation(() => {
        if (!isNotified)
          queueMicrotask(() => {
            fixture.nodes.put('/b/new');
            emitZnodeChange(fixture.api, path);
          });
        isNotified = true;
        return (nowMs += 100);
      });
      return listChildren(fixture.nodes, path, wideAbove);
    });
    await fixture.tree.listAnyway('/b').finally(() => vi.restoreAllMocks());
    await vi.waitFor(() => expect(fixture.tree.model.listingOf(locate('/b'))?.note).toMatchObject({ kind: 'stale' }));
  });

  test('a deleted and recreated znode is shown again', async () => {
    await fixture.tree.start(['/', '/a'], []);
    fixture.nodes.remove('/a');
    await fixture.tree.refresh('/a');
    expect(rows()).toContain('(gone)');
    fixture.nodes.put('/a/x');
    emitZnodeChange(fixture.api, '/a');
    await vi.waitFor(() => expect(rows()).toContain('/a/x'));
    expect(fixture.tree.getNodeInfo('/a').gone).toBe(false);
  });

  test('the znode is listed again, and the expansion and the cursor are kept', async () => {
    await fixture.tree.start(['/', '/c', '/c/deep'], []);
    fixture.tree.select('/c/deep/er');
    fixture.nodes.put('/0');
    fixture.nodes.remove('/e');
    emitZnodeChange(fixture.api, '/');
    await vi.waitFor(() => expect(rows()).toEqual(['/', '/0', '/a', '/b', '/c', '/c/deep', '/c/deep/er']));
    expect(fixture.tree.cursor.value).toBe('/c/deep/er');
  });

  test('rows inserted above the viewport do not move the visible rows', async () => {
    await fixture.tree.start(['/', '/c', '/c/deep'], []);
    fixture.tree.setVisibleRows(4, 5);
    fixture.nodes.put('/00');
    fixture.nodes.put('/01');
    emitZnodeChange(fixture.api, '/');
    await vi.waitFor(() => expect(fixture.tree.shift.value).toEqual({ rows: 2 }));
  });

  test('a znode with too many children is only marked as stale', async () => {
    for (let i = 0; i <= WIDE_ABOVE; i++) fixture.nodes.put(`/b/n-${i}`);
    await fixture.tree.start(['/'], []);
    await fixture.tree.listAnyway('/b');
    fixture.nodes.put('/b/new');
    emitZnodeChange(fixture.api, '/b');
    await vi.waitFor(() => expect(rows().slice(2, 5)).toEqual(['/b', '(stale)', '/b/n-0']));
    expect(rows()).not.toContain('/b/new');
  });

  test('a burst of further events causes only a few listings, one at a time', async () => {
    await fixture.tree.start(['/'], []);
    let running = 0;
    let maxRunning = 0;
    fixture.api.stub('tree.children', async ({ path, wideAbove }) => {
      maxRunning = Math.max(maxRunning, ++running);
      await Promise.resolve();
      running--;
      return listChildren(fixture.nodes, path, wideAbove);
    });
    for (let i = 0; i < 200; i++) emitZnodeChange(fixture.api, '/');
    fixture.nodes.put('/last');
    await vi.waitFor(() => expect(rows()).toContain('/last'));
    expect(maxRunning).toBe(1);
    expect(callsTo('tree.children').length).toBeLessThan(5);
  });

  test('a deleted additional root is shown as gone', async () => {
    await fixture.tree.start(['/x', '/c/deep'], ['/c/deep']);
    fixture.nodes.remove('/c/deep');
    emitZnodeChange(fixture.api, '/c/deep');
    await vi.waitFor(() => expect(rows()).toContain('(gone)'));
  });
});

describe('revealing a path', () => {
  test('lists only its ancestors', async () => {
    await fixture.tree.start(['/'], []);
    await fixture.tree.reveal('/c/deep/er');
    expect(rows()).toEqual(['/', '/a', '/b', '/c', '/c/deep', '/c/deep/er', '/e']);
    expect(callsTo('tree.children')).toHaveLength(3);
    expect(fixture.tree.cursor.value).toBe('/c/deep/er');
  });

  test('shows a newly created znode under its parent, not as an additional root', async () => {
    await fixture.tree.start(['/'], []);
    fixture.nodes.put('/bb');
    await fixture.tree.reveal('/bb');
    expect(rows()).toEqual(['/', '/a', '/b', '/bb', '/c', '/e']);
    expect(fixture.saved.roots).toEqual([]);
  });

  test('adds and saves an additional root if an ancestor cannot be listed', async () => {
    fixture.nodes.root.failsWith = 'NoAuth';
    await fixture.tree.start(['/'], []);
    await fixture.tree.reveal('/c/deep');
    expect(rows()).toEqual(['/', '(denied)', '/c/deep']);
    expect(fixture.saved.roots).toEqual(['/c/deep']);
    fixture.tree.removeRoot('/c/deep');
    expect(rows()).toEqual(['/', '(denied)']);
  });

  test.each([
    ['/app/prod/c/deep', '/c/deep'],
    ['/app/prod', '/'],
    ['/app/prod/never', '/app/prod/never'],
    ['/a/x', '/a/x'],
  ])('resolves %s to %s if the chroot is /app/prod', async (given, expected) => {
    expect(await resolveTypedPath('c1', '/app/prod', given)).toBe(expected);
  });

  test('prefers an existing znode at the literal path to stripping the chroot', async () => {
    fixture.nodes.put('/a/a/x');
    expect(await resolveTypedPath('c1', '/a', '/a/a/x')).toBe('/a/a/x');
  });

  test('stops at the deepest existing ancestor if the znode is missing', async () => {
    await fixture.tree.start(['/'], []);
    await fixture.tree.reveal('/c/deep/typo/x');
    expect(fixture.saved.roots).toEqual([]);
    expect(fixture.tree.cursor.value).toBe('/c/deep');
  });

  test('removes an additional root on the next refresh if its znode is missing', async () => {
    await fixture.tree.start(['/'], ['/c/deep', '/c/never']);
    await fixture.tree.refreshAll();
    expect(fixture.saved.roots).toEqual(['/c/deep']);
  });
});

test('only the rows at which scrolling stops are read', async () => {
  for (let i = 0; i < 300; i++) fixture.nodes.put(`/e/n-${i}`);
  await fixture.tree.start(['/'], []);
  await fixture.tree.listAnyway('/e');
  for (let first = 0; first <= 250; first += 10) {
    fixture.tree.setVisibleRows(first, first + 19);
    await nextTick();
  }
  await vi.waitFor(() => expect(fixture.tree.getNodeInfo('/e/n-250').count).toBe(0));
  expect((callsTo('tree.stats') as { paths: string[] }[]).map(({ paths }) => paths.length)).toEqual([20, 20]);
});
