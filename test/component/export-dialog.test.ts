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
