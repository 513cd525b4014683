/**
 * Starts Apache ZooKeeper servers for the capture scripts and benchmarks, and cleans up after them. This is plain
 * JavaScript so that it runs without a build.
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { once } from 'node:events';

export const LOOPBACK_HOST = '127.0.0.1';
export const tempWorkDirectory = mkdtempSync(join(tmpdir(), 'zooscope-golden-'));

/** @type {Set<import('node:child_process').ChildProcess>} */
const children = new Set();

/** Kills all remaining child processes and removes the work directory. */
export function cleanUpProcessesAndFiles() {
  for (const child of children) child.kill('SIGKILL');
  rmSync(tempWorkDirectory, { recursive: true, force: true, maxRetries: 5 });
}

/** @type {string | undefined} */
let zooKeeperHome;

/** Returns the classpath of the Apache release that the tests use. The first call downloads it if necessary. */
export function getZooKeeperClasspath() {
  const installer = join(import.meta.dirname, '..', 'install-zookeeper.mjs');
  zooKeeperHome ??= execFileSync(process.execPath, [installer], { encoding: 'utf8' }).trim();
  return join(zooKeeperHome, 'lib', '*');
}

/**
 * Spawns a child process that `cleanUpProcessesAndFiles` kills if it is still running.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').StdioOptions} stdio
 */
export function spawnTrackedProcess(command, args, stdio) {
  const child = spawn(command, args, { stdio });
  children.add(child);
  child.once('exit', () => children.delete(child));
  return child;
}

/**
 * Spawns Java with ZooKeeper's classpath and with options for a fast start.
 * @param {readonly string[]} options
 * @param {readonly string[]} args The main class and its arguments.
 * @param {import('node:child_process').StdioOptions} stdio
 */
export function spawnJava(options, args, stdio) {
  const fastStartOptions = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
  return spawnTrackedProcess('java', [...fastStartOptions, ...options, '-cp', getZooKeeperClasspath(), ...args], stdio);
}

/**
 * The ports that `findFreePort` has returned. They are remembered because the OS may offer a port again until a server
 * binds it. @type {Set<number>}
 */
const allocatedPorts = new Set();

/** @returns {Promise<number>} */
export async function findFreePort() {
  const server = createServer().listen(0, LOOPBACK_HOST);
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  server.close();
  await once(server, 'close');
  if (allocatedPorts.has(port)) return findFreePort();
  allocatedPorts.add(port);
  return port;
}

/**
 * @typedef {object} ServerOptions
 * @property {string} name
 * @property {Record<string, string>} [config]
 * @property {readonly string[]} [options]  Java options
 * @property {readonly string[]} [serverLines]
 * @property {number} [id]
 * @property {number} [port]
 * @property {boolean} [waitServing]
 */

/** @param {ServerOptions} spec */
export async function startApacheServer(spec) {
  const home = join(tempWorkDirectory, spec.name);
  const dataDir = join(home, 'data');
  mkdirSync(dataDir, { recursive: true });
  const port = spec.port ?? (await findFreePort());
  const config = {
    tickTime: '2000',
    initLimit: '10',
    syncLimit: '5',
    dataDir,
    clientPort: String(port),
    clientPortAddress: LOOPBACK_HOST,
    maxClientCnxns: '0',
    'admin.enableServer': 'false',
    '4lw.commands.whitelist': '*',
    ...spec.config,
  };
  // An empty value removes the default setting from zoo.cfg.
  const lines = Object.entries(config)
    .filter(([, value]) => value !== '')
    .map(([key, value]) => `${key}=${value}`);
  const configFile = join(home, 'zoo.cfg');
  const logFile = join(home, 'server.log');
  if (spec.id !== undefined) writeFileSync(join(dataDir, 'myid'), `${spec.id}\n`);
  writeFileSync(configFile, [...lines, ...(spec.serverLines ?? []), ''].join('\n'));

  /** @type {import('node:child_process').ChildProcess | undefined} */
  let child;
  const server = {
    port,
    dataDir,
    home,
    pid: () => child?.pid ?? 0,
    log: () => readFileSync(logFile, 'utf8'),
    /** @param {readonly string[]} [extraOptions] */
    async start(extraOptions = []) {
      const output = openSync(logFile, 'a');
      const main = ['org.apache.zookeeper.server.quorum.QuorumPeerMain', configFile];
      child = spawnJava([...(spec.options ?? []), ...extraOptions], main, ['ignore', output, output]);
      if (spec.waitServing !== false) await waitUntilServing(port, server.log);
    },
    async kill() {
      if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
      const exit = once(child, 'exit');
      child.kill('SIGKILL');
      await exit;
    },
  };
  await server.start();
  return server;
}

/**
 * @param {number} port
 * @param {() => string} log
 */
export async function waitUntilServing(port, log) {
  const deadline = Date.now() + 40_000;
  while (Date.now() < deadline) {
    if (/^Mode: /m.test(await sendFourLetterCommand(port, 'srvr'))) return;
    await sleep(50);
  }
  throw new Error(`the server on port ${port} does not serve:\n${log().slice(-3000)}`);
}

/**
 * Sends a four-letter command and returns the reply, or an empty string if nothing listens on the port.
 * @param {number} port
 * @param {string} command
 * @returns {Promise<string>}
 */
export function sendFourLetterCommand(port, command) {
  return new Promise((resolve) => {
    /** @type {Buffer[]} */
    const chunks = [];
    const socket = connect({ host: LOOPBACK_HOST, port });
    // Apache's server can leave a connection open without a reply while it starts.
    socket.setTimeout(10_000, () => socket.destroy());
    socket.on('connect', () => socket.write(command));
    socket.on('data', (chunk) => chunks.push(chunk));
    socket.on('error', () => {});
    socket.on('close', () => resolve(Buffer.concat(chunks).toString('utf8')));
  });
}

/**
 * @param {number} ms
 * @returns {Promise<void>}
 */
export function sleep(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
