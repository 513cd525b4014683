/** Reads a Kafka cluster from the znode layout of `kafka.zk.ZkData`, which Kafka uses up to 3.9. */

import { asList, asNumber, asObject, asText, asTexts, type Json } from '../kit/fields.ts';
import { expand } from '../kit/patterns.ts';
import { byName, type Owner, type Seen } from '../kit/reader.ts';
import { grouped } from '../kit/report.ts';
import type { JsonZNode, NodeFacts, Tree } from '../kit/tree.ts';
import { toPartition, type Partition, type PartitionContext, type PartitionZnodes } from './partitions.ts';

export interface Broker {
  readonly name: string;
  readonly path: string;
  readonly session: bigint | null | undefined;
  readonly node: Seen<JsonZNode>;
  readonly owner: Owner | undefined;
  readonly addresses: readonly string[];
  readonly holds: readonly Partition[];
}

export interface Override {
  /** The configured entity, such as `topics/orders`. */
  readonly entity: string;
  readonly path: string;
  /** The overridden settings, or undefined if the znode could not be read. */
  readonly config: Json | undefined;
}

export interface Cluster {
  readonly id: Seen<JsonZNode>;
  readonly controller: Seen<JsonZNode>;
  /** Whether /controller names a KRaft controller. Brokers in KRaft mode do not register in ZooKeeper (KIP-866). */
  readonly isMigrated: boolean;
  /** Whether the znodes may be outdated, because nothing in them shows that a migration to KRaft was finalized. */
  readonly mayBeOutdated: boolean;
  /** Whether all brokers and assignments were read. */
  readonly knowsAssignments: boolean;
  readonly brokers: readonly Broker[];
  readonly isGone: (broker: string) => boolean;
  readonly topics: readonly JsonZNode[];
  readonly partitions: readonly Partition[];
  readonly deletions: readonly NodeFacts[];
  readonly overrides: readonly Override[];
}

/** Brokers and the controller are read first and partitions last, so the request budget cuts off only partitions. */
export async function readCluster(tree: Tree): Promise<Cluster> {
  const [id, { controller, isMigrated, mayBeMigrated }, registered] = await Promise.all([
    tree.json('cluster/id', 'id'),
    readController(tree),
    tree.live?.names('brokers/ids'),
  ]);
  const alive = new Set(registered);
  const knowsBrokers = registered !== undefined && !isMigrated && !(mayBeMigrated && controller === undefined);
  const isGone = (broker: string): boolean => knowsBrokers && !alive.has(broker);
  const registrations = await tree.each(registered, (name) => tree.json(`brokers/ids/${name}`));
  const owners = await tree.reader.source.owners(registrations.flatMap(({ session }) => session ?? []));
  const deletions = await tree.each(await tree.names('admin/delete_topics'), (name) =>
    tree.stat(`admin/delete_topics/${name}`),
  );
  const plan = await readReassignmentPlan(tree);
  const topics = await tree.each(await tree.names('brokers/topics'), (name) =>
    tree.json(`brokers/topics/${name}`, 'partitions'),
  );
  const knowsAssignments = tree.reader.isWhole && !mayBeMigrated;
  const overrides = await readOverrides(tree);
  const findMinIsr = createMinIsrLookup(overrides, tree.reader.isWhole);
  const states = await readStates(tree, topics, isGone);

  // The znodes are not read atomically. A broker that started meanwhile may already appear in the states.
  const missing = new Set(states.flatMap(listReplicas).filter(isGone));
  const started = await tree.each([...missing], (name) => tree.json(`brokers/ids/${name}`));
  for (const { name } of started) alive.add(name);
  const deletedTopics = await findDeletedTopics(tree, states, deletions);

  const partitions = states.map((each) => toPartition(each, { isGone, deletedTopics, plan, findMinIsr }));
  const held = grouped(partitions, ({ replicas }) => replicas);
  const nodes = new Map([...registrations, ...started].map((node) => [node.name, node]));
  const brokers = [...new Set([...alive, ...held.keys()])].sort(byName).map((name): Broker => {
    const node = isGone(name) ? null : nodes.get(name);
    return {
      name,
      path: node?.path ?? tree.path('brokers/ids'),
      node,
      session: node?.session,
      owner: owners.get(node?.session ?? 0n),
      addresses: addressesOf(node?.json ?? {}),
      holds: held.get(name) ?? [],
    };
  });
  // A migration cannot be finalized while a broker still runs in ZooKeeper mode.
  const mayBeOutdated = mayBeMigrated && alive.size === 0;
  const flags = { isMigrated, mayBeOutdated, knowsAssignments };
  return { id, controller, ...flags, brokers, isGone, topics, partitions, deletions, overrides };
}

/** A KRaft controller registers persistently, so it also appears in an export without ephemeral znodes. */
async function readController(tree: Tree) {
  const znode = await tree.json('controller', 'brokerid');
  const controller = znode === null && tree.live === undefined ? undefined : znode;
  const isMigrated = (asNumber(controller?.json['kraftControllerEpoch']) ?? -1) >= 0;
  const mayBeMigrated = isMigrated || (controller == null && (await tree.stat('migration')) !== null);
  return { controller, isMigrated, mayBeMigrated };
}

async function readReassignmentPlan(tree: Tree): Promise<PartitionContext['plan']> {
  const entries = asList((await tree.json('admin/reassign_partitions'))?.json['partitions']).map(asObject);
  return new Map(
    entries.map(({ topic, partition, replicas }) => [`${asText(topic)}-${asText(partition)}`, asTexts(replicas)]),
  );
}

const listReplicas = ({ topic, index }: Omit<PartitionZnodes, 'state'>): string[] =>
  asTexts(asObject(topic.json['partitions'])[index]);

/** Reads the partitions' states, starting with those that have lost the largest share of their brokers. */
function readStates(tree: Tree, topics: readonly JsonZNode[], isGone: Cluster['isGone']): Promise<PartitionZnodes[]> {
  const partitions = topics.flatMap((topic) =>
    Object.keys(asObject(topic.json['partitions'])).map((index) => {
      const replicas = listReplicas({ topic, index });
      return { topic, index, lostShare: replicas.filter(isGone).length / (replicas.length || 1) };
    }),
  );
  return tree.each(
    partitions.sort((a, b) => b.lostShare - a.lostShare),
    async ({ topic, index }) => ({
      topic,
      index,
      state: await tree.json(`${topic.path}/partitions/${index}/state`, 'leader'),
    }),
  );
}

/**
 * Returns the deleted topics, including those whose deletion began while the states were being read. Their partitions
 * would otherwise appear offline.
 */
async function findDeletedTopics(
  tree: Tree,
  states: readonly PartitionZnodes[],
  deletions: readonly NodeFacts[],
): Promise<Set<string>> {
  const leaderless = states.filter(({ state }) => state === null || asText(state?.json['leader']).startsWith('-'));
  const deleted = await tree.each([...new Set(leaderless.map(({ topic }) => topic))], async (topic) => {
    const isMarked = (await tree.stat(`admin/delete_topics/${topic.name}`)) != null;
    return isMarked || (await tree.stat(topic.path)) === null ? topic : null;
  });
  return new Set([...deletions, ...deleted].map(({ name }) => name));
}

/** Prefers `endpoints`, because `host` is null if the broker has no PLAINTEXT listener. */
function addressesOf({ endpoints, host, port }: Json): string[] {
  const addresses = asTexts(endpoints).map((endpoint) => endpoint.replace(/^[\w-]+:\/\//, ''));
  return addresses.length > 0 || typeof host !== 'string' ? addresses : [`${host}:${asText(port)}`];
}

async function readOverrides(tree: Tree): Promise<Override[]> {
  const entities = await expand(tree, 'config/{brokers,clients,ips,topics,users}/*');
  return tree.each(entities, async ({ path }) => {
    const znode = await tree.json(path);
    const config = znode === undefined ? undefined : asObject(znode?.json['config']);
    return { path, entity: path.slice(tree.path('config/').length), config };
  });
}

/**
 * Creates a lookup for min.insync.replicas. It tries the topic's setting, then the leader's, then the cluster default.
 * The result is undefined if a setting with higher priority is unreadable.
 */
function createMinIsrLookup(overrides: readonly Override[], isComplete: boolean): PartitionContext['findMinIsr'] {
  const configs = new Map(overrides.map(({ entity, config }) => [entity, config]));
  return (topic, leader) => {
    if (!isComplete && !configs.has(`topics/${topic}`)) return undefined;
    for (const entity of [`topics/${topic}`, `brokers/${leader}`, 'brokers/<default>']) {
      const config = configs.has(entity) ? configs.get(entity) : {};
      const minIsr = asNumber(config?.['min.insync.replicas']);
      if (config === undefined || minIsr !== undefined) return minIsr;
    }
    return undefined;
  };
}
