import { expect, test } from 'vitest';
import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import { createServiceHarness } from '../../../app/shared/service/service-harness.ts';

test('at 00:10, a search refuses the time 23:50, and accepts it for yesterday', async () => {
  const harness = createServiceHarness();
  const connectionId = await harness.open();
  const zoneMinutes = 10 - Math.floor((harness.clock.wallMs() % MS_PER_DAY) / MS_PER_MINUTE);
  const scan = { scanId: 's', nodesPerSecondMax: null, connectionId, zoneMinutes };

  const failure = await harness.fail('search.run', { ...scan, filter: 'changed before 23:50' });
  expect(failure.message).toContain('has not come yet today');

  const filter = 'changed before yesterday 23:50';
  const { filterPreview } = await harness.call('search.run', { ...scan, filter, withPreview: true });
  expect(Math.floor((harness.clock.wallMs() - filterPreview!.times[0]!.atMs) / MS_PER_MINUTE)).toBe(20);
});
