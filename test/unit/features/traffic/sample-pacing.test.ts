import { expect, test } from 'vitest';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';
import { readRecordedReply } from '../sessions/service/recorded-replies.ts';

test.each([
  [1, 5],
  [3_000, 2],
])('with %i clients, five calls of the Traffic tab send cons %i times', async (clients, count) => {
  const h = createServiceHarness();
  h.commandReplies.set('zk1:2181 srvr', 'Zookeeper version: 3.9.5-x, built on now\nMode: standalone\n');
  h.commandReplies.set('zk1:2181 cons', readRecordedReply('apache-3.9.5', 'member-1', 'cons').repeat(clients));
  const connectionId = await h.open({ connectString: 'zk1:2181' });
  for (let call = 0; call < 5; call++) {
    await h.call('traffic.sampleCounters', { connectionId });
    await h.clock.advance(3_000);
  }
  expect(h.sentCommands.filter((command) => command.endsWith(' cons'))).toHaveLength(count);
});
