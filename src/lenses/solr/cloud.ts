/** Reads the state of SolrCloud as ZkStateReader does. */

import { asNumber, asObject, asText, commaList, type Json } from '../kit/fields.ts';
import type { Seen } from '../kit/reader.ts';
import type { JsonZNode, NodeFacts, Tree } from '../kit/tree.ts';

const STATES = new Map([
  ['A', 'active'],
  ['D', 'down'],
  ['R', 'recovering'],
  ['F', 'recovery_failed'],
]);

export interface Replica {
  /** Of its core. */
  readonly name: string;
  readonly id: string;
  readonly path: string;
  readonly collection: string;
  readonly shard: string;
  readonly node: string;
  /** As it was published; it means nothing once the node is gone (Replica.State). */
  readonly state: string | undefined;
  readonly isGone: boolean;
  readonly leads: boolean;
  readonly json: Json;
}

export interface Shard {
  /** `products/shard1` */
  readonly name: string;
  readonly path: string;
  readonly collection: string;
  readonly shard: string;
  readonly replicas: readonly Replica[];
  readonly leader: Seen<Replica>;
}

export interface Collection {
  readonly name: string;
  readonly path: string;
  readonly config: string;
  /** The active ones: the parent of a split serves nobody. */
  readonly shards: readonly Shard[];
}

export interface Cloud {
  readonly live: ReadonlyMap<string, Seen<NodeFacts>> | undefined;
  readonly overseer: Seen<JsonZNode>;
  readonly queues: readonly NodeFacts[];
  readonly configs: readonly string[] | undefined;
  readonly aliases: ReadonlyMap<string, readonly string[]>;
  readonly collections: readonly Collection[] | undefined;
  readonly scheme: string;
}

/** Collections come last: they are what a bound cuts short. */
export async function readCloud(tree: Tree): Promise<Cloud> {
  const [nodes, overseer, configs, aliases, properties, shared, names] = await Promise.all([
    tree.live?.names('live_nodes'),
    tree.live?.json('overseer_elect/leader', 'id'),
    tree.names('configs'),
    tree.json('aliases.json'),
    tree.json('clusterprops.json'),
    tree.json('clusterstate.json'),
    tree.names('collections'),
  ]);
  const live =
    nodes && new Map(await tree.each(nodes, async (name) => [name, await tree.stat(`live_nodes/${name}`)] as const));
  return {
    live,
    overseer,
    configs,
    scheme: properties?.json['urlScheme'] === 'https' ? 'https' : 'http',
    aliases: new Map(
      Object.entries(asObject(aliases?.json['collection'])).map(([name, targets]) => [name, commaList(targets)]),
    ),
    queues: await tree.each(['queue', 'collection-queue-work'], (name) => tree.stat(`overseer/${name}`)),
    collections:
      names && (await tree.each(names, (name) => readCollection(tree.at(`collections/${name}`), name, shared, live))),
  };
}

/** @param shared clusterstate.json, which had all collections before Solr 5 */
async function readCollection(
  tree: Tree,
  collection: string,
  shared: Seen<JsonZNode>,
  live: Cloud['live'],
): Promise<Collection> {
  const node = (await tree.json('state.json', collection)) ?? shared;
  const path = node?.path ?? tree.root;
  const json = asObject(node?.json[collection]);
  const children = node && node.stat.numChildren > 0 ? await tree.names(path) : [];
  const published = perReplicaStates(children ?? []);
  const shards = Object.entries(asObject(json['shards']))
    .filter(([, slice]) => (asObject(slice)['state'] ?? 'active') === 'active')
    .map(([shard, slice]): Shard => {
      const replicas = Object.entries(asObject(asObject(slice)['replicas'])).map(([id, value]): Replica => {
        const own = asObject(value);
        const { state, leads } = published.get(id) ?? {
          state: asText(own['state']),
          leads: asText(own['leader']) === 'true',
        };
        const on = asText(own['node_name']);
        return {
          name: asText(own['core']) || id,
          id,
          path,
          collection,
          shard,
          node: on,
          state: children && state,
          leads,
          isGone: live?.has(on) === false,
          json: own,
        };
      });
      const leader =
        children && (replicas.find(({ leads, isGone, state }) => leads && !isGone && state === 'active') ?? null);
      return { name: `${collection}/${shard}`, path, collection, shard, replicas, leader };
    });
  return {
    name: collection,
    path: tree.root,
    shards,
    config: asText(json['configName'] ?? (await tree.json(''))?.json['configName']),
  };
}

/** Names such as `core_node3:7:A:L` override the JSON; the highest version of a replica counts (PerReplicaStates). */
function perReplicaStates(names: readonly string[]): Map<string, { readonly state: string; readonly leads: boolean }> {
  const entries = names.map((name) => name.split(':')).sort(([, a], [, b]) => (asNumber(a) ?? 0) - (asNumber(b) ?? 0));
  return new Map(
    entries.map(([id = '', , letter = '', leader]) => [
      id,
      { state: STATES.get(letter) ?? letter, leads: leader === 'L' },
    ]),
  );
}
