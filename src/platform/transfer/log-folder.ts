/** Manages a folder of append-only logs. */

import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { LogFolder } from '../../app/shared/service/ports.ts';
import { createAppendOnlyLogFile } from './append-log.ts';
import { toFileError } from '../files/file-error.ts';
import { replaceFileAtomically } from '../files/replace-file.ts';

const LOG_NAME_PATTERN = /^[A-Za-z0-9][A-Za-z0-9.-]*$/;

/** A rewrite that is killed leaves this file, which is deleted with its log. */
const toRewritePath = (file: string): string => `${file}~`;

async function* encodeLines(lines: AsyncIterable<string>): AsyncGenerator<Uint8Array> {
  for await (const line of lines) yield encodeUtf8(`${line}\n`);
}

/**
 * Gives access to the logs in a folder. The folder is created with the first log.
 *
 * @param folder An absolute path.
 */
export function createLogFolderOnDisk(folder: string): LogFolder {
  const getLogPath = (name: string): string => {
    if (!LOG_NAME_PATTERN.test(name)) throw new UsageError('FileFailed', `invalid log file name: ${name}`);
    return join(folder, name);
  };
  return {
    log: (name) => createAppendOnlyLogFile(getLogPath(name)),
    async names() {
      try {
        return (await readdir(folder)).filter((name) => LOG_NAME_PATTERN.test(name)).sort();
      } catch (error) {
        if (getSystemErrorCode(error) === 'ENOENT') return [];
        throw toFileError(folder, error);
      }
    },
    async rewrite(name, lines) {
      const file = getLogPath(name);
      const options = { temporaryFile: toRewritePath(file) };
      await replaceFileAtomically(file, encodeLines(lines), options).catch((error: unknown) => {
        throw toFileError(file, error);
      });
    },
    async remove(name) {
      const file = getLogPath(name);
      for (const each of [toRewritePath(file), file])
        await rm(each, { force: true }).catch((error: unknown) => {
          throw toFileError(each, error);
        });
    },
  };
}
