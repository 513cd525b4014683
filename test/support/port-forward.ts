/** A local port forward for one test. */

import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

interface Destination {
  readonly connectString: string;
}

/** Starts a port forward whose destination can change, as that of `kubectl port-forward` does. */
export async function startForward(first: Destination) {
  let destination = first;
  const sockets = new Set<Socket>();
  const server = createServer((client) => {
    const pair = [client, connect(Number(destination.connectString.split(':')[1]), '127.0.0.1')] as const;
    client.pipe(pair[1]).pipe(client);
    for (const socket of pair)
      sockets.add(socket.on('error', () => undefined).on('close', () => pair.forEach((each) => each.destroy())));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return {
    connectString: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    switchTo(next: Destination): void {
      destination = next;
      for (const socket of sockets) socket.destroy();
    },
  };
}
