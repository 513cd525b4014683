/** Servers' files on this machine. Must hold: they are opened for reading alone, since a server may be running on them. */

import { createReadStream } from 'node:fs';
import { readdir, rm, rmdir, stat } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { UsageError, ZooError } from '../../../core/model/errors.ts';
import type { DataDisk, DataFile, DataFiles, NewFiles } from '../core/ports.ts';
import { pathsOf } from '../../local-ensemble/node/layout.ts';
import { nodeGzip } from '../../../platform/runtime/node-gzip.ts';
import { nodeStorage } from '../../../platform/server/node-storage.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { indexKeeper, sweepCache, unpackingFolder } from './cache.ts';
import { classifyFile, hasServerContent } from '../../../platform/files/file-content.ts';
import {
  DATA_NAME,
  describeFile,
  examineFile,
  filesBelow,
  isConfigName,
  textsBeside,
  type FoundFile,
} from './find-files.ts';
import { selectServerFiles } from './select-files.ts';

interface Listing {
  readonly scope: DataFiles['scope'];
  readonly found: readonly FoundFile[];
  /** The folders that a zoo.cfg names. */
  readonly configured: readonly string[];
}

/** An archive, and perhaps a folder in it. */
const ARCHIVE = /^(.*\.(?:zip|tar|tgz|tar\.gz))(?:[\\/].*)?$/i;
const CHUNK_BYTES = 1024 * 1024;

/** Whether a name alone says that it is a server's file, an archive, or a zoo.cfg. */
const isDataName = (path: string): boolean =>
  DATA_NAME.test(basename(path)) || ARCHIVE.test(path) || isConfigName(path);

/** @returns the archive that a path names or leads into; null if there is none */
async function findArchive(path: string): Promise<string | null> {
  const file = ARCHIVE.exec(path)?.[1] ?? path;
  const { kind } = classifyFile(file);
  if (kind === 'tar' || kind === 'zip') return file;
  // Old tar files have no magic number.
  return ARCHIVE.test(path) && kind !== 'snapshot' && kind !== 'log' && (await stat(file)).isFile() ? file : null;
}

/**
 * @param cache a folder of the app's own
 * @param foldersOf the dataDir and dataLogDir of a zoo.cfg
 */
export function nodeDataDisk(cache: string, foldersOf: (zooCfg: string) => Promise<readonly string[]>): DataDisk {
  async function find(path: string): Promise<Listing> {
    if ((await stat(path)).isDirectory()) return { scope: 'folder', found: await filesBelow(path), configured: [] };
    if (!isConfigName(path)) return { scope: 'file', found: await examineFile(path), configured: [] };
    const configured = await foldersOf(path);
    const all = (await Promise.all(configured.map(filesBelow))).flat();
    // dataLogDir may be inside dataDir, and is then listed twice.
    return { scope: 'config', found: [...new Map(all.map((file) => [file.place, file])).values()], configured };
  }
  return {
    recognises: async (path) =>
      isDataName(path) || hasServerContent(path) || (await stat(path).catch(() => null))?.isDirectory() === true,
    async open(given, signal) {
      const path = resolve(given);
      let close = (): Promise<void> => Promise.resolve();
      const unpack = async (file: string): Promise<Listing> => {
        const { folder, remove } = await unpackingFolder(cache);
        close = remove;
        const { unpackArchive } = await import('./archives.ts');
        return { scope: 'folder', found: await unpackArchive(file, path, folder, signal), configured: [] };
      };
      try {
        await sweepCache(cache);
        const archive = await findArchive(path);
        const { scope, found, configured } = await (archive === null ? find(path) : unpack(archive));
        const { files, texts, elsewhere, misplaced } = selectServerFiles(path, found, configured);
        const beside = await textsBeside([path, ...files.map(({ file }) => file)]);
        texts.push(...beside.filter(({ file }) => !texts.some((text) => text.file === file)));
        return {
          path,
          scope,
          elsewhere: elsewhere.map(({ place }) => (scope === 'config' ? place : relative(path, place))),
          misplaced: misplaced.map(({ place }) => place),
          files: files.map((file) => dataFile(file, cache)),
          texts: texts.map((file) => dataFile(file, cache)),
          gzip: nodeGzip,
          close,
        };
      } catch (error) {
        await close();
        throw error instanceof ZooError ? error : fileFailure(path, error);
      }
    },
    async write(folder, files, original) {
      if (join(resolve(folder), '/').startsWith(join(original, '/')))
        throw new UsageError(
          'BadFileName',
          `${folder} lies within ${original}, where nothing is written: name a folder outside it`,
        );
      if (/[\\/]version-2(?:[\\/]|$)/.test(resolve(folder)))
        throw new UsageError(
          'BadFileName',
          `${folder}: name a new dataDir outside any version-2; its own is made in it`,
        );
      if ((await readdir(folder).catch(() => [])).length > 0)
        throw new UsageError('FileExists', `${folder} is not empty: name a new folder`);
      await writeAll(folder, files);
    },
    seed: (directory, files) => writeAll(pathsOf(directory, 1).dataDir, files),
  };
}

function dataFile({ place, file, bytes, modifiedMs, content }: FoundFile, cache: string): DataFile {
  const stamp = `${place} ${bytes} ${modifiedMs}`;
  return {
    name: basename(place),
    bytes,
    content: content ?? { kind: 'other', compression: null },
    ...indexKeeper(cache, place, stamp),
    async *chunks(from = 0, to = bytes) {
      if (from >= to) return;
      try {
        for await (const chunk of createReadStream(file, {
          start: from,
          end: to - 1,
          highWaterMark: CHUNK_BYTES,
        }) as AsyncIterable<Uint8Array>) {
          yield new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
        }
      } catch (error) {
        throw fileFailure(place, error);
      }
    },
    hasChanged: async () => file === place && (await describeFile(file))[0]?.modifiedMs !== modifiedMs,
  };
}

async function writeAll(folder: string, files: NewFiles): Promise<void> {
  try {
    for (const [name, chunks] of files)
      await (await nodeStorage(dirname(join(folder, name)))).writeWhole(basename(name), chunks);
  } catch (error) {
    await Promise.allSettled([...files.keys()].map((name) => rm(join(folder, name))));
    await rmdir(join(folder, 'version-2')).catch(() => undefined);
    throw fileFailure(folder, error);
  }
}
