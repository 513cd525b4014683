import { expect, test } from 'vitest';
import { AUTOMATIC_BYTES_PER_MINUTE } from '#core/model/read-cost.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

test('status polls with large replies slow down, and a requested poll does not count against the budget', async () => {
  const h = createServiceHarness();
  h.commandReplies.set('zk1:2181 srvr', 'Zookeeper version: 3.9.2-x, built on now\nMode: standalone\n');
  h.commandReplies.set('zk1:2181 mntr', 'zk_watch_count\t7\n'.repeat(25_000));
  const connectionId = await h.open({ connectString: 'zk1:2181' });
  await h.call('cluster.watch', { connectionId, on: true });
  for (let second = 0; second < 60; second++) await h.clock.advance(1_000);
  await h.call('cluster.status', { connectionId, refresh: true });
  const log = await h.call('requests.history', { connectionId, afterSeq: 0 });
  const polls = log.filter(({ operation }) => operation === 'mntr');
  expect(polls.pop()?.purpose).toBe('interactive');
  expect(polls.filter(({ purpose }) => purpose === 'status').length).toBeGreaterThan(2);
  expect(polls.reduce((sum, { bytesIn }) => sum + bytesIn, 0)).toBeLessThan(AUTOMATIC_BYTES_PER_MINUTE);
});

test('after the first poll, srvr does not count the connection of mntr', async () => {
  const h = createServiceHarness();
  h.commandReplies.set('zk1:2181 mntr', 'zk_watch_count\t7\n');
  h.commandReplies.set('zk1:2181 srvr', async () => {
    await Promise.resolve();
    const connections = h.sentCommands.at(-1) === 'zk1:2181 mntr' ? 3 : 2;
    return `Zookeeper version: 3.9.2-x, built on now\nConnections: ${connections}\nMode: standalone\n`;
  });
  const connectionId = await h.open({ connectString: 'zk1:2181' });
  await h.call('cluster.watch', { connectionId, on: true });
  await h.clock.advance(10_000);

  const { servers } = await h.call('cluster.status', { connectionId, refresh: true });
  expect(servers).toMatchObject([{ connections: 2, watchCount: 7 }]);
});
