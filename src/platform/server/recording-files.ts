/** Reads and writes the file in which a local server keeps the recording of its sessions. */

import { closeSync, openSync, renameSync, rmSync, writeFileSync, writevSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { UsageError } from '../../core/model/errors.ts';
import type { RecordingFile, SavedRecording } from '../../core/model/session-socket.ts';

const OWNER_ONLY = 0o600;

/** The file is beside the data directory, so that no backup or copy of the data includes it. */
const getRecordingPath = (dataDir: string): string => `${dataDir}.sessions`;
const getExitNotePath = (serverDirectory: string): string => join(serverDirectory, 'last-exit');

/** Notes when a server was killed or crashed, which it cannot record itself. Without the note, that time is unknown. */
export function noteServerExit(serverDirectory: string): void {
  try {
    writeFileSync(getExitNotePath(serverDirectory), `${Date.now()}\n`, { mode: OWNER_ONLY });
  } catch {
    // The directory may have been deleted.
  }
}

async function readExitNote(dataDir: string): Promise<number | null> {
  const text = await readFile(getExitNotePath(dirname(dataDir)), 'utf8').catch(() => '');
  return Number(text) || null;
}

/** Returns null if there is no file. The stamp changes whenever `readSavedRecording` would return something else. */
export async function stampSavedRecording(dataDir: string): Promise<string | null> {
  const found = await stat(getRecordingPath(dataDir)).catch(() => null);
  return found && [found.mtimeMs, found.size, await readExitNote(dataDir)].join();
}

export async function readSavedRecording(dataDir: string): Promise<SavedRecording | null> {
  const bytes = await readFile(getRecordingPath(dataDir)).catch(() => null);
  return bytes && { bytes, exitedAtMs: await readExitNote(dataDir) };
}

function writeChunks(descriptor: number, chunks: readonly Uint8Array[]): void {
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  if (writevSync(descriptor, chunks) < length) throw new UsageError('FileFailed', 'the disk is full');
}

/** The writes are synchronous, so that they survive a kill, and are never synced, so that they wait for no disk. */
export function createRecordingFile(dataDir: string): RecordingFile {
  const path = getRecordingPath(dataDir);
  const temporaryPath = `${path}.tmp`;
  let descriptor = -1;
  const close = (): void => {
    if (descriptor !== -1) closeSync(descriptor);
    descriptor = -1;
  };

  return {
    append: (chunks) => writeChunks(descriptor, chunks),
    replace(chunks) {
      close();
      descriptor = openSync(temporaryPath, 'w', OWNER_ONLY);
      writeChunks(descriptor, chunks);
      renameSync(temporaryPath, path);
    },
    remove() {
      try {
        close();
        for (const each of [path, temporaryPath]) rmSync(each, { force: true });
      } catch {
        // The caller is already reporting that the disk fails.
      }
    },
  };
}
