/** Gives the console access to local files and to the local time zone. */

import { appendFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { concatBytes } from '#core/base/bytes.ts';
import { UsageError } from '#core/model/errors.ts';
import { consoleErrorMessages } from '../core/messages.ts';
import type { ConsoleEnvironment } from '../service/ports.ts';
import { makeDirectoryRecursive } from '#platform/files/make-directory.ts';
import { formatLocalDateTimeWithOffset, getUtcOffsetMinutes } from '#platform/runtime/local-time.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { openRegularFile, resolveOutputFileSymlinks } from '#platform/transfer/regular-file.ts';
import { isDeviceOrPipe, saveFileSafely } from '#platform/files/save-file.ts';
import { createMultiProcessLogFolder } from '#platform/transfer/shared-log.ts';

interface ConsoleEnvironmentOptions {
  readonly dataDirectory: string;
  /** The directory against which relative file names are resolved. */
  readonly folder: string;
  /**
   * Restricts access to files inside `folder`, because a user who connects through a browser may not own this machine.
   */
  readonly confined?: boolean;
  /**
   * Whether console output may be written to pipes and device files. The desktop app disables this. A write to a pipe
   * that has no reader would block a thread that other file operations also need.
   */
  readonly writesToDevices?: boolean;
}

/**
 * Reads a whole stream into memory.
 *
 * @throws UsageError with code FileFailed as soon as the stream exceeds `maxBytes`.
 */
export async function readStreamWithLimit(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > maxBytes)
      throw new UsageError('FileFailed', consoleErrorMessages.fileTooLarge({ name, bytes: maxBytes }));
    parts.push(chunk);
  }
  return concatBytes(parts);
}

export function createNodeJsConsoleEnvironment(options: ConsoleEnvironmentOptions): ConsoleEnvironment {
  const { dataDirectory, folder, confined = false, writesToDevices = false } = options;
  const locate = (name: string): string => {
    const file = resolve(folder, name.replace(/^~(?=[/\\])/, homedir));
    if (confined && !file.startsWith(resolve(folder) + sep))
      throw new UsageError('FileFailed', consoleErrorMessages.outsideFolder({ name, folder }));
    return file;
  };
  const withFile = async <T>(name: string, work: (file: string) => Promise<T>): Promise<T> => {
    const file = locate(name);
    return work(file).catch((error: unknown) => {
      throw toFileError(file, error);
    });
  };
  return {
    loadPatchComparer: async (request) =>
      (await import('./patch-comparer.ts')).loadPatchComparer(request, dataDirectory),
    platform: process.platform,
    locate,
    timeText: formatLocalDateTimeWithOffset,
    zoneMinutes: getUtcOffsetMinutes,
    histories: createMultiProcessLogFolder(join(dataDirectory, 'console', 'typed')),
    readFile: (name, maxBytes) =>
      withFile(name, async (file) =>
        readStreamWithLimit(file, (await openRegularFile(file)).createReadStream(), maxBytes),
      ),
    writeFile: (name, data) =>
      withFile(name, async (file) => {
        if (writesToDevices && (await isDeviceOrPipe(file))) return appendFile(file, data);
        await makeDirectoryRecursive(folder, 0o700);
        await saveFileSafely(await resolveOutputFileSymlinks(file, name), data);
      }),
  };
}
