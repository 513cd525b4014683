/** Reads the state of SolrCloud as ZkStateReader does. */

import { asNumber, asObject, asText, commaList } from '../kit/fields.ts';
import type { Seen } from '../kit/reader.ts';
import type { JsonZNode, NodeFacts, Tree } from '../kit/tree.ts';
import { readCollection, toCollection, type Collection, type Replica, type Shard } from './collections.ts';

/** A longer queue is only counted, because listing it would burden an ensemble that is already in trouble. */
const MAX_LISTED_MESSAGES = 1_000;

export interface Queue extends NodeFacts {
  /** The age of the oldest message. Undefined if the queue is empty or was not listed. */
  readonly oldestMs: number | null | undefined;
}

export interface Cloud {
  readonly live: ReadonlyMap<string, Seen<NodeFacts>> | undefined;
  readonly overseer: Seen<JsonZNode>;
  /** The Solr nodes that take part in the overseer election. */
  readonly candidates: readonly string[];
  /** The queues of state updates (`queue`) and of Collections API requests. */
  readonly queues: readonly Queue[];
  readonly configs: readonly string[] | undefined;
  readonly aliases: ReadonlyMap<string, readonly string[]>;
  readonly collections: readonly Collection[] | undefined;
  /** The replicas of leaderless shards that have missed updates. */
  readonly outdated: ReadonlySet<Replica>;
  readonly scheme: string;
}

/** Extracts the Solr node's name from an election ID, which has the form `SESSION-NODE-n_SEQUENCE`. */
export const parseElectionNode = (id: unknown): string => asText(id).replace(/^-?\d+-|-n_\d+$/g, '');

/**
 * A Solr node that shuts down first leaves live_nodes, then queues a message that marks its replicas as down, and then
 * leaves the elections. To always see one of these steps, this function reads the live nodes, the election, the queue
 * and the collections in that order.
 */
export async function readCloud(tree: Tree): Promise<Cloud> {
  const [nodes, configs, aliases, properties, shared] = await Promise.all([
    tree.live?.names('live_nodes'),
    tree.names('configs'),
    tree.json('aliases.json'),
    tree.json('clusterprops.json'),
    tree.json('clusterstate.json'),
  ]);
  const live =
    nodes && new Map(await tree.each(nodes, async (name) => [name, await tree.stat(`live_nodes/${name}`)] as const));
  const overseer = await tree.live?.json('overseer_elect/leader', 'id');
  const candidates = ((await tree.live?.names('overseer_elect/election')) ?? []).map(parseElectionNode);
  const queues = await tree.each(['queue', 'collection-queue-work'], (name) => readQueue(tree.at(`overseer/${name}`)));
  const names = await tree.names('collections');
  const znodes =
    names && (await tree.each(names, (name) => readCollection(tree.at(`collections/${name}`), name, shared)));
  const toCollections = () => znodes?.map((each) => toCollection(each, (node) => live?.has(node) === false));

  // A node that started while the collections were being read may already have active replicas.
  const replicas = (toCollections() ?? []).flatMap(({ shards }) => shards.flatMap((shard) => shard.replicas));
  const missing = new Set(replicas.filter(({ isGone, node }) => isGone && node !== '').map(({ node }) => node));
  for (const node of await tree.each([...missing], (name) => tree.stat(`live_nodes/${name}`)))
    live?.set(node.name, node);

  const collections = toCollections();
  const leaderless = collections?.flatMap(({ shards }) => shards.filter(({ leader }) => leader === null));

  return {
    live,
    overseer,
    candidates,
    queues,
    configs,
    collections,
    outdated: new Set((await tree.each(leaderless, (shard) => findOutdatedReplicas(tree, shard))).flat()),
    scheme: properties?.json['urlScheme'] === 'https' ? 'https' : 'http',
    aliases: new Map(
      Object.entries(asObject(aliases?.json['collection'])).map(([name, targets]) => [name, commaList(targets)]),
    ),
  };
}

/**
 * Finds the replicas that have an old term or are recovering. They cannot win an election without a timeout
 * (ShardTerms).
 */
async function findOutdatedReplicas(tree: Tree, { collection, shard, replicas }: Shard): Promise<Replica[]> {
  const terms = (await tree.json(`collections/${collection}/terms/${shard}`))?.json ?? {};
  const highest = replicas.reduce((max, { id }) => Math.max(max, asNumber(terms[id]) ?? 0), 0);
  return replicas.filter(({ id }) => (asNumber(terms[id]) ?? highest) < highest || `${id}_recovering` in terms);
}

async function readQueue(tree: Tree): Promise<Seen<Queue>> {
  const queue = await tree.stat('');
  if (queue == null) return queue;
  const count = queue.stat.numChildren;
  if (count === 0 || count > MAX_LISTED_MESSAGES) return { ...queue, oldestMs: undefined };
  const names = await tree.names('');
  if (names === undefined) return { ...queue, oldestMs: undefined };
  // Children named `qnr-` hold responses. If the oldest message has disappeared, the overseer is making progress.
  const first = names.find((name) => name.startsWith('qn-'));
  const oldest = first === undefined ? null : await tree.stat(first);
  return { ...queue, oldestMs: oldest === null ? 0 : oldest?.ageMs };
}
