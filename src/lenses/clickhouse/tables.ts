/** Finds replicated tables by their shape, since their paths are free, and reads them (StorageReplicatedMergeTree). */

import { joinPath, nodeName, splitSequence } from '../../model/zpath.ts';
import { asNumber } from '../kit/fields.ts';
import { countOf } from '../kit/lens.ts';
import type { Seen } from '../kit/reader.ts';
import type { NodeFacts, Tree, ZNode } from '../kit/tree.ts';
import { lineOf } from './entries.ts';

const OF_TABLE = ['metadata', 'columns', 'log', 'blocks', 'block_numbers', 'replicas'];
const OF_REPLICA = ['host', 'log_pointer', 'queue', 'parts', 'columns'];
/** Subtrees that are large, and hold no table. */
const NO_TABLES = ['task_queue', 'zero_copy', 'sessions', 'access', 'backups', 'zookeeper'];
/** Longer logs and queues are not listed. */
const LISTED_MAX = 10_000;
const MUTATIONS_READ_MAX = 20;

export interface Replica {
  readonly name: string;
  readonly path: string;
  readonly host: string | undefined;
  readonly active: Seen<NodeFacts>;
  readonly isLost: boolean;
  readonly lacks: readonly string[];
  /** Entries of the log that it has not copied yet. */
  readonly toCopy: number | undefined;
  readonly queued: number | undefined;
  readonly oldest: Seen<ZNode>;
  readonly parts: number | undefined;
  /** The last mutation that it has done; empty before the first. */
  readonly mutated: string | undefined;
}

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
  readonly isAbandoned: boolean;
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
  const next = await nextEntry(tree);
  const replicas: Replica[] = [];
  for (const name of listed ?? [])
    replicas.push(await readReplica(tree.at(`replicas/${name}`), next, mutationNames.length > 0));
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
    lacks: names.includes('dropped') ? [] : OF_TABLE.filter((name) => !names.includes(name)),
    log: await tree.count('log'),
    blocks: await tree.count('blocks'),
    partitions: await tree.count('block_numbers'),
    isAbandoned: listed !== undefined && replicas.every(({ active }) => active === null),
  };
}

/** The number that the next entry of the log gets. */
async function nextEntry(tree: Tree): Promise<number | undefined> {
  const stat = (await tree.stat('log'))?.stat;
  if (stat === undefined) return undefined;
  // cversion counts creations and deletions of children, numChildren their difference.
  if (stat.numChildren > LISTED_MAX) return Math.floor((stat.cversion + stat.numChildren) / 2);
  const names = await tree.names('log');
  return names && (splitSequence(names.at(-1) ?? '')?.sequence ?? -1) + 1;
}

async function readReplica(tree: Tree, next: number | undefined, hasMutations: boolean): Promise<Replica> {
  const names = await tree.names('');
  const pointer = await tree.read('log_pointer');
  const copied = pointer?.text === '' ? 0 : asNumber(pointer?.text);
  const queued = await tree.count('queue');
  const first = (queued ?? 0) > LISTED_MAX ? undefined : (await tree.names('queue'))?.[0];
  return {
    name: nodeName(tree.root),
    path: tree.root,
    queued,
    host: (await tree.read('host'))?.text,
    active: await tree.live?.stat('is_active'),
    isLost: (await tree.read('is_lost'))?.text.trim() === '1',
    lacks: OF_REPLICA.filter((name) => names?.includes(name) === false),
    toCopy: next === undefined || copied === undefined ? undefined : Math.max(0, next - copied),
    oldest: first === undefined ? undefined : await tree.read(`queue/${first}`),
    parts: await tree.count('parts'),
    mutated: hasMutations ? (await tree.read('mutation_pointer'))?.text : undefined,
  };
}
