/** Detects when key and certificate files are replaced (client.certReload), like Apache's FileChangeWatcher. */

import { watch, type FSWatcher } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';

/** Changes are debounced because a key and its certificate are usually replaced one right after the other. */
const DEBOUNCE_MS = 200;

/**
 * Watches the parent directories of the files. This also detects when a file is replaced by a rename, or when a
 * symbolic link gets a new target.
 *
 * @param onChange Called after the changes have settled. Calls never overlap.
 * @returns A function that stops watching.
 */
export function watchKeyStoreFiles(files: readonly string[], onChange: () => Promise<void>): () => void {
  let timer: NodeJS.Timeout | null = null;
  let stopped = false;
  let queueTail = Promise.resolve();
  let lastSignature = '';
  const checkForChange = async (): Promise<void> => {
    const signature = await computeFileChangeFingerprint(files);
    if (stopped || signature === lastSignature) return;
    lastSignature = signature;
    await onChange();
  };
  const scheduleCheck = (): void => {
    if (stopped) return;
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(() => {
      queueTail = queueTail.then(checkForChange);
    }, DEBOUNCE_MS);
  };
  queueTail = computeFileChangeFingerprint(files).then((first) => {
    lastSignature = first;
  });
  const watchers = [...new Set(files.map((file) => dirname(resolve(file))))].map((directory): FSWatcher =>
    watch(directory, { persistent: false }, scheduleCheck).on('error', () => undefined),
  );
  return () => {
    stopped = true;
    if (timer !== null) clearTimeout(timer);
    for (const watcher of watchers) watcher.close();
  };
}

/** Returns a string that changes whenever one of the files is modified, replaced, created or deleted. */
export async function computeFileChangeFingerprint(files: readonly string[]): Promise<string> {
  const parts = await Promise.all(
    files.map((file) =>
      stat(file).then(
        ({ ino, size, mtimeMs }) => `${ino} ${size} ${mtimeMs}`,
        () => 'none',
      ),
    ),
  );
  return parts.join('|');
}
