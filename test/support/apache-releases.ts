/**
 * Where Apache's releases differ in what tests see, so that a test asks the server that it found and expects accordingly.
 * Ours is of release 3.9.5. Each row: the first release with it in each line that has it, and the class that brought it.
 */

import { findPart } from './requirements.ts';

const CHANGES = {
  /** An event names the transaction that caused it; before, its zxid is -1. */
  zxidInEvents: { since: ['3.9.0'], by: 'WatchedEvent' },
  /** exists asks for READ. */
  existsNeedsRead: { since: ['3.8.4', '3.9.2'], by: 'FinalRequestProcessor' },
  /** The events that setWatches replays require READ (CVE-2026-59739). Ours checks this too. */
  replayedEventsNeedRead: { since: ['3.8.7', '3.9.6'], by: 'DataTree' },
  /** Malformed quota znodes are rejected (CVE-2026-100300). Ours rejects them too. */
  validatesQuotas: { since: ['3.8.8', '3.9.7'], by: 'PrepRequestProcessor' },
  /** A multiRead has limits (CVE-2026-100302). Ours has them too. */
  multiReadLimits: { since: ['3.8.8', '3.9.7'], by: 'FinalRequestProcessor' },
  /** A create2 within a multi is answered with the stat, and flags that there are not spoil the whole multi. */
  create2InMulti: { since: ['3.8.2', '3.9.0'], by: 'MultiOperationRecord' },
  /** A connection may watch one path in several ways; removing and checking knows them apart. */
  watchKinds: { since: ['3.9.0'], by: 'WatchStats' },
  /** The refusal of a write that cannot be read has the zxid of the transaction before, and not one of its own. Ours has its own. */
  unreadableWithoutZxid: { since: ['3.9.0'], by: 'PrepRequestProcessor' },
  /** A write that cannot be read has a line in the audit log, with what was read of it. */
  auditsUnreadable: { since: ['3.9.0'], by: 'ByteBufferRequestRecord' },
  /** A server deletes an empty last transaction log instead of refusing to start. */
  deletesEmptyLastLog: { since: ['3.9.3'], by: 'FileTxnLog' },
  /** `snapshot` and `restore` of the AdminServer. */
  stateCommands: { since: ['3.9.0'], by: 'Commands' },
} as const satisfies Readonly<Record<string, { readonly since: readonly string[]; readonly by: string }>>;

export type ApacheChange = keyof typeof CHANGES;

/** Whether the Apache server of this machine has it. */
export function apacheHas(change: ApacheChange): boolean {
  return releaseHas(findPart('zookeeper')?.version ?? '', change);
}

/** @param release such as `3.8.0`; what stands behind a dash does not count */
export function releaseHas(release: string, change: ApacheChange): boolean {
  const { since } = CHANGES[change];
  const [line, patch] = placeOf(release);
  const firsts = since.map(placeOf);
  return firsts.some(([first, from]) => line === first && patch >= from) || firsts.every(([first]) => line > first);
}

/** The line as a number that grows, and the release within it. */
function placeOf(release: string): readonly [line: number, patch: number] {
  const [major = 0, minor = 0, patch = 0] = (release.split('-')[0] ?? '').split('.').map(Number);
  return [major * 1000 + minor, patch];
}
