/**
 * Compares jobs on YAML settings with yq, and bulk changes with zkCli, on one Apache server. The programs of a job take
 * turns, each runs equally often after one warm-up, and every result is checked. bench/README.md describes the options.
 *
 * node bench/peers.mjs [--only NAME,...] [--runs 3] [--scale 1] [--against CHECKOUT] [--yq PROGRAM] [--round-trip 0]
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildAppIfStale } from '../scripts/build-where-stale.mjs';
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { computeMedian, formatRatio, startTable } from './lib/table.mjs';
import { listJobs } from './peers/jobs.mjs';
import { startBench } from './peers/setup.mjs';

process.once('exit', cleanUpProcessesAndFiles);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

const { values: options } = parseArgs({
  options: {
    only: { type: 'string' },
    runs: { type: 'string', default: '3' },
    against: { type: 'string' },
    yq: { type: 'string' },
    'no-zkcli': { type: 'boolean', default: false },
    'round-trip': { type: 'string', default: '0' },
    scale: { type: 'string', default: '1' },
    profile: { type: 'string' },
  },
});
const runs = Number(options.runs);
const roundTripMs = Number(options['round-trip']);
const scale = Number(options.scale);
const allJobs = listJobs(scale);
const jobs = allJobs.filter(({ name }) => options.only?.split(',').includes(name) ?? true);
if (jobs.length === 0 || !(runs >= 1 && roundTripMs >= 0 && scale > 0)) {
  const names = allJobs.map(({ name }) => name).join(', ');
  console.error(`--runs, --round-trip and --scale need numbers, and --only some of: ${names}`);
  process.exit(2);
}

await buildAppIfStale();
const bench = await startBench(roundTripMs);
const apps = [
  bench.createApp('this checkout', resolve(import.meta.dirname, '..'), options.profile),
  ...(options.against === undefined ? [] : [bench.createApp('other checkout', resolve(options.against))]),
];

/** @param {import('./peers/jobs.mjs').Job} job */
function listContenders({ zooscope, yq, zkCli }) {
  const contenders = apps.map((app) => ({ name: app.name, run: () => zooscope(bench, app) }));
  const [app] = apps;
  const program = options.yq;
  if (yq && app && program !== undefined)
    contenders.push({ name: 'export and yq', run: () => yq(bench, app, program) });
  // zkCli would need a round trip for each znode.
  if (zkCli && roundTripMs === 0 && !options['no-zkcli']) contenders.push({ name: 'zkCli', run: () => zkCli(bench) });
  return contenders;
}

const printRow = startTable([
  'job'.padEnd(20),
  'program'.padStart(14),
  ...['time, s', 'CPU, s', 'requests', 'peak MB', 'our time / its', 'our CPU / its'],
]);
for (const job of jobs) {
  const contenders = listContenders(job).map((each) => ({ ...each, usages: /** @type {Usage[]} */ ([]) }));
  for (let round = 0; round <= runs; round++)
    for (const { run, usages } of contenders) {
      await job.prepare(bench);
      const usage = await bench.measure(run);
      await job.check?.(bench);
      if (round > 0) usages.push(usage);
    }

  const ours = contenders[0]?.usages ?? [];
  for (const { name, usages } of contenders)
    printRow([
      job.name,
      name,
      (getMedian(usages, 'ms') / 1e3).toFixed(2),
      (getMedian(usages, 'cpuMs') / 1e3).toFixed(2),
      getMedian(usages, 'requests').toFixed(0),
      (getMedian(usages, 'peak') / 1e6).toFixed(0),
      formatRatio(getMedian(ours, 'ms'), getMedian(usages, 'ms')),
      formatRatio(getMedian(ours, 'cpuMs'), getMedian(usages, 'cpuMs')),
    ]);
  for (const app of apps) app.closeWindow();
}
process.exit();

/** @typedef {import('./peers/setup.mjs').Usage} Usage */
/** @param {readonly Usage[]} usages @param {keyof Usage} field */
function getMedian(usages, field) {
  return computeMedian(usages.map((usage) => usage[field]));
}
