/** Asks before `--remove-extra` deletes most of its target. */

import { formatCount, formatQuantity } from '#core/base/units.ts';
import { escapeForDisplay, toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { isMostOfTarget, type DeletionShare } from '#core/model/mass-deletion.ts';
import { askYesOrNo, type Terminal } from '#app/shared/cli/terminal.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';

const MAX_EXAMPLES = 10;

export interface PlannedDeletion extends DeletionShare {
  readonly unit: 'znode' | 'file';
  /** The folder, or the connect string and the path. */
  readonly target: string;
  /** Some or all of the deleted paths. */
  readonly paths: readonly string[];
  /** Set for a job that only reverts earlier creates, and for files, which go to the trash. */
  readonly proceedsInScript: boolean;
}

/** Such a copy deletes only the znodes that the session created. */
export const undoesSession = (task: TransferOperationAndOperands): boolean =>
  task.verb === 'copy' && task.from.past?.undoSession !== undefined;

export const formatDeletionShare = ({
  deleted,
  total,
  unit,
  target,
}: Omit<PlannedDeletion, 'paths' | 'proceedsInScript'>): string =>
  `${formatCount(deleted)} of the ${formatQuantity(total, unit)} in ${toSingleLine(target)}`;

/**
 * Returns without a question for a smaller deletion, and with `--yes`. A script is refused.
 *
 * @returns Whether it has waited for the user.
 * @throws UsageError NotConfirmed
 */
export async function confirmMassDeletion(
  terminal: Terminal,
  yes: boolean,
  deletion: PlannedDeletion,
): Promise<boolean> {
  if (yes || !isMostOfTarget(deletion)) return false;
  if (!terminal.isTty && !deletion.proceedsInScript)
    throw new UsageError(
      'NotConfirmed',
      `--remove-extra would delete ${formatDeletionShare(deletion)}, so nothing was changed. Check the source and the path with --dry-run. To delete them, add --yes`,
    );
  if (!(terminal.isTty || terminal.pause)) return false;
  const examples = deletion.paths.slice(0, MAX_EXAMPLES).map((path) => `  ${escapeForDisplay(path)}\n`);
  const more = deletion.deleted - examples.length;
  if (more > 0) examples.push(`  and ${formatCount(more)} more (--dry-run lists all)\n`);
  terminal.print(`--remove-extra deletes ${formatDeletionShare(deletion)}:\n${examples.join('')}`);
  if ((await terminal.pause?.()) ?? (await askYesOrNo(terminal, 'Delete them?'))) return true;
  throw new UsageError('NotConfirmed', 'the deletion was not confirmed, so nothing was changed');
}
