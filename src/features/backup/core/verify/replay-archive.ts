/**
 * Proves that an archive can be restored. Each snapshot is loaded into the embedded server's database, and the logs are
 * replayed up to the next snapshot. Only one tree is in memory at a time.
 */

import type { MessageText } from '#core/base/keyed-message.ts';
import { UsageError, WireError } from '#core/model/errors.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ExportStreamItem } from '#core/transfer/format/read.ts';
import type { SnapshotCodecs } from '#server/log/compression.ts';
import { isConsecutiveZxid } from '#server/log/log-format.ts';
import { readLogFile } from '#server/log/log-reader.ts';
import { readSnapshot } from '#server/log/snapshot-reader.ts';
import { StorageError } from '#server/log/storage-error.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import type { ZxidDigest } from '#server/txn/snapshot-content.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { TREE_DIGEST_VERSION } from '#server/txn/tree-digest.ts';
import { restoreMessages as messages } from '../../contract/restore-messages.ts';
import { getContentName } from '../manifest.ts';
import { isCompleteExport } from '../manifest.ts';
import type { ArchivedExport, ArchivedLog, ArchivedSnapshot, Manifest, StoredFile } from '../manifest.ts';
import { computeRecoveryOverview, type RecoveryWindow } from '../recovery-windows.ts';
import { loadExportTree } from '../restore/export-tree.ts';

export interface ArchiveProblem {
  /** The path of the file within the archive. */
  readonly file: string;
  readonly message: MessageText;
}

export interface ReplayDeps {
  /** Whether a file has passed its checksum, and can be decrypted. */
  readonly canRead: (file: StoredFile) => boolean;
  readonly readContent: (file: StoredFile, from?: number) => AsyncIterable<Uint8Array>;
  readonly parseExport: (file: StoredFile, content: AsyncIterable<Uint8Array>) => AsyncIterable<ExportStreamItem>;
  readonly formatPath: (file: StoredFile) => string;
  readonly codecs: SnapshotCodecs;
  /** The zxid up to which an earlier verification has replayed the archive. Null replays everything. */
  readonly verifiedZxid: bigint | null;
}

export interface ReplayReport {
  readonly problems: ArchiveProblem[];
  /** The number of snapshots and exports that were restored. */
  bases: number;
  transactions: number;
  digestsCompared: number;
  replayed: { firstZxid: bigint; lastZxid: bigint } | null;
  /** Whether the newest recovery point was reached. */
  reachedLatest: boolean;
  /** Whether the newest export lacks znodes or password hashes. */
  isIncomplete: boolean;
}

const createDamageError = (message: MessageText): UsageError => new UsageError('BadDataDirectory', message);

class ArchiveReplay {
  readonly report: ReplayReport = {
    problems: [],
    bases: 0,
    transactions: 0,
    digestsCompared: 0,
    replayed: null,
    reachedLatest: false,
    isIncomplete: false,
  };
  readonly #deps: ReplayDeps;
  /** The files that need no further check of their structure. */
  readonly #checked = new Set<StoredFile>();

  constructor(deps: ReplayDeps) {
    this.#deps = deps;
  }

  async run(manifest: Manifest): Promise<void> {
    const { windows } = computeRecoveryOverview(manifest);
    const { verifiedZxid } = this.#deps;
    for (const window of windows)
      if (window === windows.at(-1) || window.last.zxid > (verifiedZxid ?? -1n))
        this.report.reachedLatest = await this.#replayWindow(window);
    for (const file of manifest.exports.slice(verifiedZxid === null ? 0 : -1))
      this.report.reachedLatest = await this.#loadExport(file);
    if (verifiedZxid !== null) return;
    // These files belong to no recovery window, or their replay was prevented by another file.
    for (const file of manifest.snapshots) if (!this.#checked.has(file)) await this.#loadSnapshot(file);
    for (const file of manifest.logs) if (!this.#checked.has(file)) await this.#readLog(file, () => undefined);
  }

  /** Returns whether the last point of the window was reached. */
  async #replayWindow({ snapshots, logs, last }: RecoveryWindow): Promise<boolean> {
    const bases = snapshots.filter(this.#deps.canRead);
    let isReached = false;
    for (const [index, base] of bases.entries()) {
      const next = bases[index + 1];
      const untilZxid = next?.exactZxid ?? last.zxid;
      const needed = logs.filter((log) => log.last.zxid > base.zxid && log.first.zxid <= untilZxid);
      if (next !== undefined && untilZxid <= (this.#deps.verifiedZxid ?? -1n)) continue;
      isReached = await this.#replayBase(base, needed, untilZxid);
      if (!isReached) continue;
      this.report.bases++;
      this.report.replayed = { firstZxid: this.report.replayed?.firstZxid ?? base.exactZxid, lastZxid: untilZxid };
    }
    return isReached;
  }

  async #replayBase(base: ArchivedSnapshot, logs: readonly ArchivedLog[], untilZxid: bigint): Promise<boolean> {
    const loaded = await this.#loadSnapshot(base);
    if (loaded === null) return false;
    const { database, stored } = loaded;
    const { tree } = database;
    const compare = (expected: bigint | null, file: StoredFile): void => {
      // A snapshot is written during writes, so its tree matches no digest before `exactZxid`.
      if (expected === null || tree.lastZxid < base.exactZxid) return;
      this.report.digestsCompared++;
      if (expected === tree.digest) return;
      const path = this.#deps.formatPath(file);
      const snapshot = this.#deps.formatPath(base);
      throw createDamageError(messages.digestMismatch({ zxid: formatHexId(tree.lastZxid), file: path, snapshot }));
    };
    const compareStored = (file: StoredFile): void =>
      compare(stored?.zxid === tree.lastZxid ? stored.digest : null, file);
    if (!(await this.#check(base, async () => compareStored(base)))) return false;
    for (const log of logs) {
      const isReplayed = await this.#readLog(log, (txn) => {
        const { zxid } = txn.header;
        if (zxid <= base.zxid || zxid > untilZxid) return;
        // The counter of a standalone server overflows into the next epoch.
        if (zxid !== tree.lastZxid + 1n && !isConsecutiveZxid(tree.lastZxid, zxid))
          throw this.#createManifestError(log);
        database.replay(txn);
        this.report.transactions++;
        compare(txn.digest, log);
        compareStored(log);
      });
      if (!isReplayed) return false;
    }
    return true;
  }

  async #loadSnapshot(file: ArchivedSnapshot): Promise<{ database: ZkDatabase; stored: ZxidDigest | null } | null> {
    const database = new ZkDatabase({ extendedTypes: true, digestEnabled: true });
    // The digests are compared by the caller, which knows the file of each transaction.
    database.setFuzzy(true);
    let stored: ZxidDigest | null = null;
    const isLoaded = await this.#check(file, (read) => {
      const name = getContentName(file);
      return readSnapshot(name, file.zxid, this.#deps.codecs.decompress(name, read()), {
        addSession: (session) => database.addSession(session),
        addAcl: (acl) => database.addAcl(acl),
        addNode: (node) => database.addNode(node),
        finish(zxid, digest) {
          database.finish(zxid, null);
          if (digest?.digestVersion === TREE_DIGEST_VERSION && digest.zxid > 0n) stored = digest;
        },
        replay: () => undefined,
        awaitedDigest: null,
      });
    });
    return isLoaded ? { database, stored } : null;
  }

  #readLog(log: ArchivedLog, onTransaction: (txn: Transaction) => void): Promise<boolean> {
    return this.#check(log, async (read) => {
      const storage = { size: async () => log.contentBytes, stream: (_name: string, from?: number) => read(from) };
      let nextZxid = log.first.zxid;
      const damage = await readLogFile(storage, getContentName(log), ({ txn }) => {
        if (txn.header.zxid !== nextZxid++) throw this.#createManifestError(log);
        onTransaction(txn);
      });
      if (damage !== null) throw new WireError(`${damage.what} at byte ${damage.offset}`);
      if (nextZxid !== log.last.zxid + 1n) throw this.#createManifestError(log);
    });
  }

  #loadExport(file: ArchivedExport): Promise<boolean> {
    return this.#check(file, async (read) => {
      const { omissions } = await loadExportTree(this.#deps.parseExport(file, read()));
      this.report.isIncomplete = !isCompleteExport(file) || !isCompleteExport(omissions);
      this.report.bases++;
    });
  }

  #createManifestError(file: StoredFile): UsageError {
    return createDamageError(messages.differsFromManifest({ file: this.#deps.formatPath(file) }));
  }

  /** Runs a check of one file. Records any damage, and returns whether the check has passed. */
  async #check(
    file: StoredFile,
    work: (read: (from?: number) => AsyncIterable<Uint8Array>) => Promise<void>,
  ): Promise<boolean> {
    const { canRead, readContent, formatPath } = this.#deps;
    if (!canRead(file) || this.report.problems.some((problem) => problem.file === file.path)) return false;
    this.#checked.add(file);
    // The server's readers convert the errors of a stream to text, so the original error is kept here.
    const readErrors: unknown[] = [];
    async function* read(from?: number): AsyncGenerator<Uint8Array> {
      try {
        yield* readContent(file, from);
      } catch (error) {
        readErrors.push(error);
        throw error;
      }
    }
    try {
      await work(read);
      return true;
    } catch (thrown) {
      const error = readErrors[0] ?? thrown;
      const code = error instanceof UsageError ? error.code : null;
      if (error instanceof StorageError || error instanceof WireError || code === 'BadExport') {
        const detail = (error as Error).message.replace(/^\S+ is damaged /, '').replace(/\. The data before.*/, '');
        this.report.problems.push({
          file: file.path,
          message: messages.invalidContent({ file: formatPath(file), detail }),
        });
      } else if (code === 'BadDataDirectory' || code === 'FileFailed')
        this.report.problems.push({ file: file.path, message: (error as UsageError).text });
      else throw error;
      return false;
    }
  }
}

/** @throws The errors of `readContent` that do not mean damage, such as a wrong key or a cancellation. */
export async function replayArchive(manifest: Manifest, deps: ReplayDeps): Promise<ReplayReport> {
  const replay = new ArchiveReplay(deps);
  await replay.run(manifest);
  return replay.report;
}
