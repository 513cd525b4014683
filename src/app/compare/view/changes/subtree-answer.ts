/** Turns the differences from a base, and what the other sources add, into the rows and the times since a time. */

import { MAX_DATED_VALUES } from '#app/history/contract/evidence.ts';
import type { ChangedValue, DeletedZnode, Evidence, SettingTime, TimeRange } from '#app/history/contract/evidence.ts';
import type { TransferZnodeResult } from '#app/jobs/contract/jobs.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import type { PastFact } from '#core/model/past-facts.ts';
import type { CompareJobSpec } from '../compare-sides.ts';
import type { ChangeAuthors } from '../stores/changes.ts';

type Item = TransferZnodeResult;

export interface SubtreeQuestion {
  readonly connectionId: string;
  readonly path: string;
  readonly sinceMs: number;
  readonly evidence: Evidence;
}

/** What the other sources add to the comparison with the base. */
export interface FurtherEvidence {
  readonly authors: ChangeAuthors;
  readonly deleted: ReadonlyMap<string, DeletedZnode>;
  readonly settingTimes: ReadonlyMap<string, readonly SettingTime[]>;
}

/** @param label The name under which Activity shows a restore from an export. */
export function toPastComparison(
  { connectionId, path, sinceMs, evidence }: SubtreeQuestion,
  label: string,
): CompareJobSpec {
  const { file, below, zxid, omits, modifiedMs } = evidence;
  const name = zxid === undefined ? { snapshot: label } : { at: zxid };
  const isPartial = omits.includes('znodes') || omits.includes('secrets');
  return {
    kind: 'compare',
    a: { kind: 'file', file, below, ...name, isPast: true, modifiedMs },
    b: { kind: 'live', connectionId, path },
    acl: true,
    ephemerals: false,
    past: { sinceMs, isPartial },
  };
}

/** Whether the base is the state at the time itself, so that every difference has arisen since then. */
export const isExactBase = ({ sinceMs, evidence }: SubtreeQuestion): boolean => evidence.confirmedMs >= sinceMs;

/** Returns the number of writes between the two stats, or null if they are not those of one znode. */
export function countWrites({ stats }: Pick<Item, 'stats'>): number | null {
  const { a, b } = stats ?? {};
  return a && b && a.czxid === b.czxid && a.ctime === b.ctime ? b.version - a.version : null;
}

/** Lists the values whose settings may have changed at different times. */
export function listValuesToDate(items: readonly Item[], { sinceMs }: SubtreeQuestion): ChangedValue[] {
  const values = items.flatMap((item) => {
    const { path, stats, settings = [] } = item;
    if (!stats?.a || !stats.b || (countWrites(item) ?? 0) < 2 || settings.length === 0) return [];
    if (stats.b.mtime < sinceMs) return [];
    return { path, before: stats.a, now: stats.b, settingIds: settings.flatMap(({ id }) => id ?? []) };
  });
  return values.slice(0, MAX_DATED_VALUES);
}

/** Returns when a setting got its present value. Only a single write, or the known versions, make that exact. */
export function findSettingTime(
  item: Item,
  id: string | undefined,
  { evidence }: SubtreeQuestion,
  further: FurtherEvidence | null,
): TimeRange {
  const dated = further?.settingTimes.get(item.path)?.find((each) => each.id === id);
  if (dated !== undefined) return dated;

  const toMs = Number(item.stats?.b?.mtime ?? 0n);
  return { fromMs: countWrites(item) === 1 ? toMs : Math.min(evidence.confirmedMs, toMs), toMs };
}

function toFactItem({ path, kind, dataLength, stats }: Item, facts: PastFact[]): Item | null {
  const unchanged = { differences: [], reason: null, message: null };
  return facts.length === 0
    ? null
    : { path, action: 'change', ...unchanged, kind, dataLength, stats, facts, cannotRestore: true };
}

function omitEarlierSettings(item: Item, question: SubtreeQuestion, further: FurtherEvidence | null): Item | null {
  const { settings = [], differences, facts = [] } = item;
  const recent = settings.filter(({ id }) => findSettingTime(item, id, question, further).toMs >= question.sinceMs);
  if (recent.length === settings.length) return item;
  if (recent.length > 0) return { ...item, settings: recent, formattingDiffers: undefined, hasUnlistedSettings: true };
  return differences.length > 1 ? item : toFactItem(item, ['written', ...facts]);
}

/**
 * Leaves out what certainly happened between an older base and the time, so that Select all does not revert it. A
 * deletion and an ACL change have no time. Returns null if nothing else is left.
 */
export function omitEarlierChanges(
  item: Item,
  question: SubtreeQuestion,
  further: FurtherEvidence | null,
): Item | null {
  const { action, differences, stats, facts = [] } = item;
  const now = stats?.b;
  if (isExactBase(question) || !now || (action !== 'create' && action !== 'change')) return item;

  const isWritten = now.mtime >= question.sinceMs;
  if (action === 'create') {
    if (now.ctime >= question.sinceMs) return item;
    return toFactItem(item, [
      ...(isWritten ? ['written' as const] : []),
      ...(now.aversion > 0 ? ['aclSet' as const] : []),
      ...facts,
    ]);
  }

  if (isWritten) return omitEarlierSettings(item, question, further);
  if (differences.some((each) => each !== 'data')) return item;

  const undated = facts.filter((fact) => fact !== 'written' && fact !== 'rewritten');
  return differences.length === 0 && undated.length === facts.length ? item : toFactItem(item, undated);
}

/** Returns a row for a znode that the comparison has not listed. */
function createItem(path: string, fields: Pick<Item, 'action'> & Partial<Item>): Item {
  const unknown = { differences: [], reason: null, message: null, dataLength: 0, stats: { a: null, b: null } };
  return { path, kind: 'persistent', ...unknown, cannotRestore: true, ...fields };
}

/** Lists the znodes whose ACL the logs or the journal show as set since a time. */
export function listAclChanges({ own, logged }: ChangeAuthors, sinceMs: number): Set<string> {
  const isAclChange = ({ change, atMs }: { change: string; atMs: number }): boolean =>
    change === 'setAcl' && atMs >= sinceMs;
  return new Set([
    ...[...own]
      .filter(([, writes]) => writes.some((each) => isAclChange(each) && !each.isUnconfirmed))
      .map(([path]) => path),
    ...[...logged.values()].filter(({ latest }) => latest.some(isAclChange)).map(({ path }) => path),
  ]);
}

/** Adds the deletions and the ACL changes that the base cannot show. The result is in tree order. */
export function addFurtherRows(
  items: readonly Item[],
  { sinceMs }: SubtreeQuestion,
  further: FurtherEvidence | null,
): readonly Item[] {
  if (further === null) return items;

  const byPath = new Map(items.map((item) => [item.path, item]));
  for (const { path, isEphemeral } of further.deleted.values())
    if (!byPath.has(path))
      byPath.set(path, createItem(path, { action: 'remove', kind: isEphemeral ? 'ephemeral' : 'persistent' }));

  for (const path of listAclChanges(further.authors, sinceMs)) {
    const item = byPath.get(path);
    const isUnreadable = item?.reason === 'unreadable' || item?.facts?.includes('unreadable') === true;
    if (item === undefined || item.action === 'leave' || isUnreadable)
      byPath.set(path, createItem(path, { action: 'change', facts: [isUnreadable ? 'lockedOut' : 'aclSet'] }));
  }

  const all = [...byPath.values()];
  return all.length === items.length ? all : all.sort((a, b) => comparePathsNaturally(a.path, b.path));
}
