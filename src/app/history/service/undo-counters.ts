/** Gives the znodes that the undo of a move recreates their former sequence counters. Other undos only report them. */

import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { ZooError } from '#core/model/errors.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { CreatedCounterKeeper } from '#core/transfer/counters/created-counters.ts';
import { appearsInUse, LowerCounterFinder } from '#core/transfer/counters/transaction-counters.ts';
import type { TransferJobRun } from '#core/transfer/run.ts';
import type { HistoryOperation } from '../contract/history.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import type { UndoContext } from './undo-node.ts';

/** Returns the operation that began a chain of undos, or the oldest one that the journal still has. */
export async function findOriginalOperation(journal: UndoJournal, last: HistoryOperation): Promise<HistoryOperation> {
  if (last.undoes === undefined) return last;
  try {
    return await findOriginalOperation(journal, (await journal.get(last.undoes)).operation);
  } catch (error) {
    if (error instanceof ZooError) return last;
    throw error;
  }
}

export class UndoCounterRestorer {
  readonly #finder = new LowerCounterFinder();
  /** The original czxid of each parent that an earlier run has reported as restored, but need not have created. */
  readonly #earlier = new Map<string, bigint>();

  add(entry: JournalEntry, isFromEarlierRun: boolean): void {
    this.#finder.add(entry);
    if (isFromEarlierRun && getSequenceCounter(entry.stat) > 0) this.#earlier.set(entry.path, entry.stat.czxid);
  }

  async restore(run: TransferJobRun, context: UndoContext, isMove: boolean): Promise<void> {
    const { endpoint } = context;
    const keeper = new CreatedCounterKeeper(run, endpoint);
    await endpoint.scheduler.map(this.#finder.counters, endpoint.signal, async ({ kind, acl: _acl, ...counter }) => {
      if (!(await this.#isCreatedByUndo(context, counter.path))) return;
      if (!endpoint.capabilities.cversionCountsChildren) {
        if (appearsInUse(counter)) run.counters.addUnknown();
      } else if (!isMove || (kind === 'container' && counter.target === 0)) {
        // The server deletes an empty container once its counter is above 0.
        run.counters.compare({ path: counter.path, source: counter.source, target: counter.target }, counter.usage);
      } else keeper.add(counter);
    });
    await keeper.advance();
  }

  async #isCreatedByUndo({ endpoint, wasRestored }: UndoContext, path: string): Promise<boolean> {
    const original = this.#earlier.get(path);
    if (original === undefined) return true;
    const stat = await endpoint.read((client) => getStatIfReadable(client, path));
    return stat != null && wasRestored(path, stat.czxid, original);
  }
}
