/**
 * `npm run sim -- --seeds 100000` runs the ensemble simulator on many seeds. It prints the progress, writes the trace
 * of each failing seed to out/sim/, and exits with 1 if any seed fails.
 *
 * - `--seeds N` is the number of seeds, and `--from N` is the first seed.
 * - `--jobs N` is the number of processes. The default is one per core.
 * - `--stop` stops at the first failing seed.
 * - `--out DIR` sets the output directory.
 * - `--changes FILE` injects bugs from a JSON array of `{file, find, replace}`.
 * - `SIM_SEED=N` runs only that seed and prints its trace.
 * - `SIM_LOGS=1` adds every server's log and every client request to that trace.
 * - `SIM_FAULTS=0,3` keeps only the faults with these indexes in the seed's fault plan.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { buildSimulator } from './lib/sim-bundle.mjs';

const PROGRESS_INTERVAL_MS = 10_000;

const options = /** @type {const} */ ({
  seeds: { type: 'string', default: '1000' },
  from: { type: 'string', default: '1' },
  jobs: { type: 'string', default: String(availableParallelism()) },
  stop: { type: 'boolean', default: false },
  out: { type: 'string', default: join(import.meta.dirname, '..', 'out', 'sim') },
  changes: { type: 'string' },
});

/** Parses the command line. An invalid argument prints one line and exits with 2. */
function parseOptions() {
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    console.error(`npm run sim: ${error instanceof Error ? error.message : String(error)}`);
    process.exit(2);
  }
}
const values = parseOptions();
for (const name of /** @type {const} */ (['seeds', 'from', 'jobs'])) {
  if (/^[1-9]\d*$/.test(values[name])) continue;
  console.error(`npm run sim: --${name} is a whole number from 1, not '${values[name]}'`);
  process.exit(2);
}
const { out, stop } = values;
mkdirSync(out, { recursive: true });
const singleSeed = process.env['SIM_SEED'];
const seeds = singleSeed === undefined ? Number(values.seeds) : 1;
const from = singleSeed === undefined ? Number(values.from) : Number(singleSeed);
const jobs = Math.min(seeds, Number(values.jobs));

const startedMs = performance.now();
const totals = {
  done: 0,
  steps: 0,
  epochs: 0,
  transactions: 0,
  answers: 0,
  readOnlyAnswers: 0,
  reconfigurations: 0,
  diff: 0,
  trunc: 0,
  snap: 0,
};
/** @type {number[]} */
const failedSeeds = [];
/** @type {Set<import('node:child_process').ChildProcess>} */
const children = new Set();

/** @param {string} line */
function handleResultLine(line) {
  /** @type {{ seed: number, violations: string[], trace?: string[], steps: number, epochs: number, transactions: number, answers: number, readOnlyAnswers: number, reconfigurations: number, syncs: { diff: number, trunc: number, snap: number } }} */
  const run = JSON.parse(line);
  totals.done++;
  totals.steps += run.steps ?? 0;
  totals.epochs += run.epochs ?? 0;
  totals.transactions += run.transactions ?? 0;
  totals.answers += run.answers ?? 0;
  totals.readOnlyAnswers += run.readOnlyAnswers ?? 0;
  totals.reconfigurations += run.reconfigurations ?? 0;
  for (const syncMode of /** @type {const} */ (['diff', 'trunc', 'snap']))
    totals[syncMode] += run.syncs?.[syncMode] ?? 0;
  const trace = (run.trace ?? []).join('\n');
  if (singleSeed !== undefined) console.log(trace);
  if (run.violations.length === 0) return;
  failedSeeds.push(run.seed);
  const file = join(out, `seed-${run.seed}.txt`);
  writeFileSync(file, `${run.violations.join('\n')}\n\n${trace}\n`);
  console.log(`seed ${run.seed} (again: SIM_SEED=${run.seed} npm run sim): ${run.violations[0]?.slice(0, 300)}`);
  if (stop) for (const child of children) child.kill();
}

function printProgress() {
  const seconds = (performance.now() - startedMs) / 1000;
  const { done, steps, epochs, transactions, answers, readOnlyAnswers, reconfigurations, diff, trunc, snap } = totals;
  console.log(
    `${done} of ${seeds} seeds in ${seconds.toFixed(0)} s, ${failedSeeds.length} not clean; ${steps} steps, ${epochs} epochs, ${transactions} transactions, ${answers} answers, ${readOnlyAnswers} read-only answers, ${reconfigurations} reconfigurations; ${diff} DIFF, ${trunc} TRUNC, ${snap} SNAP`,
  );
}

/** @param {string} program @param {number} job @returns {Promise<void>} */
function runWorker(program, job) {
  const count = Math.ceil((seeds - job) / jobs);
  const child = spawn(process.execPath, [program, String(from + job), String(count), String(jobs)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.add(child);
  const lines = createInterface({ input: child.stdout });
  lines.on('line', handleResultLine);
  return new Promise((resolve) => child.on('close', () => resolve()));
}

const program = await buildSimulator(
  out,
  values.changes === undefined ? [] : JSON.parse(readFileSync(values.changes, 'utf8')),
);
const timer = setInterval(printProgress, PROGRESS_INTERVAL_MS);
await Promise.all(Array.from({ length: jobs }, (_, job) => runWorker(program, job)));
clearInterval(timer);
printProgress();
if (totals.done < seeds) console.log(`${seeds - totals.done} seeds were not run to their end`);
process.exitCode = failedSeeds.length > 0 || totals.done < seeds ? 1 : 0;
