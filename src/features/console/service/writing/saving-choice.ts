/** Decides whether `deleteall` saves its znodes for an undo. */

import { isUnsavableNode } from '#app/znodes/service/delete-plan.ts';
import type { DeleteScanResult } from '#app/znodes/service/delete-scan.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { needsSavingChoice, sumLargeValueBytes } from '#core/model/saving.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { createCommandError, createUsageError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';
import { throwIfSessionReadOnly } from './confirm-write.ts';

/**
 * @returns Whether the deletion goes without an undo.
 * @throws KeeperError NoAuth, or ConsoleError if a znode cannot be saved, or if nobody decides about large values.
 */
export async function chooseSaving(call: CommandInvocation, scan: DeleteScanResult): Promise<boolean> {
  const savesLarge = call.args.isEnabled('--save-large');
  const noArchive = call.args.isEnabled('--no-archive');
  if (savesLarge && noArchive) throw createUsageError('savingConflict');

  const [unlistable] = scan.closed;
  if (unlistable !== undefined) throw new KeeperError(ErrorCode.NoAuth, unlistable);
  if (noArchive) return true;

  const first = scan.planned.find(isUnsavableNode);
  if (first !== undefined) {
    if (first.mustRecord === true) throw createCommandError('deleteHiddenAcl', { path: first.path });
    call.note('deleteUnreadable');
    throw new KeeperError(ErrorCode.NoAuth, first.path);
  }

  const bytes = sumLargeValueBytes(scan.planned);
  return !savesLarge && needsSavingChoice(bytes) && askAboutLargeValues(call, bytes);
}

async function askAboutLargeValues(call: CommandInvocation, bytes: number): Promise<boolean> {
  const { output, flags, signal } = call.scope;
  throwIfSessionReadOnly(call.session);
  output.progress(null);
  call.warn('deleteReadsLargeValues', { bytes });

  if (flags.dryRun) return false;
  if (flags.yes || !output.canAsk) throw createUsageError('savingUndecided');

  const answer = (await output.ask(call.text('askSaving'), signal))?.trim().toLowerCase();
  throwIfCancelled(signal);
  if (answer !== 'save' && answer !== 'delete') throw createCommandError('declined');
  return answer === 'delete';
}
