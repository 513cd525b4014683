/** Defines the syntax of `--save-plan` and `--plan`. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import type { PlanArguments } from './parsed-command.ts';
import type { RawTransferOptions } from './raw-options.ts';

export const createPlanOptions = (): Option[] => [
  new Option('--save-plan <file>', 'write no znode, and save the planned writes in a file for a review').conflicts([
    'plan',
    'archive',
    'resume',
  ]),
  new Option(
    '--plan <file>',
    'make exactly the writes of this saved plan, or none. It supplies the policy, the exclusions and the ignored fields',
  ).conflicts('keepGoing'),
];

export function parsePlanOptions({ savePlan, plan, policy, keepCounters }: RawTransferOptions): PlanArguments {
  if ((savePlan ?? plan) !== undefined && keepCounters === true)
    throw new InvalidArgumentError(
      '--keep-counters cannot be used with a plan, because it writes below unlisted znodes',
    );

  if (plan !== undefined) return { plan: { file: plan, hasPolicy: policy !== undefined } };
  return savePlan === undefined ? {} : { savePlan };
}

const SUPPLIED_BY_PLAN = ['--policy', '--remove-extra', '--trim-lists', '--exclude', '--ignore-field'];
const OF_SAVING_RUN = ['--save-plan', '--dry-run', '--patch', '--keep-going', '--restart'];
const NOT_FOR_APPLYING = new Set([...SUPPLIED_BY_PLAN, ...OF_SAVING_RUN, '--auth', '--auth-from', '--auth-to']);

/** Returns the arguments of a command that saves a plan, without the options that applying it does not need. */
export function listArgumentsForApplying({ options }: Command, argv: readonly string[]): string[] {
  const kept: string[] = [];
  const rest = [...argv];
  for (let word; (word = rest.shift()) !== undefined;) {
    const name = word.replace(/=.*/s, '');
    const option = options.find(({ long }) => long === name);
    const attached = option !== undefined && word !== name ? [name, word.slice(name.length + 1)] : undefined;
    const words = attached ?? [word, ...rest.splice(0, option?.required ? 1 : 0)];
    if (!NOT_FOR_APPLYING.has(name)) kept.push(...words);
  }
  return kept;
}
