/** Tests the messages about an unreachable ensemble. */

import { expect, test } from 'vitest';
import type { Connection, ConnectionEvents, Transport } from '../../../../../src/core/client/transport.ts';
import { listening } from '../../../../../src/app/cli/access/help.ts';
import { troubleOf } from '../../../../../src/app/cli/access/trouble.ts';

/** Creates diagnostics on a fake transport whose connections the test closes. */
function ways() {
  let events: ConnectionEvents | null = null;
  const transport: Transport = {
    connect: (_server, told) => ((events = told), { write: () => undefined, close: () => undefined }),
  };
  const news = listening(transport, 3, true);
  return {
    news,
    begin(host: string): { readonly connection: Connection; readonly events: ConnectionEvents } {
      const connection = news.transport.connect(
        { host, port: 1 },
        { onOpen: () => undefined, onData: () => undefined, onClose: () => undefined },
      );
      return { connection, events: events as unknown as ConnectionEvents };
    },
  };
}
const BASTION = 'SSH to bastion: the connection was refused';
const DATA = new Uint8Array(1);

test('the failure text has each server\'s last reason, and groups servers with the same reason', () => {
  const { news, begin } = ways();
  expect(news.trouble()).toBeNull();
  begin('a').events.onClose('refused');
  begin('b').events.onClose('refused');
  expect(news.trouble()).toBe('a:1, b:1: refused');
  begin('a').events.onClose(null);
  expect(news.trouble()).toBe('a:1: the server closed the connection; b:1: refused');
  for (const host of ['a', 'b']) begin(host).events.onClose(BASTION, { layer: 'tunnel', code: 'BastionRefused' });
  expect(news.trouble()).toBe(BASTION);
});

test('the failure text is cleared when a server responds, and returns when that connection is lost', () => {
  const { news, begin } = ways();
  begin('a').events.onClose('refused');
  const session = begin('b');
  session.events.onData(DATA);
  begin('b').events.onClose(null);
  expect(news.trouble()).toBeNull();
  session.events.onClose('the connection was reset');
  expect(news.trouble()).toBe('b:1: the connection was reset');
  const next = begin('b');
  next.events.onData(DATA);
  next.connection.close();
  expect(news.trouble()).toBeNull();
  begin('b').events.onClose('refused');
  expect(news.trouble()).toBe('b:1: refused');
});

test('with two ensembles, the failure text says which one failed', () => {
  expect(troubleOf(null, BASTION, false)).toBe(BASTION);
  expect(troubleOf(null, BASTION, true)).toBe(`second ensemble: ${BASTION}`);
  expect(troubleOf('a:1: refused', BASTION, true)).toBe(`first ensemble: a:1: refused; second ensemble: ${BASTION}`);
  expect(troubleOf(BASTION, BASTION, true)).toBe(`both ensembles: ${BASTION}`);
  expect(troubleOf(null, null, true)).toBeNull();
});
