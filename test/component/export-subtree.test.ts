/** Tests that the window lines up the selected znode with its subtree in an export of an ancestor. */

import { expect, test } from 'vitest';
import { h } from 'vue';
import '#features/transfer/view/TransferDialog.vue';
import CompareView from '#app/compare/view/CompareView.vue';
import ReviewView from '#app/compare/view/review/ReviewView.vue';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { click, fill, findControl, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const FILE = '/exports/all.jsonl';
const NESTING = 'is an export of an ancestor';

/** Exports `/`, changes two values, and opens the form on a path. */
async function openForm(what: 'import' | 'compare', path: string) {
  const { harness, connectionId, show, holdCalls } = await openWindow();
  const { ensemble } = harness;
  for (const each of ['/app', '/app/state', '/app/state/offset', '/other']) ensemble.put(each, 'old');

  const jobs = useJobsStore();
  const output = { file: FILE, compression: 'none', overwriteFile: false } as const;
  const work = { kind: 'export', connectionId, path: '/', acl: true, ephemerals: false, ...output } as const;
  await jobs.waitForEnd((await jobs.startReadJob(work, false)).jobId);
  for (const each of ['/app/state/offset', '/other']) ensemble.put(each, 'new');
  ensemble.put('/later');

  await show(() => {
    const comparison = jobs.list.findLast((job) => job.work.kind === 'compare');
    const [subject, request] = [...useReviewsStore().bySubject][0] ?? [];
    if (subject !== undefined && request !== undefined) return h(ReviewView, { subject, request });
    return comparison ? h(CompareView, { connectionId, subject: comparison.jobId }) : h('div');
  });
  useDialogsStore().open({ kind: 'transfer', what, connectionId, path });

  const read = (each: string): string => decodeUtf8(ensemble.node(each).data ?? new Uint8Array());
  return { read, holdCalls };
}

const getTarget = async (): Promise<string> => (await findControl('Path')).element.value;

test('an import waits for the file, keeps the selected path, and restores only that subtree', async () => {
  const { read, holdCalls } = await openForm('import', '/app/state');
  const inspections = holdCalls('files.info');
  await fill(/^File/, FILE);
  expect(await isDisabled('Preview')).toBe(true);
  inspections.release();

  await waitForText('Only the subtree /app/state of the export is used.');
  expect(await getTarget()).toBe('/app/state');
  await click('Preview');
  await waitForText('all.jsonl:/app/state');
  expect(document.body.textContent).not.toContain(NESTING);

  await click('Import 1 znode');
  await waitFor(() => expect([read('/app/state/offset'), read('/other')]).toEqual(['old', 'new']));
});

test('the choice of the whole export keeps the target, gets a warning, and survives Back', async () => {
  const { read } = await openForm('import', '/app/state');
  await fill(/^File/, FILE);
  await click('Choose subtree');
  await fill('Subtree of the export', 'app');
  expect(await isDisabled('Preview')).toBe(true);
  await fill('Subtree of the export', '/');
  await findControl('Original path: /');
  expect(await getTarget()).toBe('/app/state');

  await click('Preview');
  await waitForText(NESTING);
  await click('Back');
  await waitForText('The whole export is used.');
  await click('Preview');
  await click(/^Import \d+ znodes/);
  await waitFor(() => expect(read('/app/state/other')).toBe('old'));
});

test('an export that lacks the selected znode is imported whole at its original path', async () => {
  await openForm('import', '/later');
  await fill(/^File/, FILE);
  await waitForText('The whole export is used.');
  expect(await getTarget()).toBe('/');
});

test('a comparison lines up the subtree, which its tab can change', async () => {
  await openForm('compare', '/app/state');
  await selectOption('Compare with', 'File');
  await fill(/^File/, FILE);
  await waitForText('Only the subtree /app/state of the export is used.');
  await click('Compare');
  await waitForText('1 difference');
  expect((await findControl('Right path')).element.value).toBe('/app/state');

  await fill('Right path', '/app/');
  expect(await isDisabled('Compare')).toBe(true);
  await fill('Right path', '/');
  await fill('Right path', '/app');
  await click('Compare');
  await waitForText('3 differences');
});
