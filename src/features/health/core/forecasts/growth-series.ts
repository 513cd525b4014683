/**
 * Reconstructs the past of the zxid counter, sequence counters, values and child lists from what the ensemble records:
 * the leader's uptime, and the times, versions and zxids in stats.
 */

import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import type { Stat } from '#core/model/stat.ts';
import { getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';
import { splitSequenceSuffix } from '#core/model/znode-path.ts';
import type { ForecastKind } from '../../contract.ts';
import { getMntrMetric } from '../sampler.ts';
import type { GrowthObservation } from './trend.ts';

/** The leader steps down instead of proposing the transaction with this counter (Leader.propose). */
const MAX_ZXID_COUNTER = 0xffff_ffff;
/** A parent's counter stays at this value (DataTree.createNode), so sequential names repeat from then on. */
const MAX_SEQUENCE_COUNTER = 0x7fff_ffff;
/** The surviving children show how a list grew only if at most this share of their number was ever deleted. */
const MAX_DELETED_SHARE = 0.1;
/** The assumed size of an entry in a child list that was not read: a length field and a name as long as a UUID. */
export const ASSUMED_BYTES_PER_CHILD = 40;

export type ZnodeForecastKind = Exclude<ForecastKind, 'zxid'>;

/** One measurement of a quantity, in the form in which Health stores it. */
export interface GrowthMeasurement {
  readonly kind: ForecastKind;
  /** Empty for the zxid counter. */
  readonly path: string;
  /** The epoch, or the znode's czxid. A quantity starts again when this changes. */
  readonly generation: string;
  /** A counter, a size in bytes, or a number of children. */
  readonly value: number;
}

export interface GrowthSeries {
  readonly current: GrowthMeasurement;
  readonly atMs: number;
  readonly past: readonly GrowthObservation[];
  readonly limit: number;
  /** Converts the values to the unit of `limit`. For a child list, it is the average size of one entry. */
  readonly scale: number;
  /** Set if `scale` is an assumption. */
  readonly isSizeAssumed?: true;
}

export interface TimedStat {
  readonly atMs: number;
  readonly stat: Stat;
}

/** Two stats of a znode, a few seconds apart, with a sample of its children. */
export interface SampledZnode {
  readonly path: string;
  readonly first: TimedStat;
  readonly second: TimedStat;
  /** Null if the child list was not read. */
  readonly bytesPerChild: number | null;
  /** Children at even intervals through the list. */
  readonly children: readonly { readonly name: string; readonly stat: Stat }[];
}

/** The time of a transaction, which some stat has revealed. */
export interface TransactionTime {
  readonly zxid: bigint;
  readonly atMs: number;
}

export const listTransactionTimes = ({ czxid, ctime, mzxid, mtime }: Stat): TransactionTime[] =>
  [
    { zxid: czxid, atMs: Number(ctime) },
    { zxid: mzxid, atMs: Number(mtime) },
  ].filter(({ atMs }) => atMs > 0);

export function measureZnode(kind: ZnodeForecastKind, path: string, stat: Stat): GrowthMeasurement {
  const values = { sequence: getSequenceCounter(stat), value: stat.dataLength, childList: stat.numChildren };
  return { kind, path, generation: stat.czxid.toString(16), value: values[kind] };
}

const findNewestMember = ({ servers }: ClusterStatus): ServerStatus | undefined =>
  servers
    .filter(({ role, epoch }) => epoch !== null && (role === 'leader' || role === 'follower' || role === 'observer'))
    .sort((a, b) => Number((b.zxid ?? 0n) - (a.zxid ?? 0n)))[0];

/** Returns the zxid counter of a quorum. A standalone server and ClickHouse Keeper have no limit at 32 bits. */
export function measureZxidCounter(status: ClusterStatus): GrowthMeasurement | null {
  const { epoch = null, counter = null } = findNewestMember(status) ?? {};
  return epoch === null || counter === null
    ? null
    : { kind: 'zxid', path: '', generation: String(epoch), value: counter };
}

/** Builds the series of the current epoch. Everything from earlier epochs is ignored, because its counter was reset. */
export function buildZxidSeries(
  earlier: ClusterStatus,
  status: ClusterStatus,
  transactions: readonly TransactionTime[],
): GrowthSeries | null {
  const current = measureZxidCounter(status);
  if (current === null) return null;
  const before = measureZxidCounter(earlier);
  const isCurrentEpoch = (epoch: number | null): boolean => String(epoch) === current.generation;
  // A server's uptime starts again when it becomes the leader.
  const uptimeMs = getMntrMetric(
    status.servers.find(({ role, epoch }) => role === 'leader' && isCurrentEpoch(epoch)),
    'uptime',
  );
  const past = [
    ...(uptimeMs > 0 ? [{ atMs: status.atMs - uptimeMs, value: 0 }] : []),
    ...(before?.generation === current.generation ? [{ atMs: earlier.atMs, value: before.value }] : []),
    ...transactions
      .filter(({ zxid }) => isCurrentEpoch(getZxidEpoch(zxid)) && getZxidCounter(zxid) <= current.value)
      .map(({ zxid, atMs }) => ({ atMs, value: getZxidCounter(zxid) })),
  ];
  return { current, atMs: status.atMs, past, limit: MAX_ZXID_COUNTER, scale: 1 };
}

/** Returns the observation that a znode had no children when it was created. The root has no creation time. */
const observeCreation = ({ ctime }: Stat, value = 0): GrowthObservation[] =>
  ctime > 0 ? [{ atMs: Number(ctime), value }] : [];

/** A stat has the zxid of the last change of its children, but no time. Any later transaction gives an upper bound. */
function observeLastChildChange(
  { pzxid }: Stat,
  value: number,
  transactions: readonly TransactionTime[],
): GrowthObservation[] {
  const atMs = Math.min(...transactions.filter(({ zxid }) => zxid >= pzxid).map((each) => each.atMs));
  return atMs === Infinity ? [] : [{ atMs, value }];
}

function observeSequenceCounter({ second, children }: SampledZnode, counter: number): GrowthObservation[] {
  const numbered = children.flatMap(({ name, stat }): GrowthObservation[] => {
    const sequence = splitSequenceSuffix(name)?.sequence ?? -1;
    return sequence >= 0 && sequence < counter ? [{ atMs: Number(stat.ctime), value: sequence + 1 }] : [];
  });
  return [...observeCreation(second.stat), ...numbered];
}

/**
 * The children of a busy queue are all recent although its length is stable. Stats therefore reveal the past of a child
 * list only if few children were ever deleted.
 */
function observeChildList({ first: { stat }, children }: SampledZnode): GrowthObservation[] {
  const deleted = getSequenceCounter(stat) - stat.numChildren;
  if (deleted > stat.numChildren * MAX_DELETED_SHARE) return [];
  if (children.length < 2) return observeCreation(stat);
  const times = children.map((child) => Number(child.stat.ctime)).sort((a, b) => a - b);
  const step = (stat.numChildren - 1) / (times.length - 1);
  return [
    ...observeCreation(stat),
    ...times.map((atMs, rank): GrowthObservation => ({ atMs, value: Math.round(1 + rank * step), isEstimate: true })),
  ];
}

/**
 * A stat does not tell how large a value was at first. That size can be estimated if the value grew between the two
 * samples, and if the same growth in each of its versions would explain its size. A value that is rewritten with
 * varying sizes fails this test.
 */
function observeValue({ first: { stat: before }, second: { stat } }: SampledZnode): GrowthObservation[] {
  const appended = ((stat.dataLength - before.dataLength) / (stat.version - before.version)) * stat.version;
  const isAppendedTo = appended > 0 && appended <= 2 * stat.dataLength;
  return [
    ...(isAppendedTo ? observeCreation(stat, Math.max(0, stat.dataLength - appended)) : []),
    ...(stat.mzxid === before.mzxid ? [{ atMs: Number(stat.mtime), value: stat.dataLength }] : []),
  ];
}

/** Builds the series of one of a znode's quantities. */
export function buildZnodeSeries(
  kind: ZnodeForecastKind,
  znode: SampledZnode,
  transactions: readonly TransactionTime[],
  juteMaxBuffer: number,
): GrowthSeries {
  const { path, first, second, bytesPerChild } = znode;
  const current = measureZnode(kind, path, second.stat);
  const recorded =
    kind === 'value'
      ? observeValue(znode)
      : [
          ...(kind === 'sequence' ? observeSequenceCounter(znode, current.value) : observeChildList(znode)),
          ...observeLastChildChange(second.stat, current.value, transactions),
        ];
  return {
    current,
    atMs: second.atMs,
    past: [...recorded, { atMs: first.atMs, value: measureZnode(kind, path, first.stat).value }],
    limit: kind === 'sequence' ? MAX_SEQUENCE_COUNTER : juteMaxBuffer,
    scale: kind === 'childList' ? (bytesPerChild ?? ASSUMED_BYTES_PER_CHILD) : 1,
    ...(kind === 'childList' && bytesPerChild === null && { isSizeAssumed: true }),
  };
}
