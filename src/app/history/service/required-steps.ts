/** Measures how many steps an undo needs for the counters and versions that applications depend on. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import { ListedVersionFinder } from '#core/transfer/counters/application-numbers.ts';
import { isCounterRequired, MAX_DEFAULT_COUNTER_STEPS } from '#core/transfer/counters/counter-usage.ts';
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

  // A znode that has survived the operation needs no steps. After an earlier undo, one that exists may still lack them.
  const counters = await listRequiredCounters(plan);
  const isSpared = async (bulk: ZooKeeper, { path }: CreatedCounter): Promise<boolean> =>
    operation.state !== 'partly' && (await znodeExists(bulk, path, { signal }));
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
