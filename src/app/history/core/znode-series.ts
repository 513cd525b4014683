/**
 * Sorts the records of a path into series. A series is one znode, from its creation to its deletion. A change is
 * identified by its series and its data or ACL version, so several records of it become one entry.
 *
 * A log does not name the czxid of a znode that it changes. Each range without gaps is therefore a record too, and a
 * logged change joins a series only if that znode is known to have existed when the range began.
 */

import { hasMaskedDigest } from '#core/model/acl.ts';
import { isEphemeralStat } from '#core/model/stat.ts';
import type {
  JournalWriteRecord,
  LogCoverageRecord,
  LoggedChangeRecord,
  TimelineOrigin,
  ZnodeChangeKind,
  ZnodeContent,
  ZnodeStateRecord,
} from '../contract/timeline.ts';

/** Null stands for unknown. */
export interface ZnodeChange extends ZnodeContent {
  readonly kind: ZnodeChangeKind;
  /** The new data version, or the new ACL version for `setAcl`. It is 0 for a deletion. */
  readonly version: number;
  zxid: bigint | null;
  /** The position within its transaction. */
  part: number;
  atMs: number | null;
  /** The earliest time at which the change is known to have happened already. */
  seenAtMs: number | null;
  isOwn: boolean;
  session: bigint | null;
  client: string | null;
  /** The operation in the undo journal that made the change. */
  operationId: string | null;
  readonly origins: TimelineOrigin[];
}

export interface ZnodeSeries {
  /** Null if the logs begin after the creation, and no other record identifies the znode. */
  readonly czxid: bigint | null;
  /** The znode existed from this zxid to `lastZxid`, and perhaps longer. */
  readonly firstZxid: bigint;
  lastZxid: bigint;
  isEphemeral: boolean;
  /** The creation and the data changes. */
  readonly dataChanges: Map<string, ZnodeChange>;
  readonly aclChanges: Map<number, ZnodeChange>;
  /** For each ACL version, the lowest mzxid with which it was seen. */
  readonly aclSeenWith: Map<number, bigint>;
  deletion: ZnodeChange | null;
}

export const maxZxid = (a: bigint, b: bigint): bigint => (a > b ? a : b);
export const compareZxids = (a: bigint, b: bigint): number => Number(a > b) - Number(a < b);

export function createChange(kind: ZnodeChangeKind, version: number): ZnodeChange {
  const unknown = { zxid: null, atMs: null, seenAtMs: null, session: null, client: null, operationId: null };
  return { kind, version, part: 0, isOwn: false, origins: [], ...unknown };
}

export function addOrigin(change: ZnodeChange, origin: TimelineOrigin, seenAtMs?: number): void {
  if (!change.origins.some(({ kind, name }) => kind === origin.kind && name === origin.name))
    change.origins.push(origin);
  if (seenAtMs !== undefined) change.seenAtMs = Math.min(change.seenAtMs ?? Infinity, seenAtMs);
}

function createSeries(czxid: bigint | null, firstZxid: bigint): ZnodeSeries {
  const changes = { dataChanges: new Map(), aclChanges: new Map(), aclSeenWith: new Map(), deletion: null };
  return { czxid, firstZxid, lastZxid: firstZxid, isEphemeral: false, ...changes };
}

/** The key has the zxid too, because the version of /zookeeper/config is always -1. */
function getDataChange(series: ZnodeSeries, version: number, zxid: bigint): ZnodeChange {
  const key = `${version} ${zxid}`;
  const kind = version === 0 && zxid === series.czxid ? 'create' : 'setData';
  const change = series.dataChanges.get(key) ?? { ...createChange(kind, version), zxid };
  series.dataChanges.set(key, change);
  return change;
}

function getAclChange(series: ZnodeSeries, version: number): ZnodeChange {
  if (version === 0 && series.czxid !== null) return getDataChange(series, 0, series.czxid);
  const change = series.aclChanges.get(version) ?? createChange('setAcl', version);
  series.aclChanges.set(version, change);
  return change;
}

function addData(change: ZnodeChange, { data, dataHash }: ZnodeContent): void {
  if (data !== undefined) Object.assign(change, { data, dataHash });
}

function addAcl(change: ZnodeChange, { acl, aclHash }: ZnodeContent): void {
  if (acl !== undefined && (change.acl === undefined || !hasMaskedDigest(acl))) Object.assign(change, { acl, aclHash });
}

function addState(series: ZnodeSeries, state: ZnodeStateRecord): void {
  const { stat, origin, seenAtMs, ownWrite } = state;
  series.lastZxid = maxZxid(series.lastZxid, maxZxid(stat.mzxid, state.seenAtZxid ?? 0n));
  series.isEphemeral ||= isEphemeralStat(stat);

  // The znodes that a server starts with have no times.
  const creation = getDataChange(series, 0, stat.czxid);
  creation.atMs ??= Number(stat.ctime) || null;
  const dataChange = getDataChange(series, stat.version, stat.mzxid);
  dataChange.atMs ??= Number(stat.mtime) || null;
  addData(dataChange, state);

  // A server creates /zookeeper/config with the ACL version -1.
  const aclChange = getAclChange(series, stat.aversion === -1 ? 0 : stat.aversion);
  addAcl(aclChange, state);
  const seenWith = series.aclSeenWith.get(stat.aversion);
  if (seenWith === undefined || stat.mzxid < seenWith) series.aclSeenWith.set(stat.aversion, stat.mzxid);

  if (ownWrite !== undefined) {
    const written = ownWrite === 'setAcl' ? aclChange : dataChange;
    written.isOwn = true;
    written.atMs ??= seenAtMs ?? null;
    return addOrigin(written, origin, seenAtMs);
  }
  addOrigin(dataChange, origin, seenAtMs);
  if (stat.aversion > 0) addOrigin(aclChange, origin, seenAtMs);
}

function addLoggedChange(series: ZnodeSeries, txn: LoggedChangeRecord): void {
  const { change: kind, version, zxid, part, atMs, session, client } = txn;
  let change: ZnodeChange;
  if (kind === 'delete') change = series.deletion ??= createChange(kind, 0);
  else change = kind === 'setAcl' ? getAclChange(series, version) : getDataChange(series, version, zxid);
  Object.assign(change, { zxid, part, atMs, session, client, isOwn: change.isOwn || txn.isOwnSession });
  series.isEphemeral ||= txn.isEphemeral;
  addData(change, txn);
  addAcl(change, txn);
  addOrigin(change, txn.origin);
}

/** Joins the ranges that overlap or touch, and returns them oldest first. */
export function joinCoverage(ranges: readonly LogCoverageRecord[]): LogCoverageRecord[] {
  const joined: LogCoverageRecord[] = [];
  for (const range of ranges.toSorted((a, b) => compareZxids(a.afterZxid, b.afterZxid))) {
    const last = joined.at(-1);
    if (last === undefined || range.afterZxid > last.lastZxid) joined.push({ ...range });
    else last.lastZxid = maxZxid(last.lastZxid, range.lastZxid);
  }
  return joined;
}

export class SeriesBuilder {
  readonly #all: ZnodeSeries[] = [];
  readonly #byCzxid = new Map<bigint, ZnodeSeries>();

  /** Returns the series, oldest first. */
  list(): ZnodeSeries[] {
    const getPart = ({ deletion }: ZnodeSeries): number => deletion?.part ?? Number.MAX_SAFE_INTEGER;
    return this.#all.toSorted((a, b) => compareZxids(a.firstZxid, b.firstZxid) || getPart(a) - getPart(b));
  }

  find(czxid: bigint): ZnodeSeries | undefined {
    return this.#byCzxid.get(czxid);
  }

  addState(state: ZnodeStateRecord): void {
    addState(this.#getSeries(state.stat.czxid), state);
  }

  /** The journal has the czxid of a znode that the user created, which proves the creation. */
  addOwnCreation({ czxid }: JournalWriteRecord): void {
    getDataChange(this.#getSeries(czxid), 0, czxid);
  }

  /**
   * Adds the changes of a range without gaps, in the order of the log. The states and the earlier ranges must have been
   * added, because they show which znode existed when the range began.
   */
  addLogRange({ afterZxid, lastZxid }: LogCoverageRecord, txns: readonly LoggedChangeRecord[]): void {
    let series = this.#all.find((each) => each.firstZxid <= afterZxid && afterZxid <= each.lastZxid && !each.deletion);
    for (const [index, txn] of txns.entries()) {
      const previous = txns[index - 1];
      // Two servers may have logged the same transaction.
      if (previous?.zxid === txn.zxid && previous.part === txn.part && series !== undefined) {
        addLoggedChange(series, txn);
        continue;
      }
      if (txn.change === 'create') series = this.#getCreatedSeries(txn, txns);
      else if (series === undefined || series.deletion !== null)
        series = this.#add(createSeries(null, previous?.zxid ?? afterZxid));
      addLoggedChange(series, txn);
    }
    if (series?.deletion === null) series.lastZxid = maxZxid(series.lastZxid, lastZxid);
  }

  /** A multi can create a path several times with one czxid. Only the last of those znodes can have been read. */
  #getCreatedSeries({ zxid, part }: LoggedChangeRecord, txns: readonly LoggedChangeRecord[]): ZnodeSeries {
    const isReplaced = txns.some((each) => each.change === 'create' && each.part > part && each.zxid === zxid);
    return isReplaced ? this.#add(createSeries(zxid, zxid)) : this.#getSeries(zxid);
  }

  #getSeries(czxid: bigint): ZnodeSeries {
    const series = this.#byCzxid.get(czxid) ?? this.#add(createSeries(czxid, czxid));
    this.#byCzxid.set(czxid, series);
    return series;
  }

  #add(series: ZnodeSeries): ZnodeSeries {
    this.#all.push(series);
    return series;
  }
}
