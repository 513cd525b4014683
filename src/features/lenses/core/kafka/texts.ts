/**
 * The texts of the report on a Kafka cluster: its summary lines, the questions that it answers, and
 * its tables.
 */

import { defineLensTexts } from '../kit/templates.ts';

export const KAFKA_LABELS = defineLensTexts('kafkaLabels', {
  brokers: { en: '{n} {n|broker|brokers}' },
  topics: { en: '{n} {n|topic|topics}' },
  partitions: { en: '{n} {n|partition|partitions}' },
  offline: { en: '{n} of {total} partitions {n|has|have} no leader' },
  allLed: { en: '{n|The only partition has|All {n} partitions have} a leader' },
  someLed: { en: '{n} of the scanned partitions {n|has|have} a leader recorded in ZooKeeper' },
  outdated: { en: 'The cluster state in ZooKeeper may be out of date' },
  kraftController: { en: 'KRaft controller {id}, registered {age} ago' },
  controls: { en: 'broker {id}, elected {age} ago' },
  clusterId: { en: '{id}, created {age} ago. A broker cannot start if its meta.properties has a different cluster ID' },
  onlyStaleMoves: { en: 'none that exists, but the plan in ZooKeeper still names {names}' },
  within: { en: 'in {time}' },
  atTimeout: { en: 'after zookeeper.session.timeout.ms' },
  gone: { en: 'offline' },
  silent: { en: 'disconnected' },
  controller: { en: 'controller' },
  registered: { en: 'registered' },
  none: { en: 'none' },
  marked: { en: 'marked for deletion' },
});

export const KAFKA_LENS_QUESTION_TEXTS = defineLensTexts('kafkaQuestions', {
  controller: { en: 'Which server is the controller?' },
  missing: { en: 'Which brokers are offline?' },
  moving: { en: 'Which partitions are being reassigned?' },
  clusterId: { en: 'What is the cluster ID?' },
});

export const KAFKA_TABLE_TEXTS = defineLensTexts('kafkaTables', {
  brokers: {
    key: 'brokers',
    title: { en: 'Brokers' },
    columns: {
      broker: { en: 'Broker', kind: 'text' },
      state: { en: 'State', kind: 'text' },
      address: { en: 'Address', kind: 'mono' },
      client: { en: 'Session source address', kind: 'mono' },
      ageMs: { en: 'Registration age', kind: 'span' },
      leads: { en: 'Leader count', kind: 'bar' },
      holds: { en: 'Replicas', kind: 'bar' },
    },
  },
  partitions: {
    key: 'partitions',
    title: { en: 'Partitions' },
    columns: {
      topic: { en: 'Topic', kind: 'mono' },
      partition: { en: 'Partition', kind: 'number' },
      replicas: { en: 'Replicas', kind: 'copies' },
      leader: { en: 'Leader', kind: 'text' },
      unchangedMs: { en: 'Time since last change', kind: 'span' },
    },
    subsets: {
      offline: { en: 'Offline' },
      belowMinIsr: { en: 'Under min ISR' },
      underReplicated: { en: 'Under-replicated' },
      moving: { en: 'Reassigning' },
      notPreferred: { en: 'Non-preferred leader' },
    },
  },
  topics: {
    key: 'topics',
    title: { en: 'Topics' },
    columns: {
      topic: { en: 'Topic', kind: 'mono' },
      state: { en: 'State', kind: 'text' },
      partitions: { en: 'Partitions', kind: 'bar' },
      factor: { en: 'Replication factor', kind: 'number' },
      ageMs: { en: 'Age', kind: 'span' },
    },
  },
  settings: {
    key: 'settings',
    title: { en: 'Configuration overrides' },
    columns: {
      entity: { en: 'Entity', kind: 'mono' },
      setting: { en: 'Setting', kind: 'mono' },
      value: { en: 'Value', kind: 'mono' },
    },
  },
});
