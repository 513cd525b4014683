/**
 * Compares the stores with the server after random bursts of actions and faults. The actions of a burst do not wait for
 * each other, which reaches races that the test of the real window cannot time. ZOOSCOPE_SEED replays one run.
 */
// @module-tag slow

import { expect, test } from 'vitest';
import { ref } from 'vue';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { OPEN_ACL, equalAcls } from '#core/model/acl.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import { ADMIN_ACL, OWNER_ACL, SubscriptionWorld, toText } from './world.ts';

const PATHS = ['/a', '/b', '/a/x', '/a/y', '/b/x', '/a/x/z'];
const RUNS = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 8, soak: 300 }));
const SEEDS = process.env['ZOOSCOPE_SEED']?.split(',').map(Number) ?? Array.from({ length: RUNS }, (_, n) => n + 1);

type Tree = Awaited<ReturnType<SubscriptionWorld['openTree']>>;

function openTab(world: SubscriptionWorld, path: string) {
  const isShown = ref(true);
  const editor = world.openEditor(path, () => isShown.value);
  return { path, isShown, editor, table: world.openChildren(path, () => isShown.value) };
}

/** Returns what the app should see of a znode, according to the second client. */
async function readExpected({ other }: SubscriptionWorld, path: string) {
  if ((await other.exists(path)).stat === null) return { status: 'missing', aclStatus: 'missing' };
  const { acl } = await other.getACL(path);
  if (!equalAcls(acl, OPEN_ACL)) return { status: 'denied', aclStatus: acl.length === 2 ? 'live' : 'denied' };
  const { data, stat } = await other.getData(path);
  const children = (await other.getChildren(path)).children.toSorted();
  return { status: 'live', aclStatus: 'live', text: toText(data), stat, children };
}

async function checkTab(world: SubscriptionWorld, { path, editor, table }: ReturnType<typeof openTab>) {
  const { theirs, base, gone } = editor.getDoc();
  const shown = gone || editor.data.status.value === 'denied' ? null : (theirs ?? base);
  const children = table.names.value === null ? undefined : [...table.names.value];
  expect(
    {
      status: editor.data.status.value,
      aclStatus: editor.acl.status.value,
      ...(shown && { text: toText(shown.data), stat: shown.stat }),
      children,
    },
    path,
  ).toEqual(await readExpected(world, path));
  for (const name of children ?? []) {
    const { text } = await readExpected(world, joinPath(path, name));
    expect(table.summaryOf(name)?.value, name).toEqual(
      text === undefined ? { kind: 'denied' } : { kind: 'text', text },
    );
  }
}

/** Checks the details of a row and of the rows below it, and returns the paths that they should have. */
async function checkRows(world: SubscriptionWorld, tree: Tree, path: string): Promise<string[]> {
  const { status, children } = await readExpected(world, path);
  const info = { locked: status === 'denied', count: children?.length ?? null, gone: false, loading: false };
  expect(tree.getNodeInfo(path), path).toMatchObject(info);
  const paths = [path];
  if (tree.model.isExpanded(tree.model.locate(path) ?? expect.unreachable()))
    for (const name of children ?? []) paths.push(...(await checkRows(world, tree, joinPath(path, name))));
  return paths;
}

function listActions(
  world: SubscriptionWorld,
  tree: Tree,
  tabs: ReturnType<typeof openTab>[],
  pick: <T>(items: readonly T[]) => T,
) {
  const { other, connectionId } = world;
  const backend = getBackend();
  let writes = 0;
  const actions: ((path: string) => unknown)[] = [
    (path) => other.setData(path, toUtf8Bytes(`theirs ${++writes}`), -1),
    (path) => other.create(path, toUtf8Bytes(`new ${++writes}`)),
    (path) => other.delete(path, -1),
    (path) => Promise.all([other.delete(path, -1), other.create(path, toUtf8Bytes('again'))]),
    (path) => other.setACL(path, pick([OPEN_ACL, OPEN_ACL, OPEN_ACL, OWNER_ACL, ADMIN_ACL]), -1),
    (path) => {
      const closed = tabs.shift();
      closed?.editor.close();
      closed?.table.close();
      tabs.push(openTab(world, path));
    },
    () => (pick(tabs).isShown.value = pick([true, true, false])),
    () => pick(tabs).editor.type(`mine ${++writes}`),
    () => pick(tabs).editor.save(),
    () => pick(tabs).editor.data.refresh(),
    (path) => {
      const node = tree.model.locate(path);
      if (node !== null) return tree.model.isExpanded(node) ? tree.collapse(node) : tree.expand(node);
    },
    (path) => tree.showCreated(path),
    async (path) => {
      const [watch] = await backend.call('watches.list', { connectionId });
      if (watch !== undefined) await backend.call('watches.remove', { connectionId, watchId: watch.watchId });
      else await backend.call('watches.add', { connectionId, path, kind: pick(['recursive', 'persistent', 'data']) });
    },
  ];
  return actions;
}

test.each(SEEDS)('the stores equal the server after each burst (seed %i)', async (seed) => {
  const random = createSeededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
  const world = await SubscriptionWorld.start(PATHS, pick(['', '/chroot']));
  const idleWatches = await world.countWatches();
  const tree = await world.openTree(['/']);
  const tabs = [openTab(world, '/a'), openTab(world, '/b/x')];
  const actions = listActions(world, tree, tabs, pick);

  for (let burst = 0; burst < 20; burst++) {
    const fault = pick(['none', 'none', 'none', 'delay', 'delay', 'disconnect', 'expiry', 'link']);
    const release = fault === 'delay' ? world.network.holdReplies() : null;
    for (let step = 0; step < 10; step++) {
      if (step === 3) world.network.setDown(fault === 'disconnect' || fault === 'expiry');
      if (step === 3 && fault === 'link') world.setLinkOpen(false);
      // Many actions are rejected, for example because their znode is missing.
      Promise.resolve(pick(actions)(pick(PATHS))).catch(() => undefined);
      const pauseMs = pick([0, 0, 0, 10, 10, 750]);
      if (pauseMs > 0) await world.advance(pauseMs);
    }
    if (fault === 'expiry') await world.advance(40_000);
    if (fault === 'link') world.setLinkOpen(true);
    release?.();
    world.network.setDown(false);
    await world.advance(fault === 'disconnect' || fault === 'expiry' ? 20_000 : 10_000);
    for (const tab of tabs) if (tab.isShown.value) await world.run(checkTab(world, tab));
    expect(tree.listVisiblePaths()).toEqual(await world.run(checkRows(world, tree, '/')));
    expect(tree.isStale.value).toBe(false);
  }

  for (const view of [tree, ...tabs.flatMap(({ editor, table }) => [editor, table])]) view.close();
  const { connectionId } = world;
  for (const { watchId } of await getBackend().call('watches.list', { connectionId }))
    await world.run(getBackend().call('watches.remove', { connectionId, watchId }));
  await world.advance(1_000);
  expect(await world.countWatches()).toBe(idleWatches);
});

test('a data watch that is refused for a missing znode leaves no watch on the server', async () => {
  const world = await SubscriptionWorld.start([]);
  const idleWatches = await world.countWatches();
  const adding = getBackend().call('watches.add', { connectionId: world.connectionId, path: '/a', kind: 'data' });
  await expect(world.run(adding)).rejects.toThrow('NoNode');
  await world.advance(1_000);
  expect(await world.countWatches()).toBe(idleWatches);
});
