/**
 * Decides whether a znode has an unread change, from the state that the user last saw and the states that were observed
 * since. It knows only stats, and never a value.
 */

import { isEphemeralStat, type Stat } from '#core/model/stat.ts';

/** Identifies one state of a znode's data and ACL. Its children are not part of it. */
export interface ZnodeStamp extends Pick<Stat, 'czxid' | 'mzxid' | 'version' | 'aversion'> {
  readonly isEphemeral: boolean;
}

/** `changed` means that the data has changed, and perhaps the ACL too. */
export type UnreadKind = 'changed' | 'aclChanged' | 'created' | 'recreated' | 'deleted';

export interface UnreadChange {
  readonly kind: UnreadKind;
  /** The state that the user last saw, or null if the znode did not exist. */
  readonly seen: ZnodeStamp | null;
  /** Null if the znode has been deleted. */
  readonly current: ZnodeStamp | null;
  /** The znode's mtime. A server keeps no time for a deletion or an ACL, so that is the time at which it was noticed. */
  readonly atMs: number;
  /** Whether the znode gets a quiet note instead of a mark. */
  readonly changesOften: boolean;
}

/** What a read or a watch event has shown of a znode. */
export interface Observation {
  /** Null if the znode does not exist. */
  readonly stamp: ZnodeStamp | null;
  /** The znode's mzxid. For a missing znode, this is a zxid that the server had applied by then. */
  readonly zxid: bigint;
  readonly mtimeMs?: number;
}

export interface FollowedZnode {
  readonly seen: ZnodeStamp | null;
  readonly current: ZnodeStamp | null;
  /** The zxid of the latest observation. Null accepts any next one, because an ensemble can be restored to older data. */
  readonly zxid: bigint | null;
  readonly changedAtMs: number;
  readonly observedAtMs: number;
  /** The latest replaced versions, each with the last time at which it was known to be current. */
  readonly replaced: readonly { readonly version: number; readonly atMs: number }[];
  readonly changesOften: boolean;
}

export const FREQUENT_VERSIONS = 10;
export const FREQUENT_PERIOD_MS = 5 * 60_000;

export function toStamp(stat: Stat): ZnodeStamp {
  const { czxid, mzxid, version, aversion } = stat;
  return { czxid, mzxid, version, aversion, isEphemeral: isEphemeralStat(stat) };
}

export const toObservation = (stat: Stat): Observation => ({
  stamp: toStamp(stat),
  zxid: stat.mzxid,
  mtimeMs: Number(stat.mtime),
});

/** Returns null if both stamps stand for the same state. */
export function compareStamps(before: ZnodeStamp | null, now: ZnodeStamp | null): UnreadKind | null {
  if (before === null) return now === null ? null : 'created';
  if (now === null) return 'deleted';
  if (before.czxid !== now.czxid) return 'recreated';
  if (before.mzxid !== now.mzxid) return 'changed';
  return before.aversion === now.aversion ? null : 'aclChanged';
}

/** Starts to follow a znode from a state that counts as seen. */
export const followZnode = (seen: ZnodeStamp | null, nowMs: number): FollowedZnode => ({
  seen,
  current: seen,
  zxid: null,
  changedAtMs: nowMs,
  observedAtMs: nowMs,
  replaced: [],
  changesOften: false,
});

/** Watch events, the tree's rows and the editor report the same znode with different delays. */
function isOutdated({ current, zxid: knownZxid }: FollowedZnode, { stamp, zxid }: Observation): boolean {
  if (knownZxid === null) return false;
  if (stamp === null) return current !== null && zxid < current.czxid;
  if (current === null) return stamp.czxid <= knownZxid;
  return zxid < knownZxid || (zxid === knownZxid && stamp.aversion < current.aversion);
}

/** Returns the change that an observation would add to the known state, or null if it brings nothing new. */
export const findNewChange = (znode: FollowedZnode, observation: Observation): UnreadKind | null =>
  isOutdated(znode, observation) ? null : compareStamps(znode.current, observation.stamp);

/** Over a longer time than the period, as after the window was hidden, the same rate counts. */
function countVersions(znode: FollowedZnode, version: number, nowMs: number): Partial<FollowedZnode> {
  const previous = znode.current?.version ?? 0;
  const atMs = version === previous + 1 ? nowMs : znode.observedAtMs;
  const replaced = [...znode.replaced, { version: previous, atMs }].slice(-FREQUENT_VERSIONS);
  const changesOften = replaced.some(
    (old) => version - old.version >= FREQUENT_VERSIONS * Math.max(1, (nowMs - old.atMs) / FREQUENT_PERIOD_MS),
  );
  return { replaced, changesOften };
}

const isEphemeralOrMissing = (stamp: ZnodeStamp | null): boolean => stamp === null || stamp.isEphemeral;

/** @param isOwn Whether this app made the change. It then adds no mark, and leaves an earlier one in place. */
export function applyObservation(
  znode: FollowedZnode,
  observation: Observation,
  { nowMs, isOwn }: { readonly nowMs: number; readonly isOwn: boolean },
): FollowedZnode {
  if (isOutdated(znode, observation)) return znode;
  const { stamp, mtimeMs = nowMs } = observation;
  const zxid = znode.zxid !== null && znode.zxid > observation.zxid ? znode.zxid : observation.zxid;
  const next = { ...znode, current: stamp, zxid, observedAtMs: nowMs };

  const kind = compareStamps(znode.current, stamp);
  if (kind === null) return next;
  if (isOwn) return compareStamps(znode.seen, znode.current) === null ? { ...next, seen: stamp } : next;
  if (kind === 'aclChanged') return { ...next, changedAtMs: nowMs, changesOften: false };
  if (kind === 'changed') return { ...next, changedAtMs: mtimeMs, ...countVersions(znode, stamp?.version ?? 0, nowMs) };

  const comesAndGoes = isEphemeralOrMissing(znode.seen) && isEphemeralOrMissing(stamp);
  return { ...next, seen: comesAndGoes ? stamp : znode.seen, changedAtMs: mtimeMs, replaced: [], changesOften: false };
}

export function getUnreadChange(znode: FollowedZnode, isFavourite: boolean): UnreadChange | null {
  const { seen, current, changedAtMs } = znode;
  const kind = compareStamps(seen, current);
  return kind && { kind, seen, current, atMs: changedAtMs, changesOften: znode.changesOften && !isFavourite };
}

/** @param shown The state that the window showed, which is older than the current one while Auto-refresh is off. */
export function markSeen(znode: FollowedZnode, shown: ZnodeStamp | null = znode.current): FollowedZnode {
  const { seen, current } = znode;
  const missed = compareStamps(shown, current);
  if (missed === null || missed === 'aclChanged') return { ...znode, seen: current };
  if (missed !== 'changed' || shown === null || current === null) return znode;
  const isBetween = shown.mzxid > (seen?.mzxid ?? 0n) && shown.mzxid < current.mzxid;
  return isBetween ? { ...znode, seen: shown } : znode;
}

/** Whether one write leads from the seen state to the current one, so that its author made the whole change. */
export function isSingleWrite({ seen, current }: FollowedZnode): boolean {
  if (current === null) return seen !== null;
  const writes = current.version + current.aversion;
  return seen?.czxid === current.czxid ? writes === seen.version + seen.aversion + 1 : writes === 0;
}
