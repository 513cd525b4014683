import { createPinia, setActivePinia } from 'pinia';
import { expect, onTestFinished, test, vi } from 'vitest';
import { effectScope, ref } from 'vue';
import { provideBackend } from '../../../../src/app/view/stores/backend.ts';
import { useChildrenTable } from '../../../../src/app/view/stores/children-table.ts';
import { createFakeApi, createNodeReadResult, flushMicrotasks } from './fake-api.ts';

/** A jute vector that holds the one name "a". */
const NAMES = Uint8Array.of(0, 0, 0, 1, 0, 0, 0, 1, 0x61);

test('showing the children table again never lists a wide znode without a request from the user', async () => {
  const api = createFakeApi();
  const { stat, read } = createNodeReadResult('', 0);
  let listings = 0;
  api.stub('tree.children', ({ wideAbove }) => {
    if (wideAbove !== null) return { kind: 'wide', count: 1_000_000, stat, read };
    listings++;
    return { kind: 'listed', count: 1, names: NAMES, stat, read };
  });
  provideBackend(api);
  setActivePinia(createPinia());
  const isShown = ref(true);
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const table = scope.run(() => useChildrenTable('a', '/wide', isShown))!;
  await table.list(true);
  await vi.waitFor(() => expect(table.names.value).toHaveLength(1));

  for (const shown of [false, true, false, true]) {
    isShown.value = shown;
    await flushMicrotasks();
  }
  expect(api.calls.filter(({ name }) => name === 'tree.children')).toHaveLength(4);
  expect(listings).toBe(1);
});
