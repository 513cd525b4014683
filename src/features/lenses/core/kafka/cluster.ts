/** Reads a Kafka cluster from the znode layout of `kafka.zk.ZkData`, which Kafka uses up to 3.9. */

import {
  asArrayOrEmpty,
  asInteger,
  asObjectOrEmpty,
  asStringOrEmpty,
  asStringArray,
  type UntypedJsonObject,
} from '../kit/fields.ts';
import { compareNamesNaturally, type SessionClientConnection, type ZnodeLookupResult } from '../kit/reader.ts';
import { groupByKeys } from '../kit/report.ts';
import type { LensZnodeWithJson, LensZnodeMetadata, LensTree } from '../kit/tree.ts';
import {
  toKafkaPartition,
  type KafkaPartition,
  type KafkaClusterStateForPartitions,
  type KafkaPartitionZnodes,
} from './partitions.ts';

export interface KafkaBroker {
  readonly name: string;
  readonly path: string;
  readonly session: bigint | null | undefined;
  readonly node: ZnodeLookupResult<LensZnodeWithJson>;
  readonly owner: SessionClientConnection | undefined;
  readonly addresses: readonly string[];
  readonly holds: readonly KafkaPartition[];
}

export interface KafkaConfigOverride {
  /** The configured entity, such as `topics/orders`. */
  readonly entity: string;
  readonly path: string;
  /** The overridden settings, or undefined if the znode could not be read. */
  readonly config: UntypedJsonObject | undefined;
}

export interface KafkaReassignment {
  /** The partition's name, such as `orders-4`. */
  readonly name: string;
  /** The znode that holds the plan. */
  readonly path: string;
  readonly topic: string;
  readonly index: string;
  readonly targets: readonly string[];
}

export interface KafkaClusterState {
  readonly id: ZnodeLookupResult<LensZnodeWithJson>;
  readonly controller: ZnodeLookupResult<LensZnodeWithJson>;
  /** Whether /controller names a KRaft controller. Brokers in KRaft mode do not register in ZooKeeper (KIP-866). */
  readonly isMigrated: boolean;
  /**
   * Whether the znodes may be outdated. Kafka stops updating them when a migration to KRaft is finalized, and no znode
   * records that this has happened.
   */
  readonly mayBeOutdated: boolean;
  /** Whether all brokers and assignments were read. */
  readonly knowsAssignments: boolean;
  readonly brokers: readonly KafkaBroker[];
  readonly isGone: (broker: string) => boolean;
  readonly topics: readonly LensZnodeWithJson[];
  readonly partitions: readonly KafkaPartition[];
  readonly deletions: readonly LensZnodeMetadata[];
  readonly overrides: readonly KafkaConfigOverride[];
  /** The entries of /admin/reassign_partitions whose partition does not exist. */
  readonly staleReassignments: readonly KafkaReassignment[];
  /** /migration, if it has no data and no children. Kafka's security tool creates it so, and no migration has written it. */
  readonly emptyMigration: LensZnodeMetadata | null;
}

/**
 * Reads the state of a Kafka cluster. Partitions are read last, so that only partitions are missing if the request
 * budget runs out.
 */
export async function readKafkaCluster(tree: LensTree): Promise<KafkaClusterState> {
  const [
    id,
    { controller, isMigrated, mayBeMigrated, emptyMigration },
    { registered, registrations },
    deletions,
    reassignments,
    topics,
    configs,
  ] = await Promise.all([
    tree.readJson('cluster/id', 'id'),
    readController(tree.decisive),
    readRegistrations(tree),
    readChildren(tree, 'admin/delete_topics', (path) => tree.stat(path)),
    readReassignments(tree),
    readTopics(tree),
    listConfigEntities(tree),
    // A broker whose disk has failed stays registered, and notifies the controller through this znode.
    tree.decisive.countChildren('log_dir_event_notification'),
  ]);
  const alive = new Set(registered);
  const knowsBrokers = registered !== undefined && !isMigrated && !(mayBeMigrated && controller === undefined);
  const isGone = (broker: string): boolean => knowsBrokers && !alive.has(broker);
  const knowsAssignments = tree.reader.hasReadEverythingExcept(tree.path('config')) && !mayBeMigrated;
  const [owners, staleReassignments, { overrides, findMinIsr, states, started, deletedTopics }] = await Promise.all([
    tree.reader.source.owners(registrations.flatMap(({ session }) => session ?? [])),
    findStaleReassignments(tree, reassignments, topics),
    readPartitionZnodes(tree, { topics, deletions, configs }, isGone),
  ]);
  for (const { name } of started) alive.add(name);

  const plan = new Map(reassignments.map(({ name, targets }) => [name, targets]));
  const partitions = states.map((each) => toKafkaPartition(each, { isGone, deletedTopics, plan, findMinIsr }));
  const partitionsByBroker = groupByKeys(partitions, ({ replicas }) => replicas);
  const nodes = new Map([...registrations, ...started].map((node) => [node.name, node]));
  const brokers = [...new Set([...alive, ...partitionsByBroker.keys()])]
    .sort(compareNamesNaturally)
    .map((name): KafkaBroker => {
      const node = isGone(name) ? null : nodes.get(name);
      return {
        name,
        path: node?.path ?? tree.path('brokers/ids'),
        node,
        session: node?.session,
        owner: owners.get(node?.session ?? 0n),
        addresses: getBrokerAddresses(node?.json ?? {}),
        holds: partitionsByBroker.get(name) ?? [],
      };
    });
  // Kafka stops updating its znodes when the migration to KRaft is finalized. That cannot happen while a broker still
  // runs in ZooKeeper mode, so the znodes can be outdated only if no broker is registered.
  const mayBeOutdated = mayBeMigrated && alive.size === 0;
  const flags = { isMigrated, mayBeOutdated, knowsAssignments };
  const leftovers = { staleReassignments, emptyMigration };
  return { id, controller, ...flags, ...leftovers, brokers, isGone, topics, partitions, deletions, overrides };
}

const readChildren = async <T>(tree: LensTree, parent: string, read: (path: string) => Promise<T>) =>
  tree.mapConcurrently(await tree.listChildren(parent), (name) => read(`${parent}/${name}`));

/** If there are too many topics to list, the consumer offsets are spread widely enough to reveal a missing broker. */
async function readTopics(tree: LensTree): Promise<LensZnodeWithJson[]> {
  const names = (await tree.listChildren('brokers/topics')) ?? ['__consumer_offsets'];
  return tree.mapConcurrently(tree.reader.takeSample(names), (name) =>
    tree.readJson(`brokers/topics/${name}`, 'partitions'),
  );
}

async function readRegistrations(tree: LensTree) {
  const registered = await tree.live?.listChildren('brokers/ids');
  const registrations = await tree.mapConcurrently(registered, (name) => tree.readJson(`brokers/ids/${name}`));
  return { registered, registrations };
}

async function readPartitionZnodes(
  tree: LensTree,
  { topics, deletions, configs }: Pick<KafkaClusterState, 'topics' | 'deletions'> & { configs: readonly string[] },
  isGone: KafkaClusterState['isGone'],
) {
  const overrides = await readOverrides(tree, configs);
  const findMinIsr = createMinIsrLookup(overrides, tree.reader.hasReadEverything);
  const states = await readStates(tree, topics, isGone);
  // The znodes are not read atomically, so a broker may have started after the broker list was read. Such a broker can
  // already appear in the partition states. Read the registration of each missing broker again.
  const missing = new Set(states.flatMap(listReplicas).filter(isGone));
  const [started, deletedTopics] = await Promise.all([
    tree.mapConcurrently([...missing], (name) => tree.readJson(`brokers/ids/${name}`)),
    findDeletedTopics(tree, states, deletions),
  ]);
  return { overrides, findMinIsr, states, started, deletedTopics };
}

/**
 * Reads the controller's znode and determines whether the cluster has migrated to KRaft. A KRaft controller creates
 * this znode as persistent, so the check also works on an export that omits ephemeral znodes.
 */
async function readController(tree: LensTree) {
  const [znode, migration] = await Promise.all([tree.readJson('controller', 'brokerid'), tree.stat('migration')]);
  const controller = znode === null && tree.live === undefined ? undefined : znode;
  const isMigrated = (asInteger(controller?.json['kraftControllerEpoch']) ?? -1) >= 0;
  const emptyMigration = migration?.stat.dataLength === 0 && migration.stat.numChildren === 0 ? migration : null;
  const mayBeMigrated = isMigrated || (controller == null && migration !== null && emptyMigration === null);
  return { controller, isMigrated, mayBeMigrated, emptyMigration };
}

async function readReassignments(tree: LensTree): Promise<KafkaReassignment[]> {
  const znode = await tree.readJson('admin/reassign_partitions');
  if (znode == null) return [];

  return asArrayOrEmpty(znode.json['partitions'])
    .map(asObjectOrEmpty)
    .map((entry) => {
      const topic = asStringOrEmpty(entry['topic']);
      const index = asStringOrEmpty(entry['partition']);
      return { name: `${topic}-${index}`, path: znode.path, topic, index, targets: asStringArray(entry['replicas']) };
    });
}

/** `topics` can be a sample, and omits unreadable topics, so the absence of any other topic is checked. */
async function findStaleReassignments(
  tree: LensTree,
  reassignments: readonly KafkaReassignment[],
  topics: readonly LensZnodeWithJson[],
): Promise<KafkaReassignment[]> {
  const topicsByName = new Map(topics.map((topic) => [topic.name, topic]));
  const otherNames = new Set(reassignments.map(({ topic }) => topic).filter((name) => !topicsByName.has(name)));
  const missingNames = new Set(
    await tree.mapConcurrently(tree.reader.takeSample([...otherNames]), async (name) =>
      (await tree.stat(`brokers/topics/${name}`)) === null ? name : null,
    ),
  );

  return reassignments.filter(({ topic: name, index }) => {
    const topic = topicsByName.get(name);
    return topic === undefined ? missingNames.has(name) : listReplicas({ topic, index }).length === 0;
  });
}

const listReplicas = ({ topic, index }: Omit<KafkaPartitionZnodes, 'state'>): string[] =>
  asStringArray(asObjectOrEmpty(topic.json['partitions'])[index]);

/**
 * Reads the state of each partition. Partitions whose replicas have lost the largest fraction of their brokers are read
 * first.
 */
function readStates(
  tree: LensTree,
  topics: readonly LensZnodeWithJson[],
  isGone: KafkaClusterState['isGone'],
): Promise<KafkaPartitionZnodes[]> {
  const partitions = topics.flatMap((topic) =>
    Object.keys(asObjectOrEmpty(topic.json['partitions'])).map((index) => {
      const replicas = listReplicas({ topic, index });
      return { topic, index, lostShare: replicas.filter(isGone).length / (replicas.length || 1) };
    }),
  );
  return tree.mapConcurrently(
    partitions.sort((a, b) => b.lostShare - a.lostShare),
    async ({ topic, index }) => ({
      topic,
      index,
      state: await tree.readJson(`${topic.path}/partitions/${index}/state`, 'leader'),
    }),
  );
}

/**
 * Returns the topics that are being deleted. The partitions of these topics must not be reported as offline. A deletion
 * may have begun while the partition states were read, so topics with a leaderless partition are checked again.
 */
async function findDeletedTopics(
  tree: LensTree,
  states: readonly KafkaPartitionZnodes[],
  deletions: readonly LensZnodeMetadata[],
): Promise<Set<string>> {
  const leaderless = states.filter(
    ({ state }) => state === null || asStringOrEmpty(state?.json['leader']).startsWith('-'),
  );
  const deleted = await tree.mapConcurrently([...new Set(leaderless.map(({ topic }) => topic))], async (topic) => {
    const isMarked = (await tree.stat(`admin/delete_topics/${topic.name}`)) != null;
    return isMarked || (await tree.stat(topic.path)) === null ? topic : null;
  });
  return new Set([...deletions, ...deleted].map(({ name }) => name));
}

/**
 * Returns the addresses that a broker advertises. `endpoints` is preferred, because `host` is null if the broker has no
 * PLAINTEXT listener.
 */
function getBrokerAddresses({ endpoints, host, port }: UntypedJsonObject): string[] {
  const addresses = asStringArray(endpoints).map((endpoint) => endpoint.replace(/^[\w-]+:\/\//, ''));
  return addresses.length > 0 || typeof host !== 'string' ? addresses : [`${host}:${asStringOrEmpty(port)}`];
}

/** Returns the paths of the znodes that hold configuration overrides. */
async function listConfigEntities(tree: LensTree): Promise<string[]> {
  const lists = await tree.mapConcurrently(['brokers', 'clients', 'ips', 'topics', 'users'], async (type) =>
    tree.reader
      .takeSample(await tree.listChildren(`config/${type}`))
      .map((name) => tree.path(`config/${type}/${name}`)),
  );
  return lists.flat();
}

function readOverrides(tree: LensTree, paths: readonly string[]): Promise<KafkaConfigOverride[]> {
  return tree.mapConcurrently(paths, async (path) => {
    const znode = await tree.readJson(path);
    const config = znode === undefined ? undefined : asObjectOrEmpty(znode?.json['config']);
    return { path, entity: path.slice(tree.path('config/').length), config };
  });
}

/**
 * Creates a function that looks up min.insync.replicas. The function tries the topic's configuration, then the
 * configuration of the partition's leader broker, then the cluster default. If it reaches an unreadable configuration
 * before it finds a value, it returns undefined.
 */
function createMinIsrLookup(
  overrides: readonly KafkaConfigOverride[],
  isComplete: boolean,
): KafkaClusterStateForPartitions['findMinIsr'] {
  const configs = new Map(overrides.map(({ entity, config }) => [entity, config]));
  return (topic, leader) => {
    if (!isComplete && !configs.has(`topics/${topic}`)) return undefined;
    for (const entity of [`topics/${topic}`, `brokers/${leader}`, 'brokers/<default>']) {
      const config = configs.has(entity) ? configs.get(entity) : {};
      const minIsr = asInteger(config?.['min.insync.replicas']);
      if (config === undefined || minIsr !== undefined) return minIsr;
    }
    return undefined;
  };
}
