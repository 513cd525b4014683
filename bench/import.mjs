/**
 * Counts the requests of an import and a copy of Kafka-shaped topics, into an empty target and over a tree with one
 * difference. Other programs do the same work in turns, against one Apache server.
 *
 * node bench/import.mjs [--topics 500] [--runs 3] [--zk-shell PROGRAM] [--zkcopy CLASSPATH] [--against CLI.js]
 *
 * Prints the medians of the requests that the server received, the elapsed time, the CPU time of the program and of the
 * server, the peak memory, and the p99 latency of another client. zkCli cannot import, so it reads one `create` for each
 * znode from a script. `--against` names the `out/main/cli.js` of another checkout. Requires a build in out/.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import {
  cleanUpProcessesAndFiles,
  getZooKeeperClasspath,
  LOOPBACK_HOST,
  sendFourLetterCommand,
  startApacheServer,
  tempWorkDirectory,
} from '../scripts/golden/launch.mjs';
import { encodeCreateRequest, encodeSetDataRequest, OpCode } from '../scripts/golden/raw.mjs';
import { importSource } from '../scripts/lib/import-source.mjs';
import { PipelinedSession } from '../scripts/lib/pipelined-session.mjs';
import { readCpuMicros, runProgramAndMeasureUsage } from './lib/measured-run.mjs';
import { startLatencyProbe } from './lib/probe-client.mjs';
import { computeMedian, computeQuantile, printTable } from './lib/table.mjs';

const { values } = parseArgs({
  options: {
    topics: { type: 'string', default: '500' },
    runs: { type: 'string', default: '3' },
    'zk-shell': { type: 'string' },
    zkcopy: { type: 'string' },
    against: { type: 'string' },
  },
});
const PARTITIONS = 10;
const SOURCE = '/topics';
const STATE = '{"controller_epoch":3,"leader":1,"version":1,"leader_epoch":7,"isr":[1,2,3]}';
const ASSIGNMENT = JSON.stringify({ partitions: { ...Array.from({ length: PARTITIONS }, () => [1, 2, 3]) } });
const CHANGED = '/topic-0000/partitions/5/state';

/** @type {{ listKafkaTopicPaths(root: string, topics: number, partitions: number): string[] }} */
const { listKafkaTopicPaths } = await importSource('test/support/kafka-topics.ts');
const listPaths = (/** @type {string} */ root) => listKafkaTopicPaths(root, Number(values.topics), PARTITIONS);
const getData = (/** @type {string} */ path) =>
  path.endsWith('/state') ? STATE : /topic-\d+$/.test(path) ? ASSIGNMENT : '';
const size = listPaths(SOURCE).length;
const cli = new URL('../out/main/cli.js', import.meta.url).pathname;
const file = join(tempWorkDirectory, 'export');

process.env['ZOOSCOPE_HOME'] = join(tempWorkDirectory, 'home');

/** @typedef {ReturnType<typeof runProgramAndMeasureUsage>} Usage */
/** @typedef {{ name: string, write(target: string): Usage, dryRun?(target: string): Usage, onlyCreates?: true }} Program */

/** @param {string} connect @returns {Program[]} */
function listPrograms(connect) {
  const run = runProgramAndMeasureUsage;
  /** @param {string} name @param {string} script @param {string[]} source @returns {Program} */
  const zooscope = (name, script, source) => {
    const start = (/** @type {string[]} */ ...args) =>
      run(process.execPath, [script, ...source, connect, ...args, '--policy', 'overwrite', '--quiet']);
    return { name, write: start, dryRun: (target) => start(target, '--dry-run') };
  };
  const { against, zkcopy, 'zk-shell': zkShell } = values;
  const programs = [
    ['import', file],
    ['copy', connect, SOURCE],
  ].flatMap((source) => [
    zooscope(`${source[0]}`, cli, source),
    ...(against === undefined ? [] : [zooscope(`other checkout's ${source[0]}`, against, source)]),
  ]);
  programs.push({
    name: 'zkCli',
    onlyCreates: true,
    write(target) {
      const lines = listPaths(target).map((path) => `create ${path} '${getData(path)}'\n`);
      writeFileSync(`${file}-script`, `${lines.join('')}quit\n`);
      const command = 'exec java -Xmx256m -cp "$0" org.apache.zookeeper.ZooKeeperMain -server "$1" < "$2"';
      return run('sh', ['-c', command, getZooKeeperClasspath(), connect, `${file}-script`]);
    },
  });
  if (zkShell !== undefined)
    programs.push({
      name: 'zk-shell cp',
      write: (target) => run(zkShell, [connect, '--run-once', `cp ${SOURCE} ${target} true true`]),
    });
  if (zkcopy !== undefined) {
    const main = ['-cp', `${zkcopy}:${getZooKeeperClasspath()}`, 'com.github.ksprojects.ZkCopy'];
    programs.push({
      name: 'zkcopy',
      write: (target) => run('java', [...main, '--source', connect + SOURCE, '--target', connect + target]),
    });
  }
  return programs;
}

/** @param {number} port @param {(session: PipelinedSession) => Promise<unknown>} work */
async function withSession(port, work) {
  const session = await PipelinedSession.open(LOOPBACK_HOST, port);
  await work(session);
  await session.close();
}

/** @param {{ port: number, pid: () => number }} server */
async function measure({ port, pid }) {
  const connect = `${LOOPBACK_HOST}:${port}`;
  const zooscope = (/** @type {string[]} */ ...args) => runProgramAndMeasureUsage(process.execPath, [cli, ...args]);
  const countRequests = async () => Number(/Received: (\d+)/.exec(await sendFourLetterCommand(port, 'srvr'))?.[1]);
  await withSession(port, async (session) => {
    for (const path of listPaths(SOURCE)) await session.send(OpCode.create, encodeCreateRequest(path, getData(path)));
  });
  await zooscope('export', connect, SOURCE, '-o', file);
  // A new JVM is still compiling, which would slow down the program that runs first.
  await zooscope('import', file, connect, '/warm');
  const probe = await startLatencyProbe(LOOPBACK_HOST, port, { pauseMs: 5 });
  /** @type {Map<string, { figures: number[][], latencies: number[] }>} */
  const rows = new Map();
  const record = async (/** @type {string} */ name, /** @type {() => Usage} */ work) => {
    const before = { requests: await countRequests(), micros: readCpuMicros(pid()) };
    probe.takeSamples();
    const { ms, micros, peak } = await work();
    const { read, write } = probe.takeSamples();
    const requests = (await countRequests()) - before.requests - read.length - write.length;
    const row = rows.get(name) ?? { figures: [], latencies: [] };
    row.figures.push([requests, ms, micros / 1000, (readCpuMicros(pid()) - before.micros) / 1000, peak / 1e6]);
    rows.set(name, { ...row, latencies: [...row.latencies, ...read, ...write] });
  };
  for (let n = 0; n < Number(values.runs); n++)
    for (const [index, { name, write, dryRun, onlyCreates }] of listPrograms(connect).entries()) {
      const target = `/target-${n}-${index}`;
      await record(`${name}, empty target`, () => write(target));
      if (!onlyCreates) {
        await withSession(port, (session) =>
          session.request(OpCode.setData, encodeSetDataRequest(target + CHANGED, 'x')),
        );
        if (dryRun !== undefined) await record(`${name}, dry run`, () => dryRun(target));
        await record(`${name}, one difference`, () => write(target));
      }
      // The exit code fails the benchmark if a copy is wrong. The other programs do not tell null from empty data.
      if (dryRun !== undefined && n === 0) await zooscope('diff', connect, SOURCE, connect, target, '--counters');
    }
  await probe.stop();
  printTable([
    [`${size} znodes`, 'requests/znode', 'ms', 'CPU ms', 'server', 'peak MB', "probe's p99, ms"],
    ...[...rows].map(([name, { figures, latencies }]) => {
      const [requests = NaN, ...rest] = [0, 1, 2, 3, 4].map((at) =>
        computeMedian(figures.map((run) => run[at] ?? NaN)),
      );
      const p99 = computeQuantile(latencies, 0.99);
      return [name, (requests / size).toFixed(3), ...[...rest, p99].map((value) => value.toFixed(0))];
    }),
  ]);
}

try {
  const options = ['-Xmx1g', '-XX:TieredStopAtLevel=4'];
  const server = await startApacheServer({ name: 'bench', options, config: { snapCount: '1000000' } });
  await measure(server);
  await server.kill();
} finally {
  cleanUpProcessesAndFiles();
}
