/** YARN: which ResourceManager is active, and what it has to load from its store (ZKRMStateStore). Its root is the parent of both. */

import { nodeName } from '../../model/zpath.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { expand } from '../kit/patterns.ts';
import { counted, joined, say, size } from '../kit/phrases.ts';
import { answerTo, tableOf } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { electionReport, fieldsIn, finding, isConfirmed, readElections, type Role } from './elector.ts';
import { APPLICATIONS, NODES, QUESTIONS, WORDS } from './texts.ts';

const MANAGER: Role = { role: 'ResourceManager', fields: ['clusterId', 'rmId'] };
const ELECTION = 'yarn-leader-election';
const STORE = 'rmstore/ZKRMStateRoot';
const APPS = `${STORE}/RMAppRoot`;
const APPS_MANY = 10_000;
const APPS_SIZED = 200;
/** Half of jute.maxbuffer's default. */
const APP_LARGE = 512 * 1024;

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
    const report = electionReport(await readElections(tree.at(ELECTION), await tree.names(ELECTION), MANAGER), MANAGER);
    if ((await tree.stat(APPS)) === null) return report;
    const { count, newest } = await readApplications(tree);
    return {
      headline: report.headline,
      findings: [
        ...report.findings,
        ...finding(
          'largeApplication',
          newest.filter(({ stat }) => stat.dataLength > APP_LARGE),
          ({ stat }) => ({ size: size(stat.dataLength) }),
        ),
        ...finding('manyApplications', (count ?? 0) >= APPS_MANY ? [{ name: '', path: tree.path(APPS) }] : [], () => ({
          count: count ?? 0,
        })),
      ],
      answers: [
        ...report.answers,
        answerTo(
          QUESTIONS.stored,
          count === undefined ? undefined : counted([WORDS.applications, count]),
          tree.path(APPS),
        ),
      ],
      tables: [
        ...report.tables,
        tableOf(APPLICATIONS, newest, ({ name, path, stat, ageMs }) => ({
          path,
          cells: { application: name, attempts: stat.numChildren, bytes: stat.dataLength, ageMs },
        })),
      ],
    };
  },
};

/** Values are not read: they hold tokens. With a split index, the last digits of an id are a child's name. */
async function readApplications(tree: Tree) {
  const flat = (await tree.names(APPS))?.filter((name) => name.startsWith('application_'));
  const split = await expand(tree.at(`${APPS}/HIERARCHIES`), '*/application_*/*');
  const all = [
    ...(flat ?? []).map((name) => ({ name, path: tree.path(`${APPS}/${name}`) })),
    ...split.map(({ path }) => ({ name: nodeName(path.replace(/\/(?=[^/]*$)/, '')), path })),
  ];
  const newest = await tree.each(all.slice(-APPS_SIZED), async ({ name, path }) => {
    const node = await tree.stat(path);
    return node && { ...node, name };
  });
  return {
    count: flat === undefined ? await tree.count(APPS) : all.length,
    newest: newest.sort((a, b) => b.stat.dataLength - a.stat.dataLength),
  };
}
