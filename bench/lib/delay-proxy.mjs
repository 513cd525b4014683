/** A TCP proxy that delays every chunk by a fixed time in each direction. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/**
 * @param {number} upstreamPort A port on the loopback interface.
 * @param {number} oneWayMs The delay in each direction, which is half of the added round-trip time.
 */
export async function startDelayProxy(upstreamPort, oneWayMs) {
  /** @type {Set<import('node:net').Socket>} */
  const sockets = new Set();
  const server = createServer((downstream) => {
    const upstream = connect({ host: '127.0.0.1', port: upstreamPort, noDelay: true });
    downstream.setNoDelay(true);
    for (const [from, to] of /** @type {const} */ ([
      [downstream, upstream],
      [upstream, downstream],
    ])) {
      sockets.add(from);
      from.on('data', (chunk) => setTimeout(() => to.writable && to.write(chunk), oneWayMs));
      from.on('close', () => setTimeout(() => to.destroy(), oneWayMs));
      from.on('error', () => {});
    }
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    port,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
