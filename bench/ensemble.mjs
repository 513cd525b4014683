/**
 * Compares an ensemble of three Zooscope servers with an ensemble of three Apache servers. Both use the same
 * configuration, machine and load generator, and they run in turns. The results are medians.
 *
 * - Full run (about four minutes): `npm run build && npm run bench:ensemble`
 * - Quick run: `node bench/ensemble.mjs --runs 1 --seconds 0.5`
 * - One part (starts or loads) with given connection counts: `node bench/ensemble.mjs --only loads --at 8,64`
 * - CPU profiles of the three Zooscope servers under load: `node bench/ensemble.mjs --profile DIR`
 *
 * The connections are spread over the three servers. Each connection keeps 8 requests in flight, and values are 100
 * bytes. The reported figures are defined as follows:
 * - CPU is the CPU time of all three servers per request, in µs. Other programs on the machine do not affect it.
 * - Write downtime starts at kill -9. It ends when the first write sent after the kill is acknowledged. Clients try to
 *   reconnect every 5 ms.
 * - Resident memory counts shared pages once per process.
 *
 * Limitations:
 * - The three servers and the client share one machine. Its CPUs and its single disk limit the throughput, and no
 *   traffic crosses a network.
 * - Both ensembles are warmed up before the measurement, but a Java server keeps getting faster for minutes.
 * - The memory target is a quarter of what three small Java servers use at startup. It cannot be reached, because three
 *   empty Node processes already use about 130 MiB.
 */
import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { startBenchEnsemble } from './lib/bench-ensemble.mjs';
import { SERVER_KINDS } from './lib/bench-servers.mjs';
import { createLoadTestNodes, runLoadTest } from './lib/load-run.mjs';
import { computeMedian, printTable, formatRatio } from './lib/table.mjs';

process.on('exit', cleanUpProcessesAndFiles);

const { values: options } = parseArgs({
  options: {
    runs: { type: 'string', default: '3' },
    seconds: { type: 'string', default: '2' },
    at: { type: 'string', default: '1,8,64' },
    only: { type: 'string' },
    profile: { type: 'string' },
  },
});
const runs = Number(options.runs);
const seconds = Number(options.seconds);
const connectionCounts = options.at.split(',').map(Number);
const WARM_UP_SECONDS = 3;
const KILLS = 2;
const loads = /** @type {const} */ (['set', 'create']);

/** @typedef {import('./lib/bench-ensemble.mjs').BenchEnsemble} BenchEnsemble */
/**
 * The measured values, by server kind.
 * @typedef {Record<string, number[]>} Samples
 */

const createEmptySamples = () => /** @type {Samples} */ ({ apache: [], ours: [] });

/**
 * @param {string} label @param {Samples} samples @param {string} target @param {number} [digits] @param {number} [unit]
 */
function formatRow(label, samples, target, digits = 0, unit = 1) {
  const [apache = NaN, ours = NaN] = SERVER_KINDS.map((kind) => computeMedian(samples[kind] ?? []) / unit);
  return [label, apache.toFixed(digits), ours.toFixed(digits), formatRatio(ours, apache), target];
}

const MIB = 1024 * 1024;

async function measureStarts() {
  const start = createEmptySamples();
  const memory = createEmptySamples();
  const leaders = createEmptySamples();
  const followers = createEmptySamples();
  for (let run = 0; run < runs; run++) {
    for (const kind of SERVER_KINDS) {
      const ensemble = await startBenchEnsemble(kind, `start-${kind}`);
      start[kind]?.push(ensemble.firstWriteMs);
      memory[kind]?.push(ensemble.memory());
      for (let kill = 0; kill < KILLS; kill++) {
        const gaps = await ensemble.killLeader();
        leaders[kind]?.push(gaps.leaders);
        followers[kind]?.push(gaps.followers);
      }
      await ensemble.stop();
    }
  }
  return [
    formatRow('cold start to the first write, ms', start, '0.25'),
    formatRow('resident memory after it, MiB', memory, '0.25', 0, MIB),
    formatRow("no writes after kill -9, leader's client, ms", leaders, '1'),
    formatRow("no writes after kill -9, a follower's client, ms", followers, '1'),
  ];
}

async function measureLoads() {
  const ensembles = [];
  for (const kind of SERVER_KINDS) ensembles.push(await startBenchEnsemble(kind, `load-${kind}`));
  for (const ensemble of ensembles) {
    await createLoadTestNodes(ensemble);
    for (const kind of loads) await runLoadTest(ensemble, { kind, connections: 8, seconds: WARM_UP_SECONDS });
  }
  const rows = [];
  for (const kind of loads) {
    for (const connections of connectionCounts) {
      const rate = createEmptySamples();
      const p99 = createEmptySamples();
      const cpu = createEmptySamples();
      for (let run = 0; run < runs; run++) {
        for (const ensemble of ensembles) {
          const result = await runLoadTest(ensemble, { kind, connections, seconds });
          rate[ensemble.kind]?.push(result.perSecond);
          p99[ensemble.kind]?.push(result.p99);
          cpu[ensemble.kind]?.push(result.cpu);
        }
      }
      const at = `${kind}, ${connections} connection${connections === 1 ? '' : 's'}`;
      rows.push(
        formatRow(`${at}, /s`, rate, '2'),
        formatRow('  p99, ms', p99, '0.5', 2),
        formatRow('  CPU of the three, µs', cpu, ''),
      );
    }
  }
  const memory = createEmptySamples();
  for (const ensemble of ensembles) {
    memory[ensemble.kind]?.push(ensemble.memory());
    await ensemble.stop();
  }
  return [...rows, formatRow('resident memory after the loads, MiB', memory, '0.25', 0, MIB)];
}

/** @param {string} directory */
async function profile(directory) {
  mkdirSync(directory, { recursive: true });
  const ensemble = await startBenchEnsemble('ours', 'profile', ['--cpu-prof', `--cpu-prof-dir=${directory}`]);
  await createLoadTestNodes(ensemble);
  for (const kind of loads) {
    for (const connections of connectionCounts) {
      const { perSecond, p50, p99, cpu } = await runLoadTest(ensemble, { kind, connections, seconds });
      console.log(
        `${kind}, ${connections}: ${perSecond.toFixed(0)}/s, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, CPU of the three ${cpu.toFixed(1)} µs`,
      );
    }
  }
  await ensemble.stop('SIGTERM');
  console.log(`the profiles are in ${directory}`);
}

if (options.profile !== undefined) {
  await profile(resolve(options.profile));
} else {
  const parts = { starts: measureStarts, loads: measureLoads };
  const rows = [];
  for (const [name, measure] of Object.entries(parts))
    if ((options.only ?? name) === name) rows.push(...(await measure()));
  printTable([['', 'Apache', 'ours', 'ours:Apache', 'aim'], ...rows]);
}
process.exit(0);
