/** What a person has to say to a deletion. */

import { isTyped, visible } from '../../../core/model/visible-text.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import type { Terminal } from '../../../app/cli/terminal.ts';

/** Whether a person has typed the name of the node that is to go. */
export async function confirmDelete(terminal: Terminal, connect: string, path: string): Promise<boolean> {
  const name = nodeName(path);
  const answer = await terminal.ask(
    `This deletes ${visible(path)} on ${connect} with everything below it. It cannot be undone.\nType its name (${visible(name)}) to go on: `,
  );
  return answer !== null && isTyped(answer, name);
}
