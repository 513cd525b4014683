/** Merges what all sources know about a path into one timeline, and marks everything that none of them has seen. */

import type { Acl } from '#core/model/acl.ts';
import type { JournalWriteRecord, LogCoverageRecord, TimelineRecord, ZnodeStateRecord } from '../contract/timeline.ts';
import { isWrittenZnode } from './written-znode.ts';
import {
  addOrigin,
  compareZxids,
  createChange,
  joinCoverage,
  maxZxid,
  SeriesBuilder,
  type ZnodeChange,
  type ZnodeSeries,
} from './znode-series.ts';

/** The last known state of a series, with which its znode can be recreated. */
export interface SeriesSummary {
  readonly czxid: bigint | null;
  readonly isEphemeral: boolean;
  readonly aversion: number;
  readonly acl: readonly Acl[] | undefined;
}

export interface ChangeRow extends Readonly<ZnodeChange> {
  readonly key: string;
  readonly series: SeriesSummary;
  /** The last version before this one whose data, or ACL, was seen. */
  readonly previous: ChangeRow | null;
  /** Whether other versions lie, or may lie, between `previous` and this one. */
  readonly skipsVersions: boolean;
}

export type GapRow = { readonly kind: 'gap'; readonly key: string } & MissedChanges;

type MissedChanges =
  | { readonly of: 'data' | 'acl'; readonly from: number; readonly to: number }
  /** Any number of changes may be missing, and whole series too. */
  | { readonly of: 'unknown' }
  /** The path may have had other znodes before the oldest known one. */
  | { readonly of: 'earlier' };

/** A write in the undo journal whose result no source shows. */
export interface UnconfirmedRow {
  readonly kind: 'unconfirmed';
  readonly key: string;
  readonly write: JournalWriteRecord;
}

export type TimelineRow = ChangeRow | GapRow | UnconfirmedRow;

/** Locates a row by the zxid at which or just after which it happened, and by its rank among those. */
type Position = readonly [zxid: bigint, rank: number];
interface PlacedRow<Row = TimelineRow> {
  readonly row: Row;
  readonly at: Position;
}

/** The rank of a change without a zxid. It follows every operation of the transaction. */
const AFTER_TXN = Number.MAX_SAFE_INTEGER;
const comparePositions = (a: Position, b: Position): number => compareZxids(a[0], b[0]) || a[1] - b[1];
const isCovered = (coverage: readonly LogCoverageRecord[], after: bigint, last: bigint): boolean =>
  coverage.some(({ afterZxid, lastZxid }) => afterZxid <= after && last <= lastZxid);

const select = <Kind extends TimelineRecord['kind']>(records: readonly TimelineRecord[], kind: Kind) =>
  records.filter((record): record is Extract<TimelineRecord, { kind: Kind }> => record.kind === kind);

/** A version is a signed 32-bit counter, which wraps. */
const sortDataChanges = ({ dataChanges }: ZnodeSeries): ZnodeChange[] =>
  [...dataChanges.values()].sort(
    (a, b) => compareZxids(a.zxid ?? 0n, b.zxid ?? 0n) || (a.version >>> 0) - (b.version >>> 0),
  );

function buildSeries(records: readonly TimelineRecord[], coverage: readonly LogCoverageRecord[]): SeriesBuilder {
  const builder = new SeriesBuilder();
  for (const state of select(records, 'state')) builder.addState(state);
  for (const write of select(records, 'write'))
    if (write.change === 'create' && write.lastCzxid === undefined) builder.addOwnCreation(write);
  const txns = select(records, 'txn').sort((a, b) => compareZxids(a.zxid, b.zxid) || a.part - b.part);
  for (const range of coverage)
    builder.addLogRange(
      range,
      txns.filter(({ zxid }) => range.afterZxid < zxid && zxid <= range.lastZxid),
    );
  return builder;
}

/** Adds the deletions that no log has, but that a later series or a missing znode proves. */
function inferDeletions(all: readonly ZnodeSeries[], records: readonly TimelineRecord[]): void {
  const absences = select(records, 'absence');
  for (const [index, series] of all.entries()) {
    const next = all[index + 1];
    // A series without a czxid may be the continuation of this one.
    if (series.deletion !== null || next?.czxid === null) continue;
    const proofs = absences.filter(
      ({ afterZxid }) => series.firstZxid <= afterZxid && (next === undefined || afterZxid < next.firstZxid),
    );
    if (next === undefined && proofs.length === 0) continue;
    series.deletion = createChange('delete', 0);
    for (const { origin, seenAtMs } of proofs) addOrigin(series.deletion, origin, seenAtMs);
  }
}

/** A series without a czxid may continue an earlier one, so its ACL changes may be those that a stat has revealed. */
function dropPossibleDuplicates(all: readonly ZnodeSeries[]): void {
  let earlier: ZnodeSeries | undefined;
  for (const series of all) {
    if (series.czxid !== null) earlier = series;
    else if (earlier?.deletion === null)
      for (const version of series.aclChanges.keys())
        if (earlier.aclChanges.get(version)?.zxid === null) earlier.aclChanges.delete(version);
  }
}

/** Whether nothing can have happened after the newest row, as of the latest read of the path. */
function isEndKnown(last: ZnodeSeries, records: readonly TimelineRecord[], coverage: readonly LogCoverageRecord[]) {
  const isLive = ({ origin: { kind }, stat }: ZnodeStateRecord): boolean =>
    stat.czxid === last.czxid && (kind === 'window' || kind === 'watch' || kind === 'write');
  if (select(records, 'denial').length > 0) return false;
  if (last.deletion === null) return select(records, 'state').some(isLive);
  const { zxid } = last.deletion;
  const absences = select(records, 'absence').map(({ afterZxid }) => afterZxid);
  return zxid !== null && absences.length > 0 && isCovered(coverage, zxid, absences.reduce(maxZxid));
}

/** Of a job that was killed, only the value is known. The undo of that job goes by the same evidence. */
function findWrittenSeries(builder: SeriesBuilder, write: JournalWriteRecord): ZnodeSeries | undefined {
  if (write.lastCzxid === undefined) return builder.find(write.czxid);

  const inRange = builder.list().filter(({ czxid }) => czxid !== null && isWrittenZnode(write, czxid));
  if (write.lastCzxid !== null) return inRange.at(-1);
  return inRange.findLast((series) =>
    series.dataChanges.values().some(({ kind, dataHash }) => kind === 'create' && dataHash === write.hash),
  );
}

/** Returns the change that a journaled write made, or `other` if the write cannot have been applied. */
function findWrittenChange(series: ZnodeSeries, write: JournalWriteRecord): ZnodeChange | 'other' | undefined {
  const { change: kind, replacedVersion, hash } = write;
  const dataChanges = [...series.dataChanges.values()];
  if (kind === 'create') return dataChanges.find((change) => change.kind === 'create');
  if (kind === 'delete')
    return dataChanges.some(({ version }) => version > replacedVersion) ? 'other' : (series.deletion ?? undefined);
  const change =
    kind === 'setAcl'
      ? series.aclChanges.get(replacedVersion + 1)
      : dataChanges.find(({ version }) => version === replacedVersion + 1);
  const actual = kind === 'setAcl' ? change?.aclHash : change?.dataHash;
  if (hash === null || actual === undefined) return change?.isOwn === true ? change : undefined;
  return hash === actual ? change : 'other';
}

/**
 * Attributes changes to the user, and returns the writes whose outcome is unknown. After a lost reply, another client's
 * identical change is attributed to the user too.
 */
function attributeWrites(builder: SeriesBuilder, writes: readonly JournalWriteRecord[]): JournalWriteRecord[] {
  // If a write was repeated, its first attempt has failed.
  return writes
    .toSorted((a, b) => a.atMs - b.atMs)
    .filter((write) => {
      const series = findWrittenSeries(builder, write);
      const change = series && findWrittenChange(series, write);
      if (change === undefined || change === 'other') return change === undefined;
      change.isOwn = true;
      change.operationId = write.operationId;
      change.atMs ??= write.atMs;
      addOrigin(change, { kind: 'write' });
      return false;
    });
}

/** An ACL change without a zxid is placed as late as the records allow. */
function placeAclChanges(series: ZnodeSeries): PlacedRow<ZnodeChange>[] {
  const placed: PlacedRow<ZnodeChange>[] = [];
  let latest: Position | null = null;
  for (const row of [...series.aclChanges.values()].sort((a, b) => b.version - a.version)) {
    const seen: Position = [series.aclSeenWith.get(row.version) ?? series.lastZxid, AFTER_TXN];
    const bound: Position = latest !== null && comparePositions(latest, seen) < 0 ? latest : seen;
    latest = row.zxid === null ? bound : [row.zxid, row.part];
    placed.unshift({ row, at: latest });
  }

  // An ACL change leaves the mzxid alone, so the mzxid of a later version can precede a logged change.
  let earliest: Position = [0n, 0];
  return placed.map(({ row, at }) => {
    if (comparePositions(earliest, at) < 0) earliest = at;
    return { row, at: earliest };
  });
}

function findMissedChanges(
  last: Readonly<ZnodeChange>,
  next: ZnodeChange,
  of: 'data' | 'acl',
  coverage: readonly LogCoverageRecord[],
): MissedChanges | null {
  if (next.version === ((last.version + 1) | 0) || next.zxid === 0n) return null;
  if (next.version > last.version) return { of, from: last.version + 1, to: next.version - 1 };
  // The counter has wrapped, or it is that of /zookeeper/config, which is always -1.
  return last.zxid !== null && next.zxid !== null && isCovered(coverage, last.zxid, next.zxid)
    ? null
    : { of: 'unknown' };
}

function findLastSeen(
  last: ChangeRow | null,
  of: 'data' | 'acl',
  isAdjacent: boolean,
): Pick<ChangeRow, 'previous' | 'skipsVersions'> {
  const previous = last?.[of] === undefined ? (last?.previous ?? null) : last;
  return { previous, skipsVersions: previous !== null && (previous !== last || !isAdjacent) };
}

/** Turns the changes of one counter into rows, with a gap before each change that does not follow the previous one. */
function linkVersions(
  changes: readonly PlacedRow<ZnodeChange>[],
  context: { readonly of: 'data' | 'acl'; readonly key: string; readonly series: SeriesSummary },
  creation: ChangeRow | null,
  coverage: readonly LogCoverageRecord[],
): PlacedRow[] {
  const { of, series } = context;
  const rows: PlacedRow[] = [];
  let last = creation;
  for (const { row: change, at } of changes) {
    const { version } = change;
    const key = `${context.key} ${of} ${version} ${of === 'data' ? change.zxid : ''}`;
    const missed: MissedChanges | null = last && findMissedChanges(last, change, of, coverage);
    if (missed !== null) rows.push({ row: { kind: 'gap', key: `${key} gap`, ...missed }, at });
    last = { ...change, key, series, ...findLastSeen(last, of, missed === null) };
    rows.push({ row: last, at });
  }
  return rows;
}

function listVersionRows(series: ZnodeSeries, key: string, coverage: readonly LogCoverageRecord[]): PlacedRow[] {
  const dataChanges = sortDataChanges(series).map((row) => ({ row, at: [row.zxid ?? 0n, row.part] as const }));
  const aclChanges = placeAclChanges(series);

  const creation = dataChanges.find(({ row }) => row.kind === 'create');
  const lastAcl = (aclChanges.at(-1) ?? creation)?.row;
  const { czxid, isEphemeral } = series;
  const summary = { czxid, isEphemeral, aversion: lastAcl?.version ?? 0, acl: lastAcl?.acl };

  const dataRows = linkVersions(dataChanges, { of: 'data', key, series: summary }, null, coverage);
  const creationRow = dataRows.find(({ row }) => row.kind === 'create')?.row as ChangeRow | undefined;
  const aclRows = linkVersions(aclChanges, { of: 'acl', key, series: summary }, creationRow ?? null, coverage);
  const rows = [...dataRows, ...aclRows].sort((a, b) => comparePositions(a.at, b.at));

  const { deletion } = series;
  if (deletion === null) return rows;

  const at: Position = deletion.zxid === null ? [series.lastZxid, AFTER_TXN] : [deletion.zxid, deletion.part];
  // The user's delete names the version that it expects, so no data change came between.
  const isLastVersionKnown = deletion.zxid !== null || deletion.isOwn;
  const lastSeen = findLastSeen((dataRows.at(-1)?.row as ChangeRow | undefined) ?? null, 'data', isLastVersionKnown);
  if (!isLastVersionKnown) rows.push({ row: { kind: 'gap', key: `${key} end`, of: 'unknown' }, at });
  return [...rows, { row: { ...deletion, key: `${key} delete`, series: summary, ...lastSeen }, at }];
}

function toUnconfirmedRow(write: JournalWriteRecord): PlacedRow {
  const key = `write ${write.operationId} ${write.change} ${write.replacedVersion}`;
  return { row: { kind: 'unconfirmed', key, write }, at: [write.afterZxid, AFTER_TXN] };
}

function insertUnconfirmed(rows: PlacedRow[], write: JournalWriteRecord): void {
  const index = rows.findIndex(({ row, at: [zxid] }) => zxid > write.afterZxid || row.kind === 'delete');
  rows.splice(index < 0 ? rows.length : index, 0, toUnconfirmedRow(write));
}

/**
 * Returns the timeline, newest first. The result does not depend on the order of the records.
 *
 * @param fromZxid Set while the logs have older pages. Earlier rows are left out, because their gaps would be wrong.
 */
export function mergeTimeline(records: readonly TimelineRecord[], fromZxid = 0n): TimelineRow[] {
  const coverage = joinCoverage(select(records, 'coverage'));
  const builder = buildSeries(records, coverage);
  const all = builder.list();
  dropPossibleDuplicates(all);
  inferDeletions(all, records);
  const unconfirmed = attributeWrites(builder, select(records, 'write'));
  const timeline: PlacedRow[] = [];
  for (const [index, series] of all.entries()) {
    const before = all[index - 1];
    const key = `${series.firstZxid}${all[index + 1]?.firstZxid === series.firstZxid ? `.${index}` : ''}`;
    const { czxid, firstZxid } = series;
    const freeZxid = before === undefined ? 0n : (before.deletion?.zxid ?? null);
    if (czxid === null || freeZxid === null || (czxid > freeZxid && !isCovered(coverage, freeZxid, czxid))) {
      const of = before === undefined && czxid !== null ? 'earlier' : 'unknown';
      timeline.push({ row: { kind: 'gap', key: `${key} start`, of }, at: [firstZxid, 0] });
    }
    const rows = listVersionRows(series, key, coverage);
    for (const write of unconfirmed)
      if (write.lastCzxid === undefined && builder.find(write.czxid) === series) insertUnconfirmed(rows, write);
    for (const row of rows) timeline.push(row);
    if (index === all.length - 1 && !isEndKnown(series, records, coverage))
      timeline.push({ row: { kind: 'gap', key: 'end', of: 'unknown' }, at: [maxZxid(series.lastZxid, fromZxid), 0] });
  }
  // No source shows the znode of such a create, so it has no series.
  for (const write of unconfirmed.filter(({ lastCzxid }) => lastCzxid !== undefined)) {
    const index = timeline.findIndex(({ at: [zxid] }) => zxid > write.afterZxid);
    timeline.splice(index < 0 ? timeline.length : index, 0, toUnconfirmedRow(write));
  }
  const isPagedOut = ({ row, at }: PlacedRow): boolean =>
    // The gap below the oldest loaded version is what the next page has.
    at[0] < fromZxid || (row.kind === 'gap' && 'from' in row && isCovered(coverage, fromZxid - 1n, at[0]));
  return timeline
    .filter((placed) => fromZxid === 0n || !isPagedOut(placed))
    .map(({ row }) => row)
    .reverse();
}
