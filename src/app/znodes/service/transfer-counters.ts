/** Decides which sequence counters a copy, move or rename in one transaction keeps. */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { ListedVersionFinder } from '#core/transfer/counters/application-numbers.ts';
import { isCounterRequired, isCounterUnused } from '#core/transfer/counters/counter-usage.ts';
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
  /** Whether an application depends on the version of one of the znodes. */
  readonly hasVersions: boolean;
}

/**
 * @param znodes The source znodes, parents first.
 * @param session Null for a copy, which keeps no counters in its transaction.
 */
export function planTransferCounters(
  { client, profile }: ActiveEnsembleConnection,
  znodes: readonly (CounterSource & { readonly stat: { readonly version: number } })[],
  session: SessionIdentities | null,
): TransferCounterPlan {
  const { counters } = new LowerCounterFinder(znodes);
  const versions = new ListedVersionFinder(znodes.map(({ path, stat }) => ({ path, version: stat.version })));
  const hasVersions = versions.found.length > 0;

  // On ClickHouse Keeper, a write to any child looks like a step of the counter.
  if (!client.capabilities.cversionCountsChildren)
    return { steps: new Map(), lost: counters.filter(appearsInUse), hasVersions };

  // The znodes themselves take at most half of the request.
  const steps = session === null ? new Map() : planTransactionCounters(counters, session, profile.juteMaxBuffer / 4);
  const lost = counters.filter((counter) => !steps.has(counter.path) && !isCounterUnused(counter));
  return { steps, lost, hasVersions };
}

/** Whether the transaction would lose a version or a required counter that a job can keep. */
export const needsJob = ({ client }: ActiveEnsembleConnection, { lost, hasVersions }: TransferCounterPlan): boolean =>
  hasVersions || (client.capabilities.cversionCountsChildren && lost.some(isCounterRequired));

export const summarizeResetCounters = (paths: readonly string[]): { resetCounters?: ResetCounters } =>
  paths.length === 0 ? {} : { resetCounters: { count: paths.length, paths: paths.slice(0, MAX_LISTED_PATHS) } };
