/** Runs the bulk jobs across the link and on loopback, checks their results, and prints one row for each. */
import { once } from 'node:events';
import { formatRatio, printTable, startTable } from '../lib/table.mjs';
import { listBareJobs } from './bare-jobs.mjs';
import { listCliJobs } from './cli-jobs.mjs';
import { checkCount } from './setup.mjs';
import { buildCreateRequests, sendPipelined } from './tree.mjs';
import { listWindowJobs } from './window-jobs.mjs';

const ALLOWED_FACTOR = 1.3;
const ALLOWED_EXTRA_MS = 3_000;

/**
 * @typedef {object} JobContext
 * @property {import('./setup.mjs').Route} route
 * @property {string} source The root of the tree that jobs only read.
 * @property {string} target The root of the tree that this route's jobs create, change and delete.
 * @property {{ file: string, operationId: string }} state What a job leaves for a later one.
 * @property {(...args: string[]) => Promise<string[]>} zooscope Runs a command, and returns the lines that it prints.
 * @property {import('../lib/window-connection.mjs').WindowConnection} window Only the window's jobs have it.
 */
/**
 * @typedef {object} Job Each job leaves what the next one needs, so a complete run prepares almost nothing.
 * @property {string} name
 * @property {string} [after] The job of the same group whose result this one uses.
 * @property {'absent' | 'present' | 'identical'} [needs] The state of the target. `identical` includes the ACLs.
 * @property {number} [leaves] The number of znodes in the target afterwards.
 * @property {string} [addsAclId] The ID that the target's ACLs contain afterwards.
 * @property {(context: JobContext) => Promise<unknown>} [prepare] A step that is not timed.
 * @property {(context: JobContext) => Promise<unknown>} run
 */
/** @typedef {Job & { group: string }} GroupedJob */
/** @typedef {{ ms: number, roundTrips: number, cpuMs: number, lagMs: number }} Measurement */
/** @typedef {Measurement | 'timeout' | 'failed' | 'skipped'} Outcome */

/** @param {import('./tree.mjs').Tree} tree @returns {GroupedJob[]} */
export const listJobs = (tree) =>
  Object.entries({ bare: listBareJobs, cli: listCliJobs, window: listWindowJobs }).flatMap(([group, list]) =>
    list(tree).map((job) => ({ ...job, group })),
  );

/** Returns the names by which `--only` selects a job. @param {GroupedJob} job */
export const listJobNames = ({ group, name }) => ['jobs', group, name, `${group}:${name}`];

/** @param {import('./tree.mjs').Tree} tree @param {readonly string[]} names */
export function selectJobs(tree, names) {
  const jobs = listJobs(tree);
  const named = jobs.filter((job) => listJobNames(job).some((name) => names.includes(name)));
  return jobs.filter((job) =>
    named.some((each) => each === job || (each.group === job.group && each.after === job.name)),
  );
}

/** The trees and intermediate results of one series of jobs on one route. */
export class JobSeries {
  #state = { file: '', operationId: '' };
  #hasChangedAcls = false;
  /** @type {Set<string>} */
  #completed = new Set();

  /**
   * @param {import('./setup.mjs').Setup} setup @param {import('./setup.mjs').Route} route
   * @param {import('./tree.mjs').Tree} tree @param {string} source
   */
  constructor(setup, route, tree, source) {
    this.setup = setup;
    this.route = route;
    this.tree = tree;
    this.source = source;
    this.target = `${source}-${route.name}`;
  }

  /** @param {GroupedJob} job @returns {Promise<Outcome>} */
  async measure(job) {
    const { setup, route, source, target } = this;
    if (job.after !== undefined && !this.#completed.has(`${job.group}:${job.after}`)) return 'skipped';
    await this.#prepareTarget(job);
    const window = /** @type {any} */ (job.group === 'window' ? await setup.backend.connect(route) : null);
    const signal = AbortSignal.timeout(setup.limitMs);
    const zooscope = (/** @type {string[]} */ ...args) => setup.runCommand(args, signal);
    const context = { route, source, target, state: this.#state, zooscope, window };
    this.#hasChangedAcls ||= job.addsAclId !== undefined;
    try {
      await job.prepare?.(context);
      await setup.link.startMeasuring();
      const startMs = performance.now();
      await Promise.race([job.run(context), once(signal, 'abort')]);
      const measurement = { ms: performance.now() - startMs, ...(await setup.link.stopMeasuring()) };
      signal.throwIfAborted();
      if (route === setup.far && measurement.roundTrips === 0) throw new Error('The job has bypassed the link.');
      await this.#checkTarget(job);
      this.#completed.add(`${job.group}:${job.name}`);
      return measurement;
    } catch (error) {
      // A job that is still running in the backend would disturb the next ones.
      if (job.group === 'window') setup.backend.stop();
      if (signal.aborted) return 'timeout';
      console.error(`${job.group}:${job.name} failed (${route.name}): ${/** @type {Error} */ (error).message}`);
      process.exitCode = 1;
      return 'failed';
    }
  }

  /** @param {Job} job */
  async #prepareTarget({ needs }) {
    if (needs === undefined) return;
    const { setup, tree, target } = this;
    const isComplete = (await setup.inspector.count(target)) === tree.size;
    if (isComplete && (needs === 'present' || (needs === 'identical' && !this.#hasChangedAcls))) return;
    await setup.inspector.remove(tree, target);
    this.#hasChangedAcls = false;
    if (needs !== 'absent') await sendPipelined(setup.loopback.port, buildCreateRequests(tree, target));
  }

  /** @param {Job} job */
  async #checkTarget({ leaves, addsAclId }) {
    const { setup, tree, target } = this;
    if (leaves !== undefined) checkCount(`znodes in ${target}`, await setup.inspector.count(target), leaves);
    if (addsAclId === undefined) return;
    for (const path of [target, target + tree.paths.at(-1)])
      if (!(await setup.inspector.hasAclId(path, addsAclId))) throw new Error(`The ACL of ${path} is unchanged.`);
  }
}

/** @param {number} ms */
const formatSeconds = (ms) => (ms / 1000).toFixed(1);

/**
 * @param {import('./setup.mjs').Setup} setup @param {import('./tree.mjs').Tree} tree @param {string} source
 * @param {readonly string[]} names
 */
export async function measureJobs(setup, tree, source, names) {
  const farSeries = new JobSeries(setup, setup.far, tree, source);
  const loopbackSeries = new JobSeries(setup, setup.loopback, tree, source);
  const printRow = startTable([
    'job'.padEnd(20),
    ...['loopback, s', ' far, s', 'round trips', 'allowed, s', ' result', 'link CPU, s', 'link lag p99, ms'],
  ]);
  const formatTime = (/** @type {Outcome} */ outcome) => {
    if (outcome === 'timeout') return `> ${setup.limitMs / 1000}`;
    return typeof outcome === 'string' ? outcome : formatSeconds(outcome.ms);
  };
  /** @type {Map<string, Outcome[]>} */
  const outcomes = new Map();
  for (const job of selectJobs(tree, names)) {
    // The far run comes first, so that what remains of the warm-up cannot raise the allowance.
    const far = await farSeries.measure(job);
    const loopback = await loopbackSeries.measure(job);
    outcomes.set(`${job.group}:${job.name}`, [loopback, far]);
    const allowedMs = typeof loopback === 'string' ? NaN : ALLOWED_FACTOR * loopback.ms + ALLOWED_EXTRA_MS;
    const link = typeof far === 'string' ? null : far;
    printRow([
      `${job.group}:${job.name}`,
      ...[loopback, far].map(formatTime),
      String(link?.roundTrips ?? ''),
      ...(job.group === 'bare' ? ['', ''] : judge(far, allowedMs, setup.limitMs)),
      ...(link === null ? [] : [formatSeconds(link.cpuMs), link.lagMs.toFixed(0)]),
    ]);
  }
  console.log();
  printAclRatios(outcomes);
}

/** Compares the ACL changes with `bare:acl`, which sends the console's requests. @param {Map<string, Outcome[]>} outcomes */
function printAclRatios(outcomes) {
  const listTimes = (/** @type {string} */ name) =>
    (outcomes.get(name) ?? []).map((outcome) => (typeof outcome === 'string' ? NaN : outcome.ms));
  const bare = listTimes('bare:acl');
  const rows = ['cli:acl', 'window:acl']
    .filter((name) => outcomes.has(name))
    .map((name) => [name, ...listTimes(name).map((ms, route) => formatRatio(ms, bare[route]))]);
  if (bare.length > 0 && rows.length > 0) printTable([['relative to bare:acl', 'loopback', 'far'], ...rows]);
}

/** Returns the cells for the allowance and the result. @param {Outcome} far @param {number} allowedMs @param {number} limitMs */
function judge(far, allowedMs, limitMs) {
  if (Number.isNaN(allowedMs)) return ['', 'unknown'];
  const allowed = formatSeconds(allowedMs);
  if (typeof far !== 'string') return [allowed, far.ms <= allowedMs ? 'met' : 'missed'];
  return [allowed, far === 'timeout' && limitMs >= allowedMs ? 'missed' : 'unknown'];
}
