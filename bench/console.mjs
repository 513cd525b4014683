/**
 * One `get` from the start of the process to its end: `zooscope sh` beside zkCli, in turn, on one Apache server.
 *
 *     npm run bench:console
 *
 * zkCli's Java is started as zkCli.sh starts it. Needs a build (out/).
 */
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { classpath, cleanUp, host, startServer, workDirectory } from '../scripts/golden/launch.mjs';
import { median, printTable, ratio } from './lib/table.mjs';

const ROUNDS = 15;
// As it is installed: in a checkout the command first looks whether it has to build.
for (const part of ['bin', 'package.json', 'out/main'])
  cpSync(new URL(`../${part}`, import.meta.url), join(workDirectory, 'app', part), { recursive: true });
const cli = join(workDirectory, 'app/bin/zooscope.js');
/** Without options for Node or Java that the machine may have set. */
const env = { PATH: process.env['PATH'], ZOOSCOPE_HOME: join(workDirectory, 'home') };

/** @param {readonly string[]} command @returns {number} ms */
function timed([program = '', ...args]) {
  const start = performance.now();
  const printed = execFileSync(program, args, { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  if (!printed.includes('the-value')) throw new Error(`${program} printed: ${printed}`);
  return performance.now() - start;
}

try {
  const server = await startServer({ name: 'bench-console' });
  const connect = `${host}:${server.port}`;
  timed([process.execPath, cli, 'sh', connect, '-c', 'create /a the-value; get /a']);
  const commands = Object.entries({
    zkCli: [
      'java',
      '-Xmx256m',
      '-cp',
      classpath(),
      'org.apache.zookeeper.ZooKeeperMain',
      '-server',
      connect,
      'get',
      '/a',
    ],
    'zooscope sh': [process.execPath, cli, 'sh', connect, '-c', 'get /a'],
    'Node alone': [process.execPath, '-p', '"the-value"'],
  });
  const rounds = Array.from({ length: ROUNDS }, () => commands.map(([, command]) => timed(command)));
  const medians = commands.map((_, at) => median(rounds.map((round) => round[at] ?? NaN)));
  printTable([
    ['', 'ms', 'zkCli takes'],
    ...commands.map(([name], at) => [name, medians[at]?.toFixed(0) ?? '', `${ratio(medians[0], medians[at])}x`]),
  ]);
  await server.kill();
} finally {
  cleanUp();
}
