/** Finds the hazards of saving the znodes of `deleteall` for an undo, and lets the user decide about them. */

import { isUnsavableNode } from '#app/znodes/service/delete-plan.ts';
import type { DeleteScanResult } from '#app/znodes/service/delete-scan.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { describeHazard, describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { failsDryRun, type HazardFinding } from '#core/model/hazards.ts';
import { listLargeValueHazards, sumLargeValueBytes } from '#core/model/saving.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { createCommandError, createUsageError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';
import { throwIfSessionReadOnly } from './confirm-write.ts';
import { createDryRunRefusal, listFlagAcceptances, throwIfScriptHasHazards } from './hazard-flags.ts';

const MAX_NAMED_PATHS = 5;

/**
 * The confirmation of the deletion follows, and accepts the hazards that this function has shown.
 *
 * @returns Whether the deletion goes without an undo.
 * @throws KeeperError NoAuth for an unreadable znode, HazardRefusal in a script, or ConsoleError.
 */
export async function decideSaving(call: CommandInvocation, scan: DeleteScanResult): Promise<boolean> {
  const noArchive = call.args.isEnabled('--no-archive');
  if (noArchive && call.args.isEnabled('--save-large')) throw createUsageError('savingConflict');

  const [unlistable] = scan.closed;
  if (unlistable !== undefined) throw new KeeperError(ErrorCode.NoAuth, unlistable);
  if (noArchive) return true;

  const accepted = listFlagAcceptances(call);
  const found = findHazards(call, scan);
  const undecided = found.filter(({ kind }) => !accepted.includes(kind));
  if (undecided.length > 0) throwIfSessionReadOnly(call.session);
  throwIfScriptHasHazards(call, undecided, true);

  call.scope.output.progress(null);
  for (const hazard of found) {
    if (undecided.includes(hazard)) call.warn('jobWarning', { problem: describeHazardWithAdvice(hazard) });
    else if (hazard.kind === 'hiddenAcl') call.warn('jobWarning', { problem: describeHazard(hazard) });
  }

  if (call.scope.flags.dryRun && failsDryRun(undecided)) throw createDryRunRefusal();
  return !call.scope.flags.dryRun && undecided.some(({ kind }) => kind === 'largeValues') && declinesSaving(call);
}

function findHazards(call: CommandInvocation, { planned }: DeleteScanResult): HazardFinding[] {
  const unsavable = planned.filter(isUnsavableNode);
  const unreadable = unsavable.find(({ mustRecord }) => mustRecord !== true);
  if (unreadable !== undefined) {
    call.note('deleteUnreadable');
    throw new KeeperError(ErrorCode.NoAuth, unreadable.path);
  }

  const paths = unsavable.slice(0, MAX_NAMED_PATHS).map(({ path }) => path);
  const hidden: HazardFinding[] = paths.length === 0 ? [] : [{ kind: 'hiddenAcl', count: unsavable.length, paths }];
  return [...hidden, ...listLargeValueHazards(sumLargeValueBytes(planned))];
}

async function declinesSaving(call: CommandInvocation): Promise<boolean> {
  const { output, signal } = call.scope;
  const answer = (await output.ask(call.text('askSaving'), signal))?.trim().toLowerCase();
  throwIfCancelled(signal);
  if (answer !== 'save' && answer !== 'delete') throw createCommandError('declined');
  return answer === 'delete';
}
