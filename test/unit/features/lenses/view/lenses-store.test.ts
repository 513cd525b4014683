import { createPinia, setActivePinia } from 'pinia';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { LensReport, DetectedProduct } from '#features/lenses/contract.ts';
import { useDetectedProductStatus } from '#features/lenses/view/use-detected-product-status.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useLensesStore } from '#features/lenses/view/store.ts';
import '#test/unit/app/shared/view/load-features.ts';
import { createFakeApi, flushMicrotasks } from '#test/unit/app/shared/view/fake-api.ts';

const KAFKA: DetectedProduct = {
  lens: 'kafka',
  name: 'Kafka',
  root: '/kafka',
  certain: true,
  brief: '',
  ordinary: false,
};

test.each([
  ['stays listed if the search was incomplete', [{ kind: 'cancelled' } as const], [KAFKA]],
  ['is removed if the search was complete', [], []],
])('a product that a repeated search does not find %s', async (_result, incomplete, expected) => {
  const api = createFakeApi();
  provideBackend(api);
  setActivePinia(createPinia());
  const lenses = useLensesStore();
  for (const products of [[KAFKA], []]) {
    api.stub('lenses.find', () => ({
      products,
      incomplete,
      requests: 1,
      own: { folder: '', names: [], problems: [] },
    }));
    await lenses.find('c');
  }
  expect(lenses.of('c').products).toEqual(expected);
});

test.each([
  ['no problems', [], 'No problems as of 09:23', 'Last scan: 09:23'],
  ['a problem', [{ severity: 'error' }], '1 finding as of 09:23', '1 finding as of 09:23'],
])('a check that found %s shows its time and becomes stale', async (_result, findings, fresh, stale) => {
  const atMs = new Date(2026, 11, 26, 9, 23).getTime();
  vi.useFakeTimers({ now: atMs });
  onTestFinished(() => void vi.useRealTimers());
  const api = createFakeApi();
  provideBackend(api);
  setActivePinia(createPinia());
  const product = { ...KAFKA, brief: '1 broker' };
  api.stub('lenses.read', () => ({
    withheld: null,
    report: { product, atMs, whole: true, decisive: [], reads: 1, findings } as unknown as LensReport,
  }));
  const lenses = useLensesStore();
  const describeStatus = useDetectedProductStatus();
  await lenses.read('c', product);
  const readStatus = () => describeStatus('c', lenses.of('c').products[0]!);

  expect(readStatus()).toMatchObject({ verdict: fresh, summary: '1 broker', isStale: false });
  useAppStore().nowMs = atMs + 100_000;
  expect(readStatus()).toMatchObject({ verdict: stale, summary: '1 broker as of 09:23', isStale: true });
});

function setUpSecrets() {
  const api = createFakeApi();
  provideBackend(api);
  setActivePinia(createPinia());
  api.stub('lenses.listSecretPatterns', () => ({
    kafka: ['config/users/{user}/**', '{*Keys,ca}/k[0-9]'],
    custom: ['**'],
  }));
  return { api, lenses: useLensesStore() };
}

test('a secret znode of a detected product is known before its explanation arrives', async () => {
  const { api, lenses } = setUpSecrets();
  api.stub('lenses.find', () => ({
    products: [{ ...KAFKA, root: '/prod' }],
    incomplete: [],
    requests: 1,
    own: { folder: '', names: [], problems: [] },
  }));
  await lenses.find('c');

  const paths = ['/prod/config/users/ann', '/prod/config/topics/orders', '/test/config/users/ann'];
  expect(paths.map((path) => lenses.isSecret('c', path))).toEqual([true, false, false]);
  const globbed = ['/prod/masterKeys/k1', '/prod/ca/k2', '/prod/cache/k2', '/prod/ca/k22'];
  expect(globbed.map((path) => lenses.isSecret('c', path))).toEqual([true, true, false, false]);
});

test('a znode that could be the secret of an undetected product is masked until its first explanation', async () => {
  const { api, lenses } = setUpSecrets();
  api.stub('lenses.find', () => new Promise(() => undefined));
  api.stub('lenses.explain', ({ path }) =>
    path.startsWith('/kafka/') ? { product: KAFKA, text: '', fields: [], secret: true } : null,
  );
  void lenses.find('c');
  await flushMicrotasks();
  const paths = ['/kafka/config/users/ann', '/shop/config/users/ann', '/shop/orders'];
  const explainAll = () => Promise.all(paths.map((path) => lenses.explain('c', path)));
  const listMasked = (): boolean[] => paths.map((path) => lenses.isSecret('c', path));

  const explained = explainAll();
  expect(listMasked()).toEqual([true, true, false]);
  await explained;
  void explainAll();
  expect(listMasked()).toEqual([true, false, false]);
});
