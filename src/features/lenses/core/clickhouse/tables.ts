/** Finds replicated tables by their shape, since their paths are free, and reads them (StorageReplicatedMergeTree). */

import { joinPath, splitSequence } from '../../../../core/model/zpath.ts';
import { countOf } from '../kit/lens.ts';
import type { Tree, ZNode } from '../kit/tree.ts';
import { lineOf } from './entries.ts';
import { LISTED_MAX, measureBacklog, readReplica, type Replica, type ReplicaZnodes } from './replica.ts';

const OF_TABLE = ['metadata', 'columns', 'log', 'blocks', 'block_numbers', 'replicas'];
/** Subtrees that are large, and hold no table. */
const NO_TABLES = ['task_queue', 'zero_copy', 'sessions', 'access', 'backups', 'zookeeper'];
const MUTATIONS_READ_MAX = 20;

export interface Table {
  /** `database.table`, where a replica says it. */
  readonly name: string;
  readonly database: string;
  readonly table: string;
  readonly path: string;
  readonly lacks: readonly string[];
  readonly log: number | undefined;
  readonly blocks: number | undefined;
  /** Also those that were dropped: their counters stay. */
  readonly partitions: number | undefined;
  readonly replicas: readonly Replica[];
  /** Whether it has replicas, and all of them are known to be inactive. */
  readonly isOffline: boolean;
  /** The oldest of those that some replica has not done. */
  readonly mutations: readonly (ZNode & { readonly waitsFor: readonly string[] })[];
}

/** Also one that has lost some of its nodes. A Replicated database has three of them. */
export const isTable = (names: readonly string[]): boolean => countOf(names, OF_TABLE) >= 4;

/** The children in which tables may lie. */
export function waysOn(path: string, names: readonly string[]): string[] {
  if (names.includes('max_log_ptr')) return [];
  const isTop = path === '/' || names.includes('task_queue') || names.includes('tables');
  return names.filter((name) => !isTop || !NO_TABLES.includes(name)).map((name) => joinPath(path, name));
}

/** Each table is read as soon as it is met, so that a bound leaves whole tables out and not parts of all. */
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
