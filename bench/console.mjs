/**
 * Measures one `get` from process start to exit. `zooscope sh` and zkCli run in turns against one Apache server.
 *
 * npm run bench:console
 *
 * The JVM of zkCli is started the same way as in zkCli.sh. Requires a build in out/.
 */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import {
  getZooKeeperClasspath,
  cleanUpProcessesAndFiles,
  LOOPBACK_HOST,
  startApacheServer,
  tempWorkDirectory,
} from '../scripts/golden/launch.mjs';
import { computeMedian, printTable, formatRatio } from './lib/table.mjs';

const ROUNDS = 15;
// Copy the build into the layout of an installed package, and measure that. In a Git checkout, the command would first
// check whether it has to rebuild.
for (const part of ['bin', 'package.json', 'out/main'])
  cpSync(new URL(`../${part}`, import.meta.url), join(tempWorkDirectory, 'app', part), { recursive: true });
const cli = join(tempWorkDirectory, 'app/bin/zooscope.js');
/** A minimal environment, which excludes any Node or Java options that are set on this machine. */
const env = { PATH: process.env['PATH'], ZOOSCOPE_HOME: join(tempWorkDirectory, 'home') };

/**
 * @param {readonly string[]} command
 * @returns {number} The run time in milliseconds.
 */
function measureCommand([program = '', ...args]) {
  const start = performance.now();
  const printed = execFileSync(program, args, { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  if (!printed.includes('the-value')) throw new Error(`${program} printed: ${printed}`);
  return performance.now() - start;
}

try {
  const server = await startApacheServer({ name: 'bench-console' });
  const connect = `${LOOPBACK_HOST}:${server.port}`;
  measureCommand([process.execPath, cli, 'sh', connect, '-c', 'create /a the-value; get /a']);
  const commands = Object.entries({
    zkCli: [
      'java',
      '-Xmx256m',
      '-cp',
      getZooKeeperClasspath(),
      'org.apache.zookeeper.ZooKeeperMain',
      '-server',
      connect,
      'get',
      '/a',
    ],
    'zooscope sh': [process.execPath, cli, 'sh', connect, '-c', 'get /a'],
    'Node alone': [process.execPath, '-p', '"the-value"'],
  });
  const rounds = Array.from({ length: ROUNDS }, () => commands.map(([, command]) => measureCommand(command)));
  const medians = commands.map((_, at) => computeMedian(rounds.map((round) => round[at] ?? NaN)));
  printTable([
    ['', 'ms', 'zkCli takes'],
    ...commands.map(([name], at) => [name, medians[at]?.toFixed(0) ?? '', `${formatRatio(medians[0], medians[at])}x`]),
  ]);
  await server.kill();
} finally {
  cleanUpProcessesAndFiles();
}
