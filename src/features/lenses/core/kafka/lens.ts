/** Defines the lens for Kafka in ZooKeeper mode: brokers, the controller, partitions and replicas. */

import type { LensCell, ReplicaSyncState, LensQuestionAndAnswer, LensTable, LocalizedText } from '../../contract.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { asInteger, asStringOrEmpty, flattenToDisplayFields, maskAndTruncateValue } from '../kit/fields.ts';
import { countExpectedNamesFound, type Lens } from '../kit/lens.ts';
import { formatLocalizedCounts, formatNameList, renderLensTemplate, formatLocalizedDuration } from '../kit/phrases.ts';
import {
  createLensQuestionAndAnswer,
  groupByKeys,
  formatNamesOrNone,
  LOCALIZED_NONE,
  buildLensTable,
  createHighlightedCell,
} from '../kit/report.ts';
import type { LensTree } from '../kit/tree.ts';
import { readKafkaCluster, type KafkaBroker, type KafkaClusterState } from './cluster.ts';
import { findKafkaProblems } from './findings.ts';
import { KAFKA_NODE_DESCRIPTIONS } from './nodes.ts';
import type { KafkaPartition } from './partitions.ts';
import { KAFKA_LENS_QUESTION_TEXTS, KAFKA_TABLE_TEXTS, KAFKA_LABELS } from './texts.ts';

/** Matches the Kafka settings that hold secrets although their names contain no word such as "password". */
const CREDENTIAL_SETTINGS = /^SCRAM-|sasl\.jaas\.config$/i;

export const kafkaLens: Lens = {
  id: 'kafka',
  name: 'Kafka',
  defaultPaths: ['*[Kk]afka*', '*[Kk]afka*/*'],
  markerNames: ['brokers', 'controller_epoch', 'isr_change_notification'],
  nodes: KAFKA_NODE_DESCRIPTIONS,

  async recognise(tree, names) {
    if (
      !names.includes('brokers') ||
      countExpectedNamesFound(names, [
        'controller',
        'controller_epoch',
        'cluster',
        'config',
        'admin',
        'isr_change_notification',
      ]) < 2
    )
      return null;
    const [idsNode, topicsNode, id, epoch, brokers, topics] = await Promise.all([
      tree.stat('brokers/ids'),
      tree.stat('brokers/topics'),
      tree.readJson('cluster/id', 'id'),
      tree.read('controller_epoch'),
      tree.live?.countChildren('brokers/ids'),
      tree.countChildren('brokers/topics'),
    ]);
    if (idsNode === null || topicsNode === null) return null;
    const certain = id != null || asInteger(epoch?.text) !== undefined;
    if (!certain && (epoch?.text || !names.includes('isr_change_notification'))) return null;
    return { certain, brief: formatLocalizedCounts([KAFKA_LABELS.brokers, brokers], [KAFKA_LABELS.topics, topics]) };
  },

  async read(tree) {
    const cluster = await readKafkaCluster(tree);
    return {
      headline: buildHeadline(cluster, tree),
      findings: findKafkaProblems(cluster, tree),
      answers: buildAnswers(cluster),
      tables: buildTables(cluster, tree.reader),
    };
  },
};

function buildHeadline({ partitions, mayBeOutdated }: KafkaClusterState, tree: LensTree): LocalizedText | null {
  if (mayBeOutdated) return renderLensTemplate(KAFKA_LABELS.outdated);
  const offline = partitions.filter(({ is }) => is.offline).length;
  const withLeader = partitions.filter(({ leader }) => leader != null).length;
  if (offline > 0) return renderLensTemplate(KAFKA_LABELS.offline, { n: offline, total: partitions.length });
  if (withLeader === 0) return null;
  return renderLensTemplate(
    tree.reader.hasReadEverything && withLeader === partitions.length ? KAFKA_LABELS.allLed : KAFKA_LABELS.someLed,
    { n: withLeader },
  );
}

function describeReassignments(cluster: KafkaClusterState): LocalizedText | undefined {
  const { partitions, staleReassignments, knowsAssignments } = cluster;
  const moving = partitions.filter(({ is }) => is.moving);
  if (moving.length > 0 || staleReassignments.length === 0 || !knowsAssignments)
    return formatNamesOrNone(moving, knowsAssignments);

  const names = formatNameList(staleReassignments.map(({ name }) => name));
  return renderLensTemplate(KAFKA_LABELS.onlyStaleMoves, { names });
}

function buildAnswers(cluster: KafkaClusterState): LensQuestionAndAnswer[] {
  const { id, controller, isMigrated, brokers, knowsAssignments } = cluster;
  const template = isMigrated ? KAFKA_LABELS.kraftController : KAFKA_LABELS.controls;
  const controllerText =
    controller &&
    renderLensTemplate(template, {
      id: asStringOrEmpty(controller.json['brokerid']),
      age: formatLocalizedDuration(controller.ageMs),
    });
  const clusterIdText =
    id &&
    renderLensTemplate(KAFKA_LABELS.clusterId, {
      id: asStringOrEmpty(id.json['id']),
      age: formatLocalizedDuration(id.ageMs),
    });
  return [
    createLensQuestionAndAnswer(
      KAFKA_LENS_QUESTION_TEXTS.controller,
      controllerText === null ? LOCALIZED_NONE : controllerText,
      controller?.path,
    ),
    createLensQuestionAndAnswer(
      KAFKA_LENS_QUESTION_TEXTS.missing,
      formatNamesOrNone(
        brokers.filter(({ node }) => node === null).map(({ name }) => ({ name: `broker ${name}` })),
        knowsAssignments,
      ),
    ),
    createLensQuestionAndAnswer(KAFKA_LENS_QUESTION_TEXTS.moving, describeReassignments(cluster)),
    createLensQuestionAndAnswer(
      KAFKA_LENS_QUESTION_TEXTS.clusterId,
      clusterIdText === null ? LOCALIZED_NONE : clusterIdText,
      id?.path,
    ),
  ];
}

function formatBrokerState({ name, node, owner }: KafkaBroker, { controller }: KafkaClusterState): LensCell {
  if (node == null) return node === null ? createHighlightedCell('error', KAFKA_LABELS.gone) : null;
  if (owner?.connected === false) return createHighlightedCell('error', KAFKA_LABELS.silent);
  return asStringOrEmpty(controller?.json['brokerid']) === name
    ? createHighlightedCell('leader', KAFKA_LABELS.controller)
    : renderLensTemplate(KAFKA_LABELS.registered);
}

function getReplicaSyncState(
  broker: string,
  { leader, isr }: KafkaPartition,
  { isGone }: KafkaClusterState,
): ReplicaSyncState {
  if (isGone(broker)) return 'gone';
  if (leader === undefined) return 'unknown';
  if (leader === broker) return 'leader';
  return isr.includes(broker) ? 'inSync' : 'behind';
}

function buildTables(cluster: KafkaClusterState, { isSample, price }: LensTree['reader']): LensTable[] {
  const isWithheld = isSample || price.isExceeded;
  const partitionsByTopic = groupByKeys(cluster.partitions, ({ topic }) => topic);
  const deleted = new Set(cluster.deletions.map(({ name }) => name));
  const settings = cluster.overrides.flatMap(({ entity, path, config }) =>
    Object.entries(config ?? {}).map(([name, value]) => ({ entity, path, name, value: asStringOrEmpty(value) })),
  );
  return [
    buildLensTable(KAFKA_TABLE_TEXTS.brokers, cluster.brokers, (broker) => {
      const { name, node, session, addresses, holds, owner } = broker;
      return {
        path: node?.path ?? null,
        session,
        fields: flattenToDisplayFields(node?.json),
        cells: {
          broker: name,
          state: formatBrokerState(broker, cluster),
          address: addresses.join(', '),
          client: owner?.address,
          ageMs: node?.ageMs,
          leads: isWithheld ? null : holds.filter(({ leader }) => leader === name).length,
          holds: isSample || (isWithheld && holds.length === 0) ? null : holds.length,
        },
      };
    }),
    buildLensTable(KAFKA_TABLE_TEXTS.partitions, cluster.partitions, (partition) => {
      const { path, is, topic, index, replicas, leader, unchangedMs, isStateOutdated } = partition;
      const copies = replicas.map((name) => ({ name, state: getReplicaSyncState(name, partition, cluster) }));
      return {
        path,
        is,
        cells: {
          topic,
          partition: asInteger(index),
          replicas: { copies },
          leader: is.offline ? createHighlightedCell('error', KAFKA_LABELS.none) : leader,
          unchangedMs: isStateOutdated || cluster.mayBeOutdated ? null : unchangedMs,
        },
      };
    }),
    buildLensTable(KAFKA_TABLE_TEXTS.topics, cluster.topics, ({ name, path, ageMs }) => {
      const topicPartitions = partitionsByTopic.get(name) ?? [];
      return {
        path,
        cells: {
          topic: name,
          state: deleted.has(name) ? createHighlightedCell('warning', KAFKA_LABELS.marked) : null,
          partitions: topicPartitions.length,
          factor: topicPartitions[0]?.replicas.length,
          ageMs,
        },
      };
    }),
    buildLensTable(KAFKA_TABLE_TEXTS.settings, settings, ({ entity, path, name, value }) => ({
      path,
      cells: {
        entity,
        setting: name,
        value: CREDENTIAL_SETTINGS.test(name) ? SECRET_MASK : maskAndTruncateValue(name, value),
      },
    })),
  ];
}
