/**
 * Defines the sources of a znode's timeline. The History tab reads each with one call, and `mergeTimeline` turns their
 * records into rows and gaps. The shell provides the undo journal and `ObservedVersions`, and features add the
 * snapshots and the logs. A source returns only records that are proven to be from the connection's ensemble.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { haveCommonZnode } from '#core/client/ensemble-fingerprint.ts';
import type { Stat } from '#core/model/stat.ts';
import { isSameTarget, type EnsembleTarget } from '../../connections/contract/target.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { TimelinePage } from '../contract/timeline.ts';

export interface TimelineQuery {
  readonly connection: ActiveEnsembleConnection;
  /** The path without the chroot. */
  readonly path: string;
  /** The `continuesBefore` of the previous page. */
  readonly before: bigint | undefined;
  readonly signal: CancelSignal;
  readonly onProgress: (fraction: number) => void;
}

/** A source must not send requests to the ensemble. */
export type TimelineSource = (query: TimelineQuery) => Promise<TimelinePage>;

/** After the ensemble at an address was replaced, the connection's fingerprint still describes the old one. */
export const getLiveFingerprint = ({ binding, target }: ActiveEnsembleConnection): EnsembleTarget['fingerprint'] =>
  binding.isReplaced ? undefined : target.fingerprint;

/**
 * Whether a stored record is proven to be from the connection's ensemble, by what the connection has already read.
 *
 * @param recorded Undefined for a record without a target.
 * @param stat The recorded stat of the queried znode.
 */
export function isFromSameEnsemble(
  { connection, path }: TimelineQuery,
  recorded: EnsembleTarget | undefined,
  { czxid, ctime }: Pick<Stat, 'czxid' | 'ctime'>,
): boolean {
  const { target } = connection;
  if (recorded?.lineage === target.lineage) return true;
  // An ensemble that was restored from another's files has the same znodes, so the addresses must match too.
  if (recorded !== undefined && !isSameTarget(recorded, target)) return false;
  const fingerprint = getLiveFingerprint(connection);
  if (recorded?.fingerprint && fingerprint) {
    if (haveCommonZnode(recorded.fingerprint, fingerprint)) return true;
    if (fingerprint.serverRun !== undefined && fingerprint.serverRun === recorded.fingerprint.serverRun) return true;
  }
  return connection.subscriptions.observed
    .list(path)
    .some((each) => each.kind === 'state' && czxid !== 0n && each.stat.czxid === czxid && each.stat.ctime === ctime);
}
