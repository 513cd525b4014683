/** Tests the form of the quota dialog. */

import { expect, test } from 'vitest';
import { click, fill, isDisabled, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

async function openQuotaDialog(readOnly: boolean) {
  const { harness, connectionId, showDialog } = await openWindow({ readOnly });
  for (const path of ['/zookeeper/quota', '/app']) harness.ensemble.put(path);
  await showDialog({ kind: 'quota', connectionId, path: '/app' });
  return harness.ensemble;
}

test('a quota can be saved only with valid limits', async () => {
  const ensemble = await openQuotaDialog(false);
  expect(await isDisabled('Save')).toBe(true);
  await fill('Soft limit (znodes)', '50');
  await fill('Soft limit (bytes)', 'plenty');
  await waitForText('Enter a size, such as 50 MB');
  expect(await isDisabled('Save')).toBe(true);
  await fill('Soft limit (bytes)', '2000');
  await click('Save');
  await waitForText('Saved the quota for /app');
  expect(Buffer.from(ensemble.node('/zookeeper/quota/app/zookeeper_limits').data!).toString()).toBe(
    'count=50,bytes=2000',
  );
});

test('on a read-only connection, the button that saves the limits also allows writes', async () => {
  await openQuotaDialog(true);
  await fill('Soft limit (znodes)', '50');
  await click('Allow writes and save');
  await waitForText('Saved the quota for /app');
});
