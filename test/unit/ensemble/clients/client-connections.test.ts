/** Tests that a member's client connections can outlive the epoch in which their requests were accepted. */

import { expect, test } from 'vitest';
import { ClientConnection, type ConnectionOwner } from '../../../../src/server/clients/client-connection.ts';
import { ClientConnections } from '../../../../src/server/clients/client-connections.ts';
import { settle, TestClient } from '../server/harness.ts';

function connected(
  connections: ClientConnections,
  outstanding: number,
): { readonly socket: TestClient; readonly connection: ClientConnection } {
  const socket = new TestClient('1.1.1.1');
  const owner: ConnectionOwner = {
    admitted: () => undefined,
    overloaded: () => false,
    nowMs: () => 0,
    closed: (connection) => connections.remove(connection),
  };
  const connection = new ClientConnection({
    key: connections.newKey(),
    socket,
    owner,
    requestBytesMax: 1000,
    establishedMs: 0,
  });
  socket.handler = connection;
  connection.outstanding = outstanding;
  connections.add(connection);
  return { socket, connection };
}

test('a closed connection stays registered until its outstanding requests are settled', async () => {
  const connections = new ClientConnections({ perAddress: 0, all: 0 });
  const { connection } = connected(connections, 2);
  connection.destroy();
  await settle();
  connections.settle(connection.key);
  expect(connections.addressOf(connection.key)).toBe('1.1.1.1');
  connections.settle(connection.key);
  expect(connections.addressOf(connection.key)).toBe(undefined);
  expect(connections.newKey()).toBe(connection.key);
});

test('no connection leaks when terms repeatedly end with requests in flight', async () => {
  const connections = new ClientConnections({ perAddress: 0, all: 0 });
  const keys = new Set<number>();
  for (let term = 0; term < 5; term++) {
    const gone = connected(connections, 1);
    const here = connected(connections, 3);
    const late = connected(connections, 0);
    gone.connection.destroy();
    await settle();
    connections.abandonRequests();
    for (const { connection } of [here, late]) connection.end();
    // A final reply for this connection is discarded and must not affect the request count.
    here.connection.outstanding--;
    await settle();
    for (const { connection } of [gone, here, late]) {
      expect(connections.addressOf(connection.key)).toBe(undefined);
      keys.add(connection.key);
    }
    expect(connections.size).toBe(0);
  }
  expect(keys.size).toBe(3);
});
