/** Defines the syntax of `--save-plan` and `--plan`. */

import { InvalidArgumentError, Option } from 'commander';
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
