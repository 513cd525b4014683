/** Tests that a tick among many checked rows plans only what it affects, and that Apply still checks all of them. */

import { expect, test, vi } from 'vitest';
import { MAX_WRITES_WITHOUT_NAME } from '#core/model/typed-name.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import { click, fill, isDisabled, waitFor, waitForText } from './support/controls.ts';
import {
  checkRows,
  findRow,
  listNames,
  openComparison,
  openCopy,
  waitForPlan,
  type Znodes,
} from './support/differences.ts';

const FIRST_ROWS: Znodes = {
  app: ['host=a\nport=1\n', 'host=b\nport=2\n'],
  changed: ['1', '2'],
  extra: [null, 'x'],
  fresh: ['', null],
  'fresh/one': ['1', null],
  'fresh/two': ['2', null],
  new: ['x', null],
};

const createRows = (count: number, values: Znodes[string]): Znodes =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`z-${at}`, values]));

/** Checks that many rows, and none of `FIRST_ROWS`. */
async function openWithChecked(count: number) {
  const sides = await openComparison({ ...FIRST_ROWS, ...createRows(count, ['a', 'b']) });
  await click('Copy to /b');
  await fill('Filter by path or key', 'z-');
  await click('Select all differences');
  await fill('Filter by path or key', '');
  await waitForPlan();
  if (count > MAX_WRITES_WITHOUT_NAME) await fill(/to confirm/, 'b');

  async function countRequests(name: string): Promise<number> {
    let requests = 0;
    sides.ensemble.before = () => void requests++;
    await checkRows(name);
    await waitForPlan();
    return requests;
  }
  return { ...sides, countRequests };
}

const countPreviews = () => [...useJobsStore().byId.values()].filter(({ dryRun }) => dryRun).length;

test.for([150, 600])('a tick or an untick plans a few znodes, although %i rows are checked', async (count) => {
  const { harness, read, countRequests } = await openWithChecked(count);
  const spy = vi.spyOn(harness.dispatcher, 'call');

  for (const name of ['changed', 'port', 'host', 'new', 'fresh', 'fresh/two', 'extra', 'extra', 'host', 'z-0'])
    expect(await countRequests(name), name).toBeLessThan(60);
  const planned = spy.mock.calls.flatMap(([, name, params]) =>
    name === 'jobs.read' ? (params as { work: { only: unknown[] } }).work.only.length : [],
  );
  expect(Math.max(...planned)).toBe(3);
  await waitFor(() => expect(countPreviews()).toBeLessThanOrEqual(2));

  await click(`Copy ${count + 4} znodes`);
  await waitFor(() => expect(read('/b/z-99')).toBe('a'));
  const written = ['app', 'changed', 'extra', 'fresh/one', 'fresh/two', 'new', 'z-0'].map((name) => read(`/b/${name}`));
  expect(written).toEqual(['host=b\nport=1\n', '1', 'x', '1', 'missing', 'x', 'b']);
});

test('Apply finds a checked row that has changed since it was planned, and the other ticks stay', async () => {
  const { ensemble, read, countRequests } = await openWithChecked(150);
  ensemble.put('/b/z-7', 'theirs');
  await countRequests('changed');

  await click('Copy 151 znodes');
  await waitForText('1 selected znode has changed in the target: /b/z-7');
  await waitForText('Nothing was written');
  expect([read('/b/changed'), await isDisabled('Copy 151 znodes')]).toEqual(['2', true]);

  await click('Compare again');
  await click('Copy 150 znodes');
  await waitFor(() => expect([read('/b/changed'), read('/b/z-7')]).toEqual(['1', 'theirs']));
});

test('Apply shows a hazard that only the whole plan has found, and writes it only after another click', async () => {
  const { ensemble, read, countRequests } = await openWithChecked(150);
  await countRequests('new');
  // The new znode is now more open than its parent, although no checked znode has changed.
  ensemble.node('/b').acl = [parseAcl('world:anyone:crda') as Acl];

  await click('Copy 151 znodes');
  await waitForText('Nothing was written');
  expect(document.querySelector('.warnings')?.textContent).toContain('/b/new');
  expect(read('/b/new')).toBe('missing');

  await click('Copy 151 znodes');
  await waitFor(() => expect(read('/b/new')).toBe('x'));
});

test('a review plans the settings that a tick changes, and its diff follows them', async () => {
  const { harness, read } = await openCopy(
    { ...createRows(120, ['host=a\nport=1\nlog=on\n', 'host=b\nport=2\nlog=off\n']) },
    { marks: [{ znode: '**', key: 'host' }], environment: 'development' },
  );
  const spy = vi.spyOn(harness.dispatcher, 'call');
  const listCalls = (wanted: string) => spy.mock.calls.filter(([, name]) => name === wanted).map((call) => call[2]);

  await findRow('z-0').trigger('click');
  await checkRows('port');
  await waitForPlan();
  expect(listCalls('jobs.read')).toMatchObject([
    { work: { only: [{ path: 'z-0' }] } },
    { work: { only: [{ path: 'z-0' }] } },
  ]);

  const { jobId } = listCalls('jobs.difference').at(-1) as { jobId: string };
  const { a } = await useJobsStore().difference(jobId, 'z-0');
  expect(new TextDecoder().decode(a?.data ?? undefined)).toBe('host=b\nport=2\nlog=on\n');

  await click('Copy 120 znodes');
  await waitFor(() =>
    expect([read('/b/z-0'), read('/b/z-1')]).toEqual(['host=b\nport=2\nlog=on\n', 'host=b\nport=1\nlog=on\n']),
  );
});

test('closing a review during its final check writes nothing, and says so', async () => {
  const { read, holdCalls } = await openCopy(
    createRows(120, ['host=a\nport=1\nlog=on\n', 'host=b\nport=2\nlog=off\n']),
    {
      marks: [{ znode: '**', key: 'host' }],
      environment: 'development',
    },
  );
  await checkRows('port');
  await waitForPlan();

  const held = holdCalls('jobs.items');
  await click('Copy 120 znodes');
  await waitFor(() => expect(held.count()).toBe(1));
  useReviewsStore().bySubject.clear();
  await waitFor(() => expect(listNames()).toEqual([]));
  held.release();

  await waitForText('the final check of the selection did not finish');
  expect(read('/b/z-1')).toBe('host=b\nport=2\nlog=off\n');
});
