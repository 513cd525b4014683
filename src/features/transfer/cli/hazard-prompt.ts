/** Asks at a terminal about the hazards of a job, before its first write. */

import { askYesOrNo, type Terminal } from '#app/shared/cli/terminal.ts';
import { UsageError } from '#core/model/errors.ts';
import type { HazardFinding } from '#core/model/hazards.ts';
import type { HazardAnswer } from '#core/transfer/api.ts';
import { formatHazardList } from './hazard-list.ts';
import type { TransferCommand } from './parsed-command.ts';
import { askToSaveLargeValues } from './saving-choice.ts';

/** Returns undefined if nobody can answer. The prompt throws UsageError NotConfirmed if the user declines. */
export function createHazardPrompt(
  { task, settings }: TransferCommand,
  terminal: Terminal,
  isResuming: boolean,
): ((findings: readonly HazardFinding[]) => Promise<HazardAnswer>) | undefined {
  // The files that an export deletes go to the trash, so a pause is consent enough.
  const pause = task.verb === 'export' ? terminal.pause : undefined;
  const hasAnswered = 'yes' in task && task.yes === true;
  if (settings.dryRun || hasAnswered || !(terminal.isTty || pause)) return undefined;

  const unchanged = isResuming ? 'Nothing more' : 'Nothing';
  const createDeclinedError = (): UsageError =>
    new UsageError('NotConfirmed', `the ${task.verb} was not confirmed, so ${unchanged.toLowerCase()} was changed`);

  return async (findings) => {
    terminal.print(formatHazardList(`the ${task.verb} needs your decision`, findings, task));

    if (findings.some(({ kind }) => kind === 'largeValues')) return askToSaveLargeValues(terminal).then(() => 'accept');

    const hasStrayFiles = findings.some(({ kind }) => kind === 'strayFile');
    if (hasStrayFiles) {
      const answer = await terminal.prompt('Upload the ignored files too? Otherwise they are skipped. [y/N] ');
      if (answer === null) throw createDeclinedError();
      if (!/^\s*y(?:es)?\s*$/i.test(answer)) return 'avoid';
      if (findings.length === 1) return 'accept';
    }

    const question = `${unchanged} has been written yet. Continue the ${task.verb}?`;
    if (await (pause?.() ?? askYesOrNo(terminal, question))) return 'accept';
    throw createDeclinedError();
  };
}
