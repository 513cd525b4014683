/**
 * A Linux network namespace with nothing but a loopback interface and its own /etc/hosts. It needs no root, and does not
 * change this machine's network. `publish` relays one port into it through a Unix socket, and `admit` one out of it.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { createTemporaryDirectory, killChildOnExit, removeTemporaryDirectory } from './process-guard.ts';

/**
 * The user that programs in the namespace see. As root, sshd would try to switch to another user. It refuses `nobody`,
 * which systemd reports as locked to anyone who cannot read /etc/shadow.
 */
export const PRIVATE_NETWORK_USER = 'daemon';

export interface PrivateNetwork {
  readonly folder: string;
  /** The arguments of `nsenter` that precede a command to run in the namespace. */
  readonly nsenterArgs: readonly string[];
  /** Starts a program in the namespace, which runs until `stop`. */
  spawn(command: string, ...args: string[]): ChildProcess;
  /** Makes a port of the namespace's 127.0.0.1 reachable, and returns the port on this machine's 127.0.0.1. */
  publish(port: number, outerPort?: number): Promise<number>;
  /** Makes a port of this machine's 127.0.0.1 reachable in the namespace, under the same number. */
  admit(port: number): Promise<void>;
  stop(): Promise<void>;
}

const RELAY_SCRIPT = `
const net = require('node:net');
const [from, to] = process.argv.slice(1).map((end) => (Number(end) ? { host: '127.0.0.1', port: Number(end) } : { path: end }));
net.createServer({ allowHalfOpen: true }, (outer) => {
  const inner = net.connect({ ...to, allowHalfOpen: true, noDelay: true });
  outer.on('error', () => inner.destroy()).pipe(inner);
  inner.on('error', () => outer.destroy()).pipe(outer);
}).listen(from, () => console.log('ready'));`;

/** @param hosts The address in 127.0.0.0/8 of each name. */
export async function startPrivateNetwork(hosts: Readonly<Record<string, string>>): Promise<PrivateNetwork> {
  const folder = createTemporaryDirectory('netns-');
  const children: ChildProcess[] = [];
  const relays: Server[] = [];
  const start = (command: string, args: readonly string[]): ChildProcess => {
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'ignore'] });
    killChildOnExit(child);
    children.push(child);
    return child;
  };
  const waitUntilReady = async (child: ChildProcess): Promise<void> => {
    await Promise.race([once(child.stdout!, 'data'), once(child, 'exit')]);
    if (child.exitCode !== null) throw new Error(`${child.spawnargs.join(' ')} has failed`);
  };
  const names = { localhost: '127.0.0.1', [hostname()]: '127.0.0.1', ...hosts };
  const hostsFile = join(folder, 'hosts');
  writeFileSync(
    hostsFile,
    Object.entries(names)
      .map(([name, address]) => `${address} ${name}\n`)
      .join(''),
  );
  // While 127.0.0.1 is the only address, getaddrinfo with AI_ADDRCONFIG resolves no name. WebKit uses that flag.
  const setUp = `PATH=$PATH:/usr/sbin; ip link set lo up && ip address add 127.0.0.2/8 dev lo &&
    mount --bind "$0" /etc/hosts && echo ready && exec sleep 3600`;
  const namespaces = [`--map-user=${PRIVATE_NETWORK_USER}`, '--map-group=65534', '--keep-caps', '--net', '--mount'];
  const holder = start('unshare', [...namespaces, 'sh', '-c', setUp, hostsFile]);
  await waitUntilReady(holder);
  const nsenterArgs = [`--target=${holder.pid}`, '--user', '--net', '--mount', '--preserve-credentials', '--'];
  const spawnInside = (...command: string[]): ChildProcess => start('nsenter', [...nsenterArgs, ...command]);
  return {
    folder,
    nsenterArgs,
    spawn: spawnInside,
    async publish(port, outerPort = 0) {
      const path = join(folder, `${port}.sock`);
      await waitUntilReady(spawnInside(process.execPath, '-e', RELAY_SCRIPT, path, String(port)));
      const relay = createServer({ allowHalfOpen: true, noDelay: true }, (outer) => {
        const inner = connect({ path, allowHalfOpen: true });
        outer.on('error', () => inner.destroy()).pipe(inner);
        inner.on('error', () => outer.destroy()).pipe(outer);
      });
      relays.push(relay);
      await once(relay.listen(outerPort, '127.0.0.1'), 'listening');
      return (relay.address() as AddressInfo).port;
    },
    async admit(port) {
      const path = join(folder, `${port}-out.sock`);
      await waitUntilReady(start(process.execPath, ['-e', RELAY_SCRIPT, path, String(port)]));
      await waitUntilReady(spawnInside(process.execPath, '-e', RELAY_SCRIPT, String(port), path));
    },
    async stop() {
      for (const relay of relays) relay.close();
      const running = children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
      await Promise.all(running.map((child) => (child.kill('SIGKILL'), once(child, 'exit'))));
      removeTemporaryDirectory(folder);
    },
  };
}
