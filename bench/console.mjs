/**
 * Measures short commands from process start to exit: one `get` with zkCli and with `zooscope sh` against one Apache
 * server, `--version` and shell completion. The commands run in turns with a bare Node.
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
 * @typedef {object} Case
 * @property {readonly string[]} command
 * @property {RegExp} prints
 * @property {string} [line] The line that the shell completes.
 */

/**
 * @param {Case} measured
 * @returns {number} The run time in milliseconds.
 */
function measureCommand({ command: [program = '', ...args], prints, line }) {
  const start = performance.now();
  const printed = execFileSync(program, args, {
    env: { ...env, ZOOSCOPE_COMPLETION_LINE: line },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  if (!prints.test(printed)) throw new Error(`${program} printed: ${printed}`);
  return performance.now() - start;
}

const zooscope = [process.execPath, cli];
const complete = [...zooscope, 'completion', 'bash', '--suggest'];

try {
  const server = await startApacheServer({ name: 'bench-console' });
  const connect = `${LOOPBACK_HOST}:${server.port}`;
  const zkCli = ['java', '-Xmx256m', '-cp', getZooKeeperClasspath(), 'org.apache.zookeeper.ZooKeeperMain'];
  measureCommand({ command: [...zooscope, 'sh', connect, '-c', 'create /a the-value; get /a'], prints: /the-value/ });
  /** @type {[string, Case][]} */
  const cases = Object.entries({
    zkCli: { command: [...zkCli, '-server', connect, 'get', '/a'], prints: /the-value/ },
    'Node alone': { command: [process.execPath, '-p', '"the-value"'], prints: /the-value/ },
    'zooscope sh': { command: [...zooscope, 'sh', connect, '-c', 'get /a'], prints: /the-value/ },
    'zooscope --version': { command: [...zooscope, '--version'], prints: /^\d+\./ },
    // Bash gets only the rest of each word.
    'complete a command': { command: complete, line: 'zooscope ex', prints: /^port$/m },
    'complete an option': { command: complete, line: 'zooscope export --', prints: /^json$/m },
    'list all commands': { command: complete, line: 'zooscope ', prints: /^backup$/m },
  });
  const runRound = () => cases.map(([, each]) => measureCommand(each));
  runRound();
  const rounds = Array.from({ length: ROUNDS }, runRound);
  const medians = cases.map((_, at) => computeMedian(rounds.map((round) => round[at] ?? NaN)));
  printTable([
    ['', 'ms', 'times Node alone', 'zkCli takes'],
    ...cases.map(([name], at) => [
      name,
      medians[at]?.toFixed(0) ?? '',
      `${formatRatio(medians[at], medians[1])}x`,
      name === 'zooscope sh' ? `${formatRatio(medians[0], medians[at])}x` : '',
    ]),
  ]);
  await server.kill();
} finally {
  cleanUpProcessesAndFiles();
}
