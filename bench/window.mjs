/**
 * Times features in Chromium, from the click until the result is drawn, on a usual input and on one ten times as large.
 * Each row runs once, as its first use in a new window. bench/README.md describes the options.
 *
 * node bench/window.mjs [--only NAME,...] [--against CHECKOUT] [--commands] [--profile DIR]
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildAppIfStale } from '../scripts/build-where-stale.mjs';
import { cleanUpProcessesAndFiles } from '../scripts/golden/launch.mjs';
import { launchBrowser } from './lib/app.mjs';
import { startBenchServer } from './lib/bench-servers.mjs';
import { formatRatio, printTable } from './lib/table.mjs';
import { addCpuTimes, createRun } from './window/run.mjs';
import { SCENARIOS } from './window/scenarios.mjs';

const FACTOR = 10;

process.once('exit', cleanUpProcessesAndFiles);
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

const { values: options } = parseArgs({
  options: {
    only: { type: 'string' },
    against: { type: 'string' },
    commands: { type: 'boolean', default: false },
    profile: { type: 'string' },
  },
});
const cases = SCENARIOS.flatMap((scenario) =>
  [scenario.size, FACTOR * scenario.size].map((size) => ({ scenario, size, name: `${scenario.name}-${size}` })),
);
const chosen = cases.filter(
  ({ scenario, name }) => options.only?.split(',').some((each) => [scenario.name, name].includes(each)) ?? true,
);
if (chosen.length === 0) {
  console.error(`--only needs some of these, with or without the size: ${cases.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}

await buildAppIfStale();
const { port } = await startBenchServer('apache', 'window');
const browser = options.commands ? undefined : await launchBrowser();

/** @param {(typeof cases)[number]} each @param {string} checkout @param {string} [profileDirectory] */
async function runCase({ scenario, size }, checkout, profileDirectory) {
  const run = createRun({ port, browser, checkout: resolve(checkout), profileDirectory });
  await scenario[options.commands ? 'commands' : 'window'](run, size).finally(run.close);
  return run.rows;
}

/** @param {import('./window/run.mjs').Usage | undefined} usage */
function formatUsage(usage) {
  const times = [usage?.ms, usage?.backendMs, usage?.pageMs, usage?.frameMs, usage?.taskMs];
  return times.slice(0, options.commands ? 2 : undefined).map((ms) => ms?.toFixed(0) ?? '');
}

const columns = options.commands ? ['ms', 'CPU'] : ['ms', 'backend CPU', 'page CPU', 'longest frame', 'task CPU'];
for (const each of chosen) {
  const ours = await runCase(each, resolve(import.meta.dirname, '..'), options.profile);
  const others = options.against === undefined ? undefined : await runCase(each, options.against);

  const otherColumns = others ? [`other: ${columns[0]}`, ...columns.slice(1), 'our CPU / its'] : [];
  const rows = [...ours].map(([name, usage]) => {
    const other = others?.get(name);
    const comparison = other ? [...formatUsage(other), formatRatio(addCpuTimes(usage), addCpuTimes(other))] : [];
    return [name, ...formatUsage(usage), ...comparison];
  });
  printTable([[`${each.size} ${each.scenario.unit}`, ...columns, ...otherColumns], ...rows]);
}
await browser?.close();
process.exit();
