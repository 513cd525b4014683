/**
 * Starts a program of one CommonJS file with what V8 has compiled of it before, which saves up to half of its start;
 * Node has such a cache of its own only from 22 on. Must hold: a cache that is missing, stale, cut, of another Node, or
 * cannot be written costs time and nothing else.
 */

import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 4;

/** Where the build leaves the cache of a program. It fits the Node that built, and is in no package. */
export const builtCacheOf = (program: string): string => `${program}.cache`;

export class CompiledProgram {
  readonly #file: string;
  /** V8 checks its own version, and of source and cache only their lengths. */
  readonly #checksum: number;
  readonly #script: Script;

  constructor(file: string, cacheFile: string | null) {
    const source = readFileSync(file);
    this.#file = file;
    this.#checksum = crc32(source);
    const cachedData = cacheFile === null ? undefined : this.#read(cacheFile);
    this.#script = new Script(`(function (require, __filename, __dirname) {${source.toString()}\n})`, {
      filename: file,
      cachedData,
    });
  }

  get wasCached(): boolean {
    return this.#script.cachedDataRejected === false;
  }

  /** @param load is its `require` */
  run(load: (name: string) => unknown): void {
    (this.#script.runInThisContext() as (...scope: unknown[]) => void)(load, this.#file, dirname(this.#file));
  }

  /** Writes what is compiled by now. */
  keep(cacheFile: string): void {
    const cache = this.#script.createCachedData();
    const stored = new Uint8Array(cache.length + CHECKSUM_BYTES);
    stored.set(cache);
    new DataView(stored.buffer).setUint32(cache.length, crc32(cache, this.#checksum));
    try {
      makeFolder(dirname(cacheFile));
      writeFileSync(`${cacheFile}.new`, stored, { mode: 0o600 });
      renameSync(`${cacheFile}.new`, cacheFile);
    } catch {
      // The next start compiles again.
    }
  }

  #read(cacheFile: string): Buffer | undefined {
    try {
      // It is code: under sudo, that of another user is not run.
      if (process.getuid !== undefined && statSync(cacheFile).uid !== process.getuid()) return undefined;
      const stored = readFileSync(cacheFile);
      const cache = stored.subarray(0, -CHECKSUM_BYTES);
      return stored.readUInt32BE(cache.length) === crc32(cache, this.#checksum) ? cache : undefined;
    } catch {
      return undefined;
    }
  }
}

/** Not by `recursive`: see files/make-directory.ts, which cannot be waited for here. */
function makeFolder(folder: string): void {
  if (existsSync(folder) || dirname(folder) === folder) return;
  makeFolder(dirname(folder));
  mkdirSync(folder, { mode: 0o700 });
}
