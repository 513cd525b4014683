/**
 * Reads one transaction log in blocks, with the help of an index. The index is built on first use. Entries that a
 * server appends after that are ignored.
 */

import { dataDirErrors } from '../../contract/errors.ts';
import { concatBytes, EMPTY_BYTES } from '#core/base/bytes.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import {
  LOG_ENTRY_OVERHEAD_BYTES,
  parseLogEntries,
  type EncodedEntryHandler,
  type LogCorruption,
  type TxnLogEntry,
} from '#server/log/log-format.ts';
import { readLogFile } from '#server/log/log-reader.ts';
import { StorageError } from '#server/log/storage-error.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { DataDirFile } from '../ports.ts';
import { LogIndexBuilder } from './index-builder.ts';
import { decodeLogIndex, encodeLogIndex, type TxnLogBlock, type TxnLogIndex } from './index-format.ts';
import { TxnLogStatistics } from './log-statistics.ts';
import { TxnOutline } from './txn-outline.ts';

/**
 * Reads a byte range into memory, so the range must be small.
 *
 * @throws UsageError FileFailed if the file cannot be read.
 */
export async function readDataFileRange(file: DataDirFile, from: number, to: number): Promise<Uint8Array> {
  return concatBytes(await Array.fromAsync(file.chunks(from, to)));
}

export class IndexedTxnLog {
  readonly file: DataDirFile;
  /** The zxid of the first transaction, or the zxid in the file name if the log has no transactions. */
  readonly zxid: bigint;
  /** Whether the log's first transaction can be read. */
  readonly hasTransactions: boolean;
  #index: Promise<TxnLogIndex> | null = null;
  #statistics: TxnLogStatistics | null = null;

  constructor(file: DataDirFile, zxid: bigint, hasTransactions: boolean) {
    this.file = file;
    this.zxid = zxid;
    this.hasTransactions = hasTransactions;
  }

  /** Returns a copy of this log that ignores the stored index. */
  withoutIndex(): IndexedTxnLog {
    return new IndexedTxnLog(
      { ...this.file, loadCachedIndex: () => Promise.resolve(null) },
      this.zxid,
      this.hasTransactions,
    );
  }

  /**
   * Returns the statistics of this log. It scans the whole log, unless indexing has already computed them.
   *
   * @throws UsageError FileFailed if the log cannot be read.
   * @throws CancelledError if the signal is cancelled.
   */
  async statistics(signal: CancelSignal): Promise<TxnLogStatistics> {
    if (this.#statistics !== null) return this.#statistics;
    const statistics = new TxnLogStatistics();
    await this.#scan(new LogIndexBuilder(), statistics, signal);
    return statistics;
  }

  /**
   * Returns the index, and builds it if necessary.
   *
   * @throws UsageError FileFailed if the log cannot be read.
   * @throws CancelledError if the signal is cancelled.
   */
  async index(signal: CancelSignal): Promise<TxnLogIndex> {
    for (;;) {
      throwIfCancelled(signal);
      const pending = (this.#index ??= this.#load(signal));
      try {
        return await pending;
      } catch (error) {
        if (this.#index === pending) this.#index = null;
        // Several callers share one indexing run, and the caller that started the run may have cancelled it. In that
        // case, start again with this caller's signal.
        if (!(error instanceof CancelledError)) throw error;
      }
    }
  }

  /**
   * Reads the transactions of one block.
   *
   * @throws UsageError FileFailed if the file cannot be read, or has changed since it was indexed.
   */
  async read(block: TxnLogBlock): Promise<Transaction[]> {
    const txns = Array.from(
      parseLogEntries(await readDataFileRange(this.file, block.offset, block.end), block.offset, block.end),
      ({ txn }) => txn,
    );
    if (txns.at(-1)?.header.zxid === block.lastZxid) return txns;
    await this.file.saveCachedIndex(EMPTY_BYTES);
    throw new UsageError('FileFailed', dataDirErrors.changedSinceIndexed({ file: this.file.name }));
  }

  async #load(signal: CancelSignal): Promise<TxnLogIndex> {
    const stored = decodeLogIndex((await this.file.loadCachedIndex()) ?? EMPTY_BYTES);
    if (stored !== null) return stored;
    const builder = new LogIndexBuilder();
    const statistics = new TxnLogStatistics();
    const damage = await this.#scan(builder, statistics, signal);
    this.#statistics = statistics;
    // If the file changed during the scan, a server is still writing it. Unreadable bytes at the end are then an
    // unfinished entry, not damage.
    if (await this.file.hasChanged()) return builder.finish(null);
    const index = builder.finish(damage);
    await this.file.saveCachedIndex(encodeLogIndex(index));
    return index;
  }

  async #scan(
    builder: LogIndexBuilder,
    statistics: TxnLogStatistics,
    signal: CancelSignal,
  ): Promise<LogCorruption | null> {
    const { file } = this;
    const storage = {
      size: () => Promise.resolve(file.bytes),
      async *stream(_name: string, from?: number) {
        for await (const chunk of file.chunks(from, file.bytes, true)) {
          if (signal.aborted) return;
          yield chunk;
        }
      },
    };
    const outline = new TxnOutline();
    const addDecoded = (entry: TxnLogEntry): void => {
      builder.add(entry);
      statistics.add(entry);
    };
    const addEncoded: EncodedEntryHandler = (bytes, view, from, to, offset) => {
      if (!outline.read(view, from, to) || statistics.isNewMaximum(to - from, outline.valueBytes)) return false;
      builder.addOutline(outline, bytes, view, from, offset, offset + to - from + LOG_ENTRY_OVERHEAD_BYTES);
      return true;
    };
    try {
      const damage = await readLogFile(storage, file.name, addDecoded, addEncoded);
      // After a cancellation, the stream has ended early, so the result is meaningless.
      throwIfCancelled(signal);
      return damage;
    } catch (error) {
      throwIfCancelled(signal);
      if (!(error instanceof StorageError)) throw error;
      if (error.code !== 'LogCorrupt')
        throw new UsageError('FileFailed', error.message.replace(/^.*?UsageError: /, ''));
      return {
        file: file.name,
        offset: 0,
        what: 'invalid transaction log header',
        torn: false,
        entriesAfter: 0,
      };
    }
  }
}
