/** Tests the rows of a long review whose settings are loaded only when they are needed. */

import { DOMWrapper } from '@vue/test-utils';
import { expect, test, vi } from 'vitest';
import { ROWS_PER_LOAD } from '#app/compare/view/review/use-deferred-settings.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { click, fill, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { checkRows, findRow, listNames, listSelected, openCopy, waitForPlan } from './support/differences.ts';
import { stubComponents } from './support/stubs.ts';

stubComponents({ NodeDiff: { inheritAttrs: false, render: () => null } });

const DEVELOPMENT = { environment: 'development' } as const;
/** These rows precede the tested ones, and use up the first load. */
const FIRST_ROWS = Object.fromEntries(
  Array.from({ length: ROWS_PER_LOAD }, (_, n) => [`app-${n}`, ['n=1\n', 'n=2\n'] as const]),
);
const LAST = ['pool=1\nhost=a\nbeat=1\n', 'pool=2\nhost=b\nbeat=1\n'] as const;
const APPLY = new RegExp(`^Copy ${ROWS_PER_LOAD + 1} znodes`);

const openLongCopy = (setup?: Parameters<typeof openCopy>[1]) =>
  openCopy({ ...FIRST_ROWS, last: LAST }, { ...DEVELOPMENT, ...setup });

async function filterBy(text: string, names: string[]): Promise<void> {
  await fill(/^Filter/, text);
  await waitFor(() => expect(listNames()).toEqual(names));
}

test('the filter finds a key of a row that was never shown, as the review has read it', async () => {
  const { ensemble } = await openLongCopy();
  ensemble.put('/b/last', 'pool=2\nhost=later\nbeat=1\n');
  await filterBy('host', ['last', 'host']);
  expect(findRow('host').text()).toMatch(/b\s*a/);
  expect(findRow('host').text()).not.toContain('later');
  expect(listSelected()).toEqual(['last', 'host']);
});

test('a filter whose settings cannot be loaded reports the failure, and neither a result nor a job', async () => {
  await openLongCopy();
  vi.spyOn(useJobsStore(), 'listSettings').mockRejectedValue(new Error('no settings'));
  await fill(/^Filter/, 'host');
  await waitForText('no settings');
  expect(document.body.textContent).not.toMatch(/No match/i);
  expect(await isDisabled(APPLY)).toBe(true);
});

const getList = () => new DOMWrapper(document.querySelector('.difference-table [role=listbox]'));

async function copySelectedRows(): Promise<void> {
  await navigator.clipboard.writeText('');
  await getList().trigger('keydown', { key: 'c', code: 'KeyC', ctrlKey: true });
}

test('a copy of the selected rows has the settings of a row that was never shown', async () => {
  await openLongCopy();
  await copySelectedRows();
  await waitFor(async () => expect(await navigator.clipboard.readText()).not.toBe(''));

  const lines = (await navigator.clipboard.readText()).split('\n');
  expect(lines.slice(-3)).toEqual([
    expect.stringMatching(/^last\t.*2 settings/),
    expect.stringMatching(/^pool\t.*\t2\t1\t$/),
    expect.stringMatching(/^host\t.*\tb\ta\t$/),
  ]);
});

test('a copy whose settings cannot be loaded reports the failure, and copies nothing', async () => {
  await openLongCopy();
  vi.spyOn(useJobsStore(), 'listSettings').mockRejectedValue(new Error('no settings'));
  await copySelectedRows();
  await waitForText('Cannot read the selected rows');
  expect(await navigator.clipboard.readText()).toBe('');
});

test('End reaches the last setting of a row that was never shown', async () => {
  await openLongCopy();
  await getList().trigger('keydown', { key: 'End' });
  await waitFor(() => expect(getList().find('.active').text()).toMatch(/^host/));
});

test('a cleared setting stays cleared after a refresh', async () => {
  const { read } = await openLongCopy();
  await filterBy('host', ['last', 'host']);
  await checkRows('host');
  await fill(/^Filter/, '');
  await click('Refresh');
  await waitForPlan();

  await click(APPLY);
  await waitFor(() => expect(read('/b/last')).toBe('pool=1\nhost=b\nbeat=1\n'));
});

test('the backend keeps the values of only the shown preview, and of none once the review is closed', async () => {
  const { harness } = await openCopy({ last: LAST }, DEVELOPMENT);
  const listPreviews = async () =>
    (await harness.call('jobs.list', {})).filter(({ dryRun }) => dryRun).map(({ jobId }) => jobId);
  const [first] = await listPreviews();

  await click('Refresh');
  await waitFor(async () => expect(await listPreviews()).not.toContain(first));
  await waitForPlan();
  expect(await listPreviews()).toHaveLength(1);

  await click(/^Copy 1 znode/);
  await waitFor(async () => expect(await listPreviews()).toEqual([]));
});

test('a marked setting of a row that was never shown is named, and kept', async () => {
  const { read } = await openLongCopy({ marks: [{ znode: 'last', key: 'host' }] });
  await waitForText('host in /b/last');
  await click(APPLY);
  await waitFor(() => expect(read('/b/last')).toBe('pool=1\nhost=b\nbeat=1\n'));
});

test.each(['last', 'app-0'])(
  'after %s has changed, Write anyway keeps the other settings of a row that was never shown',
  async (changed) => {
    const { ensemble, read } = await openLongCopy();
    ensemble.put(`/b/${changed}`, changed === 'last' ? 'pool=2\nhost=b\nbeat=2\n' : 'n=3\n');
    await click(APPLY);
    await waitForText('Write anyway');
    await waitForPlan();

    ensemble.put('/b/last', 'pool=2\nhost=b\nbeat=3\n');
    await click('Write anyway');
    await waitFor(() => expect(read('/b/last')).toBe('pool=1\nhost=a\nbeat=3\n'));
  },
);

test('the tick of a value beside a folded ACL stays when its row is first shown', async () => {
  await openLongCopy({ isTargetProtected: true });
  await click('Select all differences');
  await filterBy('host', ['last', 'host']);
  expect(listSelected()).toEqual(['last', 'host']);
});
