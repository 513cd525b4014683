/** Writes the lines of an export as a folder. The folder's earlier content changes only when the export is complete. */

import { randomBytes } from 'node:crypto';
import { chmod, lstat, mkdir, readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { LocalFileChanges } from '../../core/model/local-file-changes.ts';
import { createExclusionMatcher, type ExclusionMatcher } from '../../core/transfer/exclusions.ts';
import { ExportReader } from '../../core/transfer/format/read.ts';
import { toExportFileInfo } from '../../core/transfer/format/open.ts';
import type { RemovalOptions } from '../../core/transfer/options.ts';
import type { ExportOutput, LocalDeletionConfirmer } from '../../core/transfer/ports.ts';
import type { NodeRecord } from '../../core/transfer/record.ts';
import { isInRelativeSubtree } from '../../core/model/relative-path.ts';
import { toFileError } from '../files/file-error.ts';
import { makeDirectoryRecursive } from '../files/make-directory.ts';
import { renameWithRetry } from '../files/rename.ts';
import type { Trash } from '../files/trash.ts';
import { wrapOutputWithDraft } from './draft-output.ts';
import { rejectBackupArchive, rejectServerFile } from './folder-input.ts';
import {
  DATA_FILE_NAME,
  FolderNamer,
  isContentName,
  METADATA_FILE_NAME,
  readFolderMetadata,
  STAGING_FOLDER_NAME,
  toStoredName,
  type FolderMetadata,
} from './folder-layout.ts';
import { describeExportedFile, planMerge, type ExportedFolder, type MergePlan } from './folder-merge.ts';
import { changeCase, finishCaseChange } from './folder-rename.ts';
import { nodeJsTransferPlatformUtils } from './tools.ts';

/** Without `removeExtra`, files that are not part of the export make it fail. */
export interface FolderExportOutputOptions extends Partial<RemovalOptions> {
  readonly file: string;
  /** Whether the folder may already contain files. */
  readonly overwrite: boolean;
  readonly trash: Trash;
  /** False writes each file as its znode is read, which rules out a consistent export. The default is true. */
  readonly isRewritable?: boolean;
}

/** The znodes may be protected by ACLs, so only the owner may read the files. */
const FILE_OPTIONS = { mode: 0o600, flag: 'wx' } as const;
const FOLDER_MODE = 0o700;

export function createFolderExportOutput(options: FolderExportOutputOptions): ExportOutput {
  const output = new FolderExportOutput(options);
  return options.isRewritable === false
    ? output
    : wrapOutputWithDraft(output, join(resolve(options.file), STAGING_FOLDER_NAME));
}

/** @throws UsageError FileExists if the folder has any content that an export would replace. */
export async function rejectNonEmptyFolder(folder: string): Promise<void> {
  if ((await listContent(folder)).length > 0)
    throw new UsageError('FileExists', exportFileMessages.folderNotEmpty({ folder }));
}

interface OpenFolder {
  readonly path: string;
  readonly folder: string;
  readonly entries: ExportedFolder;
  readonly namer: FolderNamer;
}

class FolderExportOutput implements ExportOutput {
  readonly name: string;
  readonly #options: FolderExportOutputOptions;
  readonly #folder: string;
  readonly #staging: string;
  readonly #reader = new ExportReader(nodeJsTransferPlatformUtils);
  readonly #isDryRun: boolean;
  readonly #exported: ExportedFolder = new Map();
  #changes: LocalFileChanges | undefined;
  /** The folders of the last znode's ancestors. */
  readonly #open: OpenFolder[] = [];
  /** The last znode. The next one shows whether the export has any of its children. */
  #last: NodeRecord | null = null;
  #extent: Pick<FolderMetadata, 'partial' | 'excluded'> = {};
  #isExcluded: ExclusionMatcher | null = null;
  #isNew = false;
  #hasBegun = false;
  /** Whether an earlier export left its staging folder. That mark stays until an export succeeds. */
  #wasUnfinished: boolean | undefined;

  constructor(options: FolderExportOutputOptions, isDryRun = false) {
    this.#isDryRun = isDryRun;
    this.name = options.file;
    this.#options = options;
    this.#folder = resolve(options.file);
    // With a name of its own, this export fails instead of mixing its files with those of a later one.
    this.#staging = join(this.#folder, STAGING_FOLDER_NAME, randomBytes(4).toString('hex'));
  }

  async *readPartial(): AsyncGenerator<Uint8Array> {}

  begin(): Promise<void> {
    return this.#withFileErrors(async () => {
      if (!this.#options.overwrite) await rejectNonEmptyFolder(this.name);
      await rejectBackupArchive(this.name);
      if (this.#isDryRun) return;
      this.#isNew = (await lstat(this.#folder).catch(() => null)) === null;
      this.#wasUnfinished ??= (await lstat(dirname(this.#staging)).catch(() => null)) !== null;
      await makeDirectoryRecursive(this.#folder, FOLDER_MODE);
      await finishCaseChange(this.#folder);
      await rm(dirname(this.#staging), { recursive: true, force: true });
      await makeDirectoryRecursive(this.#staging, FOLDER_MODE);
      this.#hasBegun = true;
    });
  }

  write(lines: Uint8Array): Promise<void> {
    return this.#withFileErrors(async () => {
      for (const part of this.#reader.push(lines)) {
        if (part.kind === 'nodes') for (const node of part.nodes) await this.#advance(node);
        else if (this.#reader.header !== null) {
          const trailer = part.kind === 'trailer' ? part.trailer : null;
          const { isPartial, excluded, lacksUnreadable } = toExportFileInfo(this.#reader.header, trailer);
          this.#isExcluded = excluded === undefined ? null : createExclusionMatcher(excluded);
          this.#extent = isPartial ? { partial: true, ...(excluded && !lacksUnreadable && { excluded }) } : {};
        }
      }
    });
  }

  checkpoint(): Promise<void> {
    return Promise.resolve();
  }

  preview(): ExportOutput {
    return new FolderExportOutput(this.#options, true);
  }

  getLocalChanges(): LocalFileChanges | undefined {
    return this.#changes;
  }

  finish(_signal?: CancelSignal, confirm?: LocalDeletionConfirmer): Promise<void> {
    return this.#withFileErrors(async () => {
      await this.#advance(null);
      if (!this.#options.overwrite) await rejectNonEmptyFolder(this.name);

      const plan = await planMerge(this.#exported, this.#folder, this.#isExcluded);
      const lists = Object.entries(plan.lists).filter(([, paths]) => paths.length > 0);
      const changes: LocalFileChanges = {
        ...Object.fromEntries(lists.map(([kind, paths]) => [kind, { count: paths.length, paths }])),
        isApplied: false,
        total: plan.total,
        trash: null,
      };
      await this.#validateRemovals(plan, changes);
      if (this.#isDryRun) return;

      if (plan.extra.length > 0) await confirm?.(changes);
      // A destination may have been created since the plan.
      const saved = new Set([...plan.removedFiles, ...plan.moves.map(({ to }) => to)]);
      this.#changes = { ...changes, trash: await this.#options.trash.save(this.#folder, saved) };

      // If this step is interrupted, the staging folder remains and marks the folder as unfinished.
      this.#hasBegun = false;
      await applyMerge(plan, this.#staging, this.#folder);
      this.#changes = { ...this.#changes, isApplied: true };

      await rm(this.#staging, { recursive: true });
      await rmdir(dirname(this.#staging));
    });
  }

  async close(): Promise<void> {
    if (!this.#hasBegun) return;
    await rm(this.#staging, { recursive: true, force: true }).catch(() => undefined);
    if (this.#wasUnfinished !== true) await rmdir(dirname(this.#staging)).catch(() => undefined);
    if (this.#isNew) await rmdir(this.#folder).catch(() => undefined);
  }

  /** Refuses whatever suggests a mistake, and otherwise publishes the planned changes. */
  async #validateRemovals(
    { extra, gitFiles: [gitFile], obstacles: [obstacle] }: MergePlan,
    changes: LocalFileChanges,
  ): Promise<void> {
    const locate = (path: string): string => join(this.name, path);
    if (obstacle !== undefined)
      throw new UsageError('BadOptions', exportFileMessages.folderNameTaken({ file: locate(obstacle) }));
    if (extra[0] !== undefined) {
      const file = locate(extra[0]);
      if (this.#options.removeExtra !== true) {
        this.#changes = changes;
        throw new UsageError('FolderHasExtraFiles', exportFileMessages.folderHasExtra({ file, n: extra.length }));
      }
      for (const each of extra) rejectServerFile(locate(each));
      if (this.#extent.partial === true && this.#extent.excluded === undefined)
        throw new UsageError('BadOptions', exportFileMessages.folderPartialExport({ file }));
      if (!(await listContent(this.name)).some((name) => this.#exported.has(name)))
        throw new UsageError('BadOptions', exportFileMessages.folderUnrelated({ folder: this.name }));
    }
    if (gitFile !== undefined)
      throw new UsageError('BadOptions', exportFileMessages.folderGitFile({ file: locate(gitFile) }));
    this.#changes = changes;
  }

  /** Writes the last znode, and completes the folders that do not contain the next one. */
  async #advance(next: NodeRecord | null): Promise<void> {
    const containsNext = ({ path }: { readonly path: string }): boolean =>
      next !== null && isInRelativeSubtree(next.path, path);
    const last = this.#last;
    this.#last = next;
    if (last !== null) await this.#writeNode(last, containsNext(last));
    for (let top = this.#open.at(-1); top !== undefined && !containsNext(top); top = this.#open.at(-1)) {
      this.#open.pop();
      const names = [...(await this.#listExcludedNames(top)), ...top.namer.renamed];
      const metadata: FolderMetadata = {
        ...(names.length > 0 && { names: Object.fromEntries(names) }),
        ...(top.path === '' && this.#extent),
      };
      if (Object.keys(metadata).length > 0)
        await this.#writeFile(top, METADATA_FILE_NAME, encodeUtf8(`${JSON.stringify(metadata, null, 2)}\n`));
    }
  }

  /** The files of excluded znodes stay in the folder, so their entries in the metadata must stay too. */
  async #listExcludedNames({ path, folder }: OpenFolder): Promise<[string, string][]> {
    if (this.#isExcluded === null) return [];
    const { names = {} } = await readFolderMetadata(join(this.#folder, relative(this.#staging, folder)));
    return Object.entries(names).filter(([, znode]) => this.#isExcluded?.(path === '' ? znode : `${path}/${znode}`));
  }

  async #writeNode({ path, data, stat }: NodeRecord, hasChildren: boolean): Promise<void> {
    const parent = this.#open.at(-1);
    let opened: OpenFolder = { path, folder: this.#staging, entries: this.#exported, namer: new FolderNamer() };
    if (parent !== undefined) {
      const name = parent.namer.choose(path.slice(path.lastIndexOf('/') + 1));
      if (!hasChildren) return this.#writeFile(parent, name, data ?? EMPTY_BYTES);
      opened = { ...opened, folder: join(parent.folder, name), entries: new Map() };
      parent.entries.set(name, opened.entries);
      if (!this.#isDryRun) await mkdir(opened.folder, FOLDER_MODE);
    }
    // An import keeps the data of a folder without this file. That suits only a root that has never had any.
    if (parent !== undefined || (data?.length ?? 0) > 0 || (stat?.version ?? 0) > 0)
      await this.#writeFile(opened, DATA_FILE_NAME, data ?? EMPTY_BYTES);
    this.#open.push(opened);
  }

  async #writeFile({ folder, entries }: OpenFolder, name: string, data: Uint8Array): Promise<void> {
    entries.set(name, describeExportedFile(data));
    if (!this.#isDryRun) await writeFile(join(folder, name), data, FILE_OPTIONS);
  }

  async #withFileErrors(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      throw toFileError(this.name, error);
    }
  }
}

/** Deletes last, so that a failure leaves every file either as it was or as exported. */
async function applyMerge(plan: MergePlan, staging: string, folder: string): Promise<void> {
  for (const { from, to } of plan.renames) await changeCase(folder, from, to);
  const blockers = new Map(plan.moves.map(({ to }) => [to, [] as (() => Promise<void>)[]]));
  const remaining: (() => Promise<void>)[] = [];
  const findQueue = (path: string): typeof remaining =>
    path === '.' ? remaining : (blockers.get(path) ?? findQueue(posix.dirname(path)));
  for (const path of plan.removedFiles) findQueue(path).push(() => rm(join(folder, path), { force: true }));
  for (const path of plan.removedFolders) findQueue(path).push(() => rmdir(join(folder, path)));
  for (const { from, to, isExecutable } of plan.moves) {
    for (const remove of findQueue(to)) await remove();
    if (isExecutable === true) await chmod(join(staging, from), FOLDER_MODE);
    await renameWithRetry(join(staging, from), join(folder, to));
  }
  for (const path of plan.placeholders) await writeFile(join(folder, path), '', { ...FILE_OPTIONS, flag: 'a' });
  for (const remove of remaining) await remove();
}

const listContent = async (folder: string): Promise<string[]> =>
  (await readdir(folder).catch(() => [])).filter(isContentName).map(toStoredName);
