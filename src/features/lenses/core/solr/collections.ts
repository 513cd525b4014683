/** Reads a SolrCloud collection: its state.json, and its per-replica states if it has them. */

import { asInteger, asObjectOrEmpty, asStringOrEmpty, type UntypedJsonObject } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensZnodeWithJson, LensTree } from '../kit/tree.ts';

const STATES_BY_LETTER = new Map([
  ['A', 'active'],
  ['D', 'down'],
  ['R', 'recovering'],
  ['F', 'recovery_failed'],
]);

export interface SolrReplica {
  /** The name of the Solr core (index) that holds this replica. */
  readonly name: string;
  readonly id: string;
  readonly path: string;
  readonly collection: string;
  readonly shard: string;
  readonly node: string;
  /** The replica type: NRT, TLOG or PULL. */
  readonly type: string;
  /**
   * The state that the replica has published in ZooKeeper. It is meaningless while the replica's Solr node is not live
   * (Solr's Replica.State).
   */
  readonly state: string | undefined;
  /** The time since the replica's state last changed. The real time may be longer. */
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
  /** The active shards. Inactive shards, such as a shard that has been split, serve no requests and are not listed. */
  readonly shards: readonly SolrShard[];
}

type PublishedState = Pick<SolrReplica, 'state' | 'leads' | 'unchangedMs'>;

export interface SolrCollectionZnodes {
  readonly name: string;
  readonly path: string;
  readonly config: string;
  readonly znode: ZnodeLookupResult<LensZnodeWithJson>;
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
  shared: ZnodeLookupResult<LensZnodeWithJson>,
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
 * Reads Solr's per-replica states. Each is a child znode with a name such as `core_node3:7:A:L` (replica, version,
 * state, leader flag). If a replica has several such znodes, the one with the highest version applies (Solr's
 * PerReplicaStates).
 */
async function readPerReplicaStates(tree: LensTree): Promise<SolrCollectionZnodes['perReplica']> {
  const names = await tree.listChildren('');
  if (names === undefined) return undefined;
  const entries = names
    .map((name) => name.split(':'))
    .sort(([, a], [, b]) => (asInteger(a) ?? 0) - (asInteger(b) ?? 0));
  const newest = new Map(entries.map((entry) => [entry[0] ?? '', entry]));
  const states = await tree.mapConcurrently([...newest], async ([id, parts]): Promise<[string, PublishedState]> => {
    const [, , letter = '', leader] = parts;
    // Read the age of the state znode only for replicas that are not active (`A`). If the znode was deleted after it
    // was listed, the replica's state has just changed, so the age is 0.
    const child = letter === 'A' ? undefined : await tree.stat(parts.join(':'));
    const unchangedMs = child === null ? 0 : child?.ageMs;
    return [id, { state: STATES_BY_LETTER.get(letter) ?? letter, leads: leader === 'L', unchangedMs }];
  });
  return new Map(states);
}

/**
 * Returns the state that a replica has published. If the collection uses per-replica state znodes, Solr ignores the
 * state in state.json. A replica without such a znode then counts as down (Solr's Replica.getState).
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
