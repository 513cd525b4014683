/** Derives the state of a Kafka partition from its topic's assignment and its state znode. */

import { asObjectOrEmpty, asStringOrEmpty, asStringArray } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import { ELECTION_GRACE_MS, isWithinGracePeriod } from '../kit/restarts.ts';
import type { LensZnodeWithJson } from '../kit/tree.ts';

export interface KafkaPartition {
  /** The topic and the partition's index, such as `orders-4`. */
  readonly name: string;
  readonly path: string;
  readonly topic: string;
  readonly index: string;
  /** The IDs of the assigned brokers. The first is the preferred leader. */
  readonly replicas: readonly string[];
  /**
   * The replicas that must be in sync before the partition's reassignment can finish. Empty if there is no
   * reassignment.
   */
  readonly targets: readonly string[];
  /**
   * The leader's broker ID. This field and `isr` omit brokers that are no longer registered. The state znode may still
   * list such a broker, because only a running controller updates that znode.
   */
  readonly leader: ZnodeLookupResult<string>;
  readonly isr: readonly string[];
  /** The ISR as it is stored in the state znode. */
  readonly lastIsr: readonly string[];
  /** The replication factor minus the size of the ISR. */
  readonly missingReplicas: number;
  /** The min.insync.replicas that is stored in ZooKeeper, if any. */
  readonly minIsr: number | undefined;
  /** The time since the state znode was last written. */
  readonly unchangedMs: number | null | undefined;
  /** Whether the state znode still lists an unregistered broker. No znode records when that broker left. */
  readonly isStateOutdated: boolean;
  readonly is: Readonly<Record<'offline' | 'belowMinIsr' | 'underReplicated' | 'moving' | 'notPreferred', boolean>>;
}

export interface KafkaPartitionZnodes {
  readonly topic: LensZnodeWithJson;
  readonly index: string;
  readonly state: ZnodeLookupResult<LensZnodeWithJson>;
}

export interface KafkaClusterStateForPartitions {
  readonly isGone: (broker: string) => boolean;
  readonly deletedTopics: ReadonlySet<string>;
  /** The target replicas in /admin/reassign_partitions, by partition name. */
  readonly plan: ReadonlyMap<string, readonly string[]>;
  readonly findMinIsr: (topic: string, leader: string) => number | undefined;
}

function readLeader(
  { topic, state }: KafkaPartitionZnodes,
  { isGone }: KafkaClusterStateForPartitions,
): ZnodeLookupResult<string> {
  // Right after a topic or partition is added, the controller has not created its state znode yet. The leader is then
  // unknown, and not missing.
  if (state === null && isWithinGracePeriod(topic.unchangedMs, ELECTION_GRACE_MS)) return undefined;
  const leader = asStringOrEmpty(state?.json['leader']);
  return state && (leader.startsWith('-') || isGone(leader) ? null : leader);
}

export function toKafkaPartition(
  znodes: KafkaPartitionZnodes,
  context: KafkaClusterStateForPartitions,
): KafkaPartition {
  const { topic, index, state } = znodes;
  const listBrokers = (field: string): string[] => asStringArray(asObjectOrEmpty(topic.json[field])[index]);

  const name = `${topic.name}-${index}`;
  const replicas = listBrokers('partitions');
  const adding = listBrokers('adding_replicas');
  const removing = listBrokers('removing_replicas');
  const targets =
    adding.length + removing.length > 0
      ? replicas.filter((broker) => !removing.includes(broker))
      : (context.plan.get(name) ?? []);

  const leader = readLeader(znodes, context);
  const lastIsr = asStringArray(state?.json['isr']);
  const isr = lastIsr.filter((broker) => !context.isGone(broker));
  const missingReplicas = replicas.length - adding.length - isr.length;

  // Kafka removes the partition leaders when it deletes a topic, so a missing leader is then not a problem.
  const isDeleted = context.deletedTopics.has(topic.name);
  const hasLeader = !isDeleted && leader != null;
  const minIsr = hasLeader ? context.findMinIsr(topic.name, leader) : undefined;

  return {
    name,
    path: state?.path ?? topic.path,
    topic: topic.name,
    index,
    replicas,
    targets,
    leader,
    isr,
    lastIsr,
    missingReplicas,
    minIsr,
    unchangedMs: state?.unchangedMs,
    // If the state znode says that there is no leader (-1), it is not outdated. In that case, the controller
    // deliberately leaves the last replica in the ISR, even if that broker is gone.
    isStateOutdated:
      !asStringOrEmpty(state?.json['leader']).startsWith('-') && (leader === null || isr.length < lastIsr.length),
    is: {
      offline: !isDeleted && leader === null,
      // Since 3.7, Kafka caps min.insync.replicas at the number of replicas (Partition.effectiveMinIsr).
      belowMinIsr: isr.length < Math.min(minIsr ?? 0, replicas.length),
      underReplicated: hasLeader && missingReplicas > 0,
      moving: targets.length > 0,
      notPreferred: hasLeader && leader !== replicas[0] && isr.includes(replicas[0] ?? ''),
    },
  };
}
