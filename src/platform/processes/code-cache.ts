/**
 * Keeps the code that V8 has compiled for the built chunks, so that the next start need not compile it again. Node's
 * own compile cache omits the functions that V8 compiles on their first call.
 */

import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { Module } from 'node:module';
import { basename, dirname, sep } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

/** These are `require.cache` and `require.extensions`. Node's module hooks cannot supply compiled code. */
const { _cache: loadedModules, _extensions: extensions } = Module as unknown as {
  readonly _cache: Record<string, NodeJS.Module | undefined>;
  readonly _extensions: Record<'.js', (module: NodeJS.Module, file: string) => unknown>;
};

interface CacheEntry {
  readonly code: Uint8Array;
  /** The CRC-32 of the source and the code. V8 compares only its own version and their lengths. */
  readonly checksum: number;
}

/** The entries by the file name of their chunk. The folder of an AppImage changes at every start. */
type Cache = Map<string, CacheEntry>;

/** The first line of a cache file, in JSON. The code of the chunks follows in the same order. */
type CacheIndex = [chunk: string, checksum: number, size: number][];

/**
 * Uses a cache for the files in `folder` that are loaded from now on, and updates it when the process exits with code
 * 0. A cache that is missing, outdated, damaged or unwritable only makes the start slower.
 */
export function enableCodeCache(folder: string, cacheFile: string): void {
  const cache = readCache(cacheFile);
  const compiled: { file: string; script: Script; sourceChecksum: number }[] = [];

  /**
   * Finds a chunk without asking the file system, which Node would do several times for each.
   *
   * @param parent A chunk that Node has loaded. Only such a module can resolve other files and packages.
   */
  function requireFromChunk(parent: NodeJS.Module, name: string): unknown {
    if (!name.startsWith('./')) return process.getBuiltinModule(name) ?? parent.require(name);
    const file = folder + sep + name.slice(2);
    let module = loadedModules[file];
    if (module === undefined) runChunk((module = loadedModules[file] = new Module(file)), file, parent);
    return module.exports;
  }

  function runChunk(module: NodeJS.Module, file: string, parent = module): void {
    try {
      const source = readFileSync(file);
      const sourceChecksum = crc32(source);
      const entry = cache.get(basename(file));
      const isCurrent = entry !== undefined && entry.checksum === crc32(entry.code, sourceChecksum);
      const script = new Script(
        `(function (exports, require, module, __filename, __dirname) {${source.toString()}\n})`,
        {
          filename: file,
          cachedData: isCurrent ? entry.code : undefined,
        },
      );
      if (script.cachedDataRejected !== false) compiled.push({ file, script, sourceChecksum });
      const run = script.runInThisContext() as (...scope: unknown[]) => void;
      run.call(module.exports, module.exports, requireFromChunk.bind(null, parent), module, file, folder);
      module.loaded = true;
    } finally {
      if (!module.loaded) delete loadedModules[file];
    }
  }

  const loadNormally = extensions['.js'];
  extensions['.js'] = (module, file): unknown => (dirname(file) === folder ? runChunk : loadNormally)(module, file);
  process.once('exit', (exitCode) => {
    if (exitCode !== 0 || compiled.length === 0) return;
    for (const name of cache.keys()) if (!existsSync(folder + sep + name)) cache.delete(name);
    for (const { file, script, sourceChecksum } of compiled) {
      const code = script.createCachedData();
      cache.set(basename(file), { code, checksum: crc32(code, sourceChecksum) });
    }
    writeCache(cacheFile, cache);
  });
}

function readCache(file: string): Cache {
  try {
    // The cache contains executable code, so ignore one that belongs to another user, as it may under sudo.
    if (process.getuid !== undefined && statSync(file).uid !== process.getuid()) return new Map();
    const stored = readFileSync(file);
    let end = stored.indexOf(0x0a) + 1;
    const index = JSON.parse(stored.toString('utf8', 0, end)) as CacheIndex;
    return new Map(
      index.map(([chunk, checksum, size]) => [chunk, { checksum, code: stored.subarray(end, (end += size)) }]),
    );
  } catch {
    return new Map();
  }
}

function writeCache(file: string, cache: Cache): void {
  const index: CacheIndex = [...cache].map(([chunk, { checksum, code }]) => [chunk, checksum, code.length]);
  const temporary = `${file}.${process.pid}`;
  try {
    makeDirectorySync(dirname(file));
    try {
      writeFileSync(temporary, `${JSON.stringify(index)}\n`, { mode: 0o600 });
      for (const { code } of cache.values()) appendFileSync(temporary, code);
      renameSync(temporary, file);
    } finally {
      rmSync(temporary, { force: true });
    }
  } catch {
    // The next start compiles the code again.
  }
}

/** Creates a directory and its parents. It avoids the `recursive` option, which can loop forever below /proc. */
function makeDirectorySync(folder: string): void {
  if (existsSync(folder) || dirname(folder) === folder) return;
  makeDirectorySync(dirname(folder));
  mkdirSync(folder, { mode: 0o700 });
}
