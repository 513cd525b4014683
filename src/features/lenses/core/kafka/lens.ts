/** Defines the lens for Kafka in ZooKeeper mode: brokers, the controller, partitions and replicas. */

import type { Cell, CopyState, LensAnswer, LensTable, Phrase } from '../../contract.ts';
import { HIDDEN } from '../../../../core/values/secrets.ts';
import { asNumber, asText, fieldsOf, shown } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, say, span } from '../kit/phrases.ts';
import { answerTo, grouped, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { readCluster, type Broker, type Cluster } from './cluster.ts';
import { findProblems } from './findings.ts';
import { NODES } from './nodes.ts';
import type { Partition } from './partitions.ts';
import { QUESTIONS, TABLES, WORDS } from './texts.ts';

/** These settings hold secrets, although their names contain no word such as "password". */
const CREDENTIALS = /^SCRAM-|sasl\.jaas\.config$/i;

export const kafka: Lens = {
  id: 'kafka',
  name: 'Kafka',
  usual: ['*[Kk]afka*', '*[Kk]afka*/*'],
  telltales: ['brokers', 'controller_epoch', 'isr_change_notification'],
  nodes: NODES,

  async recognise(tree, names) {
    if (
      !names.includes('brokers') ||
      countOf(names, ['controller', 'controller_epoch', 'cluster', 'config', 'admin', 'isr_change_notification']) < 2
    )
      return null;
    if (countOf((await tree.names('brokers')) ?? ['ids', 'topics'], ['ids', 'topics']) < 2) return null;
    const [id, epoch, brokers, topics] = await Promise.all([
      tree.json('cluster/id', 'id'),
      tree.read('controller_epoch'),
      tree.live?.count('brokers/ids'),
      tree.count('brokers/topics'),
    ]);
    const certain = id != null || asNumber(epoch?.text) !== undefined;
    if (!certain && (epoch?.text || !names.includes('isr_change_notification'))) return null;
    return { certain, brief: counted([WORDS.brokers, brokers], [WORDS.topics, topics]) };
  },

  async read(tree) {
    const cluster = await readCluster(tree);
    return {
      headline: headlineOf(cluster, tree),
      findings: findProblems(cluster, tree),
      answers: answersOf(cluster),
      tables: tablesOf(cluster),
    };
  },
};

function headlineOf({ partitions, mayBeOutdated }: Cluster, tree: Tree): Phrase | null {
  if (mayBeOutdated) return say(WORDS.outdated);
  const offline = partitions.filter(({ is }) => is.offline).length;
  const led = partitions.filter(({ leader }) => leader != null).length;
  if (offline > 0) return say(WORDS.offline, { n: offline, total: partitions.length });
  if (led === 0) return null;
  return say(tree.reader.isWhole && led === partitions.length ? WORDS.allLed : WORDS.someLed, { n: led });
}

function answersOf({ id, controller, isMigrated, brokers, partitions, knowsAssignments }: Cluster): LensAnswer[] {
  const words = isMigrated ? WORDS.kraftController : WORDS.controls;
  const controls = controller && say(words, { id: asText(controller.json['brokerid']), age: span(controller.ageMs) });
  const isCalled = id && say(WORDS.clusterId, { id: asText(id.json['id']), age: span(id.ageMs) });
  return [
    answerTo(QUESTIONS.controller, controls === null ? NONE : controls, controller?.path),
    answerTo(
      QUESTIONS.missing,
      namesOr(
        brokers.filter(({ node }) => node === null).map(({ name }) => ({ name: `broker ${name}` })),
        knowsAssignments,
      ),
    ),
    answerTo(
      QUESTIONS.moving,
      namesOr(
        partitions.filter(({ is }) => is.moving),
        knowsAssignments,
      ),
    ),
    answerTo(QUESTIONS.clusterId, isCalled === null ? NONE : isCalled, id?.path),
  ];
}

function brokerState({ name, node, owner }: Broker, { controller }: Cluster): Cell {
  if (node == null) return node === null ? toned('wrong', WORDS.gone) : null;
  if (owner?.connected === false) return toned('wrong', WORDS.silent);
  return asText(controller?.json['brokerid']) === name ? toned('leads', WORDS.controller) : say(WORDS.registered);
}

function copyState(broker: string, { leader, isr }: Partition, { isGone }: Cluster): CopyState {
  if (isGone(broker)) return 'gone';
  if (leader === undefined) return 'unknown';
  if (leader === broker) return 'leader';
  return isr.includes(broker) ? 'inSync' : 'behind';
}

function tablesOf(cluster: Cluster): LensTable[] {
  const ofTopic = grouped(cluster.partitions, ({ topic }) => topic);
  const deleted = new Set(cluster.deletions.map(({ name }) => name));
  const settings = cluster.overrides.flatMap(({ entity, path, config }) =>
    Object.entries(config ?? {}).map(([name, value]) => ({ entity, path, name, value: asText(value) })),
  );
  return [
    tableOf(TABLES.brokers, cluster.brokers, (broker) => {
      const { name, node, session, addresses, holds, owner } = broker;
      return {
        path: node?.path ?? null,
        session,
        fields: fieldsOf(node?.json),
        cells: {
          broker: name,
          state: brokerState(broker, cluster),
          address: addresses.join(', '),
          client: owner?.address,
          ageMs: node?.ageMs,
          leads: holds.filter(({ leader }) => leader === name).length,
          holds: holds.length,
        },
      };
    }),
    tableOf(TABLES.partitions, cluster.partitions, (partition) => {
      const { path, is, topic, index, replicas, leader, unchangedMs, isStateOutdated } = partition;
      const copies = replicas.map((name) => ({ name, state: copyState(name, partition, cluster) }));
      return {
        path,
        is,
        cells: {
          topic,
          partition: asNumber(index),
          replicas: { copies },
          leader: is.offline ? toned('wrong', WORDS.none) : leader,
          unchangedMs: isStateOutdated || cluster.mayBeOutdated ? null : unchangedMs,
        },
      };
    }),
    tableOf(TABLES.topics, cluster.topics, ({ name, path, ageMs }) => {
      const own = ofTopic.get(name) ?? [];
      return {
        path,
        cells: {
          topic: name,
          state: deleted.has(name) ? toned('risky', WORDS.marked) : null,
          partitions: own.length,
          factor: own[0]?.replicas.length,
          ageMs,
        },
      };
    }),
    tableOf(TABLES.settings, settings, ({ entity, path, name, value }) => ({
      path,
      cells: { entity, setting: name, value: CREDENTIALS.test(name) ? HIDDEN : shown(name, value) },
    })),
  ];
}
