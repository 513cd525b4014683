import { expect, test } from 'vitest';
import '#features/transfer/view/TransferDialog.vue';
import { click, fill, findControl, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('the export form keeps its values if an exclusion is misspelled', async () => {
  const { harness, connectionId, create, showDialog } = await openWindow();
  for (const path of ['/app', '/app/secrets']) create(path, 'world:anyone:cdrwa');
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/app' });
  await fill(/^File/, '/exports/app.jsonl');
  await fill('Exclude', 'app/secrets');
  await click('Export');
  await waitForText('nearly matches /secrets');
  expect((await findControl('Exclude')).element.value).toBe('app/secrets');
  expect(await harness.call('jobs.list', {})).toEqual([]);
});

test.for(['web', 'electron'] as const)('only a browser says whose machine has the file (%s)', async (host) => {
  const { connectionId, showDialog } = await openWindow({}, { host });
  await showDialog({ kind: 'transfer', what: 'export', connectionId, path: '/' });
  await findControl(/^File/);
  expect(document.body.textContent.includes('the machine that runs Zooscope')).toBe(host === 'web');
});
