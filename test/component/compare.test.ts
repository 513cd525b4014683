import { DOMWrapper } from '@vue/test-utils';
import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import CompareView from '#app/compare/view/CompareView.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { click, findControl, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

vi.mock('#app/compare/view/DifferencePane.vue', () => ({ __esModule: true, default: () => h('p') }));

const NAMES = ['job-3', 'job-20', 'job-100'];

const listRows = (selector = ''): string[] =>
  [...document.querySelectorAll(`[role=option]${selector} .node-name`)].map(({ textContent }) => textContent);

async function openComparison() {
  const window = await openWindow();
  const { harness, connectionId } = window;
  for (const path of ['/a', '/b', ...NAMES.map((name) => `/a/${name}`)]) harness.ensemble.put(path);

  const side = (path: string) => ({ kind: 'live', connectionId, path }) as const;
  const work = { kind: 'compare', a: side('/a'), b: side('/b'), acl: true, ephemerals: false } as const;
  const { jobId } = await useJobsStore().startReadJob(work, false);
  await window.show(() => h(CompareView, { connectionId, subject: jobId }));
  await waitFor(() => expect(listRows()).toHaveLength(NAMES.length));
  return window;
}

test('the differences have the order of the tree, and Shift with an arrow key extends the selection', async () => {
  await openComparison();
  expect(listRows()).toEqual(NAMES);

  async function move(key: string, shiftKey: boolean): Promise<string[]> {
    await new DOMWrapper(document.querySelector('.difference-table [role=listbox]')).trigger('keydown', {
      key,
      shiftKey,
    });
    return listRows('[aria-selected=true]');
  }
  expect(await move('ArrowDown', false)).toEqual([]);
  expect(await move('ArrowDown', true)).toEqual(['job-20', 'job-100']);
  expect(await move('ArrowUp', true)).toEqual(['job-20']);
  expect(await move('ArrowUp', true)).toEqual(['job-3', 'job-20']);
});

test('while a refresh has no result, the filters count the rows that are still shown', async () => {
  const { harness } = await openComparison();
  const jobs = useJobsStore();
  const [previous] = jobs.byId.keys();
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  harness.ensemble.before = () => released;
  await click('Refresh');
  await waitFor(() => expect(jobs.byId.has(previous!)).toBe(false));
  await findControl('All 3');
  expect(listRows()).toEqual(NAMES);

  harness.ensemble.put('/b/job-3');
  release();
  await waitForText('All 2');
});
