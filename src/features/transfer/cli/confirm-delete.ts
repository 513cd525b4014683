import { matchesTypedConfirmation, escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { askYesOrNo, type Terminal } from '#app/shared/cli/terminal.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';

/**
 * Asks the user to confirm a recursive delete, and on production also that of one znode. A filtered deletion is
 * confirmed later, after its preview.
 *
 * @throws UsageError NotConfirmed, also if a confirmation is needed and there is no terminal.
 */
export async function confirmIfDeleting(
  { command: { task, settings }, productionName }: TransferSourceAndTarget,
  terminal: Terminal,
): Promise<void> {
  if (task.verb !== 'delete' || task.yes || settings.dryRun) return;
  if (task.isLeaf) {
    if (!terminal.isTty || productionName === null) return;
    const question = `This will delete ${escapeForDisplay(task.at.path)}.\n${productionName} is a production ensemble. Apply this change?`;
    if (await askYesOrNo(terminal, question)) return;
    throw new UsageError('NotConfirmed', 'the deletion was not confirmed, so nothing was deleted');
  }
  if (!terminal.isTty)
    throw new UsageError(
      'NotConfirmed',
      `cannot ask for confirmation without a terminal. Use --yes to delete the ${task.where === undefined ? 'subtree' : 'matches'}, or --dry-run to preview the deletion`,
    );
  if (task.where !== undefined) return;
  const { connect, path } = task.at;
  const undo = settings.noArchive ? ' You cannot undo this.' : '';
  const effect = `This deletes ${escapeForDisplay(path)} and all its descendants on ${connect}.${undo}`;
  await promptForZnodeName(terminal, path, effect);
}

/** @throws UsageError NotConfirmed unless the user types the name of the znode at `path`. */
export async function promptForZnodeName(terminal: Terminal, path: string, effect: string): Promise<void> {
  const name = getZnodeName(path) || '/';
  const typedName = await terminal.prompt(`${effect}\nType the znode's name (${escapeForDisplay(name)}) to confirm: `);
  if (typedName !== null && matchesTypedConfirmation(typedName, name)) return;
  throw new UsageError('NotConfirmed', 'the name that you typed is not the name of the znode, so nothing was deleted');
}
