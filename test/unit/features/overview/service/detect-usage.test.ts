/**
 * Tests how the Overview detects locks, elections, services and products from znode names and data, and how many
 * requests it sends.
 */

import { expect, test } from 'vitest';
import { detectEnsembleUseCases } from '#features/overview/service/detect-usage.ts';
import { MemoryTree } from '../../coordination/service/memory-tree.ts';

const signal = { aborted: false, addEventListener: () => undefined, removeEventListener: () => undefined } as never;

/** Creates a source from a map of paths to values. Also returns the list of requested paths. */
function createSource(nodes: Readonly<Record<string, string>>, ephemerals: readonly string[] = []) {
  const source = new MemoryTree({});
  for (const [path, value] of Object.entries(nodes))
    source.add(path, { value, session: ephemerals.includes(path) ? 5n : 0n });
  return { source, requestedPaths: source.requestedPaths };
}

test('the lowest sequence number holds a lock, whatever the name prefix is', async () => {
  const { source } = createSource(
    {
      '/locks/nightly/a-lock-0000000009': 'late',
      '/locks/nightly/z-lock-0000000002': 'worker-1',
      '/locks/nightly/m-lock-0000000010': '',
      '/locks/free': '',
      '/election/x-0000000003': '\u0000binary',
      '/election/y-0000000001': 'x'.repeat(200),
    },
    ['/locks/nightly/z-lock-0000000002'],
  );
  const { usages, children } = await detectEnsembleUseCases(source, signal);
  expect(children).toBe(2);
  expect(usages).toStrictEqual([
    {
      kind: 'locks',
      path: '/locks',
      held: 1,
      locks: [{ name: 'nightly', holder: { who: 'worker-1', ephemeral: true, confidence: 'confirmed' }, waiting: 2 }],
    },
    // If the data of the leader's znode is not a short text, the name of the znode is shown as the leader.
    {
      kind: 'election',
      path: '/election',
      leader: { who: 'y-0000000001', ephemeral: false, confidence: 'inferred' },
      standby: 1,
    },
  ]);
});

test('the number of held locks is unknown if a child has a further level', async () => {
  const { source } = createSource({ '/locks/invoices/4711/lock-0000000001': 'worker-1' });
  expect((await detectEnsembleUseCases(source, signal)).usages).toMatchObject([{ locks: [], held: null }]);
});

test('a persistent holder is not reported if a product owns it', async () => {
  const { source } = createSource({ '/election/n_0000000001': 'a' });
  expect((await detectEnsembleUseCases(source, signal)).usages).toHaveLength(1);
  expect((await detectEnsembleUseCases(source, signal, () => Promise.resolve(true))).usages).toEqual([]);
});

test('services and products are detected by their znodes, and unreadable znodes are skipped', async () => {
  const { source } = createSource({
    '/kafka/brokers/ids/1': '',
    '/kafka/brokers/ids/2': '',
    '/kafka/brokers/topics/a': '',
    '/kafka/controller': '{"version":1,"brokerid":2}',
    '/hbase/master': '',
    '/storm/nimbuses': '',
    '/services/a/1': '',
    '/services/a/2': '',
    '/services/b/1': '',
    '/services/c': '',
    '/services/d': '',
    '/queue': '',
  });
  expect((await detectEnsembleUseCases(source, signal)).usages).toStrictEqual([
    { kind: 'product', path: '/storm', product: 'Storm' },
    {
      kind: 'services',
      path: '/services',
      services: [
        { name: 'a', instances: 2 },
        { name: 'b', instances: 1 },
        { name: 'c', instances: 0 },
      ],
      more: 1,
    },
  ]);
});

test("usage below an application's own znode is found, within a limit of twelve parents", async () => {
  const others = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [`/tenant-${index}/x`, '']));
  const { source, requestedPaths } = createSource({
    ...others,
    '/shop/locks/invoice/x-lock-0000000001': 'worker-4',
    '/shop/config/db': '',
    '/kafka/config/topics': '',
  });
  expect((await detectEnsembleUseCases(source, signal)).usages.map(({ path }) => path)).toStrictEqual([
    '/shop/locks',
    '/shop/config',
  ]);
  expect(requestedPaths).toHaveLength(2 * 17);
});

test('a large ensemble takes no more requests than a small one, and unrelated znodes are only listed', async () => {
  const manyLocks = Object.fromEntries(
    Array.from({ length: 3_000 }, (_, index) => [`/locks/l${index}/x-0000000001`, 'w']),
  );
  const { source, requestedPaths } = createSource({ ...manyLocks, '/secret/below': 'x', '/config/a': '' });
  const { usages } = await detectEnsembleUseCases(source, signal);
  expect(requestedPaths).toStrictEqual(['/', '/', '/secret', '/secret', '/locks', '/config', '/config']);
  expect(usages).toStrictEqual([
    { kind: 'locks', path: '/locks', locks: [], held: null },
    { kind: 'config', path: '/config', entries: 1 },
  ]);
});

test.each([
  ['org.apache.dubbo.registry.zookeeper.ZookeeperInstance', true],
  ['com.shop.Details', undefined],
])('a service whose payload is a %s is marked as Dubbo: %s', async (payloadClass, isDubbo) => {
  const instance = { name: 'cart', id: 'a:1', address: 'a', port: 1, payload: { '@class': payloadClass } };
  const { source } = createSource({ '/services/cart/a:1': JSON.stringify(instance) });
  const [usage] = (await detectEnsembleUseCases(source, signal)).usages;
  expect(usage?.kind === 'services' && usage.isDubbo).toBe(isDubbo);
});

const createNodes = (count: number, getPath: (index: number) => string): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [getPath(index), '']));

test.each([
  ['a small tree', { '/config/a': '' }, []],
  ['a wide root', createNodes(2_001, (at) => `/n${at}`), [{ unit: 'children', max: 2_000, path: '/' }]],
  ['many namespaces', createNodes(13, (at) => `/n${at}`), [{ unit: 'children', max: 12, path: '/' }]],
  ['many locks', createNodes(72, (at) => `/n${at % 12}/locks/l${at}`), [{ unit: 'requests', max: 104 }]],
])('the result for %s names the limits that have cut it short', async (_tree, nodes, incomplete) => {
  expect((await detectEnsembleUseCases(createSource(nodes).source, signal)).incomplete).toMatchObject(incomplete);
});

test('the instances of a service that was not listed are unknown, not zero', async () => {
  const nodes = createNodes(36, (at) => `/n${at % 12}/services/s${at}/instance`);
  const { usages } = await detectEnsembleUseCases(createSource(nodes).source, signal);
  const counts = usages.flatMap((usage) => (usage.kind === 'services' ? usage.services : []));
  expect(new Set(counts.map(({ instances }) => instances))).toEqual(new Set([1, null]));
});
