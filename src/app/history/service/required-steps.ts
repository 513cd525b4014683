/** Measures how many steps an undo needs for the counters and versions that applications depend on. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { ListedVersionFinder } from '#core/transfer/counters/application-numbers.ts';
import {
  isBehindEntries,
  isCounterRequired,
  MAX_DEFAULT_COUNTER_STEPS,
} from '#core/transfer/counters/counter-usage.ts';
import { RequiredSteps, toVersionCounter, type CreatedCounter } from '#core/transfer/counters/created-counters.ts';
import { isEmptyContainer, LowerCounterFinder } from '#core/transfer/counters/transaction-counters.ts';
import type { UndoPlan } from './undo-plan.ts';
import type { PlannedUndo } from './undo-setup.ts';

/**
 * Adds up the steps that recreating the deleted znodes requires. The result is empty if they are certainly within the
 * limit, so an ordinary undo reads nothing here.
 *
 * @param read Runs requests with the session's `bulk` client.
 */
export async function measureRequiredSteps(
  { operation, plan }: PlannedUndo,
  read: <T>(request: (bulk: ZooKeeper) => Promise<T>) => Promise<T>,
  signal: CancelSignal,
): Promise<RequiredSteps> {
  const required = new RequiredSteps();
  if (plan.summary.maxCounterSteps <= MAX_DEFAULT_COUNTER_STEPS) return required;

  // Of the existing znodes, only a recreated queue needs steps. After an earlier undo, any of them may still lack some.
  const counters = await listRequiredCounters(plan);
  const isSpared = async (bulk: ZooKeeper, { path, target, childNames }: CreatedCounter): Promise<boolean> => {
    const stat = operation.state === 'partly' ? null : await getStatIfReadable(bulk, path, { signal });
    if (stat === null) return false;
    return stat === undefined || !isBehindEntries(getSequenceCounter(stat) + target, childNames);
  };
  const spared = await read((bulk) => bulk.scheduler.map(counters, signal, (counter) => isSpared(bulk, counter)));
  for (const [at, counter] of counters.entries()) if (spared[at] !== true) required.add(counter);
  return required;
}

async function listRequiredCounters(plan: UndoPlan): Promise<CreatedCounter[]> {
  const counters = new LowerCounterFinder();
  const versions = new ListedVersionFinder();
  for await (const batch of plan.read((_index, { stage }) => stage === 'restoreContent'))
    for (const { image } of batch) {
      if (image.action !== 'delete' || image.isAncestor) continue;
      counters.add(image);
      versions.add({ path: image.path, version: image.stat.version });
    }

  const lower = counters.counters.filter((counter) => !isEmptyContainer(counter));
  return [...lower, ...versions.found.map(toVersionCounter)].filter(isCounterRequired);
}
