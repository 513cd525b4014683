import { expect, test } from 'vitest';
import { createServiceHarness } from '../../../app/shared/service/service-harness.ts';

test.each([
  ['secrets:\n  db: hunter2\nhost: a\n', 'value hunt', '  db: |••••••|'],
  ['- name: DB_PASSWORD\n  value: hunter2\n', 'value "value:"', '  |value:| ••••••'],
  [`password=${'x'.repeat(300)}hunter2`, 'value hunter', 'password=|••••••|'],
  ['secrets:\n  db: hunter2\nhost: a\n', 'value host', '|host|: a'],
])('in %j, the excerpt of "%s" masks the secrets of the whole value', async (value, filter, expected) => {
  const harness = createServiceHarness();
  harness.ensemble.put('/app', value);
  const connectionId = await harness.open();
  await harness.call('search.run', { scanId: 's', nodesPerSecondMax: null, connectionId, filter, zoneMinutes: 0 });

  const [hit] = harness.emitted('search.progress').flatMap(({ hits }) => hits);
  expect(Object.values(hit?.maskedExcerpt ?? {}).join('|')).toBe(expected);
  expect(JSON.stringify(hit?.excerpt)).not.toContain('•');
});
