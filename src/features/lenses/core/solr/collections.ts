/** Reads a SolrCloud collection: its state.json, and its per-replica states if it has them. */

import { asNumber, asObject, asText, type Json } from '../kit/fields.ts';
import type { Seen } from '../kit/reader.ts';
import type { JsonZNode, Tree } from '../kit/tree.ts';

const STATES = new Map([
  ['A', 'active'],
  ['D', 'down'],
  ['R', 'recovering'],
  ['F', 'recovery_failed'],
]);

export interface Replica {
  /** The name of the replica's core. */
  readonly name: string;
  readonly id: string;
  readonly path: string;
  readonly collection: string;
  readonly shard: string;
  readonly node: string;
  /** The replica type: NRT, TLOG or PULL. */
  readonly type: string;
  /** The published state. It is meaningless while the node is not live (Replica.State). */
  readonly state: string | undefined;
  /** A lower bound on the time since the state last changed. */
  readonly unchangedMs: number | null | undefined;
  readonly isGone: boolean;
  readonly leads: boolean;
  readonly json: Json;
}

export interface Shard {
  /** The collection and the shard, such as `products/shard1`. */
  readonly name: string;
  readonly path: string;
  readonly collection: string;
  readonly shard: string;
  readonly replicas: readonly Replica[];
  readonly leader: Seen<Replica>;
  readonly collectionAgeMs: number | null | undefined;
}

export interface Collection {
  readonly name: string;
  readonly path: string;
  readonly config: string;
  /** Only the active shards, because the others (such as the parent of a split) serve no requests. */
  readonly shards: readonly Shard[];
}

type PublishedState = Pick<Replica, 'state' | 'leads' | 'unchangedMs'>;

export interface CollectionZnodes {
  readonly name: string;
  readonly path: string;
  readonly config: string;
  readonly znode: Seen<JsonZNode>;
  /**
   * The per-replica states, keyed by replica ID. Null if the collection has none, and undefined if they are unreadable.
   */
  readonly perReplica: Seen<ReadonlyMap<string, PublishedState>>;
}

export const isDown = ({ isGone, state }: Replica): boolean => isGone || (state ?? 'active') !== 'active';

/** @param shared The clusterstate.json znode, which held all collections before Solr 5. */
export async function readCollection(tree: Tree, name: string, shared: Seen<JsonZNode>): Promise<CollectionZnodes> {
  const znode = (await tree.json('state.json', name)) ?? shared;
  const json = asObject(znode?.json[name]);
  return {
    name,
    path: tree.root,
    znode,
    perReplica: asText(json['perReplicaState']) === 'true' ? await readPerReplicaStates(tree.at('state.json')) : null,
    config: asText(json['configName'] ?? (await tree.json(''))?.json['configName']),
  };
}

/** The children have names such as `core_node3:7:A:L`. The highest version of each replica counts (PerReplicaStates). */
async function readPerReplicaStates(tree: Tree): Promise<CollectionZnodes['perReplica']> {
  const names = await tree.names('');
  if (names === undefined) return undefined;
  const entries = names.map((name) => name.split(':')).sort(([, a], [, b]) => (asNumber(a) ?? 0) - (asNumber(b) ?? 0));
  const states = new Map<string, PublishedState>();
  for (const [id = '', parts] of new Map(entries.map((entry) => [entry[0], entry]))) {
    const [, , letter = '', leader] = parts;
    // The age is needed only for replicas that are not active. If the child no longer exists, its state has just
    // changed.
    const child = letter === 'A' ? undefined : await tree.stat(parts.join(':'));
    const unchangedMs = child === null ? 0 : child?.ageMs;
    states.set(id, { state: STATES.get(letter) ?? letter, leads: leader === 'L', unchangedMs });
  }
  return states;
}

/** With per-replica states, Solr ignores the JSON, and a replica without a child znode is down (Replica.getState). */
function findPublishedState({ znode, perReplica }: CollectionZnodes, id: string, json: Json): PublishedState {
  const unchangedMs = znode?.unchangedMs;
  if (perReplica === undefined) return { state: undefined, leads: false, unchangedMs };
  if (perReplica !== null) return perReplica.get(id) ?? { state: 'down', leads: false, unchangedMs };
  return { state: asText(json['state'] ?? 'active'), leads: asText(json['leader']) === 'true', unchangedMs };
}

export function toCollection(znodes: CollectionZnodes, isGone: (node: string) => boolean): Collection {
  const { name: collection, config, znode, perReplica } = znodes;
  const path = znode?.path ?? znodes.path;
  const shards = Object.entries(asObject(asObject(znode?.json[collection])['shards']))
    .filter(([, slice]) => (asObject(slice)['state'] ?? 'active') === 'active')
    .map(([shard, slice]): Shard => {
      const replicas = Object.entries(asObject(asObject(slice)['replicas'])).map(([id, value]): Replica => {
        const json = asObject(value);
        const node = asText(json['node_name']);
        const identity = { name: asText(json['core']) || id, id, path, collection, shard, node };
        const type = asText(json['type']) || 'NRT';
        return { ...identity, ...findPublishedState(znodes, id, json), type, isGone: isGone(node), json };
      });
      const leader =
        perReplica === undefined ? undefined : (replicas.find((replica) => replica.leads && !isDown(replica)) ?? null);
      const name = `${collection}/${shard}`;
      return { name, path, collection, shard, replicas, leader, collectionAgeMs: znode?.ageMs };
    });
  return { name: collection, path: znodes.path, config, shards };
}
