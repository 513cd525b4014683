/** What is kept of opened data directories beside the app's data: indexes, and archives while they are open. All of it can go at any time. */

import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systemCode } from '../../../core/base/thrown.ts';
import type { DataFile } from '../core/ports.ts';

const KEPT_MS = 30 * 86_400_000;
const OWNER_ONLY = { recursive: true, mode: 0o700 };

const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Where the index of a file is kept: one for each place, behind the hash of the state that it is of. */
export function indexKeeper(cache: string, place: string, stamp: string): Pick<DataFile, 'keptIndex' | 'keepIndex'> {
  const file = join(cache, `${sha256(place).toString('hex', 0, 16)}.index`);
  const seal = sha256(stamp);
  return {
    async keptIndex() {
      const kept = await readFile(file).catch(() => null);
      return kept?.subarray(0, seal.length).equals(seal) === true ? new Uint8Array(kept.subarray(seal.length)) : null;
    },
    keepIndex: (index) =>
      mkdir(cache, OWNER_ONLY)
        .then(() => writeFile(file, [seal, index], { mode: 0o600 }))
        .catch(() => undefined),
  };
}

/** A folder that goes with this process at the latest. */
export async function unpackingFolder(
  cache: string,
): Promise<{ readonly folder: string; readonly remove: () => Promise<void> }> {
  await mkdir(cache, OWNER_ONLY);
  const folder = await mkdtemp(join(cache, `unpacked-${process.pid}-`));
  const atExit = (): void => {
    try {
      rmSync(folder, { recursive: true, force: true });
    } catch {
      // Windows may refuse to delete a folder with open files. The next `sweepCache` removes it.
    }
  };
  process.once('exit', atExit);
  return {
    folder,
    remove: () =>
      rm(folder, { recursive: true, force: true }).then(
        () => void process.off('exit', atExit),
        () => undefined,
      ),
  };
}

/** Removes old indexes, and what a killed process had unpacked. Never rejects. */
export async function sweepCache(cache: string): Promise<void> {
  for (const name of await readdir(cache).catch(() => [])) {
    const [, pid] = /^unpacked-(\d+)-/.exec(name) ?? [];
    const path = join(cache, name);
    const isStale =
      pid === undefined
        ? await stat(path).then(
            ({ mtimeMs }) => Date.now() - mtimeMs > KEPT_MS,
            () => false,
          )
        : hasEnded(Number(pid));
    if (isStale) await rm(path, { recursive: true, force: true }).catch(() => undefined);
  }
}

function hasEnded(pid: number): boolean {
  try {
    return !process.kill(pid, 0);
  } catch (error) {
    return systemCode(error) === 'ESRCH';
  }
}
