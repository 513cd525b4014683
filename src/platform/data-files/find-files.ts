/** Which files are one server's: in a folder, by a zoo.cfg, or among what an archive has. */

import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { systemCode } from '../../base/thrown.ts';
import { UsageError } from '../../model/errors.ts';
import { fileFailure } from '../files/file-failure.ts';

export interface FoundFile {
  /** As a person would look for it; within an archive, the archive's path and its own. */
  readonly place: string;
  /** Where it can be read. */
  readonly file: string;
  readonly bytes: number;
  readonly modifiedMs: number;
}

/** A snapshot or a transaction log. */
export const DATA_NAME = /^(?:snapshot\.[0-9a-f]{1,15}(?:\.gz|\.snappy)?|log\.[0-9a-f]{1,15})$/i;
const NOTE_NAME = /^(?:myid|currentEpoch|acceptedEpoch)$/;
const TEXT_NAME = /^(?!\.).*(?:zookeeper|audit|server).*\.(?:log|out)(?:\.[\d-]+)?$/i;
/** As in `backup/zk-1/data/version-2`. */
const DEPTH_MAX = 3;
const FOLDERS_MAX = 2_000;

/** Whether a file of this name is of any use. */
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

/** What is of use in a folder and a few levels below it. @throws UsageError FileFailed */
export async function filesBelow(top: string): Promise<FoundFile[]> {
  const found = basename(top) === 'version-2' ? await describeFile(join(top, '..', 'myid')) : [];
  const folders = [{ folder: top, depth: 0 }];
  for (const { folder, depth } of folders) {
    const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
      // Such as lost+found.
      if (depth > 0 && basename(folder) !== 'version-2') return [];
      throw fileFailure(folder, error);
    });
    for (const entry of entries) {
      const path = join(folder, entry.name);
      if (isServerFile(entry.name)) found.push(...(await describeFile(path)));
      else if (!entry.isFile() && depth < DEPTH_MAX && folders.length < FOLDERS_MAX)
        folders.push({ folder: path, depth: depth + 1 });
    }
  }
  return found;
}

/** Audit logs and server logs where an installation has them: in `logs` beside the dataDir, or beside zoo.cfg or its folder. Never rejects. */
export async function textsBeside(files: readonly string[]): Promise<FoundFile[]> {
  const homes = files.flatMap((file) =>
    basename(dirname(file)) === 'version-2'
      ? [join(file, '../../..')]
      : file.endsWith('.cfg')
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

/** Sorts out what was found. @throws UsageError BadDataDirectory where it is of no server, or of several */
export function ofOneServer(
  path: string,
  found: readonly FoundFile[],
): { readonly files: FoundFile[]; readonly texts: FoundFile[] } {
  const named = (pattern: RegExp): FoundFile[] => found.filter(({ place }) => pattern.test(basename(place)));
  const folders = ['snapshot.', 'log.'].flatMap((kind) => {
    const all = [
      ...new Set(
        named(DATA_NAME)
          .filter(({ place }) => basename(place).startsWith(kind))
          .map(({ place }) => dirname(place)),
      ),
    ];
    // A server reads its version-2, whatever copies lie beside it.
    const own = all.filter((folder) => folder === path || folder === join(path, 'version-2')).slice(-1);
    if (own.length > 0 || all.length <= 1) return own.length > 0 ? own : all;
    throw new UsageError(
      'BadDataDirectory',
      `${path} has the files of several servers; name one of them: ${all.sort().slice(0, 7).join(', ')}`,
    );
  });
  if (folders.length === 0)
    throw new UsageError(
      'BadDataDirectory',
      `${path} has no snapshot.* and no log.*: they lie in version-2, below dataDir and dataLogDir of zoo.cfg`,
    );
  const isOwn = ({ place }: FoundFile): boolean =>
    folders.some((folder) => dirname(place) === folder || place === join(folder, '..', 'myid'));
  return { files: [...named(DATA_NAME), ...named(NOTE_NAME)].filter(isOwn), texts: named(TEXT_NAME) };
}
