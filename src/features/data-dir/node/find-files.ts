/** Lists the files in and below a folder that may belong to a server. */

import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import { reportLimit, toIncompleteReason, type IncompleteReason } from '#core/model/completeness.ts';
import type { DataDirFileFormat } from '../core/ports.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { detectFileType, treatArchiveAsOtherFileType } from '#platform/files/file-content.ts';

export interface DataDirFileEntry {
  /** The path shown to the user. For a file in an archive, this is the archive's path followed by the entry's path. */
  readonly displayPath: string;
  /** The path on disk from which the file can be read. */
  readonly file: string;
  readonly bytes: number;
  readonly modifiedMs: number;
  /** The detected file type. Undefined if the file's content was not examined. */
  readonly content?: DataDirFileFormat;
}

/** Matches the file name of a snapshot or a transaction log. */
export const SNAPSHOT_OR_LOG_NAME_PATTERN = /^(?:snapshot\.[0-9a-f]{1,15}(?:\.gz|\.snappy)?|log\.[0-9a-f]{1,15})$/i;
export const MYID_OR_EPOCH_NAME_PATTERN = /^(?:myid|currentEpoch(?:\.tmp)?|acceptedEpoch|updatingEpoch)$/;
export const TEXT_LOG_NAME_PATTERN = /^(?!\.).*(?:zookeeper|audit|server).*\.(?:log|out)(?:\.[\d-]+)?$/i;
/** The number of directory levels to search. Three levels reach a path such as `backup/zk-1/data/version-2`. */
const MAX_DEPTH = 3;
const MAX_FOLDERS = 2_000;
/**
 * The maximum number of files with unrecognized names whose content is examined. Files nearest to the opened directory
 * come first.
 */
export const MAX_UNRECOGNIZED_FILES_TO_EXAMINE = 10_000;

/** Returns whether the name is that of a configuration file, such as zoo.cfg or Kafka's zookeeper.properties. */
export const isConfigFileName = (path: string): boolean => /\.(?:cfg|properties)$/i.test(path);

/**
 * Returns whether a file name is that of a snapshot, a transaction log, a myid file, an epoch file or a text log. The
 * file's content is not checked.
 */
export const isServerFileName = (name: string): boolean =>
  SNAPSHOT_OR_LOG_NAME_PATTERN.test(name) || MYID_OR_EPOCH_NAME_PATTERN.test(name) || TEXT_LOG_NAME_PATTERN.test(name);

/**
 * Returns an array with one entry for the file. The array is empty if the path is not a regular file, or if the file no
 * longer exists, for example after the server's autopurge.
 */
export async function statDataDirFile(file: string): Promise<DataDirFileEntry[]> {
  const found = await stat(file).catch((error: unknown) => {
    if (getSystemErrorCode(error) === 'ENOENT') return null;
    throw toFileError(file, error);
  });
  return found?.isFile() === true ? [{ displayPath: file, file, bytes: found.size, modifiedMs: found.mtimeMs }] : [];
}

/** Works like `statDataDirFile`, and also detects the file type from the content. */
export const statDataDirFileAndDetectType = async (file: string): Promise<DataDirFileEntry[]> =>
  (await statDataDirFile(file)).map((found) => ({
    ...found,
    content: treatArchiveAsOtherFileType(detectFileType(file)),
  }));

/**
 * Searches a directory, down to `MAX_DEPTH` levels, for files that may belong to a ZooKeeper server.
 *
 * @param incomplete Receives the first reason why a subdirectory was not searched.
 * @throws UsageError with code FileFailed if the directory cannot be read.
 */
export async function findServerFiles(root: string, incomplete: IncompleteReason[] = []): Promise<DataDirFileEntry[]> {
  const found = basename(root) === 'version-2' ? await statDataDirFileAndDetectType(join(root, '..', 'myid')) : [];
  const others: string[] = [];
  const folders = [{ folder: root, depth: 0 }];
  for (const { folder, depth } of folders) {
    const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
      if (depth === 0 || basename(folder) === 'version-2') throw toFileError(folder, error);
      const isDenied = ['EACCES', 'EPERM'].includes(getSystemErrorCode(error) ?? '');
      if (isDenied && basename(folder) !== 'lost+found')
        incomplete[0] ??= toIncompleteReason(toFileError(folder, error));
      return [];
    });
    for (const entry of entries) {
      const path = join(folder, entry.name);
      if (isServerFileName(entry.name)) found.push(...(await statDataDirFileAndDetectType(path)));
      else if (!entry.isDirectory()) others.push(path);
      if (!isServerFileName(entry.name) && !entry.isFile() && depth < MAX_DEPTH && folders.length < MAX_FOLDERS)
        folders.push({ folder: path, depth: depth + 1 });
      else if (entry.isDirectory() && incomplete.length === 0)
        incomplete.push(
          ...reportLimit(
            true,
            depth < MAX_DEPTH ? 'folders' : 'levels',
            depth < MAX_DEPTH ? MAX_FOLDERS : MAX_DEPTH,
            path,
          ),
        );
    }
  }
  // Now examine the files with unrecognized names. If both snapshots and logs were already found by name, examine only
  // the files in the directories that contain them.
  const named = found.filter(({ displayPath }) => SNAPSHOT_OR_LOG_NAME_PATTERN.test(basename(displayPath)));
  const dataFolders = new Set(named.map(({ displayPath }) => dirname(displayPath)));
  const hasBothKinds = new Set(named.map(({ displayPath }) => basename(displayPath).split('.')[0])).size > 1;
  const examined = others.filter((path) => !hasBothKinds || dataFolders.has(dirname(path)));
  for (const path of examined.slice(0, MAX_UNRECOGNIZED_FILES_TO_EXAMINE))
    found.push(...(await statDataDirFileAndDetectType(path).catch(() => [])));
  return found;
}

/**
 * Finds audit logs and server logs in the usual places of an installation: a `logs` directory next to the dataDir, next
 * to zoo.cfg, or next to the directory of zoo.cfg. Never rejects.
 */
export async function findNearbyTextLogs(files: readonly string[]): Promise<DataDirFileEntry[]> {
  const installDirs = files.flatMap((file) =>
    basename(dirname(file)) === 'version-2'
      ? [join(file, '../../..')]
      : isConfigFileName(file)
        ? [dirname(file), join(file, '../..')]
        : [],
  );
  return findTextLogs(installDirs.map((installDir) => join(installDir, 'logs')));
}

/** Finds audit logs and server logs directly in the given directories. Never rejects. */
export async function findTextLogs(folders: readonly string[]): Promise<DataDirFileEntry[]> {
  const found: DataDirFileEntry[] = [];
  for (const folder of new Set(folders)) {
    const names = await readdir(folder).catch(() => []);
    for (const name of names.filter((each) => TEXT_LOG_NAME_PATTERN.test(each)))
      found.push(...(await statDataDirFile(join(folder, name)).catch(() => [])));
  }
  return found;
}
