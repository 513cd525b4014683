/** Reads one replica of a table, and measures how far behind it is. */

import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { asInteger } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensZnodeMetadata, LensTree, LensZnodeWithData } from '../kit/tree.ts';
import { describeReplicationLogEntry } from './entries.ts';

/** A replication log or queue with more entries than this is counted but not listed. */
export const MAX_LISTED_REPLICATION_ENTRIES = 10_000;
/** The default of ClickHouse's max_replica_delay_for_distributed_queries. */
const MAX_DELAY_MS = 5 * MS_PER_MINUTE;
const REQUIRED_ZNODES = ['host', 'log_pointer', 'queue', 'parts', 'columns'];

export interface ClickHouseReplicaZnodes {
  readonly name: string;
  readonly path: string;
  readonly host: string | undefined;
  readonly active: ZnodeLookupResult<LensZnodeMetadata>;
  /** Whether CREATE TABLE has just added the replica, and the replica has not started yet. */
  readonly isNew: boolean;
  /**
   * Whether ClickHouse has marked the replica as lost. ClickHouse also sets `is_lost` while a replica is cloning
   * another replica. In that case, `isLost` is false and `isCloning` is true.
   */
  readonly isLost: boolean;
  readonly isCloning: boolean;
  readonly lacks: readonly string[];
  /** The number of the next log entry that the replica will copy into its queue. */
  readonly pointer: number | undefined;
  readonly queued: number | undefined;
  /** The first entry in the replica's queue. */
  readonly oldest: ZnodeLookupResult<LensZnodeWithData>;
  /** How long the oldest insert that the replica has not fetched yet has been waiting. The real time may be longer. */
  readonly insertDelayMs: number;
  readonly parts: number | undefined;
  /**
   * The last ClickHouse mutation (such as ALTER TABLE … UPDATE) that the replica has finished, or an empty string if it
   * has finished none.
   */
  readonly mutated: string | undefined;
  /** The replica's copy of the table's metadata. Old releases have no version. */
  readonly metadata: { readonly text: string | undefined; readonly version: number | undefined };
}

export interface ClickHouseReplica extends ClickHouseReplicaZnodes {
  /** The number of log entries that the replica has not copied yet. */
  readonly toCopy: number | undefined;
  /**
   * The age of the first log entry that the replica has not copied. A running replica copies entries immediately, so
   * this age shows how long the replica has been inactive. There is no direct way to measure that, because ZooKeeper
   * does not record when the `is_active` znode was deleted.
   */
  readonly missedMs: number | undefined;
}

export const countReplicationBacklog = ({ toCopy = 0, queued = 0 }: ClickHouseReplica): number => toCopy + queued;

/**
 * Returns whether the replica is lagging. The main criterion is the delay of inserts, because only a delayed insert
 * makes rows invisible to queries. The length of the replication queue is ignored. A busy replica always has a queue,
 * and a large merge can stay in the queue for hours.
 */
export const isReplicaBehind = ({ insertDelayMs, missedMs = 0, oldest }: ClickHouseReplica): boolean =>
  Math.max(insertDelayMs, missedMs) > MAX_DELAY_MS || (oldest?.ageMs ?? 0) > MS_PER_DAY;

/**
 * Reads the znodes of one replica.
 *
 * @returns The replica, or null if it was dropped after its name was listed.
 */
export async function readClickHouseReplica(
  tree: LensTree,
  hasMutations: boolean,
): Promise<ClickHouseReplicaZnodes | null> {
  const readText = async (path: string): Promise<string | undefined> => (await tree.read(path))?.text;
  const [node, names, host, pointer, active, lost, queued, parts, mutated, metadata] = await Promise.all([
    tree.stat(''),
    tree.listChildren(''),
    readText('host'),
    readText('log_pointer'),
    tree.live?.stat('is_active'),
    readText('is_lost'),
    tree.countChildren('queue'),
    tree.countChildren('parts'),
    hasMutations ? readText('mutation_pointer') : undefined,
    readReplicaMetadata(tree),
  ]);
  if (node === null) return null;
  const isMarkedLost = lost?.trim() === '1';
  const first = (queued ?? 0) > MAX_LISTED_REPLICATION_ENTRIES ? undefined : (await tree.listChildren('queue'))?.[0];
  const oldest = first === undefined ? undefined : await tree.read(`queue/${first}`);
  const isNew = host === '' && (node?.ageMs ?? Infinity) < MS_PER_MINUTE;
  const isCloning = isMarkedLost && (active != null || isNew);
  return {
    name: getZnodeName(tree.root),
    path: tree.root,
    host,
    active,
    isNew,
    isCloning,
    queued,
    oldest,
    isLost: isMarkedLost && !isCloning,
    lacks: REQUIRED_ZNODES.filter((name) => names?.includes(name) === false),
    pointer: pointer === '' ? 0 : asInteger(pointer),
    insertDelayMs: queued ? await measureInsertDelay(tree, oldest) : 0,
    parts,
    mutated,
    metadata,
  };
}

export async function readReplicaMetadata(tree: LensTree): Promise<ClickHouseReplicaZnodes['metadata']> {
  const [metadata, version] = await Promise.all([tree.read('metadata'), tree.read('metadata_version')]);
  return { text: metadata?.text, version: asInteger(version?.text) };
}

async function measureInsertDelay(tree: LensTree, oldest: ZnodeLookupResult<LensZnodeWithData>): Promise<number> {
  if (oldest && /^(get|attach) /.test(describeReplicationLogEntry(oldest.text))) return oldest.ageMs ?? 0;
  // If the first queue entry is a merge, inserts may still be waiting behind it. So read `min_unprocessed_insert_time`,
  // which is 0 unless an insert is waiting.
  const waitingSince = await tree.read('min_unprocessed_insert_time');
  return asInteger(waitingSince?.text) ? (waitingSince?.unchangedMs ?? 0) : 0;
}

/**
 * Determines how far a replica is behind its table's replication log.
 *
 * @param next The sequence number of the table's next log entry.
 */
export async function measureReplicationBacklog(
  table: LensTree,
  replica: ClickHouseReplicaZnodes,
  next: number | undefined,
): Promise<ClickHouseReplica> {
  const { pointer, isNew, isCloning } = replica;
  // A replica that is cloning another replica will take over that replica's log pointer. Until then, its own pointer is
  // meaningless.
  if (next === undefined || pointer === undefined || isNew || isCloning)
    return { ...replica, toCopy: undefined, missedMs: undefined };
  const missed = pointer < next ? await table.stat(`log/log-${String(pointer).padStart(10, '0')}`) : null;
  return { ...replica, toCopy: Math.max(0, next - pointer), missedMs: missed?.ageMs ?? undefined };
}
