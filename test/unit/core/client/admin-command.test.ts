/** Tests the timeouts of a request to the AdminServer. */

import { expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { sendAdminServerCommand } from '#core/client/admin-command.ts';
import type { Transport } from '#core/client/transport.ts';
import { FakeClock } from './fake-clock.ts';

test.each([
  ['replies slowly, as a JVM does at first', 300, 6_000, '{}', 6_000],
  ['is behind a firewall', Infinity, Infinity, 'ConnectionLostError', 3_000],
  ['accepts the connection and never replies', 300, Infinity, 'ResponseTimeoutError', 10_300],
])('a request ends in time if the AdminServer %s', async (_name, opensAtMs, repliesAtMs, outcome, endsAtMs) => {
  const clock = new FakeClock();
  const startMs = clock.nowMs;
  const transport: Transport = {
    connect(_address, events) {
      clock.after(opensAtMs, () => events.onOpen());
      clock.after(repliesAtMs, () => {
        events.onData(encodeUtf8('HTTP/1.1 200 OK\r\n\r\n{}'));
        events.onClose(null);
      });
      return { write: () => undefined, close: () => undefined };
    },
  };
  const result = sendAdminServerCommand(transport, clock, { host: 'zk1', port: 8080 }, 'monitor', { timeoutMs: 3_000 })
    .catch((error: Error) => error.constructor.name)
    .then((text) => [text, clock.nowMs - startMs]);
  await clock.advance(60_000);
  expect(await result).toEqual([outcome, endsAtMs]);
});
