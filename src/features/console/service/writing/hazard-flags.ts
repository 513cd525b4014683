/** Declares and reads the flags that accept hazards, and refuses a script that lacks one. */

import type { Translation } from '#core/base/keyed-message.ts';
import { HazardRefusal } from '#core/model/hazard-refusal.ts';
import {
  HAZARD_OPTIONS,
  listAcceptedHazards,
  listHazardOptions,
  type AcceptingOption,
  type HazardFinding,
  type HazardJob,
  type HazardKind,
  type HazardOption,
} from '#core/model/hazards.ts';
import { ConsoleError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';
import { formatConsoleText } from '../texts/texts.ts';

const FLAGS = [...Object.keys(HAZARD_OPTIONS), '--no-skip-ignored', '--save-large'] as AcceptingOption[];

export const formatHazardFlags = (job: HazardJob): string =>
  listHazardOptions(job)
    // The console's copies have no --ignore-field.
    .filter((flag) => flag !== '--accept-ignored-fields')
    .map((flag) => `[${flag}]`)
    .join(' ');

/** Returns the hazards that the command's flags accept. */
export function listFlagAcceptances({ args, scope }: CommandInvocation): HazardKind[] {
  const given = FLAGS.filter((flag) => args.isEnabled(flag));
  return listAcceptedHazards(scope.flags.yes ? [...given, '--yes'] : given);
}

/** Adds a line for each flag in a command's usage that its own help does not describe. */
export function addHazardFlagHelp(translation: Translation, help: string, usage: string): string {
  const lines = (Object.keys(HAZARD_OPTIONS) as HazardOption[])
    .filter((flag) => usage.includes(`[${flag}]`) && !help.includes(flag))
    .map((flag) => `  ${flag}  ${formatConsoleText(translation, `option.${flag}`)}`);
  return [help, ...lines].join('\n');
}

/**
 * @param needsYes Whether the command needs `--yes` in a script even without a hazard. The refusal then names that too.
 * @throws HazardRefusal unless a question follows, or this is a dry run. `--yes` accepts only its own hazards.
 */
export function throwIfScriptHasHazards(
  call: CommandInvocation,
  hazards: readonly HazardFinding[],
  needsYes = false,
): void {
  const { dryRun, yes } = call.scope.flags;
  if (hazards.length === 0 || dryRun || (!yes && call.output.canAsk)) return;

  if (needsYes && !yes) call.note('notConfirmed');
  throw new HazardRefusal(hazards);
}

export const createDryRunRefusal = (): ConsoleError => new ConsoleError('failed', 'wouldBeRefused', {}, 'notAll');
