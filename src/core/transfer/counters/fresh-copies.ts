/**
 * Brings the znodes that a move has created up to date. Advancing counters can take a second, in which a running
 * application is likely to write to the source. The move would then find its copy different, and keep the source.
 *
 * Each value is copied again only once. It must then stay unchanged for about 20 round trips, until the move has
 * compared and deleted it. That is two seconds on an ensemble that is 100 ms away.
 */

import { isKeeperError, KeeperError, UsageError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { createNewZnodeJournalEntry } from '../write/before-images.ts';

/** Copying more znodes than this takes longer than their counters, so the steps add little risk. */
const MAX_REMEMBERED_COPIES = 10_000;

/** What the undo record of a new znode holds, apart from its data. */
type CreatedCopy = Pick<NodeRecord, 'acl' | 'kind' | 'ttlMs'> & { readonly czxid: bigint };

export class FreshCopies {
  readonly #run: TransferJobRun;
  readonly #endpoint: TransferEnsembleConnection;
  readonly #copies = new Map<string, CreatedCopy>();

  constructor(run: TransferJobRun, endpoint: TransferEnsembleConnection) {
    this.#run = run;
    this.#endpoint = endpoint;
  }

  add(path: string, { acl, kind, ttlMs }: NodeRecord, { czxid }: Stat): void {
    if (this.#copies.size < MAX_REMEMBERED_COPIES) this.#copies.set(path, { acl, kind, ttlMs, czxid });
  }

  /**
   * Writes the source's new data to a copy, if this run has created it and no client has modified it.
   *
   * @param stat The current stat of the copy.
   * @returns Whether the copy may have the data now.
   */
  async update(path: string, stat: Stat, data: Uint8Array | null): Promise<boolean> {
    const copy = this.#copies.get(path);
    if (copy?.czxid !== stat.czxid || stat.version !== 0) return false;

    if (!(await this.#write(path, data))) return false;
    await this.#recordForUndo(path, { ...copy, data }, stat);
    return true;
  }

  async #write(path: string, data: Uint8Array | null): Promise<boolean> {
    try {
      // The version makes the write idempotent, so it may be retried after a lost reply.
      await this.#endpoint.read((client) => client.setData(path, data, 0));
      return true;
    } catch (error) {
      // This can follow a lost reply. If another client was faster instead, the verification notices that.
      if (isKeeperError(error, 'BadVersion')) return true;

      const isRejected = error instanceof KeeperError && !isRetryableError(error);
      if (isRejected || (error instanceof UsageError && error.code === 'RequestTooLarge')) return false;
      throw error;
    }
  }

  /**
   * Replaces the record of the create, so that an undo expects the new data. That can wait until after the write,
   * because an undo keeps a copy whose data it does not expect.
   */
  async #recordForUndo(path: string, copy: CreatedCopy & Pick<NodeRecord, 'data'>, stat: Stat): Promise<void> {
    const { before, tools } = this.#run.deps;
    const saving = before?.save([{ ...createNewZnodeJournalEntry(tools, path, copy, stat), again: true }]);
    before?.confirm?.(path);
    await saving;
  }
}
