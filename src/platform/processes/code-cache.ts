/**
 * Runs a single-file CommonJS program with the V8 code cache from an earlier run. The cache saves up to half of the
 * start-up time. Node's built-in compile cache is not used, because it needs Node 22.
 *
 * If the cache is missing, stale, truncated, unwritable or from another Node version, the program starts more slowly
 * but still works.
 */

import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 4;

/**
 * Returns the path of the V8 code cache that the build writes for a program. The cache works only with the Node version
 * that made the build, so release packages do not include it.
 */
export const getBuildCodeCachePath = (program: string): string => `${program}.cache`;

export class CodeCachedScript {
  readonly #file: string;
  /**
   * The CRC-32 of the script's source, which detects a stale cache. V8's own check is too weak: it compares only the V8
   * version and the lengths of the source and the cache.
   */
  readonly #checksum: number;
  readonly #script: Script;

  constructor(file: string, cacheFile: string | null) {
    const source = readFileSync(file);
    this.#file = file;
    this.#checksum = crc32(source);
    const cachedData = cacheFile === null ? undefined : this.#readCache(cacheFile);
    this.#script = new Script(`(function (require, __filename, __dirname) {${source.toString()}\n})`, {
      filename: file,
      cachedData,
    });
  }

  get wasCached(): boolean {
    return this.#script.cachedDataRejected === false;
  }

  /**
   * Runs the program.
   *
   * @param load The `require` function that the program receives.
   */
  run(load: (name: string) => unknown): void {
    (this.#script.runInThisContext() as (...scope: unknown[]) => void)(load, this.#file, dirname(this.#file));
  }

  /** Writes the code that V8 has compiled so far to the cache file. */
  saveCache(cacheFile: string): void {
    const cache = this.#script.createCachedData();
    const stored = new Uint8Array(cache.length + CHECKSUM_BYTES);
    stored.set(cache);
    new DataView(stored.buffer).setUint32(cache.length, crc32(cache, this.#checksum));
    try {
      makeDirectorySync(dirname(cacheFile));
      writeFileSync(`${cacheFile}.new`, stored, { mode: 0o600 });
      renameSync(`${cacheFile}.new`, cacheFile);
    } catch {
      // Ignore the failure. The next start simply compiles the program again.
    }
  }

  #readCache(cacheFile: string): Buffer | undefined {
    try {
      // Ignore a cache file that belongs to another user, because the cache contains executable code. This case can
      // occur under sudo.
      if (process.getuid !== undefined && statSync(cacheFile).uid !== process.getuid()) return undefined;
      const stored = readFileSync(cacheFile);
      const cache = stored.subarray(0, -CHECKSUM_BYTES);
      return stored.readUInt32BE(cache.length) === crc32(cache, this.#checksum) ? cache : undefined;
    } catch {
      return undefined;
    }
  }
}

/**
 * Creates a directory and its parents synchronously. It avoids the `recursive` option, which can loop forever below
 * /proc.
 */
function makeDirectorySync(folder: string): void {
  if (existsSync(folder) || dirname(folder) === folder) return;
  makeDirectorySync(dirname(folder));
  mkdirSync(folder, { mode: 0o700 });
}
