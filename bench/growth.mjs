/**
 * Runs features as a command and in the window's backend, on a usual input and on one ten times as large. The cost
 * should grow no faster than the input. bench/README.md describes the options.
 *
 * node bench/growth.mjs [--only NAME,...] [--round-trip 0] [--app PATH]
 */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildAppIfStale } from '../scripts/build-where-stale.mjs';
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { startSetup } from './far/setup.mjs';
import { sendPipelined } from './far/tree.mjs';
import { FEATURES } from './growth/features.mjs';
import { formatRatio, startTable } from './lib/table.mjs';

const FACTOR = 10;
const LIMIT_MS = 300_000;
const HOSTS = /** @type {const} */ (['command', 'window']);

process.once('exit', cleanUpProcessesAndFiles);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

const { values } = parseArgs({
  options: { only: { type: 'string' }, 'round-trip': { type: 'string', default: '0' }, app: { type: 'string' } },
});
const names = values.only?.split(',');
const roundTripMs = Number(values['round-trip']);
const rows = FEATURES.flatMap((feature) => HOSTS.map((host) => ({ feature, host, title: `${host}:${feature.name}` })))
  .filter(({ feature, host }) => feature[host] !== undefined)
  .filter(({ feature, host, title }) => names?.some((name) => [feature.name, host, title].includes(name)) ?? true);
if (rows.length === 0 || !(roundTripMs >= 0)) {
  console.error(`--round-trip needs a number, and --only one of: ${FEATURES.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}

if (values.app === undefined) await buildAppIfStale();
const cli = join(resolve(values.app ?? join(import.meta.dirname, '..')), 'out/main/cli.js');
const setup = await startSetup({ cli, roundTripMs, limitMs: LIMIT_MS, isStandalone: true });
const route = roundTripMs > 0 ? setup.far : setup.loopback;
const createdRoots = new Set();
let targetCount = 0;

/** @param {import('./growth/inputs.mjs').Input} input @param {string} root @param {number} size @param {string} stage */
async function createOnce(input, root, size, stage) {
  if (!createdRoots.has(root)) await sendPipelined(setup.loopback.port, input.build(root, size, stage));
  createdRoots.add(root);
}

/** @param {(typeof rows)[number]} row @param {number} size */
async function measure({ feature, host }, size) {
  const { input, target: targetUse } = feature;
  const source = `/${input.name}-${size}`;
  const target = targetUse === 'read' ? `${source}-prod` : `/target-${++targetCount}`;
  await createOnce(input, source, size, 'stage');
  if (targetUse !== undefined) await createOnce(input, target, size, 'prod');

  const window = /** @type {any} */ (host === 'window' ? await setup.backend.connect(route) : null);
  const zooscope = (/** @type {string[]} */ args, exitCode = 0) => setup.runCommand(args, undefined, exitCode);
  const start = { ms: performance.now(), micros: setup.readAppMicros() };
  await feature[host]?.({ address: route.address, source, target, size, zooscope, window });
  return { seconds: (performance.now() - start.ms) / 1e3, cpuSeconds: (setup.readAppMicros() - start.micros) / 1e6 };
}

const printRow = startTable([
  'feature'.padEnd(26),
  'usual input'.padStart(28),
  ...['usual, s', 'CPU, s', `${FACTOR} times, s`, 'CPU, s', 'growth of CPU time'],
]);
for (const row of rows) {
  const { size, unit } = row.feature.input;
  const usual = await measure(row, size);
  const large = await measure(row, FACTOR * size);
  const times = [usual, large].flatMap(({ seconds, cpuSeconds }) => [seconds.toFixed(1), cpuSeconds.toFixed(1)]);
  printRow([row.title, `${size} ${unit}`, ...times, formatRatio(large.cpuSeconds, usual.cpuSeconds)]);
}
process.exit();
