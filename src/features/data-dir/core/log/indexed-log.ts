/** One log, read block by block. Its index is made when it is first needed, and fixes where a growing log ends. */

import { concatBytes, NO_BYTES } from '../../../../core/base/bytes.ts';
import type { CancelSignal } from '../../../../core/base/signal.ts';
import { entriesIn, type Damage } from '../../../../server/log/log-format.ts';
import { readLogFile } from '../../../../server/log/log-reader.ts';
import { StorageError } from '../../../../server/log/storage-error.ts';
import type { Transaction } from '../../../../server/txn/transaction.ts';
import { CancelledError, UsageError } from '../../../../core/model/errors.ts';
import { throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import type { DataFile } from '../ports.ts';
import { IndexBuilder } from './index-builder.ts';
import { decodeIndex, encodeIndex, type LogBlock, type LogIndex } from './index-format.ts';
import { LogStatistics } from './log-statistics.ts';

/** A part of a file that is small enough for memory. @throws UsageError FileFailed */
export async function readRange(file: DataFile, from: number, to: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of file.chunks(from, to)) chunks.push(chunk);
  return concatBytes(chunks);
}

export class IndexedLog {
  readonly file: DataFile;
  /** Of its first transaction; from its name if it has none. */
  readonly zxid: bigint;
  /** Whether its first transaction can be read. */
  readonly hasTransactions: boolean;
  #index: Promise<LogIndex> | null = null;
  #statistics: LogStatistics | null = null;

  constructor(file: DataFile, zxid: bigint, hasTransactions: boolean) {
    this.file = file;
    this.zxid = zxid;
    this.hasTransactions = hasTransactions;
  }

  /** The same log, which ignores its stored index. */
  withoutIndex(): IndexedLog {
    return new IndexedLog({ ...this.file, keptIndex: () => Promise.resolve(null) }, this.zxid, this.hasTransactions);
  }

  /** Reads the whole log, unless it has just been indexed. @throws UsageError FileFailed; CancelledError */
  async statistics(signal: CancelSignal): Promise<LogStatistics> {
    if (this.#statistics !== null) return this.#statistics;
    const statistics = new LogStatistics();
    await this.#scan(new IndexBuilder(), statistics, signal);
    return statistics;
  }

  /** @throws UsageError FileFailed; CancelledError */
  async index(signal: CancelSignal): Promise<LogIndex> {
    for (;;) {
      throwIfCancelled(signal);
      const making = (this.#index ??= this.#load(signal));
      try {
        return await making;
      } catch (error) {
        if (this.#index === making) this.#index = null;
        // Whoever began it may have left: then this caller begins again.
        if (!(error instanceof CancelledError)) throw error;
      }
    }
  }

  /** @throws UsageError FileFailed, also when the file is no longer what was indexed */
  async read(block: LogBlock): Promise<Transaction[]> {
    const txns = Array.from(
      entriesIn(await readRange(this.file, block.offset, block.end), block.offset, block.end),
      ({ txn }) => txn,
    );
    if (txns.at(-1)?.header.zxid === block.lastZxid) return txns;
    await this.file.keepIndex(NO_BYTES);
    throw new UsageError('FileFailed', `${this.file.name} has changed since it was indexed: open the files again`);
  }

  async #load(signal: CancelSignal): Promise<LogIndex> {
    const kept = decodeIndex((await this.file.keptIndex()) ?? NO_BYTES);
    if (kept !== null) return kept;
    const builder = new IndexBuilder();
    const statistics = new LogStatistics();
    const damage = await this.#scan(builder, statistics, signal);
    this.#statistics = statistics;
    // Where a server is writing, what cannot be read is not there yet.
    if (await this.file.hasChanged()) return builder.finish(null);
    const index = builder.finish(damage);
    await this.file.keepIndex(encodeIndex(index));
    return index;
  }

  async #scan(builder: IndexBuilder, statistics: LogStatistics, signal: CancelSignal): Promise<Damage | null> {
    const { file } = this;
    const storage = {
      size: () => Promise.resolve(file.bytes),
      stream: (_name: string, from?: number) => file.chunks(from),
    };
    try {
      return await readLogFile(storage, file.name, (entry) => {
        throwIfCancelled(signal);
        builder.add(entry);
        statistics.add(entry);
      });
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      if (error.code !== 'LogCorrupt')
        throw new UsageError('FileFailed', error.message.replace(/^.*?UsageError: /, ''));
      return {
        file: file.name,
        offset: 0,
        what: 'it does not begin as a transaction log does',
        torn: false,
        entriesAfter: 0,
      };
    }
  }
}
