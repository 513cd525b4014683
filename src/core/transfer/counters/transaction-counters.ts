/** Keeps sequence counters inside the multi that creates their znodes, so that no client ever sees a lower one. */

import { encodeUtf8 } from '../../base/utf8.ts';
import type { MultiOp } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import type { SessionIdentities } from '../../model/acl-rights.ts';
import { getSequenceCounter } from '../../model/sequence-counters.ts';
import { getParentPath, joinPath } from '../../model/znode-path.ts';
import type { ZnodeBeforeImage } from '../api.ts';
import { HELPER_PREFIX, STEP_OVERHEAD_BYTES } from './advance-counter.ts';
import { findDatabaseCounterPath } from './application-numbers.ts';
import { addChildName, findCounterUsage, isCounterUnused, NO_CHILDREN } from './counter-usage.ts';
import { countSteps, mayAdvanceCounter, selectAffordableCounters, type CreatedCounter } from './created-counters.ts';

export const MAX_STEPS_PER_TRANSACTION = 1_000;

export type CounterSource = Pick<ZnodeBeforeImage, 'path' | 'kind' | 'acl'> & {
  readonly stat: Pick<ZnodeBeforeImage['stat'], 'cversion' | 'numChildren'>;
};
type CounterWithOrigin = CreatedCounter & Pick<CounterSource, 'kind' | 'acl'>;

/** Any parent that has lost a child has a higher counter than its copy. An empty one may be a drained queue. */
export const appearsInUse = (counter: CreatedCounter): boolean =>
  findCounterUsage(counter) !== undefined || counter.childNames.kind === 'none';

/** The server deletes an empty container once its counter is above 0 (ContainerManager), so it must stay at 0. */
export const isEmptyContainer = ({ kind, target }: CounterWithOrigin): boolean => kind === 'container' && target === 0;

const isWorthKeeping = (counter: CounterWithOrigin): boolean => !isCounterUnused(counter) && !isEmptyContainer(counter);

/** Finds the counters that would be lower if the given znodes were created again. Add parents before their children. */
export class LowerCounterFinder {
  readonly #parents = new Map<string, CounterWithOrigin>();
  readonly #databaseCounters = new Set<string>();

  constructor(znodes: Iterable<CounterSource> = []) {
    for (const znode of znodes) this.add(znode);
  }

  add({ path, kind, acl, stat }: CounterSource): void {
    const parent = this.#parents.get(getParentPath(path) ?? '');
    if (parent !== undefined) {
      const target = kind === 'ephemeral' ? parent.target : parent.target + 1;
      this.#parents.set(parent.path, {
        ...parent,
        target,
        childNames: addChildName(parent, path, kind === 'ephemeral'),
      });
    }

    const databaseCounter = findDatabaseCounterPath(path);
    if (databaseCounter !== null) this.#databaseCounters.add(databaseCounter);

    const source = getSequenceCounter(stat);
    if (source > 0) this.#parents.set(path, { path, kind, acl, source, target: 0, childNames: NO_CHILDREN });
  }

  get counters(): CounterWithOrigin[] {
    return [...this.#parents.values()]
      .filter((counter) => countSteps(counter) > 0)
      .map((counter) => (this.#databaseCounters.has(counter.path) ? { ...counter, isDatabaseCounter: true } : counter));
  }
}

/**
 * Chooses the counters that a multi can advance. One forbidden step would fail all of it, so the ACL must certainly
 * allow them.
 *
 * @param roomBytes The bytes that the multi may grow by.
 * @returns The number of steps for each path.
 */
export function planTransactionCounters(
  counters: readonly CounterWithOrigin[],
  session: SessionIdentities,
  roomBytes: number,
): Map<string, number> {
  const allowed = counters
    .filter(isWorthKeeping)
    .filter(({ acl }) => acl !== null && mayAdvanceCounter(acl, session) === true);
  const pathBytes = Math.max(0, ...allowed.map(({ path }) => encodeUtf8(joinPath(path, HELPER_PREFIX)).length));
  const maxSteps = Math.min(MAX_STEPS_PER_TRANSACTION, roomBytes / (2 * pathBytes + STEP_OVERHEAD_BYTES));
  return new Map(
    selectAffordableCounters(allowed, maxSteps).kept.map((counter) => [counter.path, countSteps(counter)]),
  );
}

/** Returns the operations that advance the counter of `path`. They must directly follow its create. */
export function buildCounterSteps(path: string, steps = 0): MultiOp[] {
  const helper = joinPath(path, HELPER_PREFIX);
  return Array.from({ length: steps }, () => [Op.create(helper, null), Op.delete(helper, 0)]).flat();
}
