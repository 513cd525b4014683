/**
 * Starts the benchmarked servers as their users do: Apache's server with the heap size of zkServer.sh, and Zooscope's
 * with node.
 */
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  getZooKeeperClasspath,
  findFreePort,
  LOOPBACK_HOST,
  sleep,
  spawnTrackedProcess,
  tempWorkDirectory,
} from '../../scripts/golden/launch.mjs';
import { readCpuMicros } from './measured-run.mjs';

/** The entry point of the built server. The environment variable ZOOSCOPE_SERVER overrides it. */
const SERVER_ENTRY =
  process.env['ZOOSCOPE_SERVER'] ?? fileURLToPath(new URL('../../out/main/server.js', import.meta.url));
/** The default heap size of zkServer.sh. */
const APACHE_OPTIONS = ['-Xmx1000m'];
const REPLY_TIMEOUT_MS = 250;

export const SERVER_KINDS = /** @type {const} */ (['apache', 'ours']);

/**
 * `recording` is our server as a local ensemble runs it, and `checkout` names another build.
 * @typedef {typeof SERVER_KINDS[number] | 'recording' | { checkout: string }} BenchServerKind
 */

/** Finds or downloads the server, which must not count towards its start time. @param {BenchServerKind} kind */
export function prepareBenchServer(kind) {
  if (kind === 'apache') getZooKeeperClasspath();
}

/** @param {BenchServerKind} kind @param {string} configFile @param {readonly string[]} nodeOptions @returns {[string, string[]]} */
function buildCommandLine(kind, configFile, nodeOptions) {
  if (kind === 'apache') {
    return [
      'java',
      [
        ...APACHE_OPTIONS,
        '-cp',
        getZooKeeperClasspath(),
        'org.apache.zookeeper.server.quorum.QuorumPeerMain',
        configFile,
      ],
    ];
  }
  const entry = typeof kind === 'string' ? SERVER_ENTRY : join(kind.checkout, 'out/main/server.js');
  if (!existsSync(entry)) throw new Error(`${entry} does not exist. Run npm run build in its checkout.`);
  return [
    process.execPath,
    [...nodeOptions, entry, ...(kind === 'recording' ? ['--record-sessions'] : []), configFile],
  ];
}

/**
 * Returns the log of the server that was started in the directory `home`.
 * @param {string} home
 */
export const readServerLog = (home) => readFileSync(join(home, 'server.log'), 'utf8');

/**
 * Starts a server in a directory that contains its zoo.cfg. Does not wait until the server is ready.
 * @param {BenchServerKind} kind
 * @param {string} home
 * @param {readonly string[]} [nodeOptions] Node.js options for a Zooscope server.
 */
export function spawnBenchServer(kind, home, nodeOptions = []) {
  const log = openSync(join(home, 'server.log'), 'a');
  const [command, args] = buildCommandLine(kind, join(home, 'zoo.cfg'), nodeOptions);
  const child = spawnTrackedProcess(command, args, ['ignore', log, log]);
  closeSync(log);
  return {
    pid: child.pid ?? 0,
    /** Returns the current resident memory in bytes. */
    memory() {
      return Number(/VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8'))?.[1] ?? 0) * 1024;
    },
    /**
     * Returns the CPU time that all threads of the server have used so far, in µs. Other programs do not affect this
     * value.
     */
    cpuMicros: () => readCpuMicros(child.pid ?? 0),
    /** @param {NodeJS.Signals} [signal] */
    async stop(signal = 'SIGKILL') {
      if (child.exitCode !== null || child.signalCode !== null) return;
      const exit = once(child, 'exit');
      child.kill(signal);
      await exit;
    },
  };
}

/**
 * Returns the mode that the server reports (leader, follower or standalone), or null if it is not serving. The query
 * has a timeout, because Apache's server sometimes never replies on a connection that it accepted during startup.
 * @param {number} port
 * @returns {Promise<string | null>}
 */
export function queryServerMode(port) {
  return new Promise((resolve) => {
    let text = '';
    const socket = connect({ host: LOOPBACK_HOST, port });
    socket.setTimeout(REPLY_TIMEOUT_MS, () => socket.destroy());
    socket.on('connect', () => socket.write('srvr'));
    socket.on('data', (chunk) => (text += chunk.toString('utf8')));
    socket.on('error', () => {});
    socket.on('close', () => resolve(/^Mode: (\w+)/m.exec(text)?.[1] ?? null));
  });
}

/**
 * Starts a server on an empty data directory.
 * @param {BenchServerKind} kind
 * @param {string} name The name of the server's directory.
 * @param {readonly string[]} [nodeOptions] Node.js options for a Zooscope server.
 */
export async function startBenchServer(kind, name, nodeOptions = []) {
  const home = join(tempWorkDirectory, name);
  rmSync(home, { recursive: true, force: true });
  mkdirSync(home, { recursive: true });
  const port = await findFreePort();
  writeFileSync(
    join(home, 'zoo.cfg'),
    [
      'tickTime=2000',
      `dataDir=${join(home, 'data')}`,
      `clientPort=${port}`,
      `clientPortAddress=${LOOPBACK_HOST}`,
      'maxClientCnxns=0',
      'admin.enableServer=false',
      '4lw.commands.whitelist=*',
      '',
    ].join('\n'),
  );
  return restartBenchServer({ kind, home, port }, nodeOptions);
}

/**
 * Starts a server on the existing contents of its directory, and waits for its first reply.
 * @param {{ kind: BenchServerKind, home: string, port: number }} stopped
 * @param {readonly string[]} [nodeOptions] Node.js options for a Zooscope server.
 */
export async function restartBenchServer({ kind, home, port }, nodeOptions = []) {
  prepareBenchServer(kind);
  const beganMs = performance.now();
  const server = spawnBenchServer(kind, home, nodeOptions);
  const deadline = beganMs + 40_000;
  while ((await queryServerMode(port)) === null) {
    if (performance.now() > deadline) throw new Error(readServerLog(home).slice(-3000));
    await sleep(5);
  }
  return { ...server, kind, port, home, firstAnswerMs: performance.now() - beganMs };
}
