/** Tests how the Locks and Services views name, sort and filter the entries of a report. */

import { expect, test } from 'vitest';
import type { DetectedRecipe, RecipeParticipantDetails } from '#features/coordination/contract.ts';
import {
  sortRecipesByUrgency,
  canOfferToBreakLock,
  getLockDisplayName,
  filterRecipes,
} from '#features/coordination/view/locks/lock-rows.ts';
import { buildServiceInstanceNode } from '#features/coordination/view/services/service-instance-node.ts';
import { isSecretName } from '#core/values/secrets.ts';
import { getUniqueServiceNames, estimateInstanceCallShare } from '#features/coordination/view/services/service-rows.ts';

const createParticipant = (who: string, sinceMs: number): RecipeParticipantDetails => ({
  node: '/x',
  session: 1n,
  persistent: false,
  address: '10.0.0.1:5',
  server: null,
  connected: true,
  expiresAtMs: null,
  who,
  sinceMs,
  mode: null,
  instance: null,
});
const createRecipe = (path: string, kind: DetectedRecipe['kind'], waitsSinceMs: number | null): DetectedRecipe => ({
  path,
  kind,
  confidence: 'confirmed',
  product: null,
  madeBy: null,
  holders: [createParticipant(`holder of ${path}`, 0)],
  holdersTotal: 1,
  limit: 1,
  untilMs: null,
  usualMs: null,
  waiting: waitsSinceMs === null ? [] : [createParticipant('next', waitsSinceMs)],
  waitingTotal: waitsSinceMs === null ? 0 : 1,
});

test('only a confirmed, held lock that no product owns can be broken', () => {
  const held = createRecipe('/a', 'lock', null);
  const others: Partial<DetectedRecipe>[] = [
    { confidence: 'inferred' },
    { product: { lens: 'kafka', name: 'Kafka', root: '/' } },
    { kind: 'group' },
    { holders: [] },
  ];
  expect(canOfferToBreakLock(held)).toBe(true);
  expect(others.filter((change) => canOfferToBreakLock({ ...held, ...change }))).toEqual([]);
});

test('a lock is named by its path relative to the locks root', () => {
  expect(getLockDisplayName('/locks/invoices/4711', ['/locks', '/election'])).toBe('invoices/4711');
  expect(getLockDisplayName('/locks', ['/locks'])).toBe('locks');
  expect(getLockDisplayName('/jobs/a', ['/'])).toBe('a');
});

test('locks with errors come first, then those with the longest wait, and elections come last', () => {
  const all = [
    createRecipe('/e', 'election', 1),
    createRecipe('/idle', 'lock', null),
    createRecipe('/short', 'lock', 900),
    createRecipe('/long', 'lock', 100),
    createRecipe('/wrong', 'lock', null),
  ];
  const finding = {
    code: 'holderGone',
    severity: 'error',
    confidence: 'confirmed',
    subject: { kind: 'node', path: '/wrong' },
    facts: {},
    paths: [],
    repair: null,
  } as const;
  expect(sortRecipesByUrgency(all, [{ ...finding, paths: [] }], 1_000).map(({ path }) => path)).toStrictEqual([
    '/wrong',
    '/long',
    '/short',
    '/idle',
    '/e',
  ]);
});

test('the filter matches paths, client names and hosts', () => {
  const all = [createRecipe('/a', 'lock', null), createRecipe('/b', 'lock', 5)];
  expect(filterRecipes(all, 'NEXT')).toStrictEqual([all[1]]);
  expect(filterRecipes(all, '10.0.0')).toStrictEqual(all);
});

test('names of secrets are recognized, and similar names are not', () => {
  for (const name of ['api-key', 'password', 'db.secret', 'key', 'accessToken', 'private_key'])
    expect(isSecretName(name), name).toBe(true);
  for (const name of ['zone', 'monkey', 'keyspace', 'version']) expect(isSecretName(name), name).toBe(false);
});

test('traffic shares are equal for Curator, weighted per version for Dubbo, and unknown if not all instances were read', () => {
  const createProvider = (metadata: Record<string, string>, enabled = true): RecipeParticipantDetails => ({
    ...createParticipant('a', 0),
    instance: {
      id: '',
      address: 'h:1',
      enabled,
      metadata: Object.entries(metadata).map(([name, value]) => ({ name, value })),
    },
  });
  const holders = [
    createProvider({}),
    createProvider({ weight: '300' }),
    createProvider({}, false),
    createProvider({ version: '2' }),
    createProvider({ version: '3', loadbalance: 'leastactive' }),
  ];
  const dubbo = { applications: [], instances: 0, exportConfidence: 'confirmed' as const, hasPlainRouting: true };
  const shares = (madeBy: string, holdersTotal = 5): unknown[] =>
    holders.map((holder) =>
      estimateInstanceCallShare(
        { ...createRecipe('/s', 'service', null), madeBy, holders, holdersTotal, dubbo },
        holder,
        0,
      ),
    );
  expect(shares('Curator')).toStrictEqual([0.25, 0.25, 0, 0.25, 0.25]);
  expect(shares('Dubbo')).toStrictEqual([0.25, 0.75, 0, 1, null]);
  expect(shares('Curator', 60)[0]).toBeNull();
});

test('two services with the same name are shown by their full paths', () => {
  expect([
    ...getUniqueServiceNames(
      ['/a/pay', '/b/pay', '/brokers/ids'].map((path) => createRecipe(path, 'service', null)),
    ).values(),
  ]).toStrictEqual(['/a/pay', '/b/pay', 'brokers']);
});

test('a manually added instance needs a host and a port, and a URL creates a Dubbo provider', () => {
  const pathOf = (address: string): unknown =>
    buildServiceInstanceNode({ folder: '/d/a.Tax', address, persistent: true }, 0)?.path;
  for (const bad of ['', 'h', 'h:0', 'h:65536', 'h:1/x', 'a b:1', '../h:1']) expect(pathOf(bad), bad).toBeUndefined();
  expect(pathOf('[fd00::3]:80')).toBe('/d/a.Tax/[fd00::3]:80');
  expect(pathOf('dubbo://h:1?dynamic=true&version=2')).toBe(
    '/d/a.Tax/providers/dubbo%3A%2F%2Fh%3A1%2Fa.Tax%3Fversion%3D2%26dynamic%3Dfalse',
  );
});
