/**
 * Picks free TCP ports for the servers that a test starts.
 *
 * A port can stay unbound for a long time after it is picked. For example, a server may be stopped and restarted, and a
 * follower binds its quorum port only when it becomes the leader. During that time, a concurrent test would see the
 * port as free. So each test process reserves whole blocks of ports, and returns each port only once.
 */

import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/**
 * The port range for tests. It ends below the ports of local ensembles (20000 and up) and below the system's ephemeral
 * ports.
 */
const FIRST_PORT = 12_000;
const END_PORT = 20_000;
const BLOCK_SIZE = 40;
const BLOCK_COUNT = (END_PORT - FIRST_PORT) / BLOCK_SIZE;

const reservedPorts: number[] = [];

/** Returns `count` different free ports. */
export async function pickFreePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) ports.push(await pickFreePort());
  return ports;
}

/** Returns a free port that no other test process will pick. */
export async function pickFreePort(): Promise<number> {
  for (;;) {
    const port = reservedPorts.shift();
    if (port === undefined) await reserveBlock();
    else if (await canListenOnPort(port)) return port;
  }
}

async function reserveBlock(): Promise<void> {
  const offset = randomInt(BLOCK_COUNT);
  for (let index = 0; index < BLOCK_COUNT; index++) {
    const lockPort = FIRST_PORT + ((offset + index) % BLOCK_COUNT) * BLOCK_SIZE;
    if (!(await tryLock(lockPort))) continue;
    for (let port = lockPort + 1; port < lockPort + BLOCK_SIZE; port++) reservedPorts.push(port);
    return;
  }
  throw new Error(`All ports from ${FIRST_PORT} to ${END_PORT - 1} are reserved. Stop other test runs and try again.`);
}

/**
 * Locks a block of ports by binding a UDP socket to its first port. The operating system releases the lock even if the
 * process crashes.
 */
function tryLock(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => socket.close(() => resolve(false)));
    socket.bind({ address: '127.0.0.1', port, exclusive: true }, () => {
      socket.unref();
      resolve(true);
    });
  });
}

export function canListenOnPort(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    // Listen on all addresses, because Apache's quorum ports may do the same.
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, () => server.close(() => resolve(true)));
  });
}
