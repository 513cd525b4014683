/** Reads the state of SolrCloud as ZkStateReader does. */

import { asInteger, asObjectOrEmpty, asStringOrEmpty, splitCommaList } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensZnodeWithJson, LensZnodeMetadata, LensTree } from '../kit/tree.ts';
import {
  readSolrCollection,
  toSolrCollection,
  type SolrCollection,
  type SolrReplica,
  type SolrShard,
} from './collections.ts';

/**
 * The maximum length of an overseer queue that is listed. A longer queue is only counted, because listing it would
 * burden an ensemble that is already in trouble.
 */
const MAX_LISTED_MESSAGES = 1_000;

export interface SolrOverseerQueue extends LensZnodeMetadata {
  /** The age of the oldest message. Undefined if the queue is empty or was not listed. */
  readonly oldestMs: number | null | undefined;
}

export interface SolrCloudState {
  readonly live: ReadonlyMap<string, ZnodeLookupResult<LensZnodeMetadata>> | undefined;
  readonly overseer: ZnodeLookupResult<LensZnodeWithJson>;
  /** The Solr nodes that take part in the overseer election. */
  readonly candidates: readonly string[];
  /** The queues of state updates (`queue`) and of Collections API requests. */
  readonly queues: readonly SolrOverseerQueue[];
  readonly configs: readonly string[] | undefined;
  readonly aliases: ReadonlyMap<string, readonly string[]>;
  readonly collections: readonly SolrCollection[] | undefined;
  /** The replicas of leaderless shards that have missed updates. */
  readonly outdated: ReadonlySet<SolrReplica>;
  readonly scheme: string;
}

/** Extracts the Solr node's name from an election ID, which has the form `SESSION-NODE-n_SEQUENCE`. */
export const parseSolrElectionNodeName = (id: unknown): string => asStringOrEmpty(id).replace(/^-?\d+-|-n_\d+$/g, '');

/**
 * Reads the state of a SolrCloud cluster.
 *
 * The order of the reads matters. A Solr node stops in three steps: it leaves live_nodes, queues a message that marks
 * its replicas as down, and leaves the elections. This function reads the live nodes, the election, the queue and the
 * collections, in that order. So the result always shows at least one of the three steps of a stopping node.
 */
export async function readSolrCloudState(tree: LensTree): Promise<SolrCloudState> {
  const [nodes, configs, aliases, properties, shared] = await Promise.all([
    tree.live?.listChildren('live_nodes'),
    tree.listChildren('configs'),
    tree.readJson('aliases.json'),
    tree.readJson('clusterprops.json'),
    tree.readJson('clusterstate.json'),
  ]);
  const [liveNodes, overseer, candidateNames = []] = await Promise.all([
    nodes && tree.mapConcurrently(nodes, async (name) => [name, await tree.stat(`live_nodes/${name}`)] as const),
    tree.live?.readJson('overseer_elect/leader', 'id'),
    tree.live?.listChildren('overseer_elect/election'),
  ]);
  const live = liveNodes && new Map(liveNodes);
  const candidates = candidateNames.map(parseSolrElectionNodeName);
  const queues = await tree.mapConcurrently(['queue', 'collection-queue-work'], (name) =>
    readQueue(tree.subtree(`overseer/${name}`)),
  );
  const names = await tree.listChildren('collections');
  const znodes =
    names &&
    (await tree.mapConcurrently(names, (name) =>
      readSolrCollection(tree.subtree(`collections/${name}`), name, shared),
    ));
  const toCollections = () => znodes?.map((each) => toSolrCollection(each, (node) => live?.has(node) === false));

  // A Solr node may have started after live_nodes was read, and may already have active replicas. So check each missing
  // node in live_nodes again.
  const replicas = (toCollections() ?? []).flatMap(({ shards }) => shards.flatMap((shard) => shard.replicas));
  const missing = new Set(replicas.filter(({ isGone, node }) => isGone && node !== '').map(({ node }) => node));
  for (const node of await tree.mapConcurrently([...missing], (name) => tree.stat(`live_nodes/${name}`)))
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
    outdated: new Set((await tree.mapConcurrently(leaderless, (shard) => findOutdatedReplicas(tree, shard))).flat()),
    scheme: properties?.json['urlScheme'] === 'https' ? 'https' : 'http',
    aliases: new Map(
      Object.entries(asObjectOrEmpty(aliases?.json['collection'])).map(([name, targets]) => [
        name,
        splitCommaList(targets),
      ]),
    ),
  };
}

/**
 * Finds the replicas that are recovering, or whose term (Solr's ShardTerms) is lower than the shard's highest term.
 * Such a replica can become the shard leader only after a timeout.
 */
async function findOutdatedReplicas(
  tree: LensTree,
  { collection, shard, replicas }: SolrShard,
): Promise<SolrReplica[]> {
  const terms = (await tree.readJson(`collections/${collection}/terms/${shard}`))?.json ?? {};
  const highest = replicas.reduce((max, { id }) => Math.max(max, asInteger(terms[id]) ?? 0), 0);
  return replicas.filter(({ id }) => (asInteger(terms[id]) ?? highest) < highest || `${id}_recovering` in terms);
}

async function readQueue(tree: LensTree): Promise<ZnodeLookupResult<SolrOverseerQueue>> {
  const queue = await tree.stat('');
  if (queue == null) return queue;
  const count = queue.stat.numChildren;
  if (count === 0 || count > MAX_LISTED_MESSAGES) return { ...queue, oldestMs: undefined };
  const names = await tree.listChildren('');
  if (names === undefined) return { ...queue, oldestMs: undefined };
  // Messages are named `qn-…`. The other children, `qnr-…`, are responses. If the oldest message has disappeared since
  // the listing, the overseer is making progress, so the age is reported as 0.
  const first = names.find((name) => name.startsWith('qn-'));
  const oldest = first === undefined ? null : await tree.stat(first);
  return { ...queue, oldestMs: oldest === null ? 0 : oldest?.ageMs };
}
