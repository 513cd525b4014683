/**
 * Renames files with retries. On Windows, a virus scanner, an indexer or another reader can make a rename fail briefly.
 */

import { renameSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { getSystemErrorCode } from '../../core/base/error-info.ts';

const RETRY_DELAYS_MS = [25, 50, 75, 100, 250, 500];

const isInUse = (error: unknown): boolean => ['EPERM', 'EACCES', 'EBUSY'].includes(getSystemErrorCode(error));

/**
 * Renames a file, and retries for about a second while the file is in use.
 *
 * @throws The file system's error if the rename still fails.
 */
export async function renameWithRetry(from: string, to: string): Promise<void> {
  for (const delayMs of RETRY_DELAYS_MS) {
    try {
      return await rename(from, to);
    } catch (error) {
      if (!isInUse(error)) throw error;
    }
    await delay(delayMs);
  }
  await rename(from, to);
}

/** The synchronous version of `renameWithRetry`. It retries only on Windows, because waiting blocks the thread. */
export function renameWithRetrySync(from: string, to: string, platform: string = process.platform): void {
  for (const delayMs of platform === 'win32' ? RETRY_DELAYS_MS : []) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (!isInUse(error)) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
  }
  renameSync(from, to);
}
