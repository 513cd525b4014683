/** Logs that are read, although they contradict the other logs of their directory. */

import type { Confidence } from '../../../core/model/confidence.ts';

export interface SuspectLog {
  readonly name: string;
  /** The log that it contradicts. */
  readonly other: string;
  readonly firstZxid: bigint;
  readonly lastZxid: bigint;
  readonly confidence: Confidence;
}

/** The first of these logs that has a transaction in a range of zxids, bounds included. */
export const findSuspectLog = (
  logs: readonly SuspectLog[],
  firstZxid: bigint,
  lastZxid = firstZxid,
): SuspectLog | undefined =>
  firstZxid > lastZxid ? undefined : logs.find((log) => log.firstZxid <= lastZxid && log.lastZxid >= firstZxid);

/** In English, for the window and the command line. */
export const SUSPECT_LOG_TEXTS = {
  reason:
    "{name} ({first} to {last}) may be from another server or ensemble: the root znode's cversion goes back between it and {other}. It is still read; to leave it out, open a copy of the folder without it",
  tree: 'This tree includes transactions from {name}, which may be from another server or ensemble',
  restore: 'Before you restore this, check the origin of {name}: it may be from another server or ensemble',
} as const;
