/** Tests what a review, Compare and an undo offer after another client has changed the target. */

import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import JobDetail from '#app/activity/view/JobDetail.vue';
import { historyMessages } from '#app/history/view/i18n/en/history.ts';
import { useHistoryStore } from '#app/history/view/stores/history.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { click, fill, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import {
  checkRows,
  createSides,
  findRow,
  listSelected,
  openComparison,
  openCopy,
  waitForPlan,
} from './support/differences.ts';
import { stubComponents } from './support/stubs.ts';

stubComponents({ NodeDiff: { inheritAttrs: false, render: () => null } });

const DEVELOPMENT = { environment: 'development' } as const;
const isOffered = (): boolean => document.body.textContent.includes('Write anyway');

test('a refusal keeps the ticks, and Write anyway also covers a row that changes later', async () => {
  const { ensemble, read } = await openCopy({ beat: ['1', '2'], offset: ['3', '4'], other: ['5', '6'] });
  await checkRows('other');
  ensemble.put('/b/beat', '7');
  ensemble.put('/b/other', '9');
  await click('Copy 2 znodes');
  await waitForText('Nothing was written, because 1 selected znode has changed in the target: /b/beat.');
  expect(listSelected()).toEqual(['beat', 'offset']);
  expect(findRow('other').text()).toContain('Keep it');

  ensemble.put('/b/offset', '8');
  await click('Write anyway');
  await waitFor(() => expect(['/b/beat', '/b/offset', '/b/other'].map(read)).toEqual(['1', '3', '9']));
});

test.each([
  ['the job has written', 'x'.repeat(600_000), 'Not atomic', 'off'],
  ['another client has written', 'on', 'Atomic', 'on'],
])('the tick of a value that %s does not pass to its folded ACL', async (_, value, atomicity, meanwhile) => {
  const setup = { ...DEVELOPMENT, isTargetProtected: true };
  const { ensemble, read, readAcl } = await openCopy({ beat: ['1', '2'], flag: [value, 'off'] }, setup);
  const acl = readAcl('/b/flag');
  await checkRows('beat', 'flag');
  await waitForPlan();
  await waitForText(atomicity);

  ensemble.put('/b/beat', '7');
  if (meanwhile === value) ensemble.put('/b/flag', value);
  await click('Copy 2 znodes');
  await waitForText('Write anyway');
  await waitFor(async () => expect(await isDisabled('Write anyway')).toBe(false));
  await click('Write anyway');
  await waitFor(() => expect(read('/b/beat')).toBe('1'));
  expect([read('/b/flag'), readAcl('/b/flag'), readAcl('/b/beat')]).toEqual([value, acl, acl]);
});

test('on production, Write anyway needs the typed name that its job needs', async () => {
  const values = Array.from({ length: 51 }, (_, at): [string, [string, string]] => [`n${at}`, ['1', '2']]);
  const { ensemble } = await openCopy(Object.fromEntries(values));
  await fill(/to confirm/, 'b');
  ensemble.put('/b/n0', '3');
  await click('Copy 51 znodes');
  await waitForText('Nothing was written');
  await waitFor(async () => expect(await isDisabled('Write anyway')).toBe(false));

  await fill(/to confirm/, '');
  expect(await isDisabled('Write anyway')).toBe(true);
});

test('a setting that begins to differ is not ticked, and Write anyway keeps it', async () => {
  const { ensemble, read } = await openCopy({ app: ['a=1\nb=1\n', 'a=2\nb=1\n'] }, DEVELOPMENT);
  ensemble.put('/b/app', 'a=2\nb=2\n');
  await click('Copy 1 znode');
  await waitForText('Write anyway');
  await waitForPlan();
  expect(listSelected()).toEqual(['a']);

  ensemble.put('/b/app', 'a=3\nb=3\n');
  await click('Write anyway');
  await waitFor(() => expect(read('/b/app')).toBe('a=1\nb=3\n'));
});

test('a row whose source has changed is cleared, and the message names the source', async () => {
  const { ensemble } = await openCopy({ beat: ['1', '2'], offset: ['3', '4'] }, DEVELOPMENT);
  ensemble.put('/a/beat', '7');
  await click('Copy 2 znodes');
  await waitForText('he source of /b/beat changed after the preview');
  await waitFor(() => expect(listSelected()).toEqual(['offset']));
  expect(isOffered()).toBe(false);
});

test('ticked settings do not become a whole value that can no longer be parsed', async () => {
  const { ensemble } = await openCopy({ app: ['{"a": 1}', '{"a": 2}'] }, DEVELOPMENT);
  ensemble.put('/b/app', '{broken');
  await click('Copy 1 znode');
  await waitForText('Skip it: changed after the preview');
  expect([listSelected(), isOffered()]).toEqual([[], false]);
});

test('a job that is no transaction offers Write anyway for the rows that it has skipped', async () => {
  const large = 'x'.repeat(600_000);
  const { ensemble, read } = await openCopy({ beat: ['1', '2'], c: [large, ''], d: [large, ''] }, DEVELOPMENT);
  await waitForText('Not atomic');
  ensemble.put('/b/beat', '7');
  await click('Copy 3 znodes');
  await waitForText('1 selected znode has changed in the target: /b/beat.');
  expect([read('/b/beat'), read('/b/d').length]).toEqual(['7', large.length]);

  await click('Write anyway');
  await waitFor(() => expect(read('/b/beat')).toBe('1'));
});

test('the result of a job that has skipped a busy znode offers a new review', async () => {
  const large = 'x'.repeat(600_000);
  const { ensemble, show } = await openCopy({ beat: ['1', '2'], c: [large, ''], d: [large, ''] }, DEVELOPMENT);
  ensemble.put('/b/beat', '7');
  await click('Copy 3 znodes');
  await waitForText('Write anyway');

  const job = useJobsStore().list.find(({ dryRun }) => !dryRun)!;
  await show(() => h(JobDetail, { job }));
  await waitForText('A new review can write the znodes');
  expect(await isDisabled('Review differences…')).toBe(false);
});

test('Compare offers Write anyway for a row that has changed before it was ticked, unless it was recreated', async () => {
  const { ensemble, read } = await openComparison({ beat: ['1', '2'], offset: ['3', '4'] }, DEVELOPMENT);
  ensemble.put('/b/beat', '7');
  ensemble.remove('/b/offset');
  ensemble.put('/b/offset', '8');
  await click('Copy to /b');
  await checkRows('beat', 'offset');
  await waitForText('changed since its row was listed: /b/offset.');
  expect(isOffered()).toBe(false);

  await checkRows('offset');
  await click('Write anyway');
  await waitFor(() => expect(['/b/beat', '/b/offset'].map(read)).toEqual(['1', '8']));
});

test('Compare does not offer Write anyway for a row that has a new hazard after the refusal', async () => {
  const marks = [{ znode: 'app', key: 'host' }];
  const znodes = { app: ['# a\nhost=a\nn=1\n', 'host=a\nn=2\n'] } as const;
  const { ensemble } = await openComparison(znodes, { ...DEVELOPMENT, marks });
  await click('Copy to /b');
  await checkRows('n');
  await click('Show 1 expected');
  await checkRows('Layout');
  await waitForText('Atomic');
  ensemble.put('/b/app', 'host=b\nn=2\n');
  await click('Copy 1 znode');
  await waitForText('Compare again');
  expect([document.body.textContent.includes('/b/app changed after the preview'), isOffered()]).toEqual([true, false]);
});

test('if the source changes before Write anyway, Compare shows one notice until it compares again', async () => {
  const { ensemble } = await openComparison({ beat: ['1', '2'], level: ['3', '4'] }, DEVELOPMENT);
  const listNotices = () => [...document.querySelectorAll('.notes > *')].map((each) => each.textContent);
  ensemble.put('/b/beat', '7');
  await click('Copy to /b');
  await checkRows('beat', 'level');
  await waitForText('Write anyway');

  ensemble.put('/a/level', '8');
  await click('Write anyway');
  await waitFor(() => expect(listNotices()).toEqual([expect.stringMatching(/source of \/b\/level.*Compare again/)]));
  await click('Compare again');
  await waitFor(() => expect(listNotices()).toEqual([]));
});

test("an undo's button has no count until its preview has loaded", async () => {
  const { harness, connectionId, showDialog } = await createSides({}, DEVELOPMENT);
  await harness.call('node.rename', { connectionId, path: '/b', to: '/c' });
  const query = { profileId: null, path: null, below: true, from: 0, count: 1 };
  const operation = (await harness.call('history.list', query)).operations[0]!;
  vi.spyOn(useHistoryStore(), 'previewUndo').mockReturnValue(new Promise(() => undefined));

  await showDialog({ kind: 'undo', connectionId, operation, indexes: null });
  expect(await isDisabled(/^Undo$/)).toBe(true);
});

test('an undo with Overwrite stays open after a later write, and offers Write anyway', async () => {
  const { harness, connectionId, ensemble, read, showDialog } = await createSides({ beat: [null, '1'] }, DEVELOPMENT);
  const { czxid, ctime, version } = ensemble.node('/b/beat').stat;
  const data = new Uint8Array([50]);
  await harness.call('node.write', { connectionId, path: '/b/beat', data, version, shown: { czxid, ctime } });
  ensemble.put('/b/beat', 'seen');
  const query = { profileId: null, path: null, below: true, from: 0, count: 1 };
  const operation = (await harness.call('history.list', query)).operations[0]!;
  await showDialog({ kind: 'undo', connectionId, operation, indexes: null });
  await selectOption(historyMessages.conflicts, 'Overwrite');
  await waitFor(async () => expect(await isDisabled('Undo 1 change')).toBe(false));

  ensemble.put('/b/beat', 'unseen');
  await click('Undo 1 change');
  await waitForText('Nothing was written, because 1 znode has changed after the preview: /b/beat.');
  expect(read('/b/beat')).toBe('unseen');

  ensemble.put('/b/beat', 'newest');
  await click('Write anyway');
  await waitFor(() => expect(read('/b/beat')).toBe('1'));
});
