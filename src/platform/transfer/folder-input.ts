/** Reads a plain folder as a subtree. */

import { lstat, readdir, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, sep } from 'node:path';
import { getErrorText, joinMessages, prefixMessage, type MessageText } from '../../core/base/keyed-message.ts';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { UsageError } from '../../core/model/errors.ts';
import { getInvalidPathText } from '../../core/model/znode-path.ts';
import { createExclusionMatcher, type ExclusionMatcher } from '../../core/transfer/exclusions.ts';
import type { ExportFolderContent, ExportFolderInput } from '../../core/transfer/ports.ts';
import { MAX_IN_MEMORY_EXPORT_BYTES } from '../../core/transfer/third-party/bytes.ts';
import { detectFileType } from '../files/file-content.ts';
import { toFileError } from '../files/file-error.ts';
import { isInsideFolder } from '../files/windows-names.ts';
import {
  DATA_FILE_NAME,
  IGNORED_NAMES,
  isZnodeName,
  METADATA_FILE_NAME,
  parseFolderMetadata,
  readFolderMetadata,
  STAGING_FOLDER_NAME,
  toStoredName,
  type FolderMetadata,
} from './folder-layout.ts';
import { GitRules } from './git-rules.ts';
import { readSortedEntries } from './sorted-entries.ts';

/** Each entry counts as this many bytes beyond its data, which also limits their number. */
const ENTRY_BYTES = 512;

export function createFolderInput(folder: string): ExportFolderInput {
  return {
    exists: async () => (await stat(folder).catch(() => null))?.isDirectory() === true,
    read: (onNodes) => new FolderReader(folder, onNodes).read(),
  };
}

/**
 * Rejects the folder of a backup archive, whose files may be encrypted.
 *
 * @throws UsageError BadExport.
 */
export async function rejectBackupArchive(folder: string): Promise<void> {
  const hasManifest = (await lstat(join(folder, 'manifest.json')).catch(() => null)) !== null;
  if (hasManifest && (await readdir(join(folder, 'data')).catch(() => [])).some((name) => /^\d{10}$/.test(name)))
    throw new UsageError('BadExport', exportFileMessages.folderIsServerData({ file: folder }));
}

/** @throws UsageError BadExport if the file is a server's snapshot or transaction log. */
export function rejectServerFile(file: string): void {
  if (['snapshot', 'log'].includes(detectFileType(file).kind))
    throw new UsageError('BadExport', exportFileMessages.folderIsServerData({ file }));
}

/** Only the top folder of an export says that it is partial, and a subfolder can be imported by itself. */
async function isInPartialExport(folder: string): Promise<boolean> {
  const parent = dirname(folder);
  if (parent === folder) return false;
  return (await readFolderMetadata(parent)).partial === true || isInPartialExport(parent);
}

function reject(problem: MessageText): never {
  throw new UsageError('BadExport', problem);
}

interface Entry {
  readonly file: string;
  /** The znode's relative path. */
  readonly path: string;
  readonly isStray: boolean;
  /** The real paths of the folders above the entry. */
  readonly ancestors: readonly string[];
}

class FolderReader {
  readonly #folder: string;
  readonly #onNodes: (nodes: number) => void;
  readonly #nodes: ExportFolderContent['nodes'][number][] = [];
  /** The rules in each folder, by its znode's path. Stray folders are omitted. */
  readonly #rules = new Map<string, GitRules>();
  readonly #strayErrors = new Map<string, UsageError>();
  /** Stray files have their own limit, so that they cannot use up that of the others. */
  readonly #bytes = { stray: 0, other: 0 };
  #root = '';
  #current: string;
  #isPartial = false;
  #excluded: readonly string[] | undefined;
  #isExcluded: ExclusionMatcher = () => false;

  constructor(folder: string, onNodes: (nodes: number) => void) {
    this.#folder = this.#current = folder;
    this.#onNodes = onNodes;
  }

  async read(): Promise<ExportFolderContent> {
    try {
      await rejectBackupArchive(this.#folder);
      this.#root = await realpath(this.#folder);
      const root = { file: this.#folder, path: '', isStray: false, ancestors: [this.#root] };
      await this.#readFolder(root, await GitRules.open(this.#root));
    } catch (error) {
      throw this.#toError(error);
    }
    const isPartial = this.#isPartial || (await isInPartialExport(this.#root));
    const strayByPath = new Map(this.#nodes.map(({ path, isStray }) => [path, isStray]));
    const rules = this.#rules;
    return {
      nodes: this.#nodes,
      isPartial: isPartial || this.#excluded !== undefined,
      excluded: isPartial ? undefined : this.#excluded,
      strays: {
        errors: this.#strayErrors,
        isIgnoredAndMissing: (path) => isIgnoredAndMissing(path, strayByPath, rules),
      },
    };
  }

  #toError(error: unknown): unknown {
    return error instanceof Error && 'syscall' in error ? toFileError(this.#current, error) : error;
  }

  /** @param rules Null in a stray folder. */
  async #readFolder({ file: folder, path, ancestors }: Entry, rules: GitRules | null): Promise<void> {
    const entries = await readSortedEntries(folder);
    const names = entries.map(({ name }) => name);
    const isStray = rules === null;

    if (names.includes(STAGING_FOLDER_NAME)) reject(exportFileMessages.folderUnfinished({ folder }));
    const metadata = names.includes(METADATA_FILE_NAME) ? await this.#readMetadata(folder, isStray) : {};
    if (path === '' && metadata.excluded !== undefined) {
      this.#excluded = metadata.excluded;
      this.#isExcluded = createExclusionMatcher(metadata.excluded);
    } else this.#isPartial ||= metadata.partial === true && !isStray;

    const data = names.includes(DATA_FILE_NAME) ? await this.#readFile(join(folder, DATA_FILE_NAME), isStray) : null;
    const node = this.#add(path, data, rules, DATA_FILE_NAME);
    const start = this.#nodes.length;
    if (rules !== null) this.#rules.set(path, rules);

    const znodeNames = new Map(Object.entries(metadata.names ?? {}));
    for (const entry of entries.filter(({ name }) => isZnodeName(name))) {
      const name = toStoredName(entry.name);
      const file = join(folder, entry.name);
      const znode = znodeNames.get(entry.name) ?? name;
      const isChildStray = rules?.isStray(name, entry.isDirectory()) ?? true;
      const problem = getInvalidPathText(`/${znode}`);
      if (problem !== null && isChildStray) continue;
      if (problem !== null) reject(prefixMessage(file, problem));
      const child = { file, path: path === '' ? znode : `${path}/${znode}`, isStray: isChildStray, ancestors };
      if (rules === null) await this.#readEntry(child, null);
      else await (isChildStray ? this.#readStrayEntry(child) : this.#readEntry(child, rules));
    }

    // An export leaves such a folder behind when it removes the files of a deleted znode.
    const hasOwnFiles = names.some((name) => !isZnodeName(name) && name !== '.DS_Store');
    const descendants = path === '' || hasOwnFiles ? [] : this.#nodes.slice(start);
    node.isStray ||= descendants.length > 0 && descendants.every((each) => each.isStray || this.#isExcluded(each.path));
  }

  /** @param rules The rules of the entry's parent, or null if the entry is stray. */
  async #readEntry(entry: Entry, rules: GitRules | null): Promise<void> {
    const { file, path, isStray, ancestors } = entry;
    const real = await this.#resolve(file);
    if (ancestors.includes(real)) reject(exportFileMessages.folderLink({ file }));
    if ((await stat(real)).isDirectory())
      await this.#readFolder(
        { ...entry, ancestors: [...ancestors, real] },
        (await rules?.descend(basename(file)).load()) ?? null,
      );
    else this.#add(path, await this.#readFile(file, isStray), rules, basename(file));
  }

  /** Lock links, sockets and dependency folders cannot be read as znodes. That matters only if the job needs them. */
  async #readStrayEntry(entry: Entry): Promise<void> {
    const count = this.#nodes.length;
    const bytes = this.#bytes.stray;
    try {
      await this.#readEntry(entry, null);
    } catch (thrown) {
      const error = this.#toError(thrown);
      if (!(error instanceof UsageError)) throw error;
      this.#nodes.splice(count, Infinity, { path: entry.path, data: null, isStray: true });
      this.#bytes.stray = bytes;
      const problem = joinMessages('sentence', [getErrorText(error), exportFileMessages.folderSkipStray()]);
      this.#strayErrors.set(entry.path, new UsageError(error.code, problem));
    }
  }

  async #readMetadata(folder: string, isStray: boolean): Promise<FolderMetadata> {
    const bytes = await this.#readFile(join(folder, METADATA_FILE_NAME), isStray);
    return parseFolderMetadata(bytes) ?? reject(exportFileMessages.folderMetadata({ folder }));
  }

  async #readFile(file: string, isStray: boolean): Promise<Uint8Array> {
    const real = await this.#resolve(file);
    const stats = await stat(real);
    if (!stats.isFile()) reject(exportFileMessages.folderSpecialFile({ file }));
    rejectServerFile(file);
    this.#count(stats.size, isStray);
    return new Uint8Array(await readFile(real));
  }

  /** Follows links only to other content of the folder. Skipping a link instead could delete its znode. */
  async #resolve(file: string): Promise<string> {
    this.#current = file;
    const real = await realpath(file);
    const isIgnored = relative(this.#root, real)
      .split(sep)
      .some((name) => IGNORED_NAMES.includes(name));
    if (!isInsideFolder(this.#root, real) || isIgnored) reject(exportFileMessages.folderLink({ file }));
    return real;
  }

  /** @param rules The rules of the folder that has the file, or null if the file is stray. */
  #add(path: string, data: Uint8Array | null, rules: GitRules | null, fileName: string): { isStray: boolean } {
    const isStray = rules === null;
    const hasGitLineEndings = data !== null && rules?.explainsLineEndings(fileName, data) === true;
    const lineEndings = hasGitLineEndings && { hasGitLineEndings, hasLocalCrlf: rules.hasLocalCrlf(fileName) };
    const node = { path, data, isStray, ...lineEndings };
    this.#count(ENTRY_BYTES + path.length, isStray);
    this.#onNodes(this.#nodes.push(node));
    return node;
  }

  #count(bytes: number, isStray: boolean): void {
    if ((this.#bytes[isStray ? 'stray' : 'other'] += bytes) > MAX_IN_MEMORY_EXPORT_BYTES)
      reject(exportFileMessages.folderTooLarge({ folder: this.#folder, bytes: MAX_IN_MEMORY_EXPORT_BYTES }));
  }
}

/** A znode's path does not tell whether it would be a file or a folder, so a rule for either counts. */
function isIgnoredAndMissing(
  path: string,
  strayByPath: ReadonlyMap<string, boolean>,
  rulesByPath: ReadonlyMap<string, GitRules>,
): boolean {
  let current = '';
  let rules = rulesByPath.get(current);
  for (const name of strayByPath.has(path) ? [] : path.split('/')) {
    current = current === '' ? name : `${current}/${name}`;
    const own = rulesByPath.get(current);
    if (own === undefined && (strayByPath.get(current) ?? (rules?.isStray(name, false) || rules?.isStray(name, true))))
      return true;
    rules = own ?? rules?.descend(name);
  }
  return false;
}
