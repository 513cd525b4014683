import { expect, test } from 'vitest';
import { metricsHandler } from '../../../../src/server/admin/http/answer.ts';

test('a member without a leader can be scraped, so that Prometheus counts it as up', async () => {
  const answer = metricsHandler({ view: null });
  expect(await answer({ method: 'GET', path: '/metrics' } as Parameters<typeof answer>[0])).toMatchObject({
    status: 200,
  });
});
