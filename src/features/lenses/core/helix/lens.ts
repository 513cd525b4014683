/**
 * Recognizes and checks the znodes of an Apache Helix cluster: its controller, its instances, and the state of each
 * partition. Apache Pinot is built on Helix.
 */

import type { LensCell, LensFinding, LensTable, LocalizedText } from '../../contract.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { flattenToDisplayFields, tryParseJsonObject, maskAndTruncateValue } from '../kit/fields.ts';
import { countExpectedNamesFound, type Lens } from '../kit/lens.ts';
import {
  formatLocalizedCounts,
  renderLensTemplate,
  formatLocalizedDuration,
  type LensTemplateParams,
} from '../kit/phrases.ts';
import {
  createLensQuestionAndAnswer,
  createLensFindingFactory,
  formatNamesOrNone,
  LOCALIZED_NONE,
  buildLensTable,
  createHighlightedCell,
  type LensFindingSubject,
} from '../kit/report.ts';
import type { LensTree } from '../kit/tree.ts';
import { readHelixCluster, type HelixClusterState, type HelixInstance, type HelixResource } from './cluster.ts';
import { HELIX_NODE_DESCRIPTIONS } from './nodes.ts';
import {
  compareHelixPartitions,
  getHelixRebalanceMode,
  isHelixResourceDisabled,
  HELIX_RESTART_GRACE_MS,
  type HelixPartition,
} from './partitions.ts';
import type { HelixRecord } from './records.ts';
import { HELIX_FINDING_TEXTS, HELIX_LENS_QUESTION_TEXTS, HELIX_TABLE_TEXTS, HELIX_LABELS } from './texts.ts';

const REQUIRED_CHILDREN = ['CONFIGS', 'CONTROLLER', 'EXTERNALVIEW', 'IDEALSTATES', 'LIVEINSTANCES'];
const createBaseFindings = createLensFindingFactory(HELIX_FINDING_TEXTS);

type ComparedResource = HelixResource & { readonly partitions: readonly HelixPartition[] | undefined };

const listFailedInstances = ({ states }: HelixPartition): string[] =>
  [...states].filter(([, state]) => state === 'ERROR').map(([instance]) => instance);
const formatStates = ({ states }: HelixPartition): string =>
  [...states].map(([instance, state]) => `${instance}: ${state}`).join(', ');

export const helixLens: Lens = {
  id: 'helix',
  name: 'Helix',
  defaultPaths: ['*{helix,Helix,pinot,Pinot}*', '{helix,pinot}/*'],
  markerNames: ['IDEALSTATES', 'EXTERNALVIEW', 'LIVEINSTANCES'],
  nodes: HELIX_NODE_DESCRIPTIONS,

  async recognise(tree, names) {
    if (countExpectedNamesFound(names, REQUIRED_CHILDREN) < REQUIRED_CHILDREN.length) return null;
    const [[name] = [], resources] = await Promise.all([
      tree.listChildren('CONFIGS/CLUSTER'),
      tree.countChildren('IDEALSTATES'),
    ]);
    const config = name === undefined ? null : await tree.read(`CONFIGS/CLUSTER/${name}`);
    const certain = tryParseJsonObject(config?.text ?? '')?.['simpleFields'] !== undefined;
    if (!certain && config != null && config.text !== '') return null;
    return { certain, brief: formatLocalizedCounts([HELIX_LABELS.resources, resources]) };
  },

  async read(tree) {
    const cluster = await readHelixCluster(tree);
    const resources = cluster.resources.map((each) => ({ ...each, partitions: compareHelixPartitions(each, cluster) }));
    const partitions = resources.flatMap((resource) => resource.partitions ?? []);
    const unavailable = partitions.filter(({ health }) => health === 'noTopState');
    const { leader, instances, liveNames } = cluster;
    const { hasReadEverything } = tree.reader;
    const isSettled =
      resources.every((each) => each.partitions !== undefined || isHelixResourceDisabled(each)) &&
      partitions.every(({ health }) => health !== 'converging');
    const offline = instances.filter(({ live }) => live === null);
    return {
      headline: liveNames === undefined ? null : summarize(cluster, unavailable.length),
      findings: findProblems(tree, cluster, partitions),
      tables: buildTables(instances, resources, partitions),
      answers: [
        createLensQuestionAndAnswer(
          HELIX_LENS_QUESTION_TEXTS.leader,
          leader === null ? LOCALIZED_NONE : leader?.id,
          leader?.path,
        ),
        createLensQuestionAndAnswer(HELIX_LENS_QUESTION_TEXTS.offline, formatNamesOrNone(offline, hasReadEverything)),
        createLensQuestionAndAnswer(
          HELIX_LENS_QUESTION_TEXTS.unavailable,
          formatNamesOrNone(unavailable, hasReadEverything && isSettled && leader != null && !cluster.pause),
        ),
      ],
    };
  },
};

function summarize({ leader, instances }: HelixClusterState, unavailable: number): LocalizedText | null {
  if (unavailable > 0) return renderLensTemplate(HELIX_LABELS.unavailable, { n: unavailable });
  if (leader === null) return renderLensTemplate(HELIX_LABELS.noController);
  if (instances.some(({ live }) => live === undefined)) return null;
  return renderLensTemplate(HELIX_LABELS.liveInstances, {
    live: instances.filter(({ live }) => live != null).length,
    n: instances.length,
  });
}

function findProblems(
  tree: LensTree,
  cluster: HelixClusterState,
  partitions: readonly HelixPartition[],
): LensFinding[] {
  const { leader, pause, maintenance, instances, resources } = cluster;

  // Helix's command-line tools expect a connect string whose chroot is the parent of the cluster's znode.
  const common = { cluster: cluster.name, zk: `HOST:2181${getParentPath(tree.root) ?? ''}`.replace(/\/$/, '') };
  const createFindings = <S extends LensFindingSubject>(
    code: keyof typeof HELIX_FINDING_TEXTS,
    subjects: readonly S[],
    facts?: (first: S) => LensTemplateParams,
  ) => createBaseFindings(code, subjects, (first) => ({ ...common, ...facts?.(first) }));

  const describeSignal = ({ ageMs, simple }: HelixRecord): LensTemplateParams => ({
    age: formatLocalizedDuration(ageMs),
    reason: maskAndTruncateValue('reason', simple.get('REASON') ?? '') || LOCALIZED_NONE,
  });
  const describePartition = (partition: HelixPartition): LensTemplateParams => ({
    resource: partition.resource,
    topState: partition.topState,
    active: partition.activeReplicas,
    expected: partition.expectedReplicas,
    states: formatStates(partition) || LOCALIZED_NONE,
    instance: listFailedInstances(partition)[0] ?? '',
  });
  const checkPartitions = (health: Exclude<HelixPartition['health'], 'healthy'>): LensFinding[] =>
    createFindings(
      health,
      partitions.filter((partition) => partition.health === health),
      describePartition,
    );

  const offline = instances.filter(({ live, isDisabled }) => live === null && !isDisabled);
  const isLongOffline = ({ offlineMs }: HelixInstance): boolean => (offlineMs ?? 0) >= HELIX_RESTART_GRACE_MS;
  const otherOffline = offline.filter((instance) => !isLongOffline(instance));
  const failed = partitions.filter((partition) => listFailedInstances(partition).length > 0);
  const disabledInstances = instances.filter(({ isDisabled }) => isDisabled);
  const disabledResources = resources.filter(isHelixResourceDisabled).map(({ ideal }) => ideal);
  const stuck = instances.flatMap(({ name, transitions }) =>
    transitions.filter(({ ageMs }) => (ageMs ?? 0) >= HELIX_RESTART_GRACE_MS).map((message) => ({ ...message, name })),
  );

  return [
    ...createFindings('noController', leader === null ? [{ name: cluster.name, path: tree.path('CONTROLLER') }] : []),
    ...checkPartitions('noTopState'),
    ...createFindings('paused', pause == null ? [] : [pause], describeSignal),
    ...createFindings('maintenance', maintenance == null ? [] : [maintenance], describeSignal),
    ...createFindings('errorState', failed, describePartition),
    ...createFindings('instanceDown', offline.filter(isLongOffline), ({ offlineMs }) => ({
      age: formatLocalizedDuration(offlineMs),
    })),
    ...checkPartitions('underReplicated'),
    ...createFindings('stuckMessage', stuck, ({ ageMs, simple }) => ({
      age: formatLocalizedDuration(ageMs),
      partition: simple.get('PARTITION_NAME') ?? '',
      from: simple.get('FROM_STATE') ?? '',
      to: simple.get('TO_STATE') ?? '',
    })),
    ...createFindings('instanceOffline', otherOffline),
    ...checkPartitions('converging'),
    ...createFindings('instanceDisabled', disabledInstances),
    ...createFindings('resourceDisabled', disabledResources),
  ];
}

function describeInstance({ live, isDisabled }: HelixInstance): LensCell {
  if (isDisabled) return createHighlightedCell('warning', HELIX_LABELS.disabled);
  if (live === undefined) return null;
  return live === null ? createHighlightedCell('warning', HELIX_LABELS.offline) : renderLensTemplate(HELIX_LABELS.live);
}

function buildTables(
  instances: readonly HelixInstance[],
  resources: readonly ComparedResource[],
  partitions: readonly HelixPartition[],
): LensTable[] {
  return [
    buildLensTable(HELIX_TABLE_TEXTS.instances, instances, (instance) => ({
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
    buildLensTable(HELIX_TABLE_TEXTS.resources, resources, (resource) => {
      const differing = resource.partitions?.filter(({ health }) => health !== 'healthy').length;
      return {
        path: resource.ideal.path,
        fields: flattenToDisplayFields(Object.fromEntries(resource.ideal.simple)),
        is: { differing: (differing ?? 0) > 0, disabled: isHelixResourceDisabled(resource) },
        cells: {
          resource: resource.name,
          model: resource.ideal.simple.get('STATE_MODEL_DEF_REF'),
          mode: getHelixRebalanceMode(resource),
          partitions: resource.partitions?.length,
          differing,
        },
      };
    }),
    buildLensTable(HELIX_TABLE_TEXTS.partitions, partitions, (partition) => ({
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
