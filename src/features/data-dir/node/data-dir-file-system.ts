/**
 * Reads servers' data directories on this machine. Files are opened read-only, because a running server may be using
 * them.
 */

import { createReadStream } from 'node:fs';
import { open, readdir, rm, rmdir, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { dataDirErrors } from '../contract/errors.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import type { DataDirFileSystem, DataDirFile, DataDirFileSet, DataDirContentByPath } from '../core/ports.ts';
import { getLocalServerPaths } from '../../local-ensemble/node/layout.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { openNodeStorage } from '#platform/server/node-storage.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { createFileIndexCache, removeStaleDataDirCache, createUnpackFolder } from './cache.ts';
import { detectFileType, isSnapshotLogOrArchiveFile } from '#platform/files/file-content.ts';
import {
  SNAPSHOT_OR_LOG_NAME_PATTERN,
  statDataDirFile,
  statDataDirFileAndDetectType,
  findServerFiles,
  isConfigFileName,
  findNearbyTextLogs,
  findTextLogs,
  type DataDirFileEntry,
} from './find-files.ts';
import { openInRegisteredFormat } from './formats.ts';
import { selectFilesOfOneServer } from './select-files.ts';
import type { IncompleteReason, IncompleteReasons } from '#core/model/completeness.ts';

interface Listing {
  /** Why some subdirectories were not searched. */
  readonly incomplete?: IncompleteReasons;
  readonly scope: DataDirFileSet['scope'];
  readonly found: readonly DataDirFileEntry[];
  /** The dataDir and dataLogDir from zoo.cfg. Empty if the opened path is not a zoo.cfg. */
  readonly configured: readonly string[];
  readonly missingMyid?: string | undefined;
}

/** Returns the dataDir and dataLogDir of a zoo.cfg, and the path of a `myid` file that is required but missing. */
export type ZooCfgReader = (zooCfg: string) => Promise<Pick<Listing, 'configured' | 'missingMyid'>>;

/** Matches the path of an archive, optionally followed by a directory inside it. */
const ARCHIVE_PATH_PATTERN = /^(.*\.(?:zip|tar|tgz|tar\.gz))(?:[\\/].*)?$/i;
const CHUNK_BYTES = 1024 * 1024;

/** Returns whether the file name alone identifies a snapshot, a transaction log, an archive or a zoo.cfg. */
const hasKnownFileName = (path: string): boolean =>
  SNAPSHOT_OR_LOG_NAME_PATTERN.test(basename(path)) || ARCHIVE_PATH_PATTERN.test(path) || isConfigFileName(path);

/** Returns the archive that the path names or points into, or null if there is none. */
async function findArchive(path: string): Promise<string | null> {
  const file = ARCHIVE_PATH_PATTERN.exec(path)?.[1] ?? path;
  const { kind } = detectFileType(file);
  if (kind === 'tar' || kind === 'zip') return file;
  // Old tar files have no magic number.
  return ARCHIVE_PATH_PATTERN.test(path) && kind !== 'snapshot' && kind !== 'log' && (await stat(file)).isFile()
    ? file
    : null;
}

async function listFiles(path: string, readZooCfg: ZooCfgReader): Promise<Listing> {
  const incomplete: IncompleteReason[] = [];
  if ((await stat(path)).isDirectory())
    return { scope: 'folder', found: await findServerFiles(path, incomplete), configured: [], incomplete };
  if (!isConfigFileName(path))
    return { scope: 'file', found: await statDataDirFileAndDetectType(path), configured: [] };
  const { configured, missingMyid } = await readZooCfg(path);
  const all = (await Promise.all(configured.map((folder) => findServerFiles(folder)))).flat();
  // Remove duplicates. If dataLogDir is inside dataDir, its files were found twice.
  return {
    scope: 'config',
    found: [...new Map(all.map((file) => [file.displayPath, file])).values()],
    configured,
    missingMyid,
  };
}

/**
 * Creates the adapter that opens and writes servers' data directories on the local disk.
 *
 * @param cacheFolder The directory for cached indexes and unpacked archives.
 */
export function createLocalDataDirFileSystem(cacheFolder: string, readZooCfg: ZooCfgReader): DataDirFileSystem {
  return {
    recognises: async (path) =>
      hasKnownFileName(path) ||
      isSnapshotLogOrArchiveFile(path) ||
      (await stat(path).catch(() => null))?.isDirectory() === true,
    async open(inputPath, signal, identityFile) {
      const path = resolve(inputPath);
      let close = (): Promise<void> => Promise.resolve();
      const unpack = async (file: string): Promise<Listing> => {
        const { folder, remove } = await createUnpackFolder(cacheFolder);
        close = remove;
        const { unpackServerArchive } = await import('./archives.ts');
        return { scope: 'folder', found: await unpackServerArchive(file, path, folder, signal), configured: [] };
      };
      try {
        await removeStaleDataDirCache(cacheFolder);
        const registered = await openInRegisteredFormat(path, { signal, identityFile, cacheFolder });
        if (registered !== null) {
          const logs = await findTextLogs([path, join(path, 'logs'), join(path, '../logs')]);
          return { ...registered, texts: [...registered.texts, ...logs.map((file) => toDataFile(file, cacheFolder))] };
        }
        const archive = await findArchive(path);
        const { scope, found, configured, missingMyid, incomplete } = await (archive === null
          ? listFiles(path, readZooCfg)
          : unpack(archive));
        const { files, texts, elsewhere, misplaced } = selectFilesOfOneServer(path, found, configured, incomplete);
        const nearbyLogs = await findNearbyTextLogs([path, ...files.map(({ file }) => file)]);
        texts.push(...nearbyLogs.filter(({ file }) => !texts.some((text) => text.file === file)));
        return {
          path,
          scope,
          elsewhere: elsewhere.map(({ displayPath }) =>
            scope === 'config' ? displayPath : relative(path, displayPath),
          ),
          missingMyid,
          misplaced: misplaced.map(({ displayPath }) => displayPath),
          files: files.map((file) => toDataFile(file, cacheFolder)),
          texts: texts.map((file) => toDataFile(file, cacheFolder)),
          gzip: nodeGzip,
          close,
        };
      } catch (error) {
        await close();
        throw error instanceof ZooError ? error : toFileError(path, error);
      }
    },
    async write(folder, files, original) {
      if (join(resolve(folder), '/').startsWith(join(original, '/')))
        throw new UsageError('BadFileName', dataDirErrors.outputInOriginal({ folder, original }));
      if (/[\\/]version-2(?:[\\/]|$)/.test(resolve(folder)))
        throw new UsageError('BadFileName', dataDirErrors.outputInVersion2({ folder }));
      if ((await readdir(folder).catch(() => [])).length > 0)
        throw new UsageError('FileExists', dataDirErrors.outputNotEmpty({ folder }));
      await writeDataDirFiles(folder, files);
    },
    seed: (directory, files) => writeDataDirFiles(getLocalServerPaths(directory, 1).dataDir, files),
  };
}

/**
 * Reads the next chunk while the caller processes the current one. A new buffer for each chunk would cause a full
 * garbage collection every few chunks.
 */
async function* readIntoAlternatingBuffers(file: string, from: number, to: number): AsyncGenerator<Uint8Array> {
  const size = Math.min(CHUNK_BYTES, to - from);
  let current = new Uint8Array(size);
  let spare = new Uint8Array(size);
  const handle = await open(file);
  const startRead = (buffer: Uint8Array, at: number): Promise<{ bytesRead: number }> => {
    const read = handle.read(buffer, 0, Math.min(size, to - at), at);
    // The read is awaited later, or never if the caller stops early.
    read.catch(() => undefined);
    return read;
  };
  try {
    let pending = startRead(current, from);
    for (let at = from; at < to; [current, spare] = [spare, current]) {
      const { bytesRead } = await pending;
      if (bytesRead === 0) return;
      at += bytesRead;
      if (at < to) pending = startRead(spare, at);
      yield current.subarray(0, bytesRead);
    }
  } finally {
    // Closing waits for a read that is still in flight.
    await handle.close();
  }
}

function toDataFile(
  { displayPath, file, bytes, modifiedMs, content }: DataDirFileEntry,
  cacheFolder: string,
): DataDirFile {
  const stamp = `${displayPath} ${bytes} ${modifiedMs}`;
  return {
    name: basename(displayPath),
    bytes,
    content: content ?? { kind: 'other', compression: null },
    ...createFileIndexCache(cacheFolder, displayPath, stamp),
    async *chunks(from = 0, to = bytes, mayReuseBuffers = false) {
      if (from >= to) return;
      try {
        if (mayReuseBuffers) {
          yield* readIntoAlternatingBuffers(file, from, to);
          return;
        }
        for await (const chunk of createReadStream(file, {
          start: from,
          end: to - 1,
          highWaterMark: CHUNK_BYTES,
        }) as AsyncIterable<Uint8Array>) {
          yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
        }
      } catch (error) {
        throw toFileError(displayPath, error);
      }
    },
    hasChanged: async () => file === displayPath && (await statDataDirFile(file))[0]?.modifiedMs !== modifiedMs,
  };
}

/**
 * Writes each file atomically, in order. If one fails, all of them are removed.
 *
 * @throws UsageError FileFailed.
 */
export async function writeDataDirFiles(folder: string, files: DataDirContentByPath): Promise<void> {
  try {
    for (const [name, chunks] of files)
      await (await openNodeStorage(dirname(join(folder, name)))).writeAtomically(basename(name), chunks);
  } catch (error) {
    await Promise.allSettled([...files.keys()].map((name) => rm(join(folder, name))));
    await rmdir(join(folder, 'version-2')).catch(() => undefined);
    throw toFileError(folder, error);
  }
}
