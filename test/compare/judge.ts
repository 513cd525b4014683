/** Decides which differences between two builds are real, and which of those are accepted. */

import * as v from 'valibot';
import { parse } from 'yaml';
import { combineCosts, COST_NAMES, formatCost, isWorse, type Costs } from './costs.ts';
import type { ResultRecord } from './results.ts';

export interface StepRun {
  /** For example, `step2`. */
  readonly name: string;
  readonly command: string;
  readonly exit: string;
  readonly costs: Costs;
}

/** One run of a scenario with one build. */
export interface ScenarioRun {
  readonly hasServerSurvived: boolean;
  readonly steps: readonly StepRun[];
  readonly records: readonly ResultRecord[];
}

export interface Attempt {
  readonly base: ScenarioRun;
  readonly candidate: ScenarioRun;
}

export interface Difference {
  /** What differs, such as `step1.exit`, `step1.end.changed`, `tree.acl` or `step2.cost.requests`. */
  readonly aspect: string;
  /** The first of the lines or znodes that differ in this aspect, and their number. */
  readonly subject: string;
  readonly count: number;
  readonly base: string;
  readonly candidate: string;
}

export interface Verdict {
  readonly unexpected: readonly Difference[];
  readonly accepted: readonly { readonly difference: Difference; readonly entry: AcceptedEntry }[];
  /** The aspects of the result that differed in one attempt, but also vary between runs of one build. */
  readonly unstable: readonly string[];
}

const patterns = v.pipe(v.array(v.pipe(v.string(), v.nonEmpty())), v.nonEmpty());
const acceptedEntry = v.strictObject({
  scenarios: patterns,
  aspects: patterns,
  reason: v.pipe(v.string(), v.trim(), v.nonEmpty()),
});

export type AcceptedEntry = v.InferOutput<typeof acceptedEntry>;

const ABSENT = '(absent)';
/** A difference in these matters even if only some runs show it, as a race that loses data does. */
const CRITICAL_ASPECT = /^(server|tree|step\d+\.exit)\b/;

/** Throws if the text is invalid. */
export function parseAccepted(text: string): AcceptedEntry[] {
  const result = v.safeParse(v.array(acceptedEntry), parse(text) ?? []);
  if (!result.success) throw new Error(`accepted.yml is invalid:\n${v.summarize(result.issues)}`);
  return result.output;
}

/** In a pattern, `*` stands for any text. */
export function matchesPattern(pattern: string, text: string): boolean {
  const parts = pattern.split('*').map((part) => part.replace(/[^\w-]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`).test(text);
}

const formatFields = (fields: ResultRecord['fields']): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');

function compareResults(base: ScenarioRun, candidate: ScenarioRun): Difference[] {
  const differences = new Map<string, Difference>();
  const add = (aspect: string, subject: string, baseValue = ABSENT, candidateValue = ABSENT): void => {
    if (baseValue === candidateValue) return;
    const first = differences.get(aspect) ?? { aspect, subject, count: 0, base: baseValue, candidate: candidateValue };
    differences.set(aspect, { ...first, count: first.count + 1 });
  };

  // The death of a server makes everything else differ too. Accepting its survival must not accept its death.
  if (!base.hasServerSurvived || !candidate.hasServerSurvived) {
    const describe = (run: ScenarioRun): string => (run.hasServerSurvived ? 'survived' : 'died');
    add(`server.${describe(candidate)}`, '', describe(base), describe(candidate));
    return [...differences.values()];
  }

  const index = ({ records }: ScenarioRun) => new Map(records.map((one) => [`${one.kind} ${one.subject}`, one]));
  const baseRecords = index(base);
  const candidateRecords = index(candidate);
  for (const [key, { kind, subject }] of new Map([...baseRecords, ...candidateRecords])) {
    const before = baseRecords.get(key)?.fields;
    const after = candidateRecords.get(key)?.fields;
    if (before === undefined || after === undefined) {
      add(kind, subject, before && formatFields(before), after && formatFields(after));
      continue;
    }
    for (const field of Object.keys({ ...before, ...after }))
      add(`${kind}.${field}`, subject, before[field], after[field]);
  }
  return [...differences.values()];
}

function findResultDifferences(attempts: readonly Attempt[]): { real: Difference[]; unstable: string[] } {
  // Each row compares one run of the candidate with every run of the base.
  const rows = attempts.map(({ candidate }) => attempts.map(({ base }) => compareResults(base, candidate)));
  const all = new Map(rows.flat(2).map((difference) => [difference.aspect, difference]));

  const isReal = ({ aspect }: Difference): boolean => {
    const differsFromEveryBase = (row: Difference[][]): boolean =>
      row.every((differences) => differences.some((one) => one.aspect === aspect));
    return CRITICAL_ASPECT.test(aspect) ? rows.some(differsFromEveryBase) : rows.every(differsFromEveryBase);
  };
  const real = [...all.values()].filter(isReal);
  return { real, unstable: [...all.values()].filter((one) => !real.includes(one)).map(({ aspect }) => aspect) };
}

/** A busy machine changes how requests are batched, so the candidate's best run is compared with the base's worst. */
function findWorseCosts(attempts: readonly Attempt[]): Difference[] {
  // A run that ended with its server is no measure of what the job costs.
  const baseSteps = attempts.flatMap(({ base }) => (base.hasServerSurvived ? base.steps : []));
  const candidateSteps = attempts.flatMap(({ candidate }) => candidate.steps);

  const getCosts = (steps: readonly StepRun[], step: string): Costs[] =>
    steps.filter(({ name }) => name === step).map(({ costs }) => costs);
  const commonSteps = baseSteps.map(({ name }) => name).filter((step) => getCosts(candidateSteps, step).length > 0);

  return [...new Set(commonSteps)].flatMap((step) => {
    const base = combineCosts(getCosts(baseSteps, step), Math.max);
    const candidate = combineCosts(getCosts(candidateSteps, step), Math.min);
    return COST_NAMES.filter((cost) => isWorse(cost, base, candidate)).map((cost) => ({
      aspect: `${step}.cost.${cost}`,
      subject: '',
      count: 1,
      base: formatCost(cost, base[cost]),
      candidate: formatCost(cost, candidate[cost]),
    }));
  });
}

export function judge(scenario: string, attempts: readonly Attempt[], entries: readonly AcceptedEntry[]): Verdict {
  const { real, unstable } = findResultDifferences(attempts);
  const ownEntries = entries.filter(({ scenarios }) => scenarios.some((pattern) => matchesPattern(pattern, scenario)));
  const findEntry = (aspect: string): AcceptedEntry | undefined =>
    ownEntries.find(({ aspects }) => aspects.some((pattern) => matchesPattern(pattern, aspect)));

  const unexpected: Difference[] = [];
  const accepted: Verdict['accepted'][number][] = [];
  for (const difference of [...real, ...findWorseCosts(attempts)]) {
    const entry = findEntry(difference.aspect);
    if (entry === undefined) unexpected.push(difference);
    else accepted.push({ difference, entry });
  }
  return { unexpected, accepted, unstable: unstable.filter((aspect) => findEntry(aspect) === undefined) };
}
