/** Lists the files in and below a folder that may belong to a server. */

import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { systemCode } from '../../../core/base/thrown.ts';
import type { FileContent } from '../core/ports.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { classifyFile, toFileContent } from '../../../platform/files/file-content.ts';

export interface FoundFile {
  /** As a person would look for it; within an archive, the archive's path and its own. */
  readonly place: string;
  /** Where it can be read. */
  readonly file: string;
  readonly bytes: number;
  readonly modifiedMs: number;
  /** Missing if the file was not examined. */
  readonly content?: FileContent;
}

/** A snapshot or a transaction log. */
export const DATA_NAME = /^(?:snapshot\.[0-9a-f]{1,15}(?:\.gz|\.snappy)?|log\.[0-9a-f]{1,15})$/i;
export const NOTE_NAME = /^(?:myid|currentEpoch(?:\.tmp)?|acceptedEpoch|updatingEpoch)$/;
export const TEXT_NAME = /^(?!\.).*(?:zookeeper|audit|server).*\.(?:log|out)(?:\.[\d-]+)?$/i;
/** As in `backup/zk-1/data/version-2`. */
const DEPTH_MAX = 3;
const FOLDERS_MAX = 2_000;
/** How many files with other names are examined, those nearest to the opened folder first. */
export const OTHER_FILES_MAX = 10_000;

/** zoo.cfg, or Kafka's zookeeper.properties. */
export const isConfigName = (path: string): boolean => /\.(?:cfg|properties)$/i.test(path);

/** Whether a file of this name is of use, whatever it contains. */
export const isServerFile = (name: string): boolean =>
  DATA_NAME.test(name) || NOTE_NAME.test(name) || TEXT_NAME.test(name);

/** @returns none for what is no regular file, or was purged meanwhile */
export async function describeFile(file: string): Promise<FoundFile[]> {
  const found = await stat(file).catch((error: unknown) => {
    if (systemCode(error) === 'ENOENT') return null;
    throw fileFailure(file, error);
  });
  return found?.isFile() === true ? [{ place: file, file, bytes: found.size, modifiedMs: found.mtimeMs }] : [];
}

/** Like describeFile, with the content. */
export const examineFile = async (file: string): Promise<FoundFile[]> =>
  (await describeFile(file)).map((found) => ({ ...found, content: toFileContent(classifyFile(file)) }));

/** What is of use in a folder and a few levels below it. @throws UsageError FileFailed */
export async function filesBelow(top: string): Promise<FoundFile[]> {
  const found = basename(top) === 'version-2' ? await examineFile(join(top, '..', 'myid')) : [];
  const others: string[] = [];
  const folders = [{ folder: top, depth: 0 }];
  for (const { folder, depth } of folders) {
    const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
      // Such as lost+found.
      if (depth > 0 && basename(folder) !== 'version-2') return [];
      throw fileFailure(folder, error);
    });
    for (const entry of entries) {
      const path = join(folder, entry.name);
      if (isServerFile(entry.name)) found.push(...(await examineFile(path)));
      else if (!entry.isDirectory()) others.push(path);
      if (!isServerFile(entry.name) && !entry.isFile() && depth < DEPTH_MAX && folders.length < FOLDERS_MAX)
        folders.push({ folder: path, depth: depth + 1 });
    }
  }
  // Where both kinds have their usual names, only the files beside them matter.
  const named = found.filter(({ place }) => DATA_NAME.test(basename(place)));
  const dataFolders = new Set(named.map(({ place }) => dirname(place)));
  const hasBothKinds = new Set(named.map(({ place }) => basename(place).split('.')[0])).size > 1;
  const examined = others.filter((path) => !hasBothKinds || dataFolders.has(dirname(path)));
  for (const path of examined.slice(0, OTHER_FILES_MAX)) found.push(...(await examineFile(path).catch(() => [])));
  return found;
}

/** Audit logs and server logs where an installation has them: in `logs` beside the dataDir, or beside zoo.cfg or its folder. Never rejects. */
export async function textsBeside(files: readonly string[]): Promise<FoundFile[]> {
  const homes = files.flatMap((file) =>
    basename(dirname(file)) === 'version-2'
      ? [join(file, '../../..')]
      : isConfigName(file)
        ? [dirname(file), join(file, '../..')]
        : [],
  );
  const found: FoundFile[] = [];
  for (const folder of new Set(homes.map((home) => join(home, 'logs')))) {
    const names = await readdir(folder).catch(() => []);
    for (const name of names.filter((each) => TEXT_NAME.test(each)))
      found.push(...(await describeFile(join(folder, name)).catch(() => [])));
  }
  return found;
}
