/** Reads the files of an archive as they were at one moment, even while a run compacts or prunes them. */

import { open, type FileHandle } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import { UsageError } from '#core/model/errors.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { backupArchiveErrors as errors } from '../contract/archive-errors.ts';
import {
  getFileSerial,
  isDamaged,
  isEncryptedFile,
  listArchivedFiles,
  setDamaged,
  type Manifest,
  type StoredFile,
} from '../core/manifest.ts';
import { readManifest } from './archive-documents.ts';
import { decryptChunks } from './encryption.ts';
import { isFileIntact } from './file-check.ts';

const CHUNK_BYTES = 1024 * 1024;
/**
 * A file that is open stays readable after it is deleted. Retention deletes the oldest files, and compaction the
 * newest, so this many files at each end are held open.
 */
const HELD_FILES_PER_END = 200;
const MAX_OPEN_ATTEMPTS = 10;
/** Decryption starts at the beginning of a file, so the content of the last files that were read in parts is cached. */
const MAX_CACHED_BYTES = 128 * 1024 * 1024;

export interface ArchiveReader {
  /** The absolute path of the archive. */
  readonly path: string;
  readonly manifest: Manifest;
  /**
   * Streams a file as it is stored, to its real end, for comparison with `bytes` and `sha256`.
   *
   * @throws UsageError BadDataDirectory if the file is missing, Busy if a run removed it, or FileFailed.
   */
  readStored(file: StoredFile): AsyncIterable<Uint8Array>;
  /**
   * Streams the decrypted content from `from` (inclusive) to `to` (exclusive, at most `contentBytes`). It does not
   * check the SHA-256.
   *
   * @throws UsageError as for `readStored`, SecretsMissing without a matching identity, or BadDataDirectory if the file
   *   is too short or fails decryption.
   */
  readContent(file: StoredFile, from?: number, to?: number): AsyncIterable<Uint8Array>;
  close(): Promise<void>;
}

const closeAll = async (handles: ReadonlyMap<string, FileHandle>): Promise<void> =>
  void (await Promise.allSettled([...handles.values()].map((handle) => handle.close())));

const isListed = (manifest: Manifest, path: string): boolean =>
  listArchivedFiles(manifest).some((file) => file.path === path);

/** Reads the manifest and opens the files that a run may delete soon. It starts over if a run was faster. */
async function holdFiles(archive: string) {
  for (let attempt = 1; ; attempt++) {
    const manifest = await readManifest(archive);
    const files = listArchivedFiles(manifest).sort((a, b) => getFileSerial(b) - getFileSerial(a));
    const paths = files
      .filter((_file, index) => index < HELD_FILES_PER_END || index >= files.length - HELD_FILES_PER_END)
      .map(({ path }) => path);
    const handles = new Map<string, FileHandle>();
    await Promise.allSettled(paths.map(async (path) => handles.set(path, await open(join(archive, path)))));
    const missing = paths.filter((path) => !handles.has(path));
    const latest = missing.length === 0 ? manifest : await readManifest(archive).catch(() => manifest);
    if (attempt === MAX_OPEN_ATTEMPTS || missing.every((path) => isListed(latest, path))) return { manifest, handles };
    await closeAll(handles);
  }
}

/** A damaged file may have been replaced by a good copy when no server was left for another run. */
async function acceptReplacedFiles(archive: string, manifest: Manifest): Promise<Manifest> {
  const replaced = [];
  for (const file of listArchivedFiles(manifest).filter(isDamaged))
    if (await isFileIntact(archive, file, 'checksum').catch(() => false)) replaced.push(file);
  return setDamaged(manifest, replaced, undefined);
}

async function toReadError(archive: string, path: string, error: unknown): Promise<UsageError> {
  const file = join(archive, path);
  if (getSystemErrorCode(error) !== 'ENOENT') return toFileError(file, error);
  return isListed(await readManifest(archive), path)
    ? new UsageError('BadDataDirectory', errors.missingFile({ file }))
    : new UsageError('Busy', errors.removedFile({ file }));
}

async function* sliceChunks(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, from: number, to: number) {
  let offset = 0;
  for await (const chunk of chunks) {
    if (offset + chunk.length > from) yield chunk.subarray(Math.max(0, from - offset), to - offset);
    offset += chunk.length;
    if (offset >= to) return;
  }
}

/** Keeps decrypted files in memory, and evicts the oldest entries. */
function createContentCache(decrypt: (file: StoredFile) => AsyncIterable<Uint8Array>) {
  const entries = new Map<StoredFile, Promise<Uint8Array[]>>();
  return (file: StoredFile): Promise<Uint8Array[]> => {
    const content = entries.get(file) ?? Array.fromAsync(decrypt(file));
    entries.delete(file);
    entries.set(file, content);
    let bytes = [...entries.keys()].reduce((sum, each) => sum + each.bytes, 0);
    for (const oldest of entries.keys()) {
      if (bytes <= MAX_CACHED_BYTES) break;
      entries.delete(oldest);
      bytes -= oldest.bytes;
    }
    return content;
  };
}

/**
 * Opens an archive without locking it. A missing or damaged data file causes an error only when it is read.
 *
 * @param identities The private age keys, for an encrypted archive.
 * @throws UsageError BadDataDirectory if the manifest is missing, damaged or too new, or FileFailed.
 */
export async function openArchive(folder: string, identities: readonly string[] = []): Promise<ArchiveReader> {
  const archive = resolve(folder);
  const { manifest: listed, handles } = await holdFiles(archive);
  const manifest = await acceptReplacedFiles(archive, listed);
  async function* readRange({ path, bytes }: StoredFile, from: number, to: number): AsyncGenerator<Uint8Array> {
    let own: FileHandle | undefined;
    try {
      const handle = handles.get(path) ?? (own = await open(join(archive, path)));
      for (let at = from; at < to;) {
        const chunk = new Uint8Array(Math.min(CHUNK_BYTES, to - at, at <= bytes ? bytes - at + 1 : Infinity));
        const { bytesRead } = await handle.read(chunk, 0, chunk.length, at);
        if (bytesRead === 0) return;
        at += bytesRead;
        yield chunk.subarray(0, bytesRead);
      }
    } catch (error) {
      throw await toReadError(archive, path, error);
    } finally {
      await own?.close();
    }
  }
  const readStored = (file: StoredFile) => readRange(file, 0, Infinity);
  const decrypt = (file: StoredFile) => decryptChunks(join(archive, file.path), readStored(file), identities);
  const getCachedContent = createContentCache(decrypt);
  async function* readContent(file: StoredFile, from = 0, to = Infinity): AsyncGenerator<Uint8Array> {
    const end = Math.min(to, file.contentBytes);
    if (from >= end) return;
    const isCached = isEncryptedFile(file) && from > CHUNK_BYTES && file.bytes <= MAX_CACHED_BYTES;
    const chunks = isEncryptedFile(file)
      ? sliceChunks(isCached ? await getCachedContent(file) : decrypt(file), from, end)
      : readRange(file, from, end);
    let remaining = end - from;
    for await (const chunk of chunks) {
      remaining -= chunk.length;
      yield chunk;
    }
    if (remaining > 0) throw new UsageError('BadDataDirectory', errors.damagedFile({ file: join(archive, file.path) }));
  }
  return { path: archive, manifest, readStored, readContent, close: () => closeAll(handles) };
}
