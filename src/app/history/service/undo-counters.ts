/** Gives the znodes that an undo recreates their former counters and versions, and reports those that stay lower. */

import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { LiveSubtreeRef } from '#core/transfer/api.ts';
import { ListedVersionFinder } from '#core/transfer/counters/application-numbers.ts';
import { isBehindEntries, justifiesSteps } from '#core/transfer/counters/counter-usage.ts';
import {
  CreatedCounterKeeper,
  toVersionCounter,
  type CreatedCounter,
} from '#core/transfer/counters/created-counters.ts';
import { appearsInUse, isEmptyContainer, LowerCounterFinder } from '#core/transfer/counters/transaction-counters.ts';
import type { TransferJobRun } from '#core/transfer/run.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { RecordedZnode } from './restored-znodes.ts';
import type { UndoContext } from './undo-node.ts';

/**
 * How a deleted znode came back.
 * - created: this run has created it.
 * - earlier: an earlier run has reported it as restored, but need not have created it.
 * - existing: it was there already, for example because the application has created it again.
 */
export type RestoredZnodeOrigin = 'created' | 'earlier' | 'existing';

export class UndoCounterRestorer {
  readonly #finder = new LowerCounterFinder();
  readonly #versions = new ListedVersionFinder();
  /** The original of each znode from an earlier run that may have a counter to restore. */
  readonly #earlier = new Map<string, RecordedZnode>();
  /** The index of each entry that may have a counter or a listed version, by its path. */
  readonly #indexes = new Map<string, number>();
  readonly #existing = new Set<string>();
  readonly #incomplete = new Set<string | null>();

  add(index: number, entry: JournalEntry, origin: RestoredZnodeOrigin): void {
    const hasCounter = getSequenceCounter(entry.stat) > 0 || ListedVersionFinder.mayNeed(entry.path);
    if (origin === 'existing' && !hasCounter) return;

    if (hasCounter) this.#indexes.set(entry.path, index);
    this.#finder.add(entry);
    this.#versions.add({ path: entry.path, version: entry.stat.version });
    if (origin === 'earlier' && hasCounter) this.#earlier.set(entry.path, { action: entry.action, stat: entry.stat });
    if (origin === 'existing') this.#existing.add(entry.path);
  }

  /** Leaves the counter of the entry's parent to the run that has the missing login. */
  addDenied({ path }: JournalEntry): void {
    this.#incomplete.add(getParentPath(path));
  }

  /** Returns the indexes of the entries whose counters or versions `restore` considers. */
  listIndexes(): number[] {
    return [...this.#finder.counters, ...this.#versions.found].flatMap(({ path }) => this.#indexes.get(path) ?? []);
  }

  async restore(run: TransferJobRun, context: UndoContext, target: LiveSubtreeRef): Promise<void> {
    const { endpoint, keepCounters } = context;
    const keeper = new CreatedCounterKeeper(run, target, keepCounters === true ? Infinity : undefined);
    const mayAdvance = async (path: string): Promise<boolean> =>
      keepCounters === true || this.#isCreatedByUndo(context, path);

    const counters = this.#finder.counters.filter(({ path }) => !this.#incomplete.has(path));
    await endpoint.scheduler.map(counters, endpoint.signal, async (counter) => {
      if (!(await mayAdvance(counter.path))) return checkExistingParent(run, context, keeper, counter);

      const isWanted = keepCounters ?? justifiesSteps(counter, context.isMove ? 'move' : 'undo');
      if (!endpoint.capabilities.cversionCountsChildren) {
        if (appearsInUse(counter)) run.counters.addUnknown();
      } else if (isWanted && !isEmptyContainer(counter)) keeper.add(counter);
      else run.counters.addNotKept(counter);
    });

    for (const znode of keepCounters === false ? [] : this.#versions.found)
      if (await mayAdvance(znode.path)) keeper.add(toVersionCounter(znode));

    await keeper.advance();
  }

  async #isCreatedByUndo(context: UndoContext, path: string): Promise<boolean> {
    if (this.#existing.has(path)) return false;
    const original = this.#earlier.get(path);
    if (original === undefined) return true;

    const stat = await context.endpoint.read((client) => getStatIfReadable(client, path));
    if (stat == null || stat.czxid === original.stat.czxid) return false;

    const isRecorded = (await context.findRecreations(path, stat.czxid, original)).length > 0;
    return isRecorded || context.followsKilledUndo();
  }
}

/** An existing parent is advanced only if it is a queue that could not take new entries after the restored ones. */
async function checkExistingParent(
  run: TransferJobRun,
  { endpoint, keepCounters }: UndoContext,
  keeper: CreatedCounterKeeper,
  counter: CreatedCounter,
): Promise<void> {
  if (counter.childNames.highest === null || !endpoint.capabilities.cversionCountsChildren) return;

  const stat = await endpoint.read((client) => getStatIfReadable(client, counter.path));
  const target = stat == null ? null : getSequenceCounter(stat);
  if (target === null || target >= counter.source) return;

  if (keepCounters !== false && isBehindEntries(target, counter.childNames)) keeper.add({ ...counter, target });
  else run.counters.addNotKept({ ...counter, target });
}
