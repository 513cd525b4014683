/**
 * Finds and reads replicated tables (StorageReplicatedMergeTree). A table can be at any path, so it is recognised by
 * its children.
 */

import { joinPath, splitSequence } from '../../../../core/model/zpath.ts';
import { countOf } from '../kit/lens.ts';
import type { Tree, ZNode } from '../kit/tree.ts';
import { lineOf } from './entries.ts';
import { LISTED_MAX, measureBacklog, readReplica, type Replica, type ReplicaZnodes } from './replica.ts';

const OF_TABLE = ['metadata', 'columns', 'log', 'blocks', 'block_numbers', 'replicas'];
/** These subtrees can be large and never contain a table. */
const NO_TABLES = ['task_queue', 'zero_copy', 'sessions', 'access', 'backups', 'zookeeper'];
const MUTATIONS_READ_MAX = 20;

export interface Table {
  /** `database.table` if a replica records the name, and otherwise the table's path. */
  readonly name: string;
  readonly database: string;
  readonly table: string;
  readonly path: string;
  readonly lacks: readonly string[];
  readonly log: number | undefined;
  readonly blocks: number | undefined;
  /** The number of partitions, including dropped ones, because their block counters remain. */
  readonly partitions: number | undefined;
  readonly replicas: readonly Replica[];
  /** Whether the table has replicas and all of them are known to be inactive. */
  readonly isOffline: boolean;
  /** The oldest mutations that at least one replica has not finished. */
  readonly mutations: readonly (ZNode & { readonly waitsFor: readonly string[] })[];
}

/**
 * Returns whether these children belong to a table, even one that has lost some znodes. The threshold is four, because
 * a Replicated database has three of the same names.
 */
export const isTable = (names: readonly string[]): boolean => countOf(names, OF_TABLE) >= 4;

/** Returns the paths of the children that may contain tables. */
export function waysOn(path: string, names: readonly string[]): string[] {
  if (names.includes('max_log_ptr')) return [];
  const isTop = path === '/' || names.includes('task_queue') || names.includes('tables');
  return names.filter((name) => !isTop || !NO_TABLES.includes(name)).map((name) => joinPath(path, name));
}

/**
 * Reads each table as soon as it is found. If the request budget runs out, some tables are then missing instead of all
 * being incomplete.
 */
export async function readTables(tree: Tree): Promise<Table[]> {
  const tables: Table[] = [];
  const waiting = [tree.root];
  while (waiting.length > 0) {
    const below = await tree.each(waiting.splice(-64), async (path) => {
      const names = (await tree.names(path)) ?? [];
      if (!isTable(names)) return waysOn(path, names);
      tables.push(await readTable(tree.at(path), names));
      return [];
    });
    for (const path of below.flat()) waiting.push(path);
  }
  return tables.sort((a, b) => (a.path < b.path ? -1 : 1));
}

async function readTable(tree: Tree, names: readonly string[]): Promise<Table> {
  const listed = await tree.names('replicas');
  const mutationNames = (await tree.names('mutations')) ?? [];
  const found: ReplicaZnodes[] = [];
  for (const name of listed ?? []) {
    const replica = await readReplica(tree.at(`replicas/${name}`), mutationNames.length > 0);
    if (replica !== null) found.push(replica);
  }
  const next = await findNextEntry(tree, found);
  const replicas: Replica[] = [];
  for (const replica of found) replicas.push(await measureBacklog(tree, replica, next));
  const waitingFor = (mutation: string): string[] =>
    replicas.filter(({ mutated }) => mutated !== undefined && mutated < mutation).map(({ name }) => name);
  const mutations = [];
  for (const name of mutationNames.filter((each) => waitingFor(each).length > 0).slice(0, MUTATIONS_READ_MAX)) {
    const node = await tree.read(`mutations/${name}`);
    if (node) mutations.push({ ...node, waitsFor: waitingFor(name) });
  }
  const said = replicas.find(({ host }) => lineOf(host, 'table') !== '')?.host;
  const database = lineOf(said, 'database') || 'DATABASE';
  const table = lineOf(said, 'table') || 'TABLE';
  return {
    name: said === undefined ? tree.root : `${database}.${table}`,
    database,
    table,
    path: tree.root,
    replicas,
    mutations,
    // DROP TABLE creates the marker `dropped`, and then deletes the other znodes one by one.
    lacks: names.includes('dropped') ? [] : OF_TABLE.filter((name) => !names.includes(name)),
    log: await tree.count('log'),
    blocks: await tree.count('blocks'),
    partitions: await tree.count('block_numbers'),
    isOffline: replicas.length > 0 && replicas.every(({ active }) => active === null),
  };
}

/**
 * The sequence number of the next log entry. For a log that is too long to list, the furthest log pointer is a lower
 * bound. cversion cannot be used instead, because ClickHouse Keeper also raises it when a child's data changes.
 */
async function findNextEntry(tree: Tree, replicas: readonly ReplicaZnodes[]): Promise<number | undefined> {
  const count = await tree.count('log');
  if (count === undefined) return undefined;
  if (count > LISTED_MAX) return Math.max(0, ...replicas.map(({ pointer = 0 }) => pointer));
  const names = await tree.names('log');
  return names && (splitSequence(names.at(-1) ?? '')?.sequence ?? -1) + 1;
}
