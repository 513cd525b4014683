/**
 * Defines the lens for YARN, which shows the active ResourceManager and the state that it must load (ZKRMStateStore).
 * The lens's root is the parent of both the election and the store.
 */

import { countOf, type Lens } from '../kit/lens.ts';
import { counted, joined, say, size } from '../kit/phrases.ts';
import { answerTo, tableOf } from '../kit/report.ts';
import {
  describeElection,
  fieldsIn,
  finding,
  findPersistentLocks,
  isConfirmed,
  readElections,
  summarizeElections,
  type Role,
} from './elector.ts';
import { readApplications, readRecovery } from './state-store.ts';
import { APPLICATIONS, NODES, QUESTIONS, WORDS } from './texts.ts';

const MANAGER: Role = { role: 'ResourceManager', fields: ['clusterId', 'rmId'] };
const ELECTION = 'yarn-leader-election';
const STORE = 'rmstore/ZKRMStateRoot';
const APPS = `${STORE}/RMAppRoot`;
/** Each name takes 35 bytes of a getChildren reply, so this is 80% of the default jute.maxbuffer. */
const MANY_APPLICATIONS = 24_000;
/** A ResourceManager rejects applications above 1 MiB by default. */
const LARGE_APPLICATION_BYTES = 900_000;

export const yarn: Lens = {
  id: 'yarn',
  name: 'YARN',
  usual: [],
  telltales: [ELECTION, 'ZKRMStateRoot'],
  nodes: [
    [`${ELECTION}/{name}/ActiveStandbyElectorLock`, NODES.lock, (node) => fieldsIn(node, MANAGER)],
    [`${ELECTION}/{name}/ActiveBreadCrumb`, NODES.lastManager, (node) => fieldsIn(node, MANAGER)],
    [`${ELECTION}/**`, NODES.managers],
    [`${STORE}/{*SecretManagerRoot,ProxyCARoot}/**`, NODES.keys, 'secret'],
    [APPS, NODES.applications],
    [`${APPS}/**`, NODES.application, 'secret'],
    [`${STORE}/EpochNode`, NODES.epoch],
    ['rmstore/**', NODES.store],
  ],

  async recognise(tree, names) {
    const hasStore =
      names.includes('rmstore') && countOf((await tree.names(STORE)) ?? [], ['RMAppRoot', 'RMVersionNode']) === 2;
    const clusters = names.includes(ELECTION) ? ((await tree.names(ELECTION)) ?? []) : [];
    const certain = hasStore || (await isConfirmed(tree.at(ELECTION), clusters, MANAGER));
    return certain === null
      ? null
      : {
          certain,
          brief: joined([
            ...(clusters.length > 0 ? [counted([WORDS.clusters, clusters.length])] : []),
            ...(hasStore ? [say(WORDS.store)] : []),
          ]),
        };
  },

  async read(tree) {
    const clusters = await tree.names(ELECTION);
    const elections = await readElections(tree.at(ELECTION), clusters, MANAGER);
    const summary = summarizeElections(elections, MANAGER);
    const findings = [
      ...finding(
        'noManager',
        elections.filter(({ lock }) => lock === null),
      ),
      ...finding(
        'takingOver',
        elections.filter(({ isFencing }) => isFencing),
        describeElection,
      ),
      ...findPersistentLocks(elections),
    ];
    if ((await tree.stat(APPS)) === null) return { ...summary, findings };

    const store = tree.at(STORE);
    const recovery = await readRecovery(store, elections);
    const { count, flatCount, newest } = await readApplications(tree.at(APPS));
    const subject = { name: '', path: store.root, confidence: recovery?.confidence };
    const isCrowded = flatCount !== undefined && flatCount >= MANY_APPLICATIONS;
    return {
      headline: recovery === null ? summary.headline : say(WORDS[recovery.code]),
      findings: [
        ...findings,
        ...(recovery === null ? [] : finding(recovery.code, [subject])),
        ...finding('noElection', clusters?.length === 0 && tree.live !== undefined ? [subject] : []),
        ...finding(
          'largeApplication',
          newest.filter(({ stat }) => stat.dataLength > LARGE_APPLICATION_BYTES),
          ({ stat }) => ({ size: size(stat.dataLength) }),
        ),
        ...finding('manyApplications', isCrowded ? [{ name: '', path: tree.path(APPS) }] : [], () => ({
          count: flatCount ?? 0,
        })),
      ],
      answers: [
        // The lock holder is not active until it has loaded the store.
        ...summary.answers.map((each) => (recovery === null ? each : { ...each, answer: say(WORDS[recovery.code]) })),
        answerTo(
          QUESTIONS.stored,
          count === undefined ? undefined : counted([WORDS.applications, count]),
          tree.path(APPS),
        ),
      ],
      tables: [
        ...summary.tables,
        tableOf(APPLICATIONS, newest, ({ name, path, stat, ageMs }) => ({
          path,
          cells: { application: name, attempts: stat.numChildren, bytes: stat.dataLength, ageMs },
        })),
      ],
    };
  },
};
