/** Describes what an export did to the files that were already on this machine. */

export interface FileList {
  readonly count: number;
  /** The paths relative to the export's folder. A folder ends with a slash. A stored job keeps only the first few. */
  readonly paths: string[];
}

/**
 * - deleted, overwritten: the previous content is in the trash.
 * - kept: the file has no znode, but git ignores it or an editor or the system created it.
 * - gitIgnored: the export has this file, but git would not commit it.
 * - lineEndings: the export has this file, but git would convert its line endings.
 */
export const FILE_LIST_KINDS = ['deleted', 'overwritten', 'kept', 'gitIgnored', 'lineEndings'] as const;
export type FileListKind = (typeof FILE_LIST_KINDS)[number];

export interface LocalFileChanges extends Readonly<Partial<Record<FileListKind, FileList | undefined>>> {
  /** False for a dry run and for an export that failed. The lists then show what the export would do. */
  readonly isApplied: boolean;
  /** The number of files before the export, without those that it always keeps. */
  readonly total: number;
  /** The folder that holds the deleted and overwritten files, or null if there are none. */
  readonly trash: string | null;
}

export function limitFileLists(changes: LocalFileChanges, maxPaths: number): LocalFileChanges {
  const limited = { ...changes };
  for (const kind of FILE_LIST_KINDS) {
    const list = changes[kind];
    if (list !== undefined) limited[kind] = { count: list.count, paths: list.paths.slice(0, maxPaths) };
  }
  return limited;
}
