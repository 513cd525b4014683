/** Lets the user edit a znode value in an external text editor. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '#core/model/errors.ts';
import { readTextFile } from '#platform/files/text-files.ts';
import { runUserCommand } from '#platform/processes/user-command.ts';

/**
 * Returns a function that opens text in the user's editor and saves the result.
 *
 * @param print Called if saving fails, to tell the user which temporary file still holds the edited text.
 */
export const createExternalEditor =
  (print: (text: string) => void) =>
  async (text: string, save: (edited: string) => Promise<void>): Promise<void> => {
    const { env, platform } = process;
    const editor = env['VISUAL'] || env['EDITOR'] || (platform === 'win32' ? 'notepad' : 'vi');
    const folder = await mkdtemp(join(tmpdir(), 'zooscope-edit-'));
    const file = join(folder, 'value');
    await writeFile(file, text, { mode: 0o600 });
    try {
      // The editor command runs in a shell because it may include arguments, as in `code --wait`.
      const commandLine = `${editor} "${platform === 'win32' ? '%ZOOSCOPE_VALUE%' : '$ZOOSCOPE_VALUE'}"`;
      const outcome = await runUserCommand(commandLine, { output: 'terminal', env: { ZOOSCOPE_VALUE: file } });
      if (outcome.kind !== 'exited' || outcome.code !== 0)
        throw new UsageError(
          'FileFailed',
          `the editor ${editor} exited with an error, so nothing was written. To use another editor, set VISUAL or EDITOR`,
        );
      await save(await readTextFile(file));
    } catch (error) {
      print(`Your text is saved in ${file}\n`);
      throw error;
    }
    await rm(folder, { recursive: true, force: true });
  };
