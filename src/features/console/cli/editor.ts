/** A value in the person's own editor. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../../core/model/errors.ts';
import { decodeUnicodeFile } from '../../../core/values/editable-text.ts';

const NOT_UNICODE = 'the editor did not save the value as UTF-8, so nothing was written; set its encoding to UTF-8';

/** @param say is told where the edited text stays when it could not be saved */
export const editorOf =
  (say: (text: string) => void) =>
  async (text: string, save: (edited: string) => Promise<void>): Promise<void> => {
    const { env, platform } = process;
    const editor = env['VISUAL'] || env['EDITOR'] || (platform === 'win32' ? 'notepad' : 'vi');
    const folder = await mkdtemp(join(tmpdir(), 'zooscope-edit-'));
    const file = join(folder, 'value');
    await writeFile(file, text, { mode: 0o600 });
    try {
      // The editor may have arguments of its own, as in `code --wait`.
      const line = `${editor} "${platform === 'win32' ? '%ZOOSCOPE_VALUE%' : '$ZOOSCOPE_VALUE'}"`;
      const [code] = (await once(
        spawn(line, { shell: true, stdio: 'inherit', env: { ...env, ZOOSCOPE_VALUE: file } }),
        'exit',
      )) as [number | null];
      if (code !== 0)
        throw new UsageError(
          'FileFailed',
          `${editor} did not end well, so nothing was written; EDITOR names another editor`,
        );
      const edited = decodeUnicodeFile(await readFile(file));
      if (edited === null) throw new UsageError('FileFailed', NOT_UNICODE);
      await save(edited);
    } catch (error) {
      say(`The text stays in ${file}\n`);
      throw error;
    }
    await rm(folder, { recursive: true, force: true });
  };
