/** The files and the time zone that the console sees. */

import { appendFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { concatBytes } from '../../../core/base/bytes.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConsoleMachine } from '../service/ports.ts';
import { makeDirectory } from '../../../platform/files/make-directory.ts';
import { localClockWithZone, zoneMinutes } from '../../../platform/runtime/local-time.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { openRegular, writtenPlace } from '../../../platform/transfer/regular-file.ts';
import { isStream, saveFile } from '../../../platform/files/save-file.ts';
import { sharedLogFolder } from './shared-log.ts';

interface MachineOptions {
  readonly dataDirectory: string;
  /** What names of files are relative to. */
  readonly folder: string;
  /** Only files within that folder: whoever sits at a browser need not own this machine. */
  readonly confined?: boolean;
  /** Allows output to pipes and devices. The app does not, because a pipe without a reader blocks a shared thread. */
  readonly writesToDevices?: boolean;
}

/** All that a stream gives. @throws UsageError FileFailed as soon as it is too much */
export async function readBounded(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > bytesMax)
      throw new UsageError(
        'FileFailed',
        `${name}: it has more than ${bytesMax} bytes, which is more than the servers take (jute.maxbuffer)`,
      );
    parts.push(chunk);
  }
  return concatBytes(parts);
}

export function nodeConsoleMachine(options: MachineOptions): ConsoleMachine {
  const { dataDirectory, folder, confined = false, writesToDevices = false } = options;
  const locate = (name: string): string => {
    const file = resolve(folder, name.replace(/^~(?=[/\\])/, homedir));
    if (confined && !file.startsWith(resolve(folder) + sep))
      throw new UsageError('FileFailed', `${name}: in a browser the console reaches only the files in ${folder}`);
    return file;
  };
  const onFile = async <T>(name: string, work: (file: string) => Promise<T>): Promise<T> => {
    const file = locate(name);
    return work(file).catch((error: unknown) => {
      throw fileFailure(file, error);
    });
  };
  return {
    platform: process.platform,
    locate,
    timeText: localClockWithZone,
    zoneMinutes,
    histories: sharedLogFolder(join(dataDirectory, 'console', 'typed')),
    readFile: (name, bytesMax) =>
      onFile(name, async (file) => readBounded(file, (await openRegular(file)).createReadStream(), bytesMax)),
    writeFile: (name, data) =>
      onFile(name, async (file) => {
        if (writesToDevices && (await isStream(file))) return appendFile(file, data);
        await makeDirectory(folder, 0o700);
        await saveFile(await writtenPlace(file, name), data);
      }),
  };
}
