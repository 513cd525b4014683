import { matchesTypedConfirmation, escapeForDisplay } from '../../../core/model/display-escape.ts';
import { getZnodeName } from '../../../core/model/znode-path.ts';
import type { Terminal } from '../../../app/cli/terminal.ts';

/** Asks the user to confirm a recursive delete by typing the znode's name. Returns whether the name matched. */
export async function confirmSubtreeDeletion(terminal: Terminal, connect: string, path: string): Promise<boolean> {
  const name = getZnodeName(path);
  const typedName = await terminal.prompt(
    `This deletes ${escapeForDisplay(path)} and all its descendants on ${connect}. You cannot undo this.\nType the znode's name (${escapeForDisplay(name)}) to confirm: `,
  );
  return typedName !== null && matchesTypedConfirmation(typedName, name);
}
