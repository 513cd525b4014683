import { expect, test } from 'vitest';
import { createReadOnlyServerNotices } from '#app/connections/cli/access/read-only-servers.ts';
import { Emitter } from '#core/base/emitter.ts';
import { prefixMessage, toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { StateChange, ZooKeeper } from '#core/client/api.ts';
import type { Transport } from '#core/client/transport.ts';
import { clientMessages } from '#core/messages/client.ts';
import { networkMessages } from '#core/messages/network.ts';
import { serverErrorMessages } from '#core/messages/server-errors.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';

const READ_ONLY = 'Zookeeper version: 3.9.7\nMode: read-only\n';
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';

function observeClient(isAllowed: boolean) {
  const server = { reply: READ_ONLY };
  const transport: Transport = {
    connect(_address, events) {
      queueMicrotask(() => {
        events.onOpen();
        events.onData(encodeUtf8(server.reply));
        events.onClose(null);
      });
      return { write: () => undefined, close: () => undefined };
    },
  };
  const clock = createFakeClock();
  const stateChanges = new Emitter<StateChange>();
  const notices = createReadOnlyServerNotices(transport, clock, isAllowed, undefined);
  notices.observe({ stateChanges } as unknown as ZooKeeper);
  const enter = (state: StateChange['state'], reason: MessageText): Promise<void> => {
    const fields = toTextFields('reason', prefixMessage('zk1:2181', reason));
    stateChanges.emit({ state, previous: 'connecting', server: { host: 'zk1', port: 2181 }, atMs: 0, ...fields });
    return clock.advance(1);
  };
  return { server, clock, notices, enter };
}

test('a survivor without local sessions is explained, whatever the wording of its error', async () => {
  const { notices, enter } = observeClient(true);
  const cause = { ...serverErrorMessages.NotReadOnly(), text: 'reworded' };
  await enter('connecting', clientMessages.sessionRejected({ cause }));
  expect(notices.describeRefusal()).toContain('needs localSessionsEnabled=true');
});

test('a server that enters and leaves read-only mode after its only reported refusal is followed', async () => {
  const { server, clock, notices, enter } = observeClient(false);
  server.reply = NOT_SERVING;
  await enter('connecting', networkMessages.closedByServer());
  expect(notices.describeRefusal()).toBeNull();
  server.reply = READ_ONLY;
  await clock.advance(5_000);
  expect(notices.describeRefusal()).toMatch(/^zk1:2181 has no quorum.*--allow-read-only/);
  server.reply = NOT_SERVING;
  await clock.advance(5_000);
  expect(notices.describeRefusal()).toBeNull();
  await enter('closed', clientMessages.closed());
  expect(clock.timers).toBe(0);
});
