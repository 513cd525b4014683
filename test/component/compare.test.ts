import { DOMWrapper } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { h } from 'vue';
import CompareView from '#app/compare/view/CompareView.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { click, findControl, waitFor, waitForText } from './support/controls.ts';
import { stubComponents } from './support/stubs.ts';
import { openWindow } from './support/window.ts';

stubComponents({ JobItemDiff: { inheritAttrs: false, render: () => h('p') } });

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
  await findControl('All (3)');
  expect(listRows()).toEqual(NAMES);

  harness.ensemble.put('/b/job-3');
  release();
  await waitForText('All (2)');
});

test('a copied row whose values have not been read says so, instead of showing empty values', async () => {
  const { harness, connectionId, show } = await openWindow();
  for (const root of ['/a', '/b']) {
    harness.ensemble.put(root);
    for (let at = 0; at < 100; at++) harness.ensemble.put(`${root}/n-${at}`, `from ${root}`);
  }
  const side = (path: string) => ({ kind: 'live', connectionId, path }) as const;
  const work = { kind: 'compare', a: side('/a'), b: side('/b'), acl: true, ephemerals: false } as const;
  const { jobId } = await useJobsStore().startReadJob(work, false);
  await show(() => h(CompareView, { connectionId, subject: jobId }));
  await waitForText('from /b');

  const list = new DOMWrapper(document.querySelector('.difference-table [role=listbox]'));
  await list.trigger('keydown', { key: 'a', code: 'KeyA', ctrlKey: true });
  await list.trigger('keydown', { key: 'c', code: 'KeyC', ctrlKey: true });
  const lines = (await navigator.clipboard.readText()).split('\n');
  expect(lines[1]).toMatch(/n-0\t.*\tfrom \/a\tfrom \/b$/);
  expect(lines[100]).toMatch(/n-99\t.*\tunknown\tunknown$/i);
});
