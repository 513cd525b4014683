/** Tests Replace with a pattern that takes long to match, and with a result that is invalid. */

import { expect, test } from 'vitest';
import { click, fill, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('a slow pattern keeps the earlier preview from being written, and ends when it is edited', async () => {
  const { harness, connectionId, showDialog } = await openWindow();
  const long = 'x'.repeat(400_000);
  harness.ensemble.put('/a', `db-1 ${long}`);
  await showDialog({ kind: 'changeValues', connectionId, paths: ['/a'] });
  await click(/^Regular expression/);
  await fill('Replace with', 'host-$1');
  await fill('Find', 'db-1');
  await waitForText('1 of 1 znode will change');
  // Matching this pattern would take minutes.
  await fill('Find', String.raw`\S{1000,}$`);
  await waitForText('Loading');
  expect(await isDisabled('Change 1 znode')).toBe(true);
  await fill('Find', String.raw`db-(\d)`);
  await waitForText('1 of 1 znode will change');
  await click('Change 1 znode');
  await waitFor(() =>
    expect(Buffer.from(harness.ensemble.node('/a').data!).toString() === `host-1 ${long}`).toBe(true),
  );
});

test.each([
  ['db-8"', true],
  ['db-8', false],
])('the replacement %s asks first only if it breaks the JSON', async (replacement, asks) => {
  const { harness, connectionId, showDialog } = await openWindow();
  const read = () => Buffer.from(harness.ensemble.node('/a').data!).toString();
  harness.ensemble.put('/a', '{"host":"db-7"}');
  await showDialog({ kind: 'changeValues', connectionId, paths: ['/a'] });
  await fill('Replace with', replacement);
  await fill('Find', 'db-7');
  await waitForText('1 of 1 znode will change');
  await click('Change 1 znode');

  if (asks) {
    await waitForText('See line 1 of /a.');
    expect(read()).toBe('{"host":"db-7"}');
    await click('Save anyway');
  }
  await waitFor(() => expect(read()).toBe(`{"host":"${replacement}"}`));
});
