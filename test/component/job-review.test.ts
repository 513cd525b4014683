/** Tests what the review of a copy or a move says and asks. */
// @module-tag slow

import { expect, test } from 'vitest';
import { h } from 'vue';
import ReviewView from '#app/compare/view/review/ReviewView.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { jobToConsoleCommand } from '#app/shared/view/components/base/job-command.ts';
import { reviewTransfer } from '#app/tree/view/stores/paste.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { click, fill, findControl, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const OTHER_USER = `digest:app:${'A'.repeat(27)}=:cdrwa`;

async function review(kind: 'copy' | 'move', from: string, to: string) {
  const { harness, connectionId, create, show } = await openWindow({ environment: 'production', readOnly: false });
  for (const path of ['/leaf', '/taken', '/tree', '/tree/child']) harness.ensemble.put(path, `data of ${path}`);
  for (const path of ['/jobs', '/jobs/job-100', '/jobs/job-20', '/jobs/job-20/log']) harness.ensemble.put(path);
  for (const path of ['/masked', '/masked-too']) create(path, OTHER_USER, 'world:anyone:r');
  reviewTransfer({ kind, connectionId, sourceConnectionId: connectionId, mappings: [{ from, to }], isDragged: false });
  const [subject, request] = [...useReviewsStore().bySubject][0]!;
  await show(() => h(ReviewView, { subject, request }));
  await waitForText('identical');
  return { ensemble: harness.ensemble, connectionId };
}

test('on production, one leaf is copied to a new path without a typed name', async () => {
  const { ensemble, connectionId } = await review('copy', '/leaf', '/new');
  expect(document.body.textContent).not.toContain('to confirm');
  await click('Copy 1 znode');
  await waitFor(() => expect(useWorkbenchStore().activePath(connectionId)).toBe('/new'));
  expect(ensemble.node('/new').data).toEqual(ensemble.node('/leaf').data);
});

test.each([
  ['a copy of a subtree', 'copy', '/tree', '/new'],
  ['a copy that overwrites', 'copy', '/leaf', '/taken'],
] as const)('on production, %s needs only its button', async (_, kind, from, to) => {
  await review(kind, from, to);
  await waitFor(async () => expect(await isDisabled(/^Copy \d/)).toBe(false));
  expect(document.body.textContent).not.toContain('to confirm');
});

test('on production, a move of a leaf needs the typed name', async () => {
  await review('move', '/leaf', '/new');
  await findControl(/to confirm/);
  expect(await isDisabled(/^Move \d/)).toBe(true);
});

test.each([true, false])('a copy leaves its tab open only if its source changes meanwhile: %s', async (isChanging) => {
  const { ensemble, connectionId } = await review('copy', '/tree', '/new');
  let added = 0;
  ensemble.before = (_operation, path) => {
    if (isChanging && path?.startsWith('/tree')) ensemble.put(`/tree/job-${added++}`);
  };
  await click(/^Copy 2 /);
  (document.activeElement as HTMLElement).blur();

  const findJob = () => useJobsStore().list.find(({ dryRun }) => !dryRun);
  await waitFor(() => expect(findJob()?.state).toBe('done'));
  expect(findJob()?.mayMixStates).toBe(isChanging || undefined);
  await waitFor(() => expect(useTreeStore().of(connectionId).cursor.value).toBe('/new'));
  expect(useWorkbenchStore().activeTab(connectionId)).toBe(isChanging ? `activity:${findJob()?.jobId}` : '/new');
});

test('a move mentions containers and TTLs without a warning', async () => {
  await review('move', '/leaf', '/new');
  expect(document.querySelector('.notes .text-note')?.textContent).toContain('Container and TTL');
  expect(document.querySelector('.note-bar')).toBeNull();
});

test('what could not be compared is counted once, and explained on request', async () => {
  await review('copy', '/masked', '/masked-too');
  expect(document.body.textContent.match(/could not be compared/g)).toHaveLength(1);
  await click('Details');
  await waitForText('digest hashes are hidden without ADMIN permission: /masked-too');
});

test('a review lists its rows in the order of the tree', async () => {
  await review('copy', '/jobs', '/new');
  const listNames = () => document.querySelector('.difference-table')?.textContent.match(/job-(?:100|20)(?:\/log)?/g);
  await waitFor(() => expect(listNames()).toEqual(['job-20', 'job-20/log', 'job-100']));
});

test.each([
  ['copy', 2, 'cp -r -f /tree /new'],
  ['move', 2, 'mv -f /tree /new'],
  ['copy', 1, null],
] as const)('a reviewed %s of %i of 2 rows is offered as the command %s', async (kind, selected, command) => {
  const { connectionId } = await review(kind, '/tree', '/new');
  if (selected === 1) [...document.querySelectorAll<HTMLElement>('.difference-table .check')].at(-1)?.click();
  if (kind === 'move') await fill(/to confirm/, 'new');
  await click(new RegExp(`^(Copy|Move) ${selected} `));
  await waitFor(() => expect(useWorkbenchStore().activePath(connectionId)).toBe('/new'));

  const job = useJobsStore().list.find(({ dryRun }) => !dryRun) ?? expect.unreachable();
  expect(jobToConsoleCommand(job.work)).toBe(command);
  expect(document.body.textContent.includes('Skipped: 1 znode that was not selected')).toBe(selected === 1);
});
