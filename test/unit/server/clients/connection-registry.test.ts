/** Tests client connections that still have outstanding requests when they close, or when the server's epoch ends. */

import { expect, test } from 'vitest';
import { ClientConnection, type ClientConnectionOwner } from '#server/clients/client-connection.ts';
import { ClientConnectionRegistry } from '#server/clients/connection-registry.ts';
import { waitUntilIdle, TestClientSocket } from '../server/harness.ts';

function addConnection(
  connections: ClientConnectionRegistry,
  outstanding: number,
): { readonly socket: TestClientSocket; readonly connection: ClientConnection } {
  const socket = new TestClientSocket('1.1.1.1');
  const owner: ClientConnectionOwner = {
    onMessage: () => undefined,
    onEnded: () => undefined,
    isOverloaded: () => false,
    nowMs: () => 0,
    onClosed: (connection) => connections.remove(connection),
  };
  const connection = new ClientConnection({
    key: connections.allocateKey(),
    socket,
    owner,
    juteMaxBuffer: 1000,
    establishedMs: 0,
  });
  socket.handler = connection;
  connection.outstanding = outstanding;
  connections.add(connection);
  return { socket, connection };
}

test('a closed connection stays registered until its outstanding requests are settled', async () => {
  const connections = new ClientConnectionRegistry({ perAddress: 0, all: 0 });
  const { connection } = addConnection(connections, 2);
  connection.destroy();
  await waitUntilIdle();
  connections.finishRequest(connection.key);
  expect(connections.addressOf(connection.key)).toBe('1.1.1.1');
  connections.finishRequest(connection.key);
  expect(connections.addressOf(connection.key)).toBe(undefined);
  expect(connections.allocateKey()).toBe(connection.key);
});

test('no connection leaks when terms repeatedly end with requests in flight', async () => {
  const connections = new ClientConnectionRegistry({ perAddress: 0, all: 0 });
  const keys = new Set<number>();
  for (let term = 0; term < 5; term++) {
    const destroyed = addConnection(connections, 1);
    const busy = addConnection(connections, 3);
    const idle = addConnection(connections, 0);
    destroyed.connection.destroy();
    await waitUntilIdle();
    connections.abandonRequests();
    for (const { connection } of [busy, idle]) connection.end();
    // Simulate a late reply to one of the abandoned requests. The connection must still be removed from the registry.
    busy.connection.outstanding--;
    await waitUntilIdle();
    for (const { connection } of [destroyed, busy, idle]) {
      expect(connections.addressOf(connection.key)).toBe(undefined);
      keys.add(connection.key);
    }
    expect(connections.size).toBe(0);
  }
  expect(keys.size).toBe(3);
});
