/** Presents an archive as the files of a data directory. Only the files in the manifest are included. */

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { formatLocalIsoTime } from '#platform/runtime/local-time.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { formatSnapshotFileName } from '#server/log/file-names.ts';
import { serializeSnapshotFile } from '#server/log/snapshot-writer.ts';
import { parseCompressionSuffix } from '../../data-dir/core/data-file-names.ts';
import type { DataDirFile, DataDirFileSet, TreeOmissions } from '../../data-dir/core/ports.ts';
import { createFileIndexCache } from '../../data-dir/node/cache.ts';
import { restoreMessages } from '../contract/restore-messages.ts';
import {
  getContentName,
  getFileSerial,
  isCompleteExport,
  isEncryptedFile,
  listArchivedFiles,
  omitDamagedFiles,
} from '../core/manifest.ts';
import type { ArchivedExport, StoredFile } from '../core/manifest.ts';
import { ArchiveHistory, createExportHistory, type ExportPoint } from '../core/restore/archive-history.ts';
import { loadExportTree } from '../core/restore/export-tree.ts';
import { getCurrentUntilMs } from '../core/run-status.ts';
import { readRunStatus } from './archive-documents.ts';
import { parseArchivedExport } from './archive-files.ts';
import { openArchive, type ArchiveReader } from './archive-reader.ts';
import { readIdentityFile } from './encryption.ts';
import { isRunActive } from './run-liveness.ts';

/** A smaller log is indexed quickly, and is soon replaced by compaction. */
const MIN_BYTES_FOR_CACHED_INDEX = 1024 * 1024;

const WITHOUT_INDEX_CACHE = {
  loadCachedIndex: () => Promise.resolve(null),
  saveCachedIndex: () => Promise.resolve(),
  hasChanged: () => Promise.resolve(false),
};

export interface ArchiveFileSetOptions {
  readonly signal: CancelSignal;
  readonly identityFile?: string | undefined;
  /** The directory for cached indexes. Without it, nothing is cached. */
  readonly cacheFolder?: string;
  /** Called before each read. A snapshot or log for which it returns false appears to be empty. */
  readonly mayRead?: (reader: ArchiveReader, file: StoredFile) => Promise<boolean>;
}

type ContentReader = (file: StoredFile, from?: number, to?: number) => AsyncIterable<Uint8Array>;

/** The index of an encrypted log is never cached, because it contains paths. */
async function createIndexCache(archive: string, file: StoredFile, cacheFolder: string | undefined) {
  if (cacheFolder === undefined || isEncryptedFile(file) || file.contentBytes < MIN_BYTES_FOR_CACHED_INDEX) return {};
  const path = join(archive, file.path);
  const modifiedMs = (await stat(path).catch(() => null))?.mtimeMs;
  return createFileIndexCache(cacheFolder, path, `${file.sha256} ${file.contentBytes} ${modifiedMs}`);
}

async function listSnapshotsAndLogs({ path, manifest }: ArchiveReader, read: ContentReader, cacheFolder?: string) {
  const toFile = (file: StoredFile, kind: 'snapshot' | 'log'): DataDirFile => ({
    name: getContentName(file),
    bytes: file.contentBytes,
    content: { kind, compression: parseCompressionSuffix(getContentName(file)) },
    chunks: (from, to) => read(file, from, to),
    ...WITHOUT_INDEX_CACHE,
  });
  const { snapshots, logs } = omitDamagedFiles(manifest);
  const files = snapshots.map((file) => toFile(file, 'snapshot'));
  for (const file of logs) files.push({ ...toFile(file, 'log'), ...(await createIndexCache(path, file, cacheFolder)) });
  return files;
}

/** Presents an export as a snapshot at the zxid at which the export began. */
async function toExportSnapshot(reader: ArchiveReader, file: ArchivedExport, read: ContentReader) {
  let zxid = BigInt(getFileSerial(file));
  try {
    for await (const item of parseArchivedExport(file, reader.readContent(file))) {
      if (item.kind !== 'header') continue;
      zxid = item.header.zxid ?? zxid;
      break;
    }
  } catch (error) {
    // A damaged export must not hide the other ones. Its error appears when it is selected.
    if (!(error instanceof ZooError)) throw error;
  }
  let omissions: TreeOmissions | null = null;
  const complete = omitDamagedFiles(reader.manifest).exports.findLast(isCompleteExport);
  const point: ExportPoint & DataDirFile = {
    name: formatSnapshotFileName(zxid),
    zxid,
    timeMs: file.timeMs,
    isConsistent: file.consistentZxid !== undefined,
    bytes: file.contentBytes,
    content: { kind: 'snapshot', compression: null },
    async *chunks() {
      const tree = await loadExportTree(parseArchivedExport(file, read(file)));
      omissions = tree.omissions;
      yield* serializeSnapshotFile(tree.database.snapshot());
    },
    completeExportMs: complete === file ? undefined : complete?.timeMs,
    getOmissions: () => omissions,
    ...WITHOUT_INDEX_CACHE,
  };
  return point;
}

/** Reports a missing or wrong key when the archive is opened, and not in the middle of a later read. */
async function checkKey(reader: ArchiveReader, hasIdentity: boolean): Promise<void> {
  const file = listArchivedFiles(reader.manifest).findLast(isEncryptedFile);
  if (file === undefined) return;
  if (!hasIdentity) throw new UsageError('SecretsMissing', restoreMessages.needsIdentity({ path: reader.path }));
  const errors: unknown[] = [];
  // After a change of recipients, an identity may fit only the oldest or only the newest files.
  for (const each of [file, listArchivedFiles(reader.manifest).find(isEncryptedFile) ?? file]) {
    try {
      for await (const _chunk of reader.readContent(each, 0, 1));
      return;
    } catch (error) {
      if (!(error instanceof UsageError) || error.code !== 'SecretsMissing') return;
      errors.push(error);
    }
  }
  throw errors[0];
}

/** @throws UsageError as `openArchiveFileSet` does. */
export async function checkIdentityFile(path: string, identityFile: string): Promise<void> {
  const reader = await openArchive(path, await readIdentityFile(identityFile));
  await checkKey(reader, true).finally(() => reader.close());
}

/**
 * Opens an archive for reading at any recovery point. An encrypted archive is decrypted only in memory.
 *
 * @throws UsageError BadDataDirectory or FileFailed if the manifest cannot be read, BadOptions if the identity file is
 *   invalid, or SecretsMissing without a matching identity.
 */
export async function openArchiveFileSet(
  path: string,
  { signal, identityFile, cacheFolder, mayRead }: ArchiveFileSetOptions,
): Promise<DataDirFileSet & { readonly reader: ArchiveReader }> {
  // The status is read first, so that it cannot be newer than the manifest.
  const status = await readRunStatus(path);
  const currentUntilMs = getCurrentUntilMs(status, isRunActive(status, Date.now()), Date.now());
  const reader = await openArchive(path, identityFile === undefined ? [] : await readIdentityFile(identityFile));
  async function* read(file: StoredFile, from?: number, to?: number): AsyncGenerator<Uint8Array> {
    if ((await mayRead?.(reader, file)) !== false) yield* reader.readContent(file, from, to);
  }
  try {
    await checkKey(reader, identityFile !== undefined);
    const { manifest } = reader;
    const exports: (ExportPoint & DataDirFile)[] = [];
    for (const file of manifest.exports) {
      throwIfCancelled(signal);
      exports.push(await toExportSnapshot(reader, file, read));
    }
    const files = [...exports, ...(await listSnapshotsAndLogs(reader, read, cacheFolder))];
    return {
      reader,
      path: reader.path,
      scope: 'config',
      // If a snapshot was copied twice, the later copy is used.
      files: [...new Map(files.map((file) => [file.name, file])).values()],
      elsewhere: [],
      misplaced: [],
      texts: [],
      gzip: nodeGzip,
      history:
        exports.length > 0
          ? createExportHistory(exports, formatLocalIsoTime)
          : new ArchiveHistory(manifest, currentUntilMs, formatLocalIsoTime),
      close: () => reader.close(),
    };
  } catch (error) {
    await reader.close();
    throw error;
  }
}
