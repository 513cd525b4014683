/**
 * Runs each benchmarked client as a child process. The process receives the server address and the value length as
 * arguments, and prints `ready`. For each input line `OPERATION PATH IN_FLIGHT MS`, it keeps IN_FLIGHT requests
 * outstanding for MS milliseconds and then prints `OPERATIONS CPU_MICROS`. The process exits if a request fails.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { getZooKeeperClasspath, spawnTrackedProcess } from '../../scripts/golden/launch.mjs';

/** @typedef {{ operation: string, path: string, inFlight: number }} Load */
/**
 * The result of one run: the number of operations, the operations per second, and the CPU time per operation in µs.
 * @typedef {{ operations: number, rate: number, micros: number }} Figures
 */
/** @typedef {{ name: string, run(load: Load, ms: number): Promise<Figures> }} Client */

const NPM_CLIENTS = ['node-zookeeper-client', 'zookeeper'];
export const BENCHMARKED_CLIENT_NAMES = ['zooscope', ...NPM_CLIENTS, 'kazoo', 'java', 'bare-socket'];

const benchDirectory = import.meta.dirname;

/** @param {string} name @returns {[string, string[]]} */
function buildCommandLine(name) {
  if (name === 'kazoo')
    return [process.env['KAZOO_PYTHON'] ?? '/usr/bin/python3', [join(benchDirectory, 'kazoo_load.py')]];
  // Raise jute.maxbuffer, because by default Apache's Java client rejects a reply larger than 1 MB.
  if (name === 'java')
    return [
      'java',
      ['-Djute.maxbuffer=268435456', '-cp', getZooKeeperClasspath(), join(benchDirectory, 'JavaLoad.java')],
    ];
  return [process.execPath, [join(benchDirectory, 'node-load.mjs'), name]];
}

/**
 * @param {string} name
 * @param {readonly string[]} clientArgs
 * @returns {Promise<Client>}
 * @throws Error with the end of the client's stderr if the client does not start.
 */
async function startClient(name, clientArgs) {
  const [command, args] = buildCommandLine(name);
  const child = spawnTrackedProcess(command, [...args, ...clientArgs], ['pipe', 'pipe', 'pipe']);
  let stderrTail = '';
  child.on('error', (error) => (stderrTail = error.message));
  child.stderr?.setEncoding('utf8').on('data', (text) => (stderrTail = (stderrTail + text).slice(-4000)));
  const closed = new Promise((resolve) => child.once('close', resolve));
  const lines = createInterface(/** @type {import('node:stream').Readable} */ (child.stdout))[Symbol.asyncIterator]();
  const readLine = async () => {
    const { done, value } = await lines.next();
    if (done !== true) return value;
    await closed;
    throw new Error(`${name}: ${/^\w*Error\b.*/m.exec(stderrTail)?.[0] ?? stderrTail}`);
  };
  await readLine();
  return {
    name,
    async run({ operation, path, inFlight }, ms) {
      const beganMs = performance.now();
      child.stdin?.write(`${operation} ${path} ${inFlight} ${ms}\n`);
      const [operations = NaN, micros = NaN] = (await readLine()).split(' ').map(Number);
      return { operations, rate: (operations * 1000) / (performance.now() - beganMs), micros: micros / operations };
    },
  };
}

/**
 * Starts the clients that are available, and prints the names of the missing ones. The npm packages are installed into
 * this folder on first use.
 * @param {readonly string[]} names
 * @param {string} server The server address as host:port.
 * @param {number} valueBytes
 */
export async function startBenchClients(names, server, valueBytes) {
  if (names.some((name) => NPM_CLIENTS.includes(name) && !existsSync(join(benchDirectory, 'node_modules', name)))) {
    spawnSync('npm', ['install', '--no-package-lock', '--no-audit', '--no-fund'], {
      cwd: benchDirectory,
      stdio: 'inherit',
    });
  }
  const started = await Promise.allSettled(names.map((name) => startClient(name, [server, String(valueBytes)])));
  for (const each of started) if (each.status === 'rejected') console.log(`missing: ${each.reason.message}`);
  return started.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
}
