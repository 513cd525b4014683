/** Reads small files that the user specifies. Their paths may start with `~/`. */

import { readFile, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { HomeFolderFiles } from '../../app/service/access-ports.ts';

const MESSAGES_BY_CODE: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EACCES: 'this user may not read it',
  EPERM: 'this user may not read it',
};

/**
 * Gives access to the home directory of the user who runs the app. Error messages omit the file name, so that callers
 * can embed them in their own message.
 */
export const localHomeDirectoryAccess: HomeFolderFiles = {
  expand: (path) => (/^~[\\/]/.test(path) ? join(homedir(), path.slice(2)) : path),
  abbreviate: (path) =>
    path.startsWith(homedir() + sep) ? `~${path.slice(homedir().length).replaceAll(sep, '/')}` : path,
  async read(path, maxBytes) {
    const file = localHomeDirectoryAccess.expand(path);
    const stats = await stat(file).catch(throwFileError);
    if (!stats.isFile()) throw new UsageError('FileFailed', 'it is a folder, a pipe or a device');
    if (stats.size > maxBytes) throw new UsageError('FileFailed', `it is larger than ${maxBytes} bytes`);
    return readFile(file).catch(throwFileError);
  },
};

function throwFileError(error: unknown): never {
  const { code = '', message } = error as NodeJS.ErrnoException;
  throw new UsageError('FileFailed', MESSAGES_BY_CODE[code] ?? message);
}
