/** Derives when a znode changed, and whether the user changed it, from its stats then and now. */

import type { LoggedZnode, OwnWrite } from '#app/history/contract/evidence.ts';
import { isWrittenZnode } from '#app/history/core/written-znode.ts';
import type { TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import type { PastFact } from '#core/model/past-facts.ts';
import type { Stat } from '#core/model/stat.ts';

type Versions = Pick<Stat, 'czxid' | 'version' | 'aversion'>;
type Difference = Pick<TransferZnodeResult, 'action' | 'differences' | 'stats' | 'facts'>;

/** How many of a znode's changes the user has made. */
export type OwnShare = 'own' | 'partlyOwn' | 'perhapsOwn' | null;

/** Each write between two states has raised one version, so the journal can account for them one by one. */
export function matchOwnWrites(before: Versions | null, now: Versions | null, writes: readonly OwnWrite[] = []) {
  const isSameZnode = before !== null && before.czxid === now?.czxid;
  const base = isSameZnode ? before : { version: 0, aversion: 0 };

  function isBetween(write: OwnWrite): boolean {
    const { change, czxid, replacedVersion } = write;
    if (change === 'delete') return !isSameZnode && czxid === before?.czxid;
    if (now === null || !isWrittenZnode(write, now.czxid)) return false;
    if (change === 'create') return !isSameZnode;

    const field = change === 'setAcl' ? 'aversion' : 'version';
    return base[field] <= replacedVersion && replacedVersion < now[field];
  }

  const own = writes.filter(isBetween);
  const ownCount = new Set(own.map(({ change, replacedVersion }) => `${change} ${replacedVersion}`)).size;
  const deletionsAndCreations = isSameZnode ? 0 : [before, now].filter((each) => each !== null).length;
  const updates = now === null ? 0 : now.version - base.version + now.aversion - base.aversion;
  return { own, share: judgeShare(own, ownCount === deletionsAndCreations + updates) };
}

function judgeShare(own: readonly OwnWrite[], isComplete: boolean): OwnShare {
  if (own.length === 0) return null;
  if (own.some(({ isUnconfirmed }) => isUnconfirmed)) return 'perhapsOwn';
  return isComplete ? 'own' : 'partlyOwn';
}

/**
 * Does the same for the values since a time, without an earlier state. Only a write that has replaced an older value
 * shows which version the znode had then. Otherwise another client has written before the user.
 */
export function matchOwnWritesSince(sinceMs: number, now: Stat, writes: readonly OwnWrite[] = []) {
  const current = { ...now, aversion: 0 };
  if (now.ctime >= sinceMs) return matchOwnWrites(null, current, writes);

  const own = writes.filter(({ change, czxid }) => change === 'setData' && czxid === now.czxid);
  const olderVersions = own.filter(({ replacedMs }) => replacedMs < sinceMs).map((each) => each.replacedVersion);
  const version = olderVersions.reduce((a, b) => Math.max(a, b), 0);
  const recent = own.filter(({ atMs, replacedMs }) => Math.max(atMs, replacedMs) >= sinceMs);
  return matchOwnWrites({ ...current, version }, current, recent);
}

const WRITE_FACTS: readonly PastFact[] = ['created', 'written', 'rewritten'];

/** Returns the time of the value's last change, if the row is about the value. */
export function getModifiedMs({ action, differences, stats, facts = [] }: Difference): number | null {
  const isModified =
    action === 'create' || differences.includes('data') || facts.some((each) => WRITE_FACTS.includes(each));
  return isModified && stats?.b ? Number(stats.b.mtime) : null;
}

/** Returns the time of the last known change, or null if none has a time. */
export function findChangeTime(
  item: Difference,
  own: readonly OwnWrite[],
  logged: LoggedZnode | undefined,
): number | null {
  const serverTimes = [getModifiedMs(item), logged?.latest.at(-1)?.atMs ?? null].filter((each) => each !== null);
  const times = serverTimes.length > 0 ? serverTimes : own.map(({ atMs }) => atMs);
  return times.length === 0 ? null : times.reduce((a, b) => Math.max(a, b));
}
