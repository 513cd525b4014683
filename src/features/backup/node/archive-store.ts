/**
 * Changes an archive on the local disk. A file is durable before the manifest lists it, and is deleted only after a
 * manifest without it is durable. A crash can therefore leave only unlisted files, which the next run removes.
 * Retention first checks the remaining base on disk, and only a proven truncation withdraws transactions.
 */

import { randomBytes, randomUUID } from 'node:crypto';
import { copyFile, mkdir, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { syncDirectory } from '#platform/files/file-bytes.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { renameWithRetry } from '#platform/files/rename.ts';
import { backupRunErrors as errors } from '../contract/run-errors.ts';
import {
  createManifest,
  getFileSerial,
  getManifestVersion,
  isFileSourceKind,
  listArchivedFiles,
  type Manifest,
  type StoredFile,
} from '../core/manifest.ts';
import type { ArchiveStore, CheckDepth, PendingFile } from '../core/store.ts';
import {
  DATA_FOLDER,
  formatManifest,
  inspectManifest,
  listDataFolders,
  MANIFEST_COPY_FILE,
  MANIFEST_FILE,
  readManifest,
  readManifestFile,
} from './archive-documents.ts';
import { hasForeignFiles, LEFTOVER_PATTERN } from './archive-folder.ts';
import { lockArchive, type ArchiveLock } from './archive-lock.ts';
import {
  giveToArchiveOwner,
  OWNER_ONLY_FOLDER,
  replaceArchiveDocument,
  restrictArchiveFolder,
} from './archive-owner.ts';
import type { ArchiveEncryption } from './encryption.ts';
import { isFileIntact } from './file-check.ts';
import { createFileWriter, OWNER_ONLY_FILE } from './file-writer.ts';
import { ManifestWriter } from './manifest-writer.ts';

const MANIFEST_FILES = [MANIFEST_FILE, MANIFEST_COPY_FILE];
/** This file is deleted when the disk is full, so that the run can still report the error and apply the retention. */
const RESERVE_FILE = 'reserve';
const MIN_RESERVE_BYTES = 64 * 1024;
const RESERVE_BYTES_PER_FILE = 1024;

const remove = (path: string): Promise<void> => rm(path, { recursive: true, force: true }).catch(() => undefined);
const listFolders = (manifest: Manifest): Set<string> =>
  new Set(listArchivedFiles(manifest).map(({ path }) => dirname(path)));

async function writeWithReserve(file: string, text: string): Promise<void> {
  try {
    await replaceArchiveDocument(file, text);
  } catch (error) {
    if (!['ENOSPC', 'EDQUOT'].includes(getSystemErrorCode(error))) throw error;
    await remove(join(dirname(file), RESERVE_FILE));
    await replaceArchiveDocument(file, text);
  }
}

export interface ArchiveStoreOptions {
  /** The absolute path of the archive. */
  readonly archive: string;
  readonly source: Manifest['source'];
  readonly encryption: ArchiveEncryption | null;
  /** Called when another process asks the run to stop. */
  readonly onStop: () => void;
  readonly onCommit: (before: Manifest, after: Manifest) => void;
}

function checkCompatible(manifest: Manifest, { archive, source, encryption }: ArchiveStoreOptions): void {
  if (listArchivedFiles(manifest).length === 0) return;
  const { kind, subtree } = manifest.source;
  if (kind !== source.kind && !(isFileSourceKind(kind) && isFileSourceKind(source.kind)))
    throw new UsageError('BadOptions', errors.otherSourceKind({ archive, kind }));
  if (subtree !== source.subtree)
    throw new UsageError('BadOptions', errors.otherSubtree({ archive, path: subtree ?? '/' }));
  // The stored recipients are never used, because anyone who can write to a copy of the archive could add their own.
  if (manifest.recipients.length > 0 !== (encryption !== null))
    throw new UsageError(
      'BadOptions',
      errors[encryption === null ? 'archiveEncrypted' : 'archiveNotEncrypted']({ archive }),
    );
}

export class DiskArchiveStore implements ArchiveStore {
  readonly temporaryRecipient: string | null;
  /** What was wrong with the manifest when the archive was opened. */
  manifestProblem: MessageText | null = null;
  readonly #options: ArchiveStoreOptions;
  readonly #lock: ArchiveLock;
  readonly #manifestWriter: ManifestWriter;
  #manifest: Manifest;
  /** After a failed write, the manifest on the disk can be either the old or the new one. */
  #isInDoubt = false;
  #serial: number;
  /** The folders that the manifest no longer lists, and that are still to be deleted. */
  readonly #obsoleteFolders = new Set<string>();
  #keepsFilesSinceMs: number | null = null;

  private constructor(options: ArchiveStoreOptions, lock: ArchiveLock, manifest: Manifest) {
    this.#options = options;
    this.#lock = lock;
    this.#manifestWriter = new ManifestWriter(writeWithReserve);
    this.#manifest = manifest;
    this.#serial = manifest.serial;
    this.temporaryRecipient = options.encryption?.temporary?.recipient ?? null;
  }

  /**
   * Locks an archive, and creates it if the folder is new or empty.
   *
   * @throws UsageError Busy if another run holds the lock, or another UsageError if the folder cannot be used.
   */
  static async open(options: ArchiveStoreOptions): Promise<DiskArchiveStore> {
    const { archive, source } = options;
    let lock: ArchiveLock | undefined;
    try {
      if (await hasForeignFiles(archive)) throw new UsageError('FileExists', errors.folderNotEmpty({ archive }));
      lock = await lockArchive(archive, writeWithReserve, options.onStop);
      await giveToArchiveOwner(archive, join(archive, 'instance.sock'));
      const { manifest: found, problem, newerFolders } = await inspectManifest(archive);
      if (found !== null) checkCompatible(found, options);
      await restrictArchiveFolder(archive);
      const store = new DiskArchiveStore(options, lock, found ?? createManifest(source, [], Date.now()));
      for (const name of await readdir(archive)) if (LEFTOVER_PATTERN.test(name)) await remove(join(archive, name));
      store.manifestProblem = problem;
      if (newerFolders.length > 0) await store.#setFoldersAside(newerFolders);
      // On a full disk, the run must still start, because its retention may free space.
      if (found !== null) await store.repairManifest().catch(() => undefined);
      await store.#removeUnlistedFolders();
      if (listArchivedFiles(store.manifest).length === 0) await store.commit(store.manifest);
      return store;
    } catch (error) {
      await lock?.release();
      throw toFileError(archive, error);
    }
  }

  get manifest(): Manifest {
    return this.#manifest;
  }

  /** Whether some files were encrypted to other keys than those of this run. */
  get hasFilesWithOldKeys(): boolean {
    return !listArchivedFiles(this.#manifest).every((file) => this.hasCurrentKeys(file));
  }

  hasCurrentKeys(file: StoredFile): boolean {
    return getFileSerial(file) > this.#getOldKeysSerial();
  }

  /** Replaces a small file in the archive's folder, even if the disk is full. */
  writeDocument(name: string, text: string): Promise<void> {
    return this.#guard(async () => {
      await this.#lock.check();
      const file = join(this.#options.archive, name);
      if (MANIFEST_FILES.includes(name)) await this.#manifestWriter.replace(file, text, this.#keepsFilesSinceMs);
      else await writeWithReserve(file, text);
    });
  }

  async commit(manifest: Manifest): Promise<void> {
    const before = this.#manifest;
    const { source, encryption } = this.#options;

    // The source is recorded only with a change, because until then it may still turn out to be the wrong one.
    const recipients = [...(encryption?.recipients ?? [])];
    const oldKeysSerial = this.#getOldKeysSerial();
    const after = {
      ...manifest,
      source,
      recipients,
      serial: this.#serial,
      ...(oldKeysSerial > 0 && { oldKeysSerial }),
    };

    const wasInDoubt = this.#isInDoubt;
    this.#isInDoubt = true;
    const text = formatManifest(after);
    for (const name of MANIFEST_FILES) await this.writeDocument(name, text);
    this.#isInDoubt = false;

    this.#manifest = after;
    this.#options.onCommit(before, after);

    if (wasInDoubt) return this.#removeUnlistedFolders();
    await this.#removeFolders([...listFolders(before).difference(listFolders(after))]);
  }

  /** Writes the manifest and its copy again if they are damaged, missing or outdated. */
  async repairManifest(): Promise<void> {
    const text = formatManifest(this.#manifest);
    for (const name of MANIFEST_FILES) {
      const stored = await readManifestFile(join(this.#options.archive, name)).catch(() => null);
      if (stored === null || stored.version !== getManifestVersion(stored) || formatManifest(stored) !== text)
        await this.writeDocument(name, text);
    }
  }

  /** Until `work` has ended, a manifest that it has opened does not change, and none of its files is deleted. */
  async keepFilesDuring<T>(work: () => Promise<T>): Promise<T> {
    this.#keepsFilesSinceMs = performance.now();
    try {
      return await work();
    } finally {
      this.#keepsFilesSinceMs = null;
      await this.#removeFolders([]);
    }
  }

  isIntact(file: StoredFile, depth: CheckDepth): Promise<boolean> {
    return isFileIntact(this.#options.archive, file, depth);
  }

  createFile(): Promise<PendingFile> {
    const { archive, encryption } = this.#options;
    const partial = join(archive, `partial-${randomUUID()}`);
    return this.#guard(async () => {
      await this.#lock.check();
      await this.#restoreReserve();
      const writer = await createFileWriter(partial, encryption);
      return {
        write: (bytes) => this.#guard(() => writer.write(bytes)),
        commit: (name, update) =>
          this.#guard(async () => {
            const written = await writer.finish();
            await this.#lock.check();
            const path = `${DATA_FOLDER}/${String(++this.#serial).padStart(10, '0')}/${name}${encryption === null ? '' : '.age'}`;
            await this.#publish(partial, path, () =>
              update({ path, ...written, temporaryRecipient: this.temporaryRecipient }, this.#manifest),
            );
          }),
        async discard() {
          await writer.close();
          await remove(partial);
        },
      };
    });
  }

  async close(): Promise<void> {
    await this.#manifestWriter.removeSpares();
    await this.#lock.release();
  }

  #getOldKeysSerial(): number {
    const { recipients, serial, oldKeysSerial = 0 } = this.#manifest;
    const toText = (keys: readonly string[] = []): string => [...new Set(keys)].sort().join();
    return toText(recipients) === toText(this.#options.encryption?.recipients) ? oldKeysSerial : serial;
  }

  async #publish(partial: string, path: string, createManifest: () => Manifest): Promise<void> {
    const { archive } = this.#options;
    const folder = join(archive, dirname(path));
    try {
      await mkdir(folder, { recursive: true, mode: OWNER_ONLY_FOLDER });
      await giveToArchiveOwner(archive, partial, folder, dirname(folder));
      await renameWithRetry(partial, join(archive, path));
      await Promise.all([folder, dirname(folder), archive].map(syncDirectory));
      await this.commit(createManifest());
    } catch (error) {
      const stored = await readManifest(archive).catch(() => null);
      if (stored !== null && !listFolders(stored).has(dirname(path))) await remove(folder);
      throw error;
    }
  }

  async #restoreReserve(): Promise<void> {
    const file = join(this.#options.archive, RESERVE_FILE);
    const bytes = MIN_RESERVE_BYTES + RESERVE_BYTES_PER_FILE * listArchivedFiles(this.#manifest).length;
    const present = (await stat(file).catch(() => null))?.size ?? 0;
    if (present >= bytes) return;
    // Random bytes occupy their space even on a file system that compresses.

    await writeFile(file, randomBytes(bytes + MIN_RESERVE_BYTES - present), { mode: OWNER_ONLY_FILE, flag: 'a' });
    await giveToArchiveOwner(this.#options.archive, file);
  }

  /** Keeps the folders that an outdated manifest lacks, and the documents from which their list may be recovered. */
  async #setFoldersAside(names: readonly string[]): Promise<void> {
    const { archive } = this.#options;
    const suffix = `.unlisted-${Date.now()}`;
    for (const file of MANIFEST_FILES.map((name) => join(archive, name))) {
      await copyFile(file, file + suffix).catch(() => undefined);
      await giveToArchiveOwner(archive, file + suffix);
    }
    for (const name of names) {
      const folder = join(archive, DATA_FOLDER, name);
      await renameWithRetry(folder, folder + suffix);
      this.#serial = Math.max(this.#serial, Number(name));
    }
    // A renamed folder that returned after a power failure could be taken for a leftover.
    await syncDirectory(join(archive, DATA_FOLDER));
    this.#manifest = { ...this.#manifest, serial: this.#serial };
  }

  async #removeUnlistedFolders(): Promise<void> {
    const kept = listFolders(this.#manifest);
    const names = await listDataFolders(this.#options.archive);
    await this.#removeFolders(names.map((name) => `${DATA_FOLDER}/${name}`).filter((folder) => !kept.has(folder)));
  }

  async #removeFolders(folders: readonly string[]): Promise<void> {
    for (const folder of folders) this.#obsoleteFolders.add(folder);
    if (this.#keepsFilesSinceMs !== null) return;
    const removable = [...this.#obsoleteFolders];
    this.#obsoleteFolders.clear();
    for (const folder of removable) await remove(join(this.#options.archive, folder));
  }

  async #guard<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      throw getSystemErrorCode(error) === '' ? error : toFileError(this.#options.archive, error);
    }
  }
}
