/** An archive in memory, on which tests run the copy engine. */

import { concatBytes } from '#core/base/bytes.ts';
import type { CopyDeps } from '#features/backup/core/copy/context.ts';
import { FileCopier } from '#features/backup/core/copy/file-copier.ts';
import {
  createManifest,
  listArchivedFiles,
  type ArchivedLog,
  type Manifest,
  type StoredFile,
} from '#features/backup/core/manifest.ts';
import { computeRecoveryOverview, type RecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import { pruneArchive } from '#features/backup/core/retention.ts';
import type { BackupEvent } from '#features/backup/core/run-options.ts';
import type { FileSource } from '#features/backup/core/source.ts';
import type { ArchiveStore, CheckDepth, PendingFile } from '#features/backup/core/store.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { parseInMemoryLog } from '#server/log/log-format.ts';

export class MemoryArchive implements ArchiveStore {
  manifest = createManifest({ kind: 'local', label: 'simulated' }, [], 0);
  temporaryRecipient: string | null = null;
  readonly files = new Map<string, Uint8Array>();
  /** The faults of files, by path. A missing file fails the check of its size. */
  readonly faults = new Map<string, CheckDepth>();
  readonly events: BackupEvent[] = [];
  /** Called before each change. It can throw to simulate a full disk or a crash. */
  beforeWrite: () => void = () => undefined;
  afterCommit: () => void = () => undefined;
  #serial = 0;
  readonly #zxids = new WeakMap<ArchivedLog, bigint[]>();

  get overview(): RecoveryOverview {
    return computeRecoveryOverview(this.manifest);
  }

  hasCurrentKeys(): boolean {
    return true;
  }

  async createFile(): Promise<PendingFile> {
    const chunks: Uint8Array[] = [];
    this.beforeWrite();
    return {
      write: async (bytes) => {
        this.beforeWrite();
        chunks.push(bytes.slice());
      },
      commit: (name, update) => {
        const path = `data/${String(++this.#serial).padStart(10, '0')}/${name}`;
        const content = concatBytes(chunks);
        const { length: bytes } = content;
        this.files.set(path, content);
        return this.commit(
          update(
            { path, bytes, contentBytes: bytes, sha256: '', temporaryRecipient: this.temporaryRecipient },
            this.manifest,
          ),
        );
      },
      discard: async () => undefined,
    };
  }

  async commit(manifest: Manifest): Promise<void> {
    this.beforeWrite();
    this.manifest = manifest;
    const listed = new Set(listArchivedFiles(manifest).map(({ path }) => path));
    for (const path of this.files.keys()) if (!listed.has(path)) this.files.delete(path);
    this.afterCommit();
  }

  async isIntact({ path }: StoredFile, depth: CheckDepth): Promise<boolean> {
    return depth === 'size' ? this.faults.get(path) !== 'size' : !this.faults.has(path);
  }

  prune(cutoffMs: number): Promise<StoredFile[]> {
    return pruneArchive(this.createDeps(), cutoffMs);
  }

  readZxids(log: ArchivedLog): bigint[] {
    const content = this.files.get(log.path)?.subarray(0, log.contentBytes) ?? new Uint8Array();
    const zxids = this.#zxids.get(log) ?? [...parseInMemoryLog(log.path, content)].map(({ txn }) => txn.header.zxid);
    this.#zxids.set(log, zxids);
    return zxids;
  }

  /** The clock advances on each reading, so that long work is interrupted to copy transactions. */
  createDeps(): CopyDeps {
    let elapsedMs = 0;
    const clock = { monotonicMs: () => (elapsedMs += 600), wallMs: () => 0, after: () => () => undefined };
    const emit = (event: BackupEvent): void => void this.events.push(event);
    const { signal } = new AbortController();
    return { store: this, clock, gzip: nodeGzip, signal, emit, onCopied: () => undefined };
  }

  createCopier(source: FileSource, snapshotIntervalMs = 3_600_000): FileCopier {
    return new FileCopier(source, this.createDeps(), snapshotIntervalMs);
  }

  /** Does what a single `backup run` does. */
  async run(source: FileSource, snapshotIntervalMs?: number): Promise<void> {
    const copier = this.createCopier(source, snapshotIntervalMs);
    for (let passes = 0; !(await copier.sync()); passes++) if (passes > 3) throw new Error('the run does not settle');
  }
}
