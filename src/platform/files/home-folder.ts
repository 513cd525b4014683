/** Small files that people name, also by `~/`. */

import { readFile, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { HomeFolder } from '../../app/service/access-ports.ts';

const CAUSES: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EACCES: 'this user may not read it',
  EPERM: 'this user may not read it',
};

/** That of the user who runs the app. The message of a failure is a clause without the file's name. */
export const homeFolder: HomeFolder = {
  expand: (path) => (/^~[\\/]/.test(path) ? join(homedir(), path.slice(2)) : path),
  abbreviate: (path) =>
    path.startsWith(homedir() + sep) ? `~${path.slice(homedir().length).replaceAll(sep, '/')}` : path,
  async read(path, bytesMax) {
    const file = homeFolder.expand(path);
    const facts = await stat(file).catch(refuse);
    if (!facts.isFile()) throw new UsageError('FileFailed', 'it is a folder, a pipe or a device');
    if (facts.size > bytesMax) throw new UsageError('FileFailed', `it is larger than ${bytesMax} bytes`);
    return readFile(file).catch(refuse);
  },
};

function refuse(error: unknown): never {
  const { code = '', message } = error as NodeJS.ErrnoException;
  throw new UsageError('FileFailed', CAUSES[code] ?? message);
}
