/** Decides which sequence counters a copy, move or rename in one transaction keeps. */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { isCounterUnused } from '#core/transfer/counters/counter-usage.ts';
import type { CreatedCounter } from '#core/transfer/counters/created-counters.ts';
import {
  appearsInUse,
  LowerCounterFinder,
  planTransactionCounters,
  type CounterSource,
} from '#core/transfer/counters/transaction-counters.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { ResetCounters } from '../contract/nodes.ts';

const MAX_LISTED_PATHS = 3;

export interface TransferCounterPlan {
  /** The number of steps by which the copy of each source path is advanced. */
  readonly steps: ReadonlyMap<string, number>;
  /** The counters that are reset. That of a parent with only ordinary children does not count. */
  readonly lost: readonly CreatedCounter[];
}

/**
 * @param znodes The source znodes, parents first.
 * @param session Null for a copy, which keeps no counters.
 */
export function planTransferCounters(
  { client, profile }: ActiveEnsembleConnection,
  znodes: Iterable<CounterSource>,
  session: SessionIdentities | null,
): TransferCounterPlan {
  const { counters } = new LowerCounterFinder(znodes);
  // On ClickHouse Keeper, a write to any child looks like a step of the counter.
  if (!client.capabilities.cversionCountsChildren) return { steps: new Map(), lost: counters.filter(appearsInUse) };

  // The znodes themselves take at most half of the request.
  const steps = session === null ? new Map() : planTransactionCounters(counters, session, profile.juteMaxBuffer / 4);
  const lost = counters.filter((counter) => !steps.has(counter.path) && !isCounterUnused(counter));
  return { steps, lost };
}

export const summarizeResetCounters = (paths: readonly string[]): { resetCounters?: ResetCounters } =>
  paths.length === 0 ? {} : { resetCounters: { count: paths.length, paths: paths.slice(0, MAX_LISTED_PATHS) } };
