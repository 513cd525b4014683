/** Reads a Kafka cluster as `kafka.zk.ZkData` lays it out (up to Kafka 3.9). */

import { asList, asNumber, asObject, asText, asTexts, type Json } from '../kit/fields.ts';
import { expand } from '../kit/patterns.ts';
import { byName, type Owner, type Seen } from '../kit/reader.ts';
import { grouped } from '../kit/report.ts';
import type { JsonZNode, NodeFacts, Tree } from '../kit/tree.ts';

export interface Partition {
  /** `orders-4` */
  readonly name: string;
  readonly path: string;
  readonly topic: string;
  readonly index: string;
  /** The first is the preferred leader. */
  readonly replicas: readonly string[];
  /** These two without the brokers that are gone: with no controller, nobody takes them out of the node. */
  readonly leader: Seen<string>;
  readonly isr: readonly string[];
  /** As the node says. */
  readonly lastIsr: readonly string[];
  readonly unchangedMs: number | null | undefined;
  readonly is: Readonly<Record<'offline' | 'belowMinIsr' | 'underReplicated' | 'moving' | 'notPreferred', boolean>>;
}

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
  /** `topics/orders` */
  readonly entity: string;
  readonly path: string;
  readonly config: Json;
}

export interface Cluster {
  readonly id: Seen<JsonZNode>;
  readonly controller: Seen<JsonZNode>;
  readonly isMigrated: boolean;
  /** Whether brokers and assignments were read whole. */
  readonly knowsAssignments: boolean;
  readonly brokers: readonly Broker[];
  readonly isGone: (broker: string) => boolean;
  readonly topics: readonly JsonZNode[];
  readonly partitions: readonly Partition[];
  readonly deletions: readonly NodeFacts[];
  readonly overrides: readonly Override[];
}

/** Brokers and the controller come first, partitions last: they are what a bound cuts short. */
export async function readCluster(tree: Tree): Promise<Cluster> {
  const [id, controller, registered] = await Promise.all([
    tree.json('cluster/id', 'id'),
    tree.live?.json('controller', 'brokerid'),
    tree.live?.names('brokers/ids'),
  ]);
  // Brokers that have moved to KRaft no longer register here (KIP-866).
  const isMigrated = (asNumber(controller?.json['kraftControllerEpoch']) ?? -1) >= 0;
  const alive = new Set(registered);
  const isGone = (broker: string): boolean => registered !== undefined && !isMigrated && !alive.has(broker);
  const nodes = new Map(
    (await tree.each(registered, (name) => tree.json(`brokers/ids/${name}`))).map((node) => [node.name, node]),
  );
  const owners = await tree.reader.source.owners([...nodes.values()].flatMap(({ session }) => session ?? []));
  const deletions = await tree.each(await tree.names('admin/delete_topics'), (name) =>
    tree.stat(`admin/delete_topics/${name}`),
  );
  const plan = asList((await tree.json('admin/reassign_partitions'))?.json['partitions']).map(asObject);
  const topics = await tree.each(await tree.names('brokers/topics'), (name) =>
    tree.json(`brokers/topics/${name}`, 'partitions'),
  );
  const knowsAssignments = tree.reader.isWhole && !isMigrated;
  const overrides = await readOverrides(tree);
  const around: Around = {
    isGone,
    deleted: new Set(deletions.map(({ name }) => name)),
    planned: new Set(plan.map(({ topic, partition }) => `${asText(topic)}-${asText(partition)}`)),
    minIsr: new Map(overrides.map(({ entity, config }) => [entity, asNumber(config['min.insync.replicas'])])),
  };
  // Those that have lost most of their brokers are read first.
  const assigned = topics
    .flatMap((topic) =>
      Object.entries(asObject(topic.json['partitions'])).map(([index, replicas]) => ({
        topic,
        index,
        lost: asTexts(replicas).filter(isGone).length / (asList(replicas).length || 1),
      })),
    )
    .sort((a, b) => b.lost - a.lost);
  const partitions = await tree.each(assigned, async ({ topic, index }) =>
    partitionOf(topic, index, await tree.json(`${topic.path}/partitions/${index}/state`, 'leader'), around),
  );
  const held = grouped(partitions, ({ replicas }) => replicas);
  const brokers = [...new Set([...alive, ...held.keys()])].sort(byName).map((name): Broker => {
    const node = isGone(name) ? null : nodes.get(name);
    const path = node?.path ?? tree.path('brokers/ids');
    return {
      name,
      path,
      node,
      session: node?.session,
      owner: owners.get(node?.session ?? 0n),
      addresses: addressesOf(node?.json ?? {}),
      holds: held.get(name) ?? [],
    };
  });
  return { id, controller, isMigrated, knowsAssignments, brokers, isGone, topics, partitions, deletions, overrides };
}

/** `host` is null where there is no PLAINTEXT listener. */
function addressesOf({ endpoints, host, port }: Json): string[] {
  const addresses = asTexts(endpoints).map((endpoint) => endpoint.replace(/^[\w-]+:\/\//, ''));
  return addresses.length > 0 || typeof host !== 'string' ? addresses : [`${host}:${asText(port)}`];
}

async function readOverrides(tree: Tree): Promise<Override[]> {
  const entities = await expand(tree, 'config/{brokers,clients,ips,topics,users}/*');
  return tree.each(entities, async ({ path }) => ({
    path,
    entity: path.slice(tree.path('config/').length),
    config: asObject((await tree.json(path))?.json['config']),
  }));
}

interface Around {
  readonly isGone: Cluster['isGone'];
  readonly deleted: ReadonlySet<string>;
  readonly planned: ReadonlySet<string>;
  readonly minIsr: ReadonlyMap<string, number | undefined>;
}

function partitionOf(
  topic: JsonZNode,
  index: string,
  state: Seen<JsonZNode>,
  { isGone, deleted, planned, minIsr }: Around,
): Partition {
  const listed = (field: string): string[] => asTexts(asObject(topic.json[field])[index]);
  const name = `${topic.name}-${index}`;
  const replicas = listed('partitions');
  const adding = listed('adding_replicas');
  const named = asText(state?.json['leader']);
  const leader = state && (named.startsWith('-') || isGone(named) ? null : named);
  const lastIsr = asTexts(state?.json['isr']);
  const isr = lastIsr.filter((broker) => !isGone(broker));
  // A deletion takes the leaders away on purpose.
  const counts = !deleted.has(topic.name);
  const isLed = counts && leader != null;
  return {
    name,
    path: state?.path ?? topic.path,
    topic: topic.name,
    index,
    replicas,
    leader,
    isr,
    lastIsr,
    unchangedMs: state?.unchangedMs,
    is: {
      offline: counts && leader === null,
      belowMinIsr: isLed && isr.length < (minIsr.get(`topics/${topic.name}`) ?? minIsr.get('brokers/<default>') ?? 0),
      underReplicated: isLed && isr.length < replicas.length - adding.length,
      moving: planned.has(name) || adding.length + listed('removing_replicas').length > 0,
      notPreferred: isLed && leader !== replicas[0] && isr.includes(replicas[0] ?? ''),
    },
  };
}
