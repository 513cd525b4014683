/** Describes the reads that a subscription depends on, and decides whether a read is outdated. */

import { isAutomaticPurpose, type AutomaticPurpose, type ReadPurpose } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { hasAspectChanged, type ZnodeAspect } from '#core/model/znode-aspect.ts';

/** What a reply has revealed about a znode. */
export type ZnodeObservation = Stat | 'missing' | 'denied';

export interface SubscriptionPolicy {
  /** Whether reads of data and children set watches. Polling finds the changes that no watch reports. */
  readonly setsWatches: boolean;
  /** Whether reads of a stat set watches too, for a result that depends on whether znodes exist. */
  readonly watchesStats?: boolean;
  /** Whether the call reads many znodes, so that its requests wait for the connection's scheduler. */
  readonly isBulk?: boolean;
  /**
   * The purpose of a call that the user has asked for, such as the first one or Refresh. It defaults to `interactive`,
   * or to `job` with `isBulk`. An automatic purpose applies to repeated calls too.
   */
  readonly purpose?: ReadPurpose;
  /** Pays for a call that is not automatic, instead of `purpose`. */
  readonly requestedPurpose?: 'job';
  /** Decides how often the znodes are polled, and which come first if the request budget is too small for all. */
  readonly priority: 'openZnode' | 'visibleRow' | 'background';
}

export function getAutomaticPurpose({ purpose, priority }: SubscriptionPolicy): AutomaticPurpose {
  if (purpose !== undefined && isAutomaticPurpose(purpose)) return purpose;
  return priority === 'openZnode' ? 'openZnode' : 'reread';
}

export interface TrackedRead {
  readonly znode: TrackedZnode;
  readonly aspect: ZnodeAspect;
  readonly policy: SubscriptionPolicy;
  /** The znode's latest known stat when the read was sent. */
  readonly statBefore: Stat | null;
  readonly onOutdated: () => void;
  /** Null until the reply has arrived. */
  observed: ZnodeObservation | null;
  isOutdated: boolean;
}

export interface TrackedZnode {
  readonly path: string;
  readonly reads: Set<TrackedRead>;
  lastStat: Stat | null;
  /** The monotonic time of the latest observation. */
  observedAtMs: number;
  /** Why a multiRead could not tell the state of this znode: it was denied, or the whole request failed. */
  batchProblem: 'denied' | 'failed' | null;
}

/** Returns whether an observation shows that repeating a finished read could give another result. */
export function isContradictedBy({ aspect, observed, statBefore }: TrackedRead, now: ZnodeObservation): boolean {
  if (observed === null) return false;
  if (typeof now === 'string' || observed === 'missing') return observed !== now;
  // A session can be allowed to read the stat but not the data. The denial then holds until the ACL changes.
  if (observed === 'denied') return statBefore === null || hasAspectChanged('acl', statBefore, now);
  return hasAspectChanged(aspect, observed, now);
}

export function markOutdated(read: TrackedRead): void {
  if (read.isOutdated) return;
  read.isOutdated = true;
  read.onOutdated();
}

/** Records an observation, and marks the reads that it contradicts as outdated. */
export function applyObservation(znode: TrackedZnode, now: ZnodeObservation, nowMs: number): void {
  znode.observedAtMs = nowMs;
  if (typeof now !== 'string' && (znode.lastStat === null || hasAspectChanged('acl', znode.lastStat, now)))
    znode.batchProblem = null;
  znode.lastStat = typeof now === 'string' ? null : now;
  for (const read of znode.reads) if (isContradictedBy(read, now)) markOutdated(read);
}
