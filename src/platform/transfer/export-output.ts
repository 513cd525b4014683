/**
 * Writes an export to `FILE.part`, and renames that file atomically to FILE when the export is complete. An existing
 * FILE is replaced only on request.
 *
 * Data that was written before a completed `checkpoint` call survives a power failure. If the export is interrupted,
 * `FILE.part` is kept for resuming, provided that it has useful content.
 */

import { randomBytes } from 'node:crypto';
import { link, open, rm, stat, type FileHandle } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { exportFileMessages } from '../../core/messages/export-file.ts';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { UsageError, ZooError } from '../../core/model/errors.ts';
import type { LocalFileChanges } from '../../core/model/local-file-changes.ts';
import type { ExportCompression, ExportOutput } from '../../core/transfer/ports.ts';
import { makeDirectoryRecursive } from '../files/make-directory.ts';
import { renameWithRetry } from '../files/rename.ts';
import type { Trash } from '../files/trash.ts';
import { getExportFileCodec, type ExportFileCodec } from './export-file-codec.ts';
import { syncDirectory, writeFullyAt } from '../files/file-bytes.ts';
import { toFileError } from '../files/file-error.ts';
import { openRegularFile, resolveOutputFileSymlinks } from './regular-file.ts';

/**
 * Lines are collected up to this size and then written together. With compression, each batch is compressed separately,
 * as one gzip member or zstd frame.
 */
const BATCH_BYTES = 1024 * 1024;
/** Only the owner may read the export file, because it may contain znodes that are protected by ACLs. */
const OWNER_ONLY = 0o600;
/** The error codes with which a file system reports that it has no hard links. */
const NO_HARD_LINK_CODES = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK', 'EXDEV', 'EISDIR', 'EINVAL'];

export interface FileExportOutputOptions {
  readonly file: string;
  readonly compression: ExportCompression;
  /** Whether an existing file may be replaced. */
  readonly overwrite: boolean;
  /** Receives the replaced file. */
  readonly trash?: Trash | undefined;
}

/**
 * Creates an export output that writes to a file. Its directory is created if it is missing.
 *
 * @throws UsageError with code FileFailed if this version of Node does not support the compression.
 */
export function createFileExportOutput(options: FileExportOutputOptions): ExportOutput {
  return new FileExportOutput(options);
}

/** Returns the path to which an export is written until it is complete. */
export function getPartialExportPath(file: string): string {
  return `${file}.part`;
}

class FileExportOutput implements ExportOutput {
  readonly name: string;
  /** The absolute path of the target. After `#resolveTarget`, its symbolic links are resolved. */
  #file: string;
  #isResolved = false;
  readonly #overwrite: boolean;
  readonly #trash: Trash | undefined;
  #changes: LocalFileChanges | undefined;
  readonly #codec: ExportFileCodec;
  #handle: FileHandle | null = null;
  #offset = 0;
  /** Whether the partial file holds data that is worth keeping for a resumed run. */
  #hasContent = false;
  #batch: Uint8Array[] = [];
  #batchBytes = 0;
  /** The write of the previous batch, which runs while the next batch is collected. */
  #writing: Promise<void> = Promise.resolve();

  constructor({ file, compression, overwrite, trash }: FileExportOutputOptions) {
    this.name = file;
    this.#file = resolve(file);
    this.#overwrite = overwrite;
    this.#trash = trash;
    this.#codec = getExportFileCodec(compression);
  }

  /** The path of the `.part` file. It is in the target's directory, because a rename cannot cross file systems. */
  get #partialPath(): string {
    return getPartialExportPath(this.#file);
  }

  async *readPartial(): AsyncGenerator<Uint8Array> {
    await this.#withFileErrors(() => this.#resolveTarget());
    const handle = await openRegularFile(this.#partialPath).catch((error: unknown) => {
      if (getSystemErrorCode(error) === 'ENOENT') return null;
      throw toFileError(this.name, error);
    });
    if (handle === null) return;
    try {
      yield* this.#codec.readExisting(handle);
    } catch (error) {
      throw toFileError(this.name, error);
    } finally {
      await handle.close();
    }
  }

  async begin(bytes: number): Promise<void> {
    await this.#withFileErrors(async () => {
      await this.#resolveTarget();
      await this.#discardOutput();
      await this.#rejectExistingFile();
      await makeDirectoryRecursive(dirname(this.#file));
      await this.#openPartialFile(bytes);
    });
  }

  async write(lines: Uint8Array): Promise<void> {
    await this.#withFileErrors(async () => {
      this.#addToBatch(lines);
      if (this.#batchBytes >= BATCH_BYTES) await this.#writeBatch();
    });
  }

  async checkpoint(): Promise<void> {
    await this.#withFileErrors(() => this.#flushAndSync());
  }

  async rewrite(copy: (draft: AsyncIterable<Uint8Array>) => Promise<void>): Promise<void> {
    await this.#withFileErrors(async () => {
      await this.#writeBatch();
      await this.#writing;
      await this.#rejectConcurrentExport();
      // On Windows, the name of a deleted file stays in use while the file is open.
      const draftPath = `${this.#partialPath}-${randomBytes(4).toString('hex')}`;
      await renameWithRetry(this.#partialPath, draftPath);
      const draft = await open(draftPath, 'r');
      try {
        await rm(draftPath);
        await this.#discardOutput();
        await this.#openPartialFile(0);
        await copy(this.#codec.readExisting(draft));
      } finally {
        await draft.close();
      }
    });
  }

  async finish(): Promise<void> {
    await this.#withFileErrors(async () => {
      await this.#flushAndSync();
      await this.#rejectConcurrentExport();
      await this.#handle?.close();
      this.#handle = null;
      await (this.#overwrite ? this.#publishOverExisting() : this.#publishNew());
      await syncDirectory(dirname(this.#file));
    });
  }

  getLocalChanges(): LocalFileChanges | undefined {
    return this.#changes;
  }

  async close(): Promise<void> {
    const handle = this.#handle;
    if (handle === null) return;
    const shouldDelete = !this.#hasContent && (await this.#ownsPartialFile());
    if (!shouldDelete) await this.#flushAndSync().catch(() => undefined);
    this.#handle = null;
    await handle.close().catch(() => undefined);
    if (shouldDelete) await rm(this.#partialPath, { force: true }).catch(() => undefined);
  }

  async #openPartialFile(bytes: number): Promise<void> {
    // Create a new `.part` file instead of truncating the old one. Another process may still have the old file open
    // and write to it.
    if (bytes === 0) await rm(this.#partialPath, { force: true });
    this.#hasContent = bytes > 0;
    const handle = await open(this.#partialPath, bytes === 0 ? 'wx+' : 'r+', OWNER_ONLY);
    this.#handle = handle;
    if (bytes === 0) await syncDirectory(dirname(this.#file));
    const cut = await this.#codec.findResumePoint(handle, bytes);
    if (cut === null)
      throw new UsageError('FileFailed', exportFileMessages.partialTooShort({ file: this.#partialPath }));
    await handle.truncate(cut.fileBytes);
    this.#offset = cut.fileBytes;
    this.#addToBatch(cut.bytesToRewrite);
  }

  async #discardOutput(): Promise<void> {
    await this.#writing.catch(() => undefined);
    await this.#handle?.close();
    this.#handle = null;
    this.#writing = Promise.resolve();
    this.#batch = [];
    this.#batchBytes = 0;
  }

  #addToBatch(lines: Uint8Array): void {
    if (lines.length === 0) return;
    this.#batch.push(lines);
    this.#batchBytes += lines.length;
  }

  /** Waits for the previous batch to be written, then starts writing the current batch. */
  async #writeBatch(): Promise<void> {
    await this.#writing;
    const parts = this.#batch;
    this.#batch = [];
    this.#batchBytes = 0;
    if (parts.length === 0) return;
    this.#hasContent = true;
    this.#writing = this.#codec.encode(parts).then(async (bytes) => {
      const handle = this.#handle;
      if (handle === null) throw new UsageError('FileFailed', `the export file ${this.name} has not been opened`);
      await writeFullyAt(handle, this.#offset, bytes);
      this.#offset += bytes.length;
    });
    // Prevent an unhandled rejection. The next operation that awaits `#writing` still receives the error.
    this.#writing.catch(() => undefined);
  }

  async #flushAndSync(): Promise<void> {
    await this.#writeBatch();
    await this.#writing;
    await this.#handle?.sync();
  }

  /** Resolves the target path only once, so that a job writes to the same file from start to end. */
  async #resolveTarget(): Promise<void> {
    if (this.#isResolved) return;
    this.#file = await resolveOutputFileSymlinks(this.#file, this.name);
    this.#isResolved = true;
  }

  async #rejectExistingFile(): Promise<void> {
    if (this.#overwrite) return;
    const existing = await stat(this.#file).then(
      () => true,
      () => false,
    );
    if (existing) throw new UsageError('FileExists', exportFileMessages.exists({ file: this.name }));
  }

  /** Throws if another export to the same target has replaced the `.part` file. */
  async #rejectConcurrentExport(): Promise<void> {
    if (!(await this.#ownsPartialFile()))
      throw new UsageError('FileFailed', exportFileMessages.concurrentExport({ file: this.name }));
  }

  async #ownsPartialFile(): Promise<boolean> {
    const opened = await this.#handle?.stat({ bigint: true });
    const existing = await stat(this.#partialPath, { bigint: true }).catch(() => null);
    return opened?.ino === existing?.ino && opened?.dev === existing?.dev;
  }

  async #publishOverExisting(): Promise<void> {
    // Check the target again, because it may have been replaced by a link, a pipe or a device in the meantime.
    const file = await resolveOutputFileSymlinks(this.#file, this.name);
    const paths = [basename(file)];
    const trash = (await this.#trash?.save(dirname(file), paths)) ?? null;
    await renameWithRetry(this.#partialPath, file);
    if (trash !== null) this.#changes = { isApplied: true, total: 1, overwritten: { count: 1, paths }, trash };
  }

  /** Gives the partial file its final name, unless another file has taken that name in the meantime. */
  async #publishNew(): Promise<void> {
    try {
      await link(this.#partialPath, this.#file);
    } catch (error) {
      if (getSystemErrorCode(error) === 'EEXIST')
        throw new UsageError(
          'FileExists',
          exportFileMessages.createdMeanwhile({ file: this.name, partial: this.#partialPath }),
        );
      if (!NO_HARD_LINK_CODES.includes(getSystemErrorCode(error))) throw error;
      await this.#rejectExistingFile();
      await renameWithRetry(this.#partialPath, this.#file);
      return;
    }
    await rm(this.#partialPath);
  }

  async #withFileErrors(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (error instanceof ZooError) throw error;
      const part = this.#file === resolve(this.name) ? getPartialExportPath(this.name) : this.#partialPath;
      const note = this.#hasContent ? exportFileMessages.partialKept({ file: part }) : '';
      throw toFileError(this.name, error, note);
    }
  }
}
