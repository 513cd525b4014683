import { expect, test } from 'vitest';
import { MAX_LISTED_QUOTA_NODES } from '#features/quotas/service/quota-handlers.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';

test('a quota is refused if the search for nested quotas reaches its limit before it finds one', async () => {
  const h = createServiceHarness();
  const connectionId = await h.open();
  h.ensemble.put('/tenants');
  for (let index = 0; index < MAX_LISTED_QUOTA_NODES; index++)
    h.ensemble.put(`/zookeeper/quota/tenants/t${index}/data/zookeeper_limits`, 'count=5,bytes=-1');
  const limits = { count: 10, bytes: null, countHardLimit: null, byteHardLimit: null };
  const failure = await h.fail('quotas.write', { connectionId, path: '/tenants', limits, shown: null });
  expect(failure.message).toContain('to rule out a nested quota');
});

test('a wide parent among the quotas is not listed, and makes the list incomplete', async () => {
  const h = createServiceHarness();
  const connectionId = await h.open();
  h.ensemble.put('/zookeeper/quota');
  Object.assign(h.ensemble.node('/zookeeper/quota').stat, { numChildren: 450_000 });
  expect(await h.call('quotas.list', { connectionId, path: '/' })).toEqual({ quotas: [], more: true });
  expect(h.client.count('getChildren2')).toBe(0);
});
