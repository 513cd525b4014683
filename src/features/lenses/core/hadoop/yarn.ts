/**
 * Defines the lens (the product-specific view) for YARN. It shows the active ResourceManager, and the state that a
 * ResourceManager loads from ZooKeeper (ZKRMStateStore). The root path of the lens is the common parent of the election
 * znodes and the state store.
 */

import { formatByteSize } from '#core/base/units.ts';
import { joinMessages } from '#core/base/keyed-message.ts';
import { countExpectedNamesFound, type Lens } from '../kit/lens.ts';
import { formatLocalizedCounts, renderLensTemplate } from '../kit/phrases.ts';
import { createLensQuestionAndAnswer, buildLensTable } from '../kit/report.ts';
import {
  getHadoopElectionTemplateParams,
  decodeHadoopElectorFields,
  createHadoopFindings,
  findPersistentElectionLocks,
  checkElectionsBelongToHadoop,
  readHadoopElections,
  summarizeHadoopElections,
  type HadoopElectionRole,
} from './elector.ts';
import { readYarnApplications, readYarnRecoveryState } from './state-store.ts';
import {
  YARN_APPLICATION_TABLE_TEXTS,
  HADOOP_NODE_TEXTS,
  HADOOP_DIAGNOSTIC_QUESTIONS,
  HADOOP_LABELS,
} from './texts.ts';

const RESOURCE_MANAGER: HadoopElectionRole = { role: 'ResourceManager', fields: ['clusterId', 'rmId'] };
const ELECTION_PATH = 'yarn-leader-election';
const STORE_PATH = 'rmstore/ZKRMStateRoot';
const APPS_PATH = `${STORE_PATH}/RMAppRoot`;
/**
 * The number of applications at which a warning is shown. Each name takes 35 bytes of a getChildren reply, so this many
 * fill 80% of the default jute.maxbuffer.
 */
const MANY_APPLICATIONS = 24_000;
/**
 * The size above which an application is reported as large. By default, a ResourceManager rejects applications above 1
 * MiB.
 */
const LARGE_APPLICATION_BYTES = 900_000;

export const yarnLens: Lens = {
  id: 'yarn',
  name: 'YARN',
  defaultPaths: [],
  markerNames: [ELECTION_PATH, 'ZKRMStateRoot'],
  nodes: [
    [
      `${ELECTION_PATH}/{name}/ActiveStandbyElectorLock`,
      HADOOP_NODE_TEXTS.lock,
      (node) => decodeHadoopElectorFields(node, RESOURCE_MANAGER),
    ],
    [
      `${ELECTION_PATH}/{name}/ActiveBreadCrumb`,
      HADOOP_NODE_TEXTS.lastManager,
      (node) => decodeHadoopElectorFields(node, RESOURCE_MANAGER),
    ],
    [`${ELECTION_PATH}/**`, HADOOP_NODE_TEXTS.managers],
    [`${STORE_PATH}/{*SecretManagerRoot,ProxyCARoot}/**`, HADOOP_NODE_TEXTS.keys, 'secret'],
    [APPS_PATH, HADOOP_NODE_TEXTS.applications],
    [`${APPS_PATH}/**`, HADOOP_NODE_TEXTS.application, 'secret'],
    [`${STORE_PATH}/EpochNode`, HADOOP_NODE_TEXTS.epoch],
    ['rmstore/**', HADOOP_NODE_TEXTS.store],
  ],

  async recognise(tree, names) {
    const [stored = [], clusters = []] = await Promise.all([
      names.includes('rmstore') ? tree.listChildren(STORE_PATH) : [],
      names.includes(ELECTION_PATH) ? tree.listChildren(ELECTION_PATH) : [],
    ]);
    const hasStore = countExpectedNamesFound(stored, ['RMAppRoot', 'RMVersionNode']) === 2;
    const certain =
      hasStore || (await checkElectionsBelongToHadoop(tree.subtree(ELECTION_PATH), clusters, RESOURCE_MANAGER));
    return certain === null
      ? null
      : {
          certain,
          brief: joinMessages('comma', [
            ...(clusters.length > 0 ? [formatLocalizedCounts([HADOOP_LABELS.clusters, clusters.length])] : []),
            ...(hasStore ? [renderLensTemplate(HADOOP_LABELS.store)] : []),
          ]),
        };
  },

  async read(tree) {
    const clusters = await tree.listChildren(ELECTION_PATH);
    const elections = await readHadoopElections(tree.subtree(ELECTION_PATH), clusters, RESOURCE_MANAGER);
    const summary = summarizeHadoopElections(elections, RESOURCE_MANAGER);
    const findings = [
      ...createHadoopFindings(
        'noManager',
        elections.filter(({ lock }) => lock === null),
      ),
      ...createHadoopFindings(
        'takingOver',
        elections.filter(({ isFencing }) => isFencing),
        getHadoopElectionTemplateParams,
      ),
      ...findPersistentElectionLocks(elections),
    ];
    if ((await tree.stat(APPS_PATH)) === null) return { ...summary, findings };

    const store = tree.subtree(STORE_PATH);
    const [recovery, { count, flatCount, newest }] = await Promise.all([
      readYarnRecoveryState(store, elections),
      readYarnApplications(tree.subtree(APPS_PATH)),
    ]);
    const subject = { name: '', path: store.root, confidence: recovery?.confidence };
    const isCrowded = flatCount !== undefined && flatCount >= MANY_APPLICATIONS;
    return {
      headline: recovery === null ? summary.headline : renderLensTemplate(HADOOP_LABELS[recovery.code]),
      findings: [
        ...findings,
        ...(recovery === null ? [] : createHadoopFindings(recovery.code, [subject])),
        ...createHadoopFindings('noElection', clusters?.length === 0 && tree.live !== undefined ? [subject] : []),
        ...createHadoopFindings(
          'largeApplication',
          newest.filter(({ stat }) => stat.dataLength > LARGE_APPLICATION_BYTES),
          ({ stat }) => ({ size: formatByteSize(stat.dataLength) }),
        ),
        ...createHadoopFindings(
          'manyApplications',
          isCrowded ? [{ name: '', path: tree.path(APPS_PATH) }] : [],
          () => ({
            count: flatCount ?? 0,
          }),
        ),
      ],
      answers: [
        // The ResourceManager that holds the election lock becomes active only after it has loaded the state store. If
        // that is not finished, show the recovery status instead of naming an active ResourceManager.
        ...summary.answers.map((each) =>
          recovery === null ? each : { ...each, answer: renderLensTemplate(HADOOP_LABELS[recovery.code]) },
        ),
        createLensQuestionAndAnswer(
          HADOOP_DIAGNOSTIC_QUESTIONS.stored,
          count === undefined ? undefined : formatLocalizedCounts([HADOOP_LABELS.applications, count]),
          tree.path(APPS_PATH),
        ),
      ],
      tables: [
        ...summary.tables,
        buildLensTable(YARN_APPLICATION_TABLE_TEXTS, newest, ({ name, path, stat, ageMs }) => ({
          path,
          cells: { application: name, attempts: stat.numChildren, bytes: stat.dataLength, ageMs },
        })),
      ],
    };
  },
};
