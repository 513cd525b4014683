/**
 * Compares bulk jobs across a delayed link with the same jobs on loopback, on a follower of three Apache servers.
 * bench/README.md describes the options and the method.
 *
 * npm run bench:far -- [--znodes 20000] [--round-trip 100] [--only NAME,...] [--app PATH] [--limit 120] [--batch 1]
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildAppIfStale } from '../scripts/build-where-stale.mjs';
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { measureBystander } from './far/bystander.mjs';
import { JobSeries, listJobNames, listJobs, measureJobs, selectJobs } from './far/jobs.mjs';
import { measureNarrowLink } from './far/narrow.mjs';
import { startSetup } from './far/setup.mjs';
import { buildCreateRequests, describeTree, sendPipelined } from './far/tree.mjs';

const MAX_WARM_UP_NODES = 2_000;
const SOURCE = '/bench';

process.once('exit', cleanUpProcessesAndFiles);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

const { values } = parseArgs({
  options: {
    znodes: { type: 'string', default: '20000' },
    'round-trip': { type: 'string', default: '100' },
    only: { type: 'string', default: 'jobs' },
    app: { type: 'string' },
    limit: { type: 'string', default: '120' },
    batch: { type: 'string', default: '1' },
  },
});

/** @param {string} message @returns {never} */
function failUsage(message) {
  console.error(message);
  process.exit(2);
}

/** @param {'znodes' | 'round-trip' | 'limit' | 'batch'} option @param {number} min */
function readInteger(option, min) {
  const value = Number(values[option]);
  return Number.isInteger(value) && value >= min
    ? value
    : failUsage(`--${option} needs an integer of at least ${min}.`);
}

const tree = describeTree(readInteger('znodes', 2));
const roundTripMs = readInteger('round-trip', 0);
const limitMs = readInteger('limit', 1) * 1000;
const batchSize = readInteger('batch', 1);
const names = values.only.split(',');
const knownNames = new Set(['bystander', 'narrow', ...listJobs(tree).flatMap(listJobNames)]);
for (const name of names)
  if (!knownNames.has(name)) failUsage(`--only does not know "${name}". Use: ${[...knownNames].join(', ')}`);
if (values.app === undefined) await buildAppIfStale();
const cli = join(resolve(values.app ?? join(import.meta.dirname, '..')), 'out/main/cli.js');
if (!existsSync(cli)) failUsage(`${cli} does not exist. Run npm run build in its checkout.`);

/** Runs the selected jobs once on a small tree, because new JVMs are still compiling. @param {Setup} setup */
async function warmUp(setup) {
  const small = describeTree(Math.min(tree.size, MAX_WARM_UP_NODES));
  await sendPipelined(setup.loopback.port, buildCreateRequests(small, '/warm'));
  const series = new JobSeries(setup, setup.loopback, small, '/warm');
  for (const job of selectJobs(small, names)) await series.measure(job);
}

/** @typedef {import('./far/setup.mjs').Setup} Setup */

console.log(`${tree.size} znodes, round trip ${roundTripMs} ms, ${cli}\n`);
const setup = await startSetup({ cli, roundTripMs, limitMs });
await sendPipelined(setup.loopback.port, buildCreateRequests(tree, SOURCE));
if (selectJobs(tree, names).length > 0) {
  await warmUp(setup);
  await measureJobs(setup, tree, SOURCE, names);
}
if (names.includes('bystander')) await measureBystander(setup, tree, SOURCE, batchSize);
if (names.includes('narrow')) await measureNarrowLink(setup, tree, SOURCE);
process.exit();
