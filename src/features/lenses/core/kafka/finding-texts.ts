/**
 * The messages for problems that the app detects in Kafka's znodes. The product tests reproduce the confirmed ones on
 * a real Kafka cluster, and run the commands that the messages suggest.
 */

import { defineLensTexts } from '../kit/templates.ts';

const MARKED_FOR_DELETION = {
  en: '{n|Topic {name} has been|Topics {names} are still} marked for deletion{n| for {age}|}',
} as const;
const LIST_REASSIGNMENTS = 'kafka-reassign-partitions.sh --bootstrap-server {server} --list';

export const KAFKA_FINDING_TEXTS = defineLensTexts('kafkaFindings', {
  brokerGone: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n|Broker {names} is|Brokers {names} are} not registered' },
    text: {
      en: 'The {n|broker hosts|brokers host} replicas of {held}, but {n|has no znode|have no znodes} under brokers/ids.',
    },
    steps: [
      { en: 'Check the broker’s server.log, and start the broker again.' },
      {
        en: 'If the broker’s disks are lost, start an empty broker with broker.id={name}. The new broker copies each partition from its leader. Do this only if all partitions are online. If the old broker held the last in-sync replica of a partition, replacing the broker loses all messages in that partition.',
        risk: 'destructive',
      },
    ],
  },
  brokerRestarting: {
    severity: 'info',
    confidence: 'inferred',
    title: { en: '{n|Broker|Brokers} {names} may be restarting' },
    text: {
      en: 'The {n|broker is|brokers are} not registered. {n|It hosts|They host} replicas of {held}, and the partition state changed less than {grace} ago. In ZooKeeper, a restart looks the same as a crash. If the {n|broker is|brokers are} still missing after {grace}, this finding becomes an error.',
    },
  },
  staleSession: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'Broker {n|ID {names} is held by a |IDs {names} are held by }disconnected {n|session|sessions}' },
    text: {
      en: 'The broker has crashed or is reconnecting. The session expires {when}. Until then, a broker that starts with the same ID fails with NodeExists.',
    },
    steps: [
      {
        en: 'If the broker has crashed, wait until the session expires, and then start the broker. You do not need to delete any znodes.',
      },
    ],
  },
  persistent: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n|Znode {names} is|Znodes {names} are} persistent, but must be ephemeral' },
    text: {
      en: 'Kafka did not create this znode, and the znode never expires. A persistent znode under brokers/ids prevents the broker with that ID from starting (NodeExists). A persistent /controller znode prevents the brokers from electing a controller.',
    },
    steps: [{ en: 'Delete {names}, and start any broker that failed to start.', risk: 'destructive' }],
  },
  noController: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'The cluster has no active controller' },
    text: {
      en: 'Until a broker becomes the controller, Kafka cannot elect partition leaders, or create or delete topics.',
    },
    steps: [
      {
        en: 'Start a broker. If brokers are running but no controller is elected within seconds, check controller.log on those brokers.',
      },
    ],
  },
  controllerElection: {
    severity: 'info',
    confidence: 'inferred',
    title: { en: 'A controller election appears to be in progress' },
    text: {
      en: 'There is no controller, and a broker has just stopped. Another broker normally takes over within seconds.',
    },
  },
  offline: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n|Partition {names} is|Partitions {names} are} offline' },
    text: {
      en: 'Clients cannot produce to or consume from a partition that has no leader. Last in-sync replicas (ISR) of {name}: {last}.',
    },
    steps: [
      {
        en: 'Start a broker that was in the partition’s last ISR and still has its data. This recovers the partition without losing committed messages.',
      },
      {
        en: 'If no broker from the last ISR still has its data, run an unclean leader election. Messages that the new leader has not replicated are lost permanently.',
        command:
          'kafka-leader-election.sh --bootstrap-server {server} --election-type UNCLEAN --topic {topic} --partition {index}',
        risk: 'destructive',
      },
    ],
  },
  belowMinIsr: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n} {n|partition has|partitions have} fewer in-sync replicas than min.insync.replicas' },
    text: { en: 'Writes to {names} with acks=all fail with NOT_ENOUGH_REPLICAS.' },
    steps: [
      {
        en: 'List the affected partitions. Then start or repair each broker that has dropped out of a partition’s ISR.',
        command: 'kafka-topics.sh --bootstrap-server {server} --describe --under-min-isr-partitions',
      },
    ],
  },
  minIsrTooHigh: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: 'min.insync.replicas exceeds the number of replicas of {names}' },
    text: {
      en: 'For {name}, min.insync.replicas is {minIsr} and the number of replicas is {replicas}. In this case, Kafka 3.7 and later require all replicas to be in sync. Older releases reject every write with acks=all.',
    },
  },
  underReplicated: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{n} {n|partition is|partitions are} under-replicated' },
    text: { en: '{n||The affected partitions are {names}. }{name} has {isr} of {replicas} replicas in sync.' },
    steps: [
      {
        en: 'Start the missing brokers. If a replica on a running broker stays out of sync, check the broker’s log directories for errors.',
        command: 'kafka-log-dirs.sh --bootstrap-server {server} --describe --topic-list {topic}',
      },
    ],
  },
  isrShrunk: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: '{n} {n|partition is|partitions are} missing one in-sync replica' },
    text: {
      en: 'The state of {names} changed less than {grace} ago. This is normal while a broker restarts. If a replica stays out of sync, this finding becomes a warning. Zooscope cannot read server.properties. If min.insync.replicas is set in that file, Zooscope cannot check whether enough replicas are still in sync.',
    },
  },
  deletionBlocked: {
    severity: 'warning',
    confidence: 'confirmed',
    title: MARKED_FOR_DELETION,
    text: { en: 'The replicas of {name} on broker {gone} cannot be deleted until that broker is running.' },
    steps: [{ en: 'Start broker {gone}. Kafka then completes the deletion, so you do not need to delete any znodes.' }],
  },
  deletionSlow: {
    severity: 'warning',
    confidence: 'confirmed',
    title: MARKED_FOR_DELETION,
    text: {
      en: 'All brokers that host {name} are registered, so the deletion is not waiting for a broker. A replica may be in a failed log directory, or a partition reassignment may be in progress. Kafka postpones the deletion in both cases.',
    },
    steps: [
      {
        en: 'Check the log directories for errors. If a directory has failed, repair it and restart the broker.',
        command: 'kafka-log-dirs.sh --bootstrap-server {server} --describe --topic-list {name}',
      },
      { en: 'Check whether the topic’s partitions are being reassigned.', command: LIST_REASSIGNMENTS },
    ],
  },
  deletionPending: {
    severity: 'info',
    confidence: 'unknown',
    title: MARKED_FOR_DELETION,
    text: {
      en: 'Kafka deletes a topic only when all brokers that host it are running. The state of those brokers could not be determined from ZooKeeper.',
    },
  },
  moveStuck: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: 'The reassignment of {names} is waiting for a broker that is not registered' },
    text: {
      en: 'The reassignment completes only when all target replicas are in sync, including the replica on broker {gone}.',
    },
    steps: [
      { en: 'List the reassignments, and start broker {gone}.', command: LIST_REASSIGNMENTS },
      {
        en: 'Alternatively, cancel the reassignment. Replace FILE with the JSON file that started the reassignment. The replication throttles remain, because Kafka cannot remove them from a stopped broker.',
        command:
          'kafka-reassign-partitions.sh --bootstrap-server {server} --cancel --preserve-throttles --reassignment-json-file FILE',
      },
    ],
  },
  // KafkaController.processZkPartitionReassignment runs only when the znode is created or a controller is elected.
  moveStale: {
    severity: 'warning',
    confidence: 'inferred',
    title: { en: 'A reassignment names {n|a partition that does|partitions that do} not exist: {names}' },
    text: {
      en: 'The topic may have been deleted, so this reassignment cannot complete. While {path} exists, tools that start reassignments through ZooKeeper cannot start another.',
    },
    steps: [
      {
        en: 'If the entry stays, restart the broker that is the controller. The next controller reads the plan again, and drops the partitions that do not exist.',
      },
    ],
  },
  notPreferred: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: '{n} {n|partition is|partitions are} not led by {n|its|their} preferred replica' },
    text: {
      en: 'The preferred replica is in sync, but is not the partition’s leader. Until it becomes the leader again, the load on the brokers may be unbalanced. Kafka moves the leadership back automatically if auto.leader.rebalance.enable is true.',
    },
    steps: [
      {
        en: 'Run a preferred leader election now.',
        command:
          'kafka-leader-election.sh --bootstrap-server {server} --election-type PREFERRED --all-topic-partitions',
      },
    ],
  },
  loopback: {
    severity: 'info',
    confidence: 'confirmed',
    title: {
      en: '{n|Broker {names} advertises only a loopback address|Brokers {names} advertise only loopback addresses}',
    },
    text: {
      en: 'Clients on other hosts or in other containers cannot connect to the broker’s loopback address. To allow remote clients, set advertised.listeners.',
    },
  },
  migrationEmpty: {
    severity: 'info',
    confidence: 'inferred',
    title: { en: 'The empty znode {path} can hang a migration to KRaft' },
    text: {
      en: 'zookeeper-security-migration.sh creates this znode without data. It does no harm in ZooKeeper mode, but a KRaft controller without the fix for KAFKA-19480 cannot parse it, and retries forever.',
    },
    steps: [
      { en: 'Before you migrate, check that {path} is still empty, and delete it. The controller creates it again.' },
    ],
  },
  migrated: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: 'A KRaft controller manages this cluster' },
    text: {
      en: 'The migration to KRaft makes the /controller znode persistent. Deleting that znode is one of the steps that roll back the migration. Brokers in KRaft mode do not register in ZooKeeper. After the migration is finalised, Kafka no longer updates its znodes.',
    },
  },
});
