/** Captures the files of a data folder as a kill would leave them, and puts them back after the process has ended. */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { getSystemErrorCode } from '#core/base/error-info.ts';

export type FolderState = ReadonlyMap<string, Buffer>;

/** Returns null if a file vanishes meanwhile. */
function readFiles(folder: string): FolderState | null {
  try {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    return new Map(
      files.map(({ parentPath, name }) => join(parentPath, name)).map((file) => [file, readFileSync(file)]),
    );
  } catch (error) {
    if (getSystemErrorCode(error) === 'ENOENT') return null;
    throw error;
  }
}

/** It blocks the event loop, so only the file operations that have already started can still end. */
export function captureFolder(folder: string): FolderState {
  for (;;) {
    const state = readFiles(folder);
    if (state !== null && isDeepStrictEqual(state, readFiles(folder))) return state;
  }
}

export function restoreFolder(folder: string, state: FolderState): void {
  const current = captureFolder(folder);
  for (const file of current.keys()) if (!state.has(file)) rmSync(file);

  for (const [file, bytes] of state) {
    if (current.get(file)?.equals(bytes) === true) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
}
