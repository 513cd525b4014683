import { matchesTypedConfirmation, escapeForDisplay } from '../../../core/model/display-escape.ts';
import { getZnodeName } from '../../../core/model/znode-path.ts';
import type { Terminal } from '../../../app/cli/terminal.ts';

/** Asks the user to confirm a recursive delete by typing the znode's name. Returns whether the name matched. */
export async function confirmSubtreeDeletion(terminal: Terminal, connect: string, path: string): Promise<boolean> {
  const name = getZnodeName(path);
  const typedName = await terminal.prompt(
    `This deletes ${escapeForDisplay(path)} on ${connect} with everything below it. It cannot be undone.\nType its name (${escapeForDisplay(name)}) to go on: `,
  );
  return typedName !== null && matchesTypedConfirmation(typedName, name);
}
