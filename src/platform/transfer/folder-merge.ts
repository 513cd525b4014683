/**
 * Plans how to give a folder the content of an export. The plan changes only the files that differ, and a dry run uses
 * the same plan. A file is saved in the trash before it is deleted or overwritten.
 */

import { createHash } from 'node:crypto';
import type { Dirent } from 'node:fs';
import { lstat, readFile, readlink, realpath } from 'node:fs/promises';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import type { FileListKind } from '../../core/model/local-file-changes.ts';
import type { ExclusionMatcher } from '../../core/transfer/exclusions.ts';
import {
  DATA_FILE_NAME,
  GIT_NAMES,
  isContentName,
  isZnodeName,
  METADATA_FILE_NAME,
  PLACEHOLDER_NAME,
  readFolderMetadata,
  toCollisionKey,
  toStoredName,
} from './folder-layout.ts';
import { detectLineEndings, GitRules, type LineEndings } from './git-rules.ts';
import { readSortedEntries } from './sorted-entries.ts';

interface ExportedFile extends LineEndings {
  readonly bytes: number;
  readonly hash: string;
}
export type ExportedFolder = Map<string, ExportedEntry>;
type ExportedEntry = ExportedFile | ExportedFolder;

const hashData = (data: Uint8Array): string => createHash('sha256').update(data).digest('base64');

export const describeExportedFile = (data: Uint8Array): ExportedFile => ({
  bytes: data.length,
  hash: hashData(data),
  ...detectLineEndings(data),
});

/** All paths are relative to the folder, with forward slashes. */
export interface MergePlan {
  readonly lists: Record<FileListKind, string[]>;
  total: number;
  /** The deleted entries for which the export has no znode. */
  readonly extra: string[];
  /** Git's files in the folders that would be removed. */
  readonly gitFiles: string[];
  /** The entries whose names change only in case, parents first. All other paths use the new names. */
  readonly renames: { readonly from: string; readonly to: string }[];
  /** The stray or excluded entries that occupy an exported name on a disk that ignores case. */
  readonly obstacles: string[];
  /** The files to remove, and then the folders. A folder follows its subfolders. */
  readonly removedFiles: string[];
  readonly removedFolders: string[];
  /** `from` is in the staging folder. */
  readonly moves: { readonly from: string; readonly to: string; readonly isExecutable?: boolean }[];
  /** The placeholders to create, because git does not store an empty folder. */
  readonly placeholders: string[];
}

/** @param isExcluded Selects the znodes whose files stay as they are. */
export async function planMerge(
  exported: ExportedFolder,
  folder: string,
  isExcluded: ExclusionMatcher | null,
): Promise<MergePlan> {
  const planner = new MergePlanner(exported, await realpath(folder).catch(() => resolve(folder)), isExcluded);
  await planner.mergeFolder(exported, '', await GitRules.open(folder));
  return planner.plan;
}

const joinPath = (parent: string, name: string): string => (parent === '' ? name : `${parent}/${name}`);
const isStray = (entry: Dirent, rules: GitRules): boolean =>
  isZnodeName(entry.name) && rules.isStray(toStoredName(entry.name), entry.isDirectory());
const isTrackedGitName = (name: string): boolean =>
  name === PLACEHOLDER_NAME || (name !== '.git' && GIT_NAMES.includes(name));

/** A link in the folder counts as a file, and is never followed. */
class MergePlanner {
  readonly plan: MergePlan = {
    lists: { deleted: [], overwritten: [], kept: [], gitIgnored: [], lineEndings: [] },
    total: 0,
    extra: [],
    gitFiles: [],
    renames: [],
    obstacles: [],
    removedFiles: [],
    removedFolders: [],
    moves: [],
    placeholders: [],
  };
  readonly #exported: ExportedFolder;
  readonly #root: string;
  readonly #matchesExclusion: ExclusionMatcher | null;
  /** For each folder that was read, the names of the znodes whose files have other names. */
  readonly #znodeNames = new Map<string, Map<string, string>>();

  constructor(exported: ExportedFolder, root: string, isExcluded: ExclusionMatcher | null) {
    this.#matchesExclusion = isExcluded;
    this.#exported = exported;
    this.#root = root;
  }

  /** @param isLeaf Whether the export has a file at `path`, which becomes this folder's data file. */
  async mergeFolder(wanted: ExportedFolder, path: string, rules: GitRules, isLeaf = false): Promise<void> {
    const entries = await this.#list(path);
    await this.#matchCase(entries, wanted, path, rules);
    const missing = new Map(wanted);
    for (const entry of entries.filter(({ name }) => isContentName(name))) {
      const name = toStoredName(entry.name);
      const child = joinPath(path, entry.name);
      const match = wanted.get(name);
      missing.delete(name);
      if (match === undefined) await this.#removeEntry(entry, child, rules);
      else if (entry.isDirectory()) await this.#mergeIntoFolder(match, child, name, rules);
      else {
        this.#checkGitLosses(match, child, name, rules);
        await this.#mergeIntoFile(match, child, isLeaf ? path : child);
      }
    }
    for (const [name, entry] of missing) {
      const child = joinPath(path, name);
      this.#checkGitLosses(entry, child, name, rules);
      this.plan.moves.push({ from: isLeaf ? path : child, to: child });
    }
    if (wanted.size === 0 && !entries.some(({ name }) => isTrackedGitName(name)))
      this.plan.placeholders.push(joinPath(path, PLACEHOLDER_NAME));
  }

  /** On a disk that ignores case, gives the entries the names that they have in the export. */
  async #matchCase(entries: Dirent[], wanted: ExportedFolder, path: string, rules: GitRules): Promise<void> {
    const listed = new Set(entries.map(({ name }) => toStoredName(name)));
    const unlisted = new Map(
      [...wanted.keys()].filter((name) => !listed.has(name)).map((name) => [toCollisionKey(name), name]),
    );
    for (const entry of entries) {
      const name = unlisted.get(toCollisionKey(entry.name));
      if (name === undefined || (await lstat(join(this.#root, path, name)).catch(() => null)) === null) continue;
      const from = joinPath(path, entry.name);
      if (isStray(entry, rules) || (await this.#containsExcluded(entry, from))) this.plan.obstacles.push(from);
      this.plan.renames.push({ from, to: joinPath(path, name) });
      entry.name = name;
    }
  }

  async #containsExcluded(entry: Dirent, path: string): Promise<boolean> {
    if (await this.#isExcluded(path)) return true;
    if (this.#matchesExclusion === null || !entry.isDirectory()) return false;
    for (const child of await this.#list(path))
      if (await this.#containsExcluded(child, `${path}/${child.name}`)) return true;
    return false;
  }

  async #mergeIntoFile(wanted: ExportedEntry, path: string, from: string): Promise<void> {
    const file = join(this.#root, path);
    const stats = await lstat(file);
    this.plan.total++;
    if (stats.isSymbolicLink() && (await this.#linksToEqualEntry(file, wanted))) return;
    if (stats.isFile() && !(wanted instanceof Map) && stats.size === wanted.bytes) {
      const data = await readFile(file).catch(() => null);
      if (data !== null && hashData(data) === wanted.hash) return;
    }
    this.plan.lists.overwritten.push(path);
    // A file replaces another one in a single step.
    if (wanted instanceof Map || !stats.isFile() || (stats.mode & 0o200) === 0) this.plan.removedFiles.push(path);
    // Git records this permission.
    this.plan.moves.push({ from, to: path, isExecutable: stats.isFile() && (stats.mode & 0o100) !== 0 });
  }

  async #mergeIntoFolder(wanted: ExportedEntry, path: string, name: string, parent: GitRules): Promise<void> {
    const rules = await parent.descend(name).load();
    if (wanted instanceof Map) return this.mergeFolder(wanted, path, rules);
    // A znode without children is normally a file. Its folder stays if it is just another way to store the same znode.
    const names = (await this.#list(path)).map((entry) => entry.name).filter(isContentName);
    if ((wanted.bytes > 0 && names.join() === DATA_FILE_NAME) || (await this.#hasFilesToKeep(path, rules)))
      return this.mergeFolder(new Map([[DATA_FILE_NAME, wanted]]), path, rules, true);
    this.#checkGitLosses(wanted, path, name, parent);
    await this.#removeFolder(path, rules);
    this.plan.moves.push({ from: path, to: path });
  }

  async #hasFilesToKeep(path: string, rules: GitRules): Promise<boolean> {
    for (const entry of await this.#list(path)) {
      const { name } = entry;
      if (isContentName(name) ? isStray(entry, rules) : isTrackedGitName(name)) return true;
      if (await this.#isExcluded(`${path}/${name}`)) return true;
      const isSubfolder = entry.isDirectory() && isContentName(name);
      if (isSubfolder && (await this.#hasFilesToKeep(`${path}/${name}`, await rules.descend(name).load()))) return true;
    }
    return false;
  }

  /** Returns false if the entry stays, because it is or contains a stray or excluded file. */
  async #removeEntry(entry: Dirent, path: string, rules: GitRules): Promise<boolean> {
    const { plan } = this;
    if (await this.#isExcluded(path)) return false;
    if (isStray(entry, rules)) {
      plan.lists.kept.push(entry.isDirectory() ? `${path}/` : path);
      return false;
    }
    if (!entry.isDirectory()) {
      this.#delete(path, isZnodeName(entry.name));
      plan.removedFiles.push(path);
      return true;
    }
    const extraBefore = plan.extra.length;
    const deletedBefore = plan.lists.deleted.length;
    const isRemoved = await this.#removeFolder(path, await rules.descend(toStoredName(entry.name)).load());
    // The folder stands for a znode, even if it has no file that stands for one.
    if (isRemoved && plan.lists.deleted.length === deletedBefore) this.#delete(`${path}/`, true);
    else if (plan.extra.length === extraBefore && plan.lists.deleted.length > deletedBefore)
      plan.extra.push(`${path}/`);
    return isRemoved;
  }

  async #removeFolder(path: string, rules: GitRules): Promise<boolean> {
    const { plan } = this;
    let isEmptied = true;
    for (const entry of await this.#list(path)) {
      const child = `${path}/${entry.name}`;
      if (GIT_NAMES.includes(entry.name)) plan.gitFiles.push(child);
      else if (!(await this.#removeEntry(entry, child, rules))) isEmptied = false;
    }
    if (isEmptied) plan.removedFolders.push(path);
    return isEmptied;
  }

  async #isExcluded(path: string): Promise<boolean> {
    if (this.#matchesExclusion === null) return false;
    let folder = '';
    let znode = '';
    for (const name of path.split('/')) {
      const names =
        this.#znodeNames.get(folder) ??
        new Map(Object.entries((await readFolderMetadata(join(this.#root, folder))).names ?? {}));
      this.#znodeNames.set(folder, names);
      if (name === METADATA_FILE_NAME)
        return [...names.values()].some((each) => this.#matchesExclusion?.(joinPath(znode, each)));
      if (!isZnodeName(name)) return false;
      folder = joinPath(folder, name);
      znode = joinPath(znode, names.get(name) ?? toStoredName(name));
    }
    return this.#matchesExclusion(znode);
  }

  #delete(path: string, isExtra: boolean): void {
    this.plan.total++;
    this.plan.lists.deleted.push(path);
    if (isExtra) this.plan.extra.push(path);
  }

  /** An import follows a link within the folder, so a link that is still correct stays. */
  async #linksToEqualEntry(link: string, wanted: ExportedEntry): Promise<boolean> {
    const target = resolve(dirname(link), await readlink(link));
    if ((await realpath(link).catch(() => null)) !== target) return false;
    let entry: ExportedEntry | undefined = this.#exported;
    for (const name of relative(this.#root, target).split(sep))
      entry = entry instanceof Map ? entry.get(toStoredName(name)) : undefined;
    return isDeepStrictEqual(entry, wanted);
  }

  #checkGitLosses(entry: ExportedEntry, path: string, name: string, rules: GitRules): void {
    const { gitIgnored, lineEndings } = this.plan.lists;
    const isFolder = entry instanceof Map;
    if (rules.isIgnored(name, isFolder)) gitIgnored.push(isFolder ? `${path}/` : path);
    else if (isFolder) {
      const inner = rules.descend(name);
      for (const [childName, child] of entry) this.#checkGitLosses(child, `${path}/${childName}`, childName, inner);
    } else if (rules.convertsLineEndings(name, entry)) lineEndings.push(path);
  }

  #list(path: string): Promise<Dirent[]> {
    return readSortedEntries(join(this.#root, path)).catch((error: unknown) => {
      // A dry run does not create the folder.
      if (path === '' && getSystemErrorCode(error) === 'ENOENT') return [];
      throw error;
    });
  }
}
