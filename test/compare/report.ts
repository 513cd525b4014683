/** Formats the outcome of a scenario. */

import { COST_NAMES, formatCost } from './costs.ts';
import type { Attempt, Difference, StepRun, Verdict } from './judge.ts';

export interface ScenarioOutcome {
  readonly name: string;
  readonly attempts: readonly Attempt[];
  readonly verdict: Verdict;
}

const MAX_VALUE_LENGTH = 110;
const MAX_SUBJECT_LENGTH = 50;
/** Two long values are shown from this many characters before their first difference. */
const CONTEXT_LENGTH = 30;

function excerpt(text: string, start: number, length: number): string {
  const end = start + length;
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
}

export function formatDifference({ aspect, subject, count, base, candidate }: Difference): string {
  let common = 0;
  while (common < base.length && base[common] === candidate[common]) common++;
  const start = common < MAX_VALUE_LENGTH - CONTEXT_LENGTH ? 0 : common - CONTEXT_LENGTH;

  const place = subject === '' ? '' : ` of ${excerpt(subject, 0, MAX_SUBJECT_LENGTH)}`;
  const others = count > 1 ? ` (and ${count - 1} more)` : '';
  const values = [base, candidate].map((value) => excerpt(value, start, MAX_VALUE_LENGTH));
  return `${aspect}${place}${others}: ${values.join(' → ')}`;
}

function formatTable(rows: readonly (readonly string[])[]): string[] {
  const getWidth = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(getWidth(column)))
      .join('  ')
      .trimEnd(),
  );
}

function formatSteps({ base, candidate }: Attempt): string[] {
  const steps = base.steps.length >= candidate.steps.length ? base.steps : candidate.steps;
  const rows = steps.map(({ name, command }, index) => {
    const formatPair = (format: (step: StepRun) => string): string => {
      const values = [base.steps[index], candidate.steps[index]].map((step) => (step ? format(step) : '-'));
      return [...new Set(values)].join(' → ');
    };
    const costs = COST_NAMES.map((cost) => formatPair(({ costs }) => formatCost(cost, costs[cost])));
    return [`${name} ${command}`, formatPair(({ exit }) => exit), ...costs];
  });
  const deaths = Object.entries({ base, candidate })
    .filter(([, run]) => !run.hasServerSurvived)
    .map(([build]) => `The ${build}'s server died.`);
  return [...formatTable([['', 'exit', ...COST_NAMES], ...rows]), ...deaths];
}

export function getStatus({ unexpected, accepted }: Verdict): 'DIFFERENT' | 'accepted' | 'same' {
  if (unexpected.length > 0) return 'DIFFERENT';
  return accepted.length > 0 ? 'accepted' : 'same';
}

/** The table shows the last attempt. A cell has one value if both builds agree, and otherwise `base → candidate`. */
export function formatOutcome({ name, attempts, verdict }: ScenarioOutcome): string {
  const reasons = [...new Set(verdict.accepted.map(({ entry }) => entry))].map((entry) => {
    const aspects = verdict.accepted.filter((one) => one.entry === entry).map(({ difference }) => difference.aspect);
    return `accepted ${excerpt(aspects.join(', '), 0, MAX_VALUE_LENGTH)}: ${entry.reason}`;
  });
  const details = [
    ...attempts.slice(-1).flatMap(formatSteps),
    ...reasons,
    ...verdict.unexpected.map((difference) => `! ${formatDifference(difference)}`),
  ];

  const title = `${name}: ${getStatus(verdict)}${attempts.length > 1 ? ` (${attempts.length} attempts)` : ''}`;
  // The release check copies the lines that start with this word into its report.
  const flaky = verdict.unstable.length > 0 ? [`flaky ${name}: ${verdict.unstable.join(', ')}`] : [];
  return [title, ...details.map((line) => `  ${line}`), ...flaky, ''].join('\n');
}
