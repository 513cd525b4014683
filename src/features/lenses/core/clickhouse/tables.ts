/**
 * Finds and reads ClickHouse's replicated tables (StorageReplicatedMergeTree). A table's znode can be at any path, so a
 * table is recognized by the names of its child znodes.
 */

import { MIN_TASKS_TOGETHER } from '#core/client/map-reads.ts';
import { joinPath, splitSequenceSuffix } from '#core/model/znode-path.ts';
import { countExpectedNamesFound } from '../kit/lens.ts';
import type { LensTree, LensZnodeWithData } from '../kit/tree.ts';
import { getClickHouseField } from './entries.ts';
import { findMetadataMismatch, type MetadataMismatch } from './metadata.ts';
import {
  MAX_LISTED_REPLICATION_ENTRIES,
  measureReplicationBacklog,
  readClickHouseReplica,
  type ClickHouseReplica,
  type ClickHouseReplicaZnodes,
} from './replica.ts';

const TABLE_CHILDREN = ['metadata', 'columns', 'log', 'blocks', 'block_numbers', 'replicas'];
/** The subtrees that the search for tables skips. They can be large and never contain a table. */
const SKIPPED_SUBTREES = ['task_queue', 'zero_copy', 'sessions', 'access', 'backups', 'zookeeper'];
const MAX_MUTATIONS_READ = 20;

export interface ClickHouseTable {
  /** `database.table` if a replica records the name, and otherwise the table's path. */
  readonly name: string;
  readonly database: string;
  readonly table: string;
  readonly path: string;
  readonly lacks: readonly string[];
  readonly log: number | undefined;
  readonly blocks: number | undefined;
  /** The number of partitions. Dropped partitions are included, because their znodes under `block_numbers` remain. */
  readonly partitions: number | undefined;
  readonly replicas: readonly ClickHouseReplica[];
  /** The replicas whose metadata differs from the table's, by path. */
  readonly mismatches: ReadonlyMap<string, MetadataMismatch>;
  /** Whether the table has replicas and all of them are known to be inactive. */
  readonly isOffline: boolean;
  /** The oldest mutations that at least one replica has not finished. */
  readonly mutations: readonly (LensZnodeWithData & { readonly waitsFor: readonly string[] })[];
}

/**
 * Returns whether a znode with these child names is a replicated table. At least four of the names in `TABLE_CHILDREN`
 * must be present. Three are not enough, because the znode of a Replicated database also has three of them.
 */
export const isClickHouseTable = (names: readonly string[]): boolean =>
  countExpectedNamesFound(names, TABLE_CHILDREN) >= 4;

/** Returns the paths of the children that may contain tables. */
export function listTableCandidatePaths(path: string, names: readonly string[]): string[] {
  if (names.includes('max_log_ptr')) return [];
  const isTop = path === '/' || names.includes('task_queue') || names.includes('tables');
  return names.filter((name) => !isTop || !SKIPPED_SUBTREES.includes(name)).map((name) => joinPath(path, name));
}

/** The usual number of requests for a table with three replicas. */
const REQUESTS_PER_TABLE = 57;

/**
 * Finds and reads all replicated tables. Each table is read as soon as it is found. If the limit on requests is
 * reached, the result then contains some complete tables instead of many incomplete ones.
 */
export async function readClickHouseTables(tree: LensTree): Promise<ClickHouseTable[]> {
  const tables: ClickHouseTable[] = [];
  const pendingPaths = [tree.root];
  while (pendingPaths.length > 0) {
    const count = Math.max(MIN_TASKS_TOGETHER, Math.floor(tree.reader.remainingRequests / REQUESTS_PER_TABLE));
    const childPaths = await tree.mapConcurrently(pendingPaths.splice(-count), async (path) => {
      const names = (await tree.listChildren(path)) ?? [];
      if (!isClickHouseTable(names)) return listTableCandidatePaths(path, names);
      tables.push(await readTable(tree.subtree(path), names));
      return [];
    });
    for (const path of childPaths.flat()) pendingPaths.push(path);
  }
  return tables.sort((a, b) => (a.path < b.path ? -1 : 1));
}

async function readTable(tree: LensTree, names: readonly string[]): Promise<ClickHouseTable> {
  const [listed, mutationNames = [], log, blocks, partitions, metadata] = await Promise.all([
    tree.listChildren('replicas'),
    tree.listChildren('mutations'),
    tree.countChildren('log'),
    tree.countChildren('blocks'),
    tree.countChildren('block_numbers'),
    tree.read('metadata'),
  ]);
  const replicaZnodes = await tree.mapConcurrently(listed, (name) =>
    readClickHouseReplica(tree.subtree(`replicas/${name}`), mutationNames.length > 0),
  );
  const mismatches = await tree.mapConcurrently(metadata ? replicaZnodes : [], async (replica) => {
    const mismatch = metadata && (await findMetadataMismatch(tree, metadata, replica));
    return mismatch && ([replica.path, mismatch] as const);
  });
  const next = await findNextEntry(tree, replicaZnodes);
  const replicas = await tree.mapConcurrently(replicaZnodes, (each) => measureReplicationBacklog(tree, each, next));
  const listPendingReplicas = (mutation: string): string[] =>
    replicas.filter(({ mutated }) => mutated !== undefined && mutated < mutation).map(({ name }) => name);
  const mutations = await tree.mapConcurrently(
    mutationNames.filter((each) => listPendingReplicas(each).length > 0).slice(0, MAX_MUTATIONS_READ),
    async (name) => {
      const node = await tree.read(`mutations/${name}`);
      return node && { ...node, waitsFor: listPendingReplicas(name) };
    },
  );
  const hostValue = replicas.find(({ host }) => getClickHouseField(host, 'table') !== '')?.host;
  const database = getClickHouseField(hostValue, 'database') || 'DATABASE';
  const table = getClickHouseField(hostValue, 'table') || 'TABLE';
  return {
    name: hostValue === undefined ? tree.root : `${database}.${table}`,
    database,
    table,
    path: tree.root,
    replicas,
    mismatches: new Map(mismatches),
    mutations,
    // Missing children are normal while a table is being dropped. DROP TABLE first creates the child `dropped`, and
    // then deletes the other znodes one by one.
    lacks: names.includes('dropped') ? [] : TABLE_CHILDREN.filter((name) => !names.includes(name)),
    log,
    blocks,
    partitions,
    isOffline: replicas.length > 0 && replicas.every(({ active }) => active === null),
  };
}

/**
 * Returns the sequence number of the next entry in the table's replication log. If the log has too many entries to
 * list, returns the highest log pointer of any replica, which is a lower bound.
 *
 * The cversion of the `log` znode cannot be used for this, because ClickHouse Keeper also increases cversion when a
 * child's data changes.
 */
async function findNextEntry(
  tree: LensTree,
  replicas: readonly ClickHouseReplicaZnodes[],
): Promise<number | undefined> {
  const count = await tree.countChildren('log');
  if (count === undefined) return undefined;
  if (count > MAX_LISTED_REPLICATION_ENTRIES) return Math.max(0, ...replicas.map(({ pointer = 0 }) => pointer));
  const names = await tree.listChildren('log');
  return names && (splitSequenceSuffix(names.at(-1) ?? '')?.sequence ?? -1) + 1;
}
