/**
 * Measures what the recording of sessions costs a server, by comparing one that records with one that does not. Both
 * get the same loads in turns, and the results are medians. The exit code is 1 if a target is missed.
 *
 * `node bench/session-recording.mjs [--rounds=7] [--seconds=1] [--rest=10]`
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { startBenchServer } from './lib/bench-servers.mjs';
import { createLoadTestNodes, runLoadTest } from './lib/load-run.mjs';
import { computeMedian, printTable } from './lib/table.mjs';

process.on('exit', cleanUpProcessesAndFiles);

/** @param {string} name @param {number} fallback */
const getNumberOption = (name, fallback) =>
  Number(process.argv.find((argument) => argument.startsWith(`--${name}=`))?.split('=')[1] ?? fallback);
const rounds = getNumberOption('rounds', 7);
const seconds = getNumberOption('seconds', 1);
const restSeconds = getNumberOption('rest', 10);

const MAX_READ_CPU_RATIO = 1.25;
const MAX_ADDED_MEGABYTES = 10;
/** Eight busy sessions fill the whole buffer. */
const PIPELINED = { connections: 8, inFlight: 64, seconds };

/** @param {'ours' | 'recording'} kind */
async function start(kind) {
  const server = await startBenchServer(kind, kind);
  const target = { ...server, ports: [server.port] };
  await createLoadTestNodes(target, 100);
  return target;
}

const plain = await start('ours');
const recording = await start('recording');

/** Returns the CPU time for one request without and with recording, in µs. @param {string} kind */
async function measureLoad(kind) {
  const without = [];
  const withRecording = [];
  for (let round = 0; round <= rounds; round++) {
    without.push((await runLoadTest(plain, { kind, ...PIPELINED })).cpu);
    withRecording.push((await runLoadTest(recording, { kind, ...PIPELINED })).cpu);
  }
  // The first round only warms up.
  return /** @type {const} */ ([computeMedian(without.slice(1)), computeMedian(withRecording.slice(1))]);
}

const reads = await measureLoad('get');
const megabytes = /** @type {const} */ ([plain.memory() / 1e6, recording.memory() / 1e6]);
const writes = await measureLoad('set');

const cpuBeforeRest = /** @type {const} */ ([plain.cpuMicros(), recording.cpuMicros()]);
await sleep(restSeconds * 1_000);
const rest = [plain.cpuMicros() - cpuBeforeRest[0], recording.cpuMicros() - cpuBeforeRest[1]];

const format = (/** @type {number} */ value) => value.toFixed(2);
const readRatio = reads[1] / reads[0];
const addedMegabytes = megabytes[1] - megabytes[0];
printTable([
  ['', 'plain', 'recording', 'change', 'target'],
  ['CPU for a pipelined read, µs', ...reads.map(format), `× ${format(readRatio)}`, `× ${MAX_READ_CPU_RATIO}`],
  ['CPU for a pipelined write, µs', ...writes.map(format), `× ${format(writes[1] / writes[0])}`, ''],
  ['resident memory, MB', ...megabytes.map(format), format(addedMegabytes), String(MAX_ADDED_MEGABYTES)],
  [`CPU in ${restSeconds} s at rest, ms`, ...rest.map((micros) => format(micros / 1_000)), '', ''],
]);
process.exit(readRatio <= MAX_READ_CPU_RATIO && addedMegabytes <= MAX_ADDED_MEGABYTES ? 0 : 1);
