/** Reads a SolrCloud collection: its state.json, and its per-replica states if it has them. */

import { asInteger, asObjectOrEmpty, asStringOrEmpty, type UntypedJsonObject } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensJsonNode, LensTree } from '../kit/tree.ts';

const STATES_BY_LETTER = new Map([
  ['A', 'active'],
  ['D', 'down'],
  ['R', 'recovering'],
  ['F', 'recovery_failed'],
]);

export interface SolrReplica {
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
  readonly json: UntypedJsonObject;
}

export interface SolrShard {
  /** The collection and the shard, such as `products/shard1`. */
  readonly name: string;
  readonly path: string;
  readonly collection: string;
  readonly shard: string;
  readonly replicas: readonly SolrReplica[];
  readonly leader: ZnodeLookupResult<SolrReplica>;
  readonly collectionAgeMs: number | null | undefined;
}

export interface SolrCollection {
  readonly name: string;
  readonly path: string;
  readonly config: string;
  /** The active shards. Other shards, such as the parent of a split, serve no requests and are left out. */
  readonly shards: readonly SolrShard[];
}

type PublishedState = Pick<SolrReplica, 'state' | 'leads' | 'unchangedMs'>;

export interface SolrCollectionZnodes {
  readonly name: string;
  readonly path: string;
  readonly config: string;
  readonly znode: ZnodeLookupResult<LensJsonNode>;
  /**
   * The per-replica states, keyed by replica ID. Null if the collection has none, and undefined if they are unreadable.
   */
  readonly perReplica: ZnodeLookupResult<ReadonlyMap<string, PublishedState>>;
}

export const isSolrReplicaDown = ({ isGone, state }: SolrReplica): boolean =>
  isGone || (state ?? 'active') !== 'active';

/**
 * Reads the znodes of one collection.
 *
 * @param shared The clusterstate.json znode, which held all collections before Solr 5.
 */
export async function readSolrCollection(
  tree: LensTree,
  name: string,
  shared: ZnodeLookupResult<LensJsonNode>,
): Promise<SolrCollectionZnodes> {
  const znode = (await tree.readJson('state.json', name)) ?? shared;
  const json = asObjectOrEmpty(znode?.json[name]);
  return {
    name,
    path: tree.root,
    znode,
    perReplica:
      asStringOrEmpty(json['perReplicaState']) === 'true'
        ? await readPerReplicaStates(tree.subtree('state.json'))
        : null,
    config: asStringOrEmpty(json['configName'] ?? (await tree.readJson(''))?.json['configName']),
  };
}

/**
 * Reads the per-replica states, which are child znodes with names such as `core_node3:7:A:L`. If a replica has several,
 * the highest version counts (PerReplicaStates).
 */
async function readPerReplicaStates(tree: LensTree): Promise<SolrCollectionZnodes['perReplica']> {
  const names = await tree.listChildren('');
  if (names === undefined) return undefined;
  const entries = names
    .map((name) => name.split(':'))
    .sort(([, a], [, b]) => (asInteger(a) ?? 0) - (asInteger(b) ?? 0));
  const states = new Map<string, PublishedState>();
  for (const [id = '', parts] of new Map(entries.map((entry) => [entry[0], entry]))) {
    const [, , letter = '', leader] = parts;
    // The age is needed only for replicas that are not active. If the child no longer exists, its state has just
    // changed.
    const child = letter === 'A' ? undefined : await tree.stat(parts.join(':'));
    const unchangedMs = child === null ? 0 : child?.ageMs;
    states.set(id, { state: STATES_BY_LETTER.get(letter) ?? letter, leads: leader === 'L', unchangedMs });
  }
  return states;
}

/**
 * Returns the state that a replica has published. With per-replica states, Solr ignores state.json, and a replica
 * without a child znode is down (Replica.getState).
 */
function findPublishedState(
  { znode, perReplica }: SolrCollectionZnodes,
  id: string,
  json: UntypedJsonObject,
): PublishedState {
  const unchangedMs = znode?.unchangedMs;
  if (perReplica === undefined) return { state: undefined, leads: false, unchangedMs };
  if (perReplica !== null) return perReplica.get(id) ?? { state: 'down', leads: false, unchangedMs };
  return {
    state: asStringOrEmpty(json['state'] ?? 'active'),
    leads: asStringOrEmpty(json['leader']) === 'true',
    unchangedMs,
  };
}

export function toSolrCollection(znodes: SolrCollectionZnodes, isGone: (node: string) => boolean): SolrCollection {
  const { name: collection, config, znode, perReplica } = znodes;
  const path = znode?.path ?? znodes.path;
  const shards = Object.entries(asObjectOrEmpty(asObjectOrEmpty(znode?.json[collection])['shards']))
    .filter(([, slice]) => (asObjectOrEmpty(slice)['state'] ?? 'active') === 'active')
    .map(([shard, slice]): SolrShard => {
      const replicas = Object.entries(asObjectOrEmpty(asObjectOrEmpty(slice)['replicas'])).map(
        ([id, value]): SolrReplica => {
          const json = asObjectOrEmpty(value);
          const node = asStringOrEmpty(json['node_name']);
          const identity = { name: asStringOrEmpty(json['core']) || id, id, path, collection, shard, node };
          const type = asStringOrEmpty(json['type']) || 'NRT';
          return { ...identity, ...findPublishedState(znodes, id, json), type, isGone: isGone(node), json };
        },
      );
      const leader =
        perReplica === undefined
          ? undefined
          : (replicas.find((replica) => replica.leads && !isSolrReplicaDown(replica)) ?? null);
      const name = `${collection}/${shard}`;
      return { name, path, collection, shard, replicas, leader, collectionAgeMs: znode?.ageMs };
    });
  return { name: collection, path: znodes.path, config, shards };
}
