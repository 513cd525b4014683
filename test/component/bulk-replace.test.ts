/** Tests Replace with a pattern that takes long to match, and with a result that is invalid. */
// @module-tag slow

import { expect, test } from 'vitest';
import { parseFilter } from '#core/filter/parse-filter.ts';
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

test.each([
  [false, 'pw=Pa$$w0rd$&'],
  [true, 'pw=Pa$w0rdOld'],
])('a pattern from a search inserts groups only if the user chooses that: %s', async (insertsGroups, expected) => {
  const { harness, connectionId, showDialog } = await openWindow();
  harness.ensemble.put('/a', 'pw=Old');
  const found = { nodes: [], sought: { text: '(?i)old', expression: true } };
  await showDialog({ kind: 'changeValues', connectionId, paths: ['/a'], found });
  if (insertsGroups) await click('$1 inserts the first group');
  await fill('Replace with', 'Pa$$w0rd$&');
  await waitForText('1 of 1 znode will change');
  await click('Change 1 znode');
  await waitFor(() => expect(Buffer.from(harness.ensemble.node('/a').data!).toString()).toBe(expected));
});

test.each([
  [false, 'host=db-8\n#---\nhost=prod-db-1'],
  [true, 'host=db-8\n#---\nhost=db-8'],
])('Set field changes more than the search matched only if the user chooses that: %s', async (setsAll, expected) => {
  const { harness, connectionId, showDialog } = await openWindow();
  harness.ensemble.put('/a', 'host=db-7\n#---\nhost=prod-db-1');
  const found = { nodes: [], sought: undefined, fieldFilter: parseFilter('field $.host = db-7').filter! };
  await showDialog({ kind: 'changeValues', connectionId, paths: ['/a'], found });
  await click('Set field');
  if (setsAll) await click('Only where the search matched');
  await fill('New value', 'db-8');
  await fill('Field, such as db.host', 'host');
  await waitForText('1 of 1 znode will change');
  await click('Change 1 znode');
  await waitFor(() => expect(Buffer.from(harness.ensemble.node('/a').data!).toString()).toBe(expected));
});
