/** Declares and reads the flags that accept hazards, as the table of hazards lists them. */

import {
  HAZARD_OPTIONS,
  listAcceptedHazards,
  listHazardOptions,
  type AcceptingOption,
  type HazardJob,
  type HazardKind,
} from '#core/model/hazards.ts';
import type { CommandInvocation } from '../invocation.ts';

const FLAGS = [...Object.keys(HAZARD_OPTIONS), '--no-skip-ignored', '--save-large'] as AcceptingOption[];

export const formatHazardFlags = (job: HazardJob): string =>
  listHazardOptions(job)
    .map((flag) => `[${flag}]`)
    .join(' ');

/** Returns the hazards that the command's flags accept. */
export function listFlagAcceptances({ args, scope }: CommandInvocation): HazardKind[] {
  const given = FLAGS.filter((flag) => args.isEnabled(flag));
  return listAcceptedHazards(scope.flags.yes ? [...given, '--yes'] : given);
}
