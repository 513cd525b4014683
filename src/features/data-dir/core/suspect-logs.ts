/**
 * Defines suspect transaction logs. A suspect log contradicts the other logs in its directory, so it may come from
 * another server or ensemble. It is still read.
 */

import type { Confidence } from '../../../core/model/confidence.ts';

export interface SuspectTxnLog {
  readonly name: string;
  /** The name of the log that this log contradicts. */
  readonly other: string;
  readonly firstZxid: bigint;
  readonly lastZxid: bigint;
  readonly confidence: Confidence;
}

/** Returns the first log that has a transaction in the given zxid range. Both bounds are inclusive. */
export const findSuspectLogInZxidRange = (
  logs: readonly SuspectTxnLog[],
  firstZxid: bigint,
  lastZxid = firstZxid,
): SuspectTxnLog | undefined =>
  firstZxid > lastZxid ? undefined : logs.find((log) => log.firstZxid <= lastZxid && log.lastZxid >= firstZxid);

/**
 * English messages about transaction logs that may come from another server or ensemble. The UI and the CLI share them.
 */
export const SUSPECT_TXN_LOG_MESSAGES = {
  reason:
    "{name} ({first} to {last}) may be from another server or ensemble: the root znode's cversion goes back between it and {other}. It is still read; to leave it out, open a copy of the folder without it",
  tree: 'This tree includes transactions from {name}, which may be from another server or ensemble',
  restore: 'Before you restore this, check the origin of {name}: it may be from another server or ensemble',
} as const;
