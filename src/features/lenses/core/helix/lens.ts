/** The lens for Apache Helix, on which Pinot runs: the controller, the instances, and the state of each partition. */

import type { Cell, LensFinding, LensTable, Phrase } from '../../contract.ts';
import { parentPath } from '../../../../core/model/zpath.ts';
import { fieldsOf, parseObject, shown } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, say, span, type Facts } from '../kit/phrases.ts';
import { answerTo, findingsBy, namesOr, NONE, tableOf, toned, type Subject } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { readCluster, type Cluster, type Instance, type Resource } from './cluster.ts';
import { NODES } from './nodes.ts';
import {
  comparePartitions,
  getRebalanceMode,
  isResourceDisabled,
  RESTART_GRACE_MS,
  type Partition,
} from './partitions.ts';
import type { HelixRecord } from './records.ts';
import { FINDINGS, QUESTIONS, TABLES, WORDS } from './texts.ts';

const REQUIRED_CHILDREN = ['CONFIGS', 'CONTROLLER', 'EXTERNALVIEW', 'IDEALSTATES', 'LIVEINSTANCES'];
const createFinding = findingsBy(FINDINGS);

type ComparedResource = Resource & { readonly partitions: readonly Partition[] | undefined };

const listFailedInstances = ({ states }: Partition): string[] =>
  [...states].filter(([, state]) => state === 'ERROR').map(([instance]) => instance);
const formatStates = ({ states }: Partition): string =>
  [...states].map(([instance, state]) => `${instance}: ${state}`).join(', ');

export const helix: Lens = {
  id: 'helix',
  name: 'Helix',
  usual: ['*{helix,Helix,pinot,Pinot}*', '{helix,pinot}/*'],
  telltales: ['IDEALSTATES', 'EXTERNALVIEW', 'LIVEINSTANCES'],
  nodes: NODES,

  async recognise(tree, names) {
    if (countOf(names, REQUIRED_CHILDREN) < REQUIRED_CHILDREN.length) return null;
    const [name] = (await tree.names('CONFIGS/CLUSTER')) ?? [];
    const config = name === undefined ? null : await tree.read(`CONFIGS/CLUSTER/${name}`);
    const certain = parseObject(config?.text ?? '')?.['simpleFields'] !== undefined;
    if (!certain && config != null && config.text !== '') return null;
    return { certain, brief: counted([WORDS.resources, await tree.count('IDEALSTATES')]) };
  },

  async read(tree) {
    const cluster = await readCluster(tree);
    const resources = cluster.resources.map((each) => ({ ...each, partitions: comparePartitions(each, cluster) }));
    const partitions = resources.flatMap((resource) => resource.partitions ?? []);
    const unavailable = partitions.filter(({ health }) => health === 'noTopState');
    const { leader, instances, liveNames } = cluster;
    const { isWhole } = tree.reader;
    const isSettled =
      resources.every((each) => each.partitions !== undefined || isResourceDisabled(each)) &&
      partitions.every(({ health }) => health !== 'converging');
    const offline = instances.filter(({ live }) => live === null);
    return {
      headline: liveNames === undefined ? null : summarize(cluster, unavailable.length),
      findings: check(tree, cluster, partitions),
      tables: buildTables(instances, resources, partitions),
      answers: [
        answerTo(QUESTIONS.leader, leader === null ? NONE : leader?.id, leader?.path),
        answerTo(QUESTIONS.offline, namesOr(offline, isWhole)),
        answerTo(QUESTIONS.unavailable, namesOr(unavailable, isWhole && isSettled && leader != null && !cluster.pause)),
      ],
    };
  },
};

function summarize({ leader, instances }: Cluster, unavailable: number): Phrase {
  if (unavailable > 0) return say(WORDS.unavailable, { n: unavailable });
  if (leader === null) return say(WORDS.noController);
  return say(WORDS.liveInstances, { live: instances.filter(({ live }) => live != null).length, n: instances.length });
}

function check(tree: Tree, cluster: Cluster, partitions: readonly Partition[]): LensFinding[] {
  const { leader, pause, maintenance, instances, resources } = cluster;
  // Helix's tools take the cluster's parent as the chroot of the connect string.
  const common = { cluster: cluster.name, zk: `HOST:2181${parentPath(tree.root) ?? ''}`.replace(/\/$/, '') };
  const finding = <S extends Subject>(
    code: keyof typeof FINDINGS,
    subjects: readonly S[],
    facts?: (first: S) => Facts,
  ) => createFinding(code, subjects, (first) => ({ ...common, ...facts?.(first) }));
  const describeSignal = ({ ageMs, simple }: HelixRecord): Facts => ({
    age: span(ageMs),
    reason: shown('reason', simple.get('REASON') ?? '') || NONE,
  });
  const describePartition = (partition: Partition): Facts => ({
    resource: partition.resource,
    topState: partition.topState,
    active: partition.activeReplicas,
    expected: partition.expectedReplicas,
    states: formatStates(partition) || NONE,
    instance: listFailedInstances(partition)[0] ?? '',
  });
  const checkPartitions = (health: Exclude<Partition['health'], 'healthy'>): LensFinding[] =>
    finding(
      health,
      partitions.filter((partition) => partition.health === health),
      describePartition,
    );
  const offline = instances.filter(({ live, isDisabled }) => live === null && !isDisabled);
  const isLongOffline = ({ offlineMs }: Instance): boolean => (offlineMs ?? 0) >= RESTART_GRACE_MS;
  const otherOffline = offline.filter((instance) => !isLongOffline(instance));
  const failed = partitions.filter((partition) => listFailedInstances(partition).length > 0);
  const disabledInstances = instances.filter(({ isDisabled }) => isDisabled);
  const disabledResources = resources.filter(isResourceDisabled).map(({ ideal }) => ideal);
  const stuck = instances.flatMap(({ name, transitions }) =>
    transitions.filter(({ ageMs }) => (ageMs ?? 0) >= RESTART_GRACE_MS).map((message) => ({ ...message, name })),
  );
  return [
    ...finding('noController', leader === null ? [{ name: cluster.name, path: tree.path('CONTROLLER') }] : []),
    ...checkPartitions('noTopState'),
    ...finding('paused', pause == null ? [] : [pause], describeSignal),
    ...finding('maintenance', maintenance == null ? [] : [maintenance], describeSignal),
    ...finding('errorState', failed, describePartition),
    ...finding('instanceDown', offline.filter(isLongOffline), ({ offlineMs }) => ({ age: span(offlineMs) })),
    ...checkPartitions('underReplicated'),
    ...finding('stuckMessage', stuck, ({ ageMs, simple }) => ({
      age: span(ageMs),
      partition: simple.get('PARTITION_NAME') ?? '',
      from: simple.get('FROM_STATE') ?? '',
      to: simple.get('TO_STATE') ?? '',
    })),
    ...finding('instanceOffline', otherOffline),
    ...checkPartitions('converging'),
    ...finding('instanceDisabled', disabledInstances),
    ...finding('resourceDisabled', disabledResources),
  ];
}

function describeInstance({ live, isDisabled }: Instance): Cell {
  if (isDisabled) return toned('risky', WORDS.disabled);
  if (live === undefined) return null;
  return live === null ? toned('risky', WORDS.offline) : say(WORDS.live);
}

function buildTables(
  instances: readonly Instance[],
  resources: readonly ComparedResource[],
  partitions: readonly Partition[],
): LensTable[] {
  return [
    tableOf(TABLES.instances, instances, (instance) => ({
      path: instance.path,
      session: instance.live?.session,
      is: { offline: instance.live === null, disabled: instance.isDisabled },
      cells: {
        instance: instance.name,
        state: describeInstance(instance),
        version: instance.live?.simple.get('HELIX_VERSION'),
        messages: instance.messageCount,
        ageMs: instance.live?.ageMs,
      },
    })),
    tableOf(TABLES.resources, resources, (resource) => {
      const differing = resource.partitions?.filter(({ health }) => health !== 'healthy').length;
      return {
        path: resource.ideal.path,
        fields: fieldsOf(Object.fromEntries(resource.ideal.simple)),
        is: { differing: (differing ?? 0) > 0, disabled: isResourceDisabled(resource) },
        cells: {
          resource: resource.name,
          model: resource.ideal.simple.get('STATE_MODEL_DEF_REF'),
          mode: getRebalanceMode(resource),
          partitions: resource.partitions?.length,
          differing,
        },
      };
    }),
    tableOf(TABLES.partitions, partitions, (partition) => ({
      path: partition.path,
      is: {
        noTopState: partition.health === 'noTopState',
        error: listFailedInstances(partition).length > 0,
        underReplicated: partition.health === 'underReplicated',
        converging: partition.health === 'converging',
      },
      cells: {
        partition: partition.name,
        resource: partition.resource,
        replicas: `${partition.activeReplicas}/${partition.expectedReplicas}`,
        states: formatStates(partition),
      },
    })),
  ];
}
