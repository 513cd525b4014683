/** Runs the scenarios with two builds side by side, each on its own servers, and prints the differences. */

import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setup as prepareApache } from '../support/apache-setup.ts';
import { requirePrerequisites } from '../support/requirements.ts';
import { buildCommit, REPOSITORY_ROOT, resolveCommit, WORKING_TREE_CLI } from './builds.ts';
import { judge, parseAccepted, type AcceptedEntry, type Attempt } from './judge.ts';
import { formatOutcome, getStatus, type ScenarioOutcome } from './report.ts';
import { runScenario } from './run-scenario.ts';
import type { Scenario, ServerSpec } from './scenario.ts';
import { SCENARIOS } from './scenarios/all.ts';
import { createSnapshot, startServer, type Snapshot } from './servers.ts';
import { ORDINARY_SERVER } from './trees.ts';

export interface CompareOptions {
  /** The default is the commit in base-commit.txt. */
  readonly base: string | undefined;
  /** The default is the working tree, which must have been built. */
  readonly candidate: string | undefined;
  readonly scenarios: readonly Scenario[];
}

interface Comparison {
  readonly clis: Readonly<Record<keyof Attempt, string>>;
  readonly accepted: readonly AcceptedEntry[];
  /** The latest outcome of each scenario that has run. */
  readonly outcomes: Map<Scenario, ScenarioOutcome>;
}

const MAX_ATTEMPTS = 3;
const LOG_FOLDER = join(REPOSITORY_ROOT, 'out', 'compare');

const readOwnFile = (name: string): string => readFileSync(join(import.meta.dirname, name), 'utf8');
const getServer = (scenario: Scenario): ServerSpec => scenario.server ?? ORDINARY_SERVER;

/** Returns the scenarios whose names contain one of the texts, or all if there is no text. */
export function selectScenarios(filters: readonly string[]): readonly Scenario[] {
  const unmatched = filters.find((text) => !SCENARIOS.some(({ name }) => name.includes(text)));
  if (unmatched !== undefined) throw new Error(`No scenario's name contains "${unmatched}". --list prints the names.`);
  return SCENARIOS.filter(({ name }) => filters.length === 0 || filters.some((text) => name.includes(text)));
}

/** Runs the scenarios on a fresh pair of servers, and returns those that need another run. */
async function runRound(
  { clis, accepted, outcomes }: Comparison,
  spec: ServerSpec,
  snapshot: Snapshot,
  scenarios: readonly Scenario[],
): Promise<Scenario[]> {
  const starting = { base: startServer(spec, snapshot), candidate: startServer(spec, snapshot) };
  await Promise.all(Object.values(starting));
  await using baseGroup = await starting.base;
  await using candidateGroup = await starting.candidate;
  const servers = { base: baseGroup.server(1), candidate: candidateGroup.server(1) };

  const remaining: Scenario[] = [];
  for (const scenario of scenarios) {
    const { name } = scenario;
    if (!servers.base.running || !servers.candidate.running) {
      remaining.push(scenario);
      continue;
    }

    const run = (build: keyof Attempt) => {
      const logFile = join(LOG_FOLDER, `${name.replace('/', '-')}.${build}.log`);
      return runScenario(scenario, { cli: clis[build], server: servers[build], logFile });
    };
    const [base, candidate] = await Promise.all([run('base'), run('candidate')]);
    const attempts = [...(outcomes.get(scenario)?.attempts ?? []), { base, candidate }];
    const outcome = { name, attempts, verdict: judge(name, attempts, accepted) };
    outcomes.set(scenario, outcome);

    if (outcome.verdict.unexpected.length > 0 && attempts.length < MAX_ATTEMPTS) remaining.push(scenario);
    else console.log(formatOutcome(outcome));
  }
  return remaining;
}

async function runAll(comparison: Comparison, scenarios: readonly Scenario[]): Promise<void> {
  for (const spec of new Set(scenarios.map(getServer))) {
    const usesServer = (scenario: Scenario): boolean => getServer(scenario) === spec;
    const snapshot = createSnapshot(spec, SCENARIOS.filter(usesServer));

    let remaining = scenarios.filter(usesServer);
    while (remaining.length > 0) remaining = await runRound(comparison, spec, snapshot, remaining);
  }
}

function printSummary({ accepted, outcomes }: Comparison, seconds: number): void {
  const all = [...outcomes.values()];
  const withStatus = (status: string) => all.filter(({ verdict }) => getStatus(verdict) === status);

  if (all.length === SCENARIOS.length) {
    const used = new Set(all.flatMap(({ verdict }) => verdict.accepted.map(({ entry }) => entry)));
    for (const { reason } of accepted.filter((entry) => !used.has(entry)))
      console.log(`This entry of accepted.yml matched nothing: ${reason}`);
  }

  const different = withStatus('DIFFERENT');
  if (different.length > 0) {
    console.log(`Different: ${different.map(({ name }) => name).join(', ')}`);
    console.log('Fix each difference, or list it with its reason in test/compare/accepted.yml.');
    console.log(`The output of the commands is in ${LOG_FOLDER}.`);
  }
  const counts = `${withStatus('same').length} same, ${withStatus('accepted').length} accepted`;
  console.log(`scenarios: ${counts}, ${different.length} different, in ${Math.round(seconds)} s`);
}

/** Returns whether every difference is accepted. Throws if the comparison cannot be made. */
export async function compare(options: CompareOptions): Promise<boolean> {
  const startMs = performance.now();
  const base = resolveCommit(options.base ?? readOwnFile('base-commit.txt').trim());
  const candidate = options.candidate === undefined ? undefined : resolveCommit(options.candidate);
  const accepted = parseAccepted(readOwnFile('accepted.yml'));

  await prepareApache();
  const { zookeeper } = requirePrerequisites('java', 'zookeeper');
  const clis = {
    base: buildCommit(base),
    candidate: candidate === undefined ? WORKING_TREE_CLI : buildCommit(candidate),
  };
  rmSync(LOG_FOLDER, { recursive: true, force: true });
  mkdirSync(LOG_FOLDER, { recursive: true });

  const candidateName = candidate?.slice(0, 8) ?? 'the working tree';
  console.log(`Comparing ${base.slice(0, 8)} → ${candidateName} on Apache ZooKeeper ${zookeeper.version}\n`);
  const comparison: Comparison = { clis, accepted, outcomes: new Map() };
  await runAll(comparison, options.scenarios);

  printSummary(comparison, (performance.now() - startMs) / 1_000);
  return [...comparison.outcomes.values()].every(({ verdict }) => verdict.unexpected.length === 0);
}
