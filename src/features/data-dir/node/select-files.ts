/** Selects the files that belong to one server from all the files that were found. */

import { basename, dirname, join } from 'node:path';
import { dataDirErrors } from '../contract/errors.ts';
import { UsageError } from '#core/model/errors.ts';
import {
  SNAPSHOT_OR_LOG_NAME_PATTERN,
  MYID_OR_EPOCH_NAME_PATTERN,
  TEXT_LOG_NAME_PATTERN,
  type DataDirFileEntry,
} from './find-files.ts';
import { joinMessages } from '#core/base/keyed-message.ts';
import { describeIncomplete, type IncompleteReasons } from '#core/model/completeness.ts';

export interface SelectedServerFiles {
  /**
   * The `myid` file and all files in the selected directories. The server's human-readable log files are in `texts`
   * instead.
   */
  readonly files: DataDirFileEntry[];
  readonly texts: DataDirFileEntry[];
  /** Snapshots and transaction logs in directories that were not selected. */
  readonly elsewhere: DataDirFileEntry[];
  /**
   * Files in the wrong directory: transaction logs in dataDir, and snapshots in dataLogDir. This applies only if
   * zoo.cfg sets both directories.
   */
  readonly misplaced: DataDirFileEntry[];
}

const KINDS = ['snapshot', 'log'] as const;
type Kind = (typeof KINDS)[number];

const hasName = (pattern: RegExp, { displayPath }: DataDirFileEntry): boolean => pattern.test(basename(displayPath));
const hasPrefix = (kind: Kind, { displayPath }: DataDirFileEntry): boolean =>
  basename(displayPath).startsWith(`${kind}.`);
const listFolders = (files: readonly DataDirFileEntry[]): string[] => [
  ...new Set(files.map(({ displayPath }) => dirname(displayPath))),
];

/**
 * Returns the directory that holds the server's files of this kind, or null if there are no such files.
 *
 * @throws UsageError with code BadDataDirectory if several directories are equally likely.
 */
function selectFolder(path: string, kind: Kind, found: readonly DataDirFileEntry[], home: string): string | null {
  const named = found.filter((file) => hasName(SNAPSHOT_OR_LOG_NAME_PATTERN, file) && hasPrefix(kind, file));
  const all = listFolders(named.length > 0 ? named : found.filter(({ content }) => content?.kind === kind));
  // A server reads its own `version-2` directory, so prefer that over any copies next to it.
  const preferred = [join(home, 'version-2'), home].find((folder) => all.includes(folder));
  if (preferred !== undefined || all.length <= 1) return preferred ?? all[0] ?? null;
  throw new UsageError(
    'BadDataDirectory',
    dataDirErrors.severalServers({ path, folders: all.sort().slice(0, 7).join(', ') }),
  );
}

/**
 * Selects the snapshot directory and the log directory of one server. Then groups the files in `found` by their kind
 * and location.
 *
 * @param configured The dataDir and, if it differs, the dataLogDir. Empty unless `path` is a zoo.cfg.
 * @throws UsageError with code BadDataDirectory if the files belong to no server or to several servers.
 */
export function selectFilesOfOneServer(
  path: string,
  found: readonly DataDirFileEntry[],
  configured: readonly string[],
  incomplete: IncompleteReasons = [],
): SelectedServerFiles {
  const homes = { snapshot: configured[0] ?? path, log: configured.at(-1) ?? path };
  const folders = {
    snapshot: selectFolder(path, 'snapshot', found, homes.snapshot),
    log: selectFolder(path, 'log', found, homes.log),
  };
  if (folders.snapshot === null && folders.log === null) throw createNoFilesError(path, incomplete);

  const result: SelectedServerFiles = { files: [], texts: [], elsewhere: [], misplaced: [] };
  const hasSeparateLogDir = configured.length > 1;
  for (const file of found) {
    const group = classifyFile(file, folders);
    if (group !== null) result[group].push(file);
    if (hasSeparateLogDir && isMisplaced(file, homes)) result.misplaced.push(file);
  }
  return result;
}

function createNoFilesError(path: string, incomplete: IncompleteReasons): UsageError {
  const describe = /\.(?:log|out)$/i.test(path) ? dataDirErrors.textLog : dataDirErrors.noFiles;
  const notice = describeIncomplete(incomplete);
  return new UsageError(
    'BadDataDirectory',
    notice === null ? describe({ path }) : joinMessages('sentence', [describe({ path }), notice]),
  );
}

/**
 * Returns the group of a file, or null if the file is ignored.
 *
 * @param folders The selected directory for each kind of file.
 */
function classifyFile(
  file: DataDirFileEntry,
  folders: Readonly<Record<Kind, string | null>>,
): 'files' | 'texts' | 'elsewhere' | null {
  const folder = dirname(file.displayPath);
  const selected = [folders.snapshot, folders.log].filter((each) => each !== null);
  const kind = KINDS.find((each) => each === file.content?.kind) ?? KINDS.find((each) => hasPrefix(each, file));

  if (kind !== undefined) {
    if (folder === (folders[kind] ?? selected[0])) return 'files';
    return hasName(SNAPSHOT_OR_LOG_NAME_PATTERN, file) || file.content?.kind === kind ? 'elsewhere' : null;
  }

  if (hasName(TEXT_LOG_NAME_PATTERN, file)) return 'texts';
  const isOwnMyid =
    hasName(MYID_OR_EPOCH_NAME_PATTERN, file) && selected.some((each) => file.displayPath === join(each, '..', 'myid'));
  return isOwnMyid || selected.includes(folder) ? 'files' : null;
}

/** Whether the file is a transaction log in dataDir, or a snapshot in dataLogDir. */
function isMisplaced(file: DataDirFileEntry, homes: Readonly<Record<Kind, string>>): boolean {
  const isIn = (home: string): boolean => dirname(file.displayPath) === join(home, 'version-2');
  return (hasPrefix('log', file) && isIn(homes.snapshot)) || (hasPrefix('snapshot', file) && isIn(homes.log));
}
