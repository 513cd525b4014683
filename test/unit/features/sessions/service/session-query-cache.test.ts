import { expect, test } from 'vitest';
import { SessionQueryCache, type CachedQueryDeps } from '#features/sessions/service/session-query-cache.ts';
import { createFakeClock } from '#test/unit/app/shared/service/fake-clock.ts';

test.each([
  [100, 2],
  [1_000_000, 1],
])('a view that asks twice in 30 seconds for a dump of %i bytes sends %i', async (bytes, count) => {
  const clock = createFakeClock();
  let dumps = 0;
  const ask: CachedQueryDeps['ask'] = async (_server, command) => {
    if (command !== 'dump') return 'Zookeeper version: 3.9.5-x, built on now\nMode: standalone\nNode count: 5\n';
    dumps++;
    return 'x'.repeat(bytes);
  };
  const servers = [{ host: 'zk1', port: 2181 }];
  const deps = { clock, ask, askAdmin: ask, servers, refused: new Map(), config: async () => '', getMaxAgeMs: () => 0 };
  const cache = new SessionQueryCache();
  await cache.listEphemerals(deps, '');
  await clock.advance(30_000);
  await cache.listEphemerals(deps, '');
  expect(dumps).toBe(count);
});
