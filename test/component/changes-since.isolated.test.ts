/** The comparison of a snapshot with the live znodes, as Changes since shows it. */
// @vitest-environment happy-dom

import './support/setup.ts';
import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import ChangesComparison from '#app/compare/view/changes/ChangesComparison.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { waitFor, waitForText } from './support/controls.ts';
import { createSides, listRows, type Znodes } from './support/differences.ts';

vi.mock('#app/jobs/view/JobItemDiff.vue', () => ({ __esModule: true, default: { render: () => null } }));
vi.mock('#core/transfer/format/open.ts', { spy: true });

/** It is after every write, so that no znode counts as created since then. */
const SINCE_MS = Date.UTC(2100, 0);

/** Takes a snapshot of `count` znodes, changes some of them, and shows the comparison. */
async function showChanges(count: number, changed: readonly string[], atMs: number): Promise<void> {
  const znodes: Znodes = Object.fromEntries(Array.from({ length: count }, (_, at) => [`n${at}`, ['old', null]]));
  const { a, connectionId, ensemble, show } = await createSides(znodes);
  const jobs = useJobsStore();
  const file = '/exports/a.jsonl';
  const options = { file, compression: 'none', overwriteFile: true, acl: true, ephemerals: false } as const;
  await jobs.waitForEnd((await jobs.startReadJob({ ...a, kind: 'export', ...options }, false)).jobId);
  for (const name of changed) ensemble.put(`/a/${name}`, name);

  const point = { atMs, confirmedMs: atMs, file, below: '', bytes: 0, transactions: 0, pointId: file, omits: [] };
  const evidence = { kind: 'point', origin: { kind: 'snapshot' }, ...point } as const;
  await show(() => h(ChangesComparison, { connectionId, path: '/a', sinceMs: SINCE_MS, evidence }));
}

test('plain values have their cells beside a large snapshot, from a shared scan', async () => {
  const changed = ['n1', 'n20', 'n300', 'n999', 'n2000'];
  await showChanges(2_100, changed, SINCE_MS);
  const listValues = () =>
    listRows().map((row) => [...row.querySelectorAll('.side.value')].map((cell) => cell.textContent).join(' → '));
  await waitFor(() => expect(listValues().toSorted()).toEqual(changed.map((name) => `old → ${name}`).toSorted()));
  expect(vi.mocked(validateExportFile).mock.calls.length).toBeLessThan(changed.length);
});

test('if every row is folded as earlier, no filter is blamed', async () => {
  await showChanges(2, ['n1'], 0);
  await waitForText('All differences are from before');
});
