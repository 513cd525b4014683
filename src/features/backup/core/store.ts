/** The port through which a run changes its archive. Every change is atomic and durable. */

import type { Manifest, StoredFile } from './manifest.ts';

export interface PendingFile {
  /** The caller may reuse `bytes` as soon as the promise resolves. */
  write(bytes: Uint8Array): Promise<void>;
  /** Stores the file under `name`, together with the manifest that `update` returns. */
  commit(name: string, update: (file: StoredFile, manifest: Manifest) => Manifest): Promise<void>;
  /** Removes the file unless it was committed. Never rejects. */
  discard(): Promise<void>;
}

export type CheckDepth = 'size' | 'checksum';

export interface ArchiveStore {
  readonly manifest: Manifest;
  /** The value that new files get in their field `temporaryRecipient`. */
  readonly temporaryRecipient: string | null;
  /** Whether a file was encrypted to the keys of this run, or needs none. */
  hasCurrentKeys(file: StoredFile): boolean;
  /** Compares a file on the disk with its entry in the manifest. */
  isIntact(file: StoredFile, depth: CheckDepth): Promise<boolean>;
  createFile(): Promise<PendingFile>;
  /** Replaces the manifest, and then deletes the files that it no longer lists. */
  commit(manifest: Manifest): Promise<void>;
}

/** Calls `use` with a new file, which is removed again unless `use` commits it. */
export async function withPendingFile<T>(store: ArchiveStore, use: (file: PendingFile) => Promise<T>): Promise<T> {
  const file = await store.createFile();
  try {
    return await use(file);
  } finally {
    await file.discard();
  }
}
