/** Selects the files of one server among those that were found. */

import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../../core/model/errors.ts';
import { DATA_NAME, NOTE_NAME, TEXT_NAME, type FoundFile } from './find-files.ts';

export interface SelectedFiles {
  /** Everything in the selected folders, apart from `texts`, and `myid`. */
  readonly files: FoundFile[];
  readonly texts: FoundFile[];
  /** Snapshots and logs in other folders. */
  readonly elsewhere: FoundFile[];
  /** Logs in dataDir and snapshots in dataLogDir, if zoo.cfg sets both. */
  readonly misplaced: FoundFile[];
}

const KINDS = ['snapshot', 'log'] as const;
type Kind = (typeof KINDS)[number];

const hasName = (pattern: RegExp, { place }: FoundFile): boolean => pattern.test(basename(place));
const hasPrefix = (kind: Kind, { place }: FoundFile): boolean => basename(place).startsWith(`${kind}.`);
const listFolders = (files: readonly FoundFile[]): string[] => [...new Set(files.map(({ place }) => dirname(place)))];

/** @returns null if no file is of this kind @throws UsageError BadDataDirectory if several folders are equally likely */
function selectFolder(path: string, kind: Kind, found: readonly FoundFile[], home: string): string | null {
  const named = found.filter((file) => hasName(DATA_NAME, file) && hasPrefix(kind, file));
  const all = listFolders(named.length > 0 ? named : found.filter(({ content }) => content?.kind === kind));
  // A server reads its version-2, whatever copies lie beside it.
  const own = [join(home, 'version-2'), home].find((folder) => all.includes(folder));
  if (own !== undefined || all.length <= 1) return own ?? all[0] ?? null;
  throw new UsageError(
    'BadDataDirectory',
    `${path} has the files of several servers; name one of them: ${all.sort().slice(0, 7).join(', ')}`,
  );
}

/**
 * @param configured dataDir and, if it differs, dataLogDir; empty unless `path` is a zoo.cfg
 * @throws UsageError BadDataDirectory if the files belong to no server, or to several
 */
export function selectServerFiles(
  path: string,
  found: readonly FoundFile[],
  configured: readonly string[],
): SelectedFiles {
  const homes = { snapshot: configured[0] ?? path, log: configured.at(-1) ?? path };
  const folders = {
    snapshot: selectFolder(path, 'snapshot', found, homes.snapshot),
    log: selectFolder(path, 'log', found, homes.log),
  };
  const selected = [folders.snapshot, folders.log].filter((folder) => folder !== null);
  if (selected.length === 0)
    throw new UsageError(
      'BadDataDirectory',
      `${path} has no snapshot and no transaction log: they are in version-2, below the dataDir and dataLogDir of zoo.cfg`,
    );
  const result: SelectedFiles = { files: [], texts: [], elsewhere: [], misplaced: [] };
  for (const file of found) {
    const folder = dirname(file.place);
    const kind = KINDS.find((each) => each === file.content?.kind) ?? KINDS.find((each) => hasPrefix(each, file));
    const isOwnNote = hasName(NOTE_NAME, file) && selected.some((own) => file.place === join(own, '..', 'myid'));
    if (kind === undefined && hasName(TEXT_NAME, file)) result.texts.push(file);
    else if (kind === undefined ? isOwnNote || selected.includes(folder) : folder === (folders[kind] ?? selected[0]))
      result.files.push(file);
    else if (kind !== undefined && (hasName(DATA_NAME, file) || file.content?.kind === kind))
      result.elsewhere.push(file);
    const isIn = (home: string): boolean => configured.length > 1 && folder === join(home, 'version-2');
    if ((hasPrefix('log', file) && isIn(homes.snapshot)) || (hasPrefix('snapshot', file) && isIn(homes.log)))
      result.misplaced.push(file);
  }
  return result;
}
