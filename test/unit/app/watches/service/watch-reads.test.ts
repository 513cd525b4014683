/** Uses the real client, because the order of a reply and an event depends on the promises in between. */

import { expect, test } from 'vitest';
import { WatchReadScheduler } from '#app/connections/service/watches/read-scheduler.ts';
import { listWatchedChildren, readWatchedValue } from '#app/connections/service/watches/watch-reads.ts';
import { EventType } from '#core/model/watch.ts';
import { toFramePart } from '#core/wire/framing.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { OPERATIONS_BY_CODE } from '#core/wire/operations.ts';
import { createClientFixture } from '#test/unit/core/client/client-fixture.ts';
import { flushPromises } from '#test/unit/core/client/fake-clock.ts';
import { FakeEnsemble } from '../../shared/service/fake-zookeeper.ts';

const { stat } = new FakeEnsemble().node('/');

test.each([
  ['exists', { stat: { ...stat, dataLength: 900_000 } }],
  ['multiRead', [{ type: OpCode.getData, data: null, stat }]],
  ['getChildren', { children: ['b'] }],
] as const)('a watch handles the reply to %s before an event in the same packet', async (operation, body) => {
  const fixture = createClientFixture();
  const { zk, clock } = fixture;
  const link = await fixture.accept();
  const reads = new WatchReadScheduler(clock, { client: zk });
  const order: string[] = [];
  const onValue = (): void => void order.push('reply');
  zk.watchEvents.on(() => order.push('event'));
  const done =
    operation === 'getChildren'
      ? listWatchedChildren(zk, reads, '/a', { stat }, onValue)
      : readWatchedValue(zk, reads, '/a', { lastBytes: operation === 'exists' ? undefined : 0, onValue });
  await flushPromises();
  const { xid, type } = link.requests().at(-1)!;
  expect(type).toBe(OpCode[operation]);
  link.reply(xid, 1n, 0, toFramePart(OPERATIONS_BY_CODE.get(type)!.response!, body));
  link.event(EventType.NodeDeleted, '/a');
  await done;
  expect(order).toEqual(['reply', 'event']);
});
