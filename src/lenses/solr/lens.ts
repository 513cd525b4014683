/** SolrCloud: nodes, shards and their leaders, the overseer, config sets. */

import type { CopyState, LensFinding, LensTable } from '../../contract/lenses.ts';
import { asObject, asText, fieldsOf } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, say, some } from '../kit/phrases.ts';
import { byName } from '../kit/reader.ts';
import { answerTo, findingsBy, grouped, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import { readCloud, type Cloud, type Replica, type Shard } from './cloud.ts';
import { FINDINGS, NODES, QUESTIONS, TABLES, WORDS } from './texts.ts';

const QUEUE_LONG = 100;
const finding = findingsBy(FINDINGS);

/** Its id is `<session>-<node>-n_<sequence>`. */
const overseerOf = ({ overseer }: Cloud): string => asText(overseer?.json['id']).replace(/^-?\d+-|-n_\d+$/g, '');
const isDown = ({ isGone, state }: Replica): boolean => isGone || (state ?? 'active') !== 'active';

export const solr: Lens = {
  id: 'solr',
  name: 'Solr',
  usual: ['*solr*', '*solr*/*'],
  telltales: ['live_nodes', 'overseer_elect', 'state.json'],
  nodes: NODES,

  async recognise(tree, names) {
    if (
      countOf(names, ['live_nodes', 'collections']) < 2 ||
      countOf(names, ['overseer', 'overseer_elect', 'configs', 'aliases.json', 'clusterstate.json']) === 0
    )
      return null;
    const [nodes, collections] = await Promise.all([tree.live?.names('live_nodes'), tree.names('collections')]);
    const first = collections?.[0];
    const state = first === undefined ? undefined : await tree.json(`collections/${first}/state.json`);
    const certain =
      nodes?.some((name) => /:\d+_/.test(name)) === true || 'shards' in asObject(state?.json[first ?? '']);
    if (!certain && (state != null || (nodes?.length ?? 0) > 0 || countOf(names, ['overseer', 'overseer_elect']) < 2))
      return null;
    return { certain, brief: counted([WORDS.nodes, nodes?.length], [WORDS.collections, collections?.length]) };
  },

  async read(tree) {
    const cloud = await readCloud(tree);
    const { overseer, queues, collections = [] } = cloud;
    const shards = collections.flatMap((collection) => collection.shards);
    const leaderless = shards.filter(({ leader }) => leader === null);
    const n = leaderless.length || shards.filter(({ leader }) => leader).length;
    const { isWhole } = tree.reader;
    const waiting = queues.reduce((sum, { stat }) => sum + stat.numChildren, 0);
    return {
      headline:
        n === 0 || cloud.live === undefined
          ? null
          : say(leaderless.length > 0 ? WORDS.leaderless : WORDS.led, { n, total: shards.length }),
      findings: findingsOf(cloud, shards, tree),
      tables: tablesOf(cloud, shards),
      answers: [
        answerTo(QUESTIONS.overseer, overseer === null ? NONE : overseer && overseerOf(cloud), overseer?.path),
        answerTo(
          QUESTIONS.waiting,
          queues.length === 0 ? undefined : say(WORDS.messages, { n: waiting }),
          queues[0]?.path,
        ),
        answerTo(QUESTIONS.updates, namesOr(leaderless, isWhole)),
        answerTo(
          QUESTIONS.queries,
          namesOr(
            shards.filter(({ replicas }) => replicas.every(isDown)),
            isWhole,
          ),
        ),
      ],
    };
  },
};

function findingsOf(
  { live, overseer, queues, configs, aliases, collections, scheme }: Cloud,
  shards: readonly Shard[],
  tree: Tree,
): LensFinding[] {
  const replicas = shards.flatMap((shard) => shard.replicas);
  const base = `${scheme}://${([...(live?.keys() ?? [])][0] ?? 'HOST:8983_solr').replace(/(:\d+)_/, '$1/')}/admin/collections?action=`;
  // Solr allows no other characters in these names; anything else must not add to the request.
  const plain = (name: string): string => name.replace(/[^\w.-]/g, '_');
  const call = (action: string, { collection, shard }: Shard | Replica): string =>
    `${base}${action}&collection=${plain(collection)}&shard=${plain(shard)}`;
  const gone = replicas.filter(({ isGone }) => isGone);
  const used = new Set(collections?.map(({ config }) => config));
  const present = configs && new Set(configs);
  const known = collections && new Set(collections.map(({ name }) => name));
  const broken = [...aliases].map(([name, targets]) => ({
    name,
    path: tree.path('aliases.json'),
    lacks: targets.filter((each) => known?.has(each) === false && !aliases.has(each)),
  }));
  const unused = tree.reader.isWhole ? (configs ?? []).filter((name) => name !== '_default' && !used.has(name)) : [];
  return [
    ...finding('nodeGone', gone, (first) => ({
      n: new Set(gone.map(({ node }) => node)).size,
      nodes: some(gone.map(({ node }) => node)),
      replicas: gone.length,
      active: gone.filter(({ state }) => state === 'active').length,
      url: `${call('DELETEREPLICA', first)}&replica=${plain(first.id)}`,
    })),
    ...finding(
      'noLeader',
      shards.filter(({ leader }) => leader === null),
      (shard) => ({ url: call('FORCELEADER', shard) }),
    ),
    ...finding('noOverseer', overseer === null ? [{ name: '', path: tree.path('overseer_elect') }] : []),
    ...finding(
      'noConfig',
      (collections ?? []).filter(({ config }) => config !== '' && present?.has(config) === false),
      ({ config }) => ({ config, configs: tree.path('configs'), zk: `HOST:2181${tree.root === '/' ? '' : tree.root}` }),
    ),
    ...finding(
      'brokenAlias',
      broken.filter(({ lacks }) => lacks.length > 0),
      ({ lacks }) => ({ lacks: some(lacks) }),
    ),
    ...finding(
      'notActive',
      replicas.filter((replica) => !replica.isGone && isDown(replica)),
      ({ state, node }) => ({ state: state ?? '', node }),
    ),
    ...finding(
      'longQueue',
      queues.filter(({ stat }) => stat.numChildren > QUEUE_LONG),
      ({ stat }) => ({ count: stat.numChildren, url: `${base}OVERSEERSTATUS` }),
    ),
    ...finding(
      'sameNode',
      shards.filter((shard) => new Set(shard.replicas.map(({ node }) => node)).size < shard.replicas.length),
    ),
    ...finding(
      'unusedConfig',
      unused.map((name) => ({ name, path: tree.path(`configs/${name}`) })),
    ),
  ];
}

function copyState(replica: Replica, { live }: Cloud): CopyState {
  if (replica.isGone) return 'gone';
  if (live === undefined || replica.state === undefined) return 'unknown';
  if (isDown(replica)) return 'behind';
  return replica.leads ? 'leader' : 'inSync';
}

function tablesOf(cloud: Cloud, shards: readonly Shard[]): LensTable[] {
  const { live, aliases, collections = [] } = cloud;
  const all = shards.flatMap((shard) => shard.replicas);
  const onNode = grouped(all, ({ node }) => node);
  const aliasesOf = grouped([...aliases.keys()], (alias) => aliases.get(alias) ?? []);
  return [
    tableOf(TABLES.nodes, [...new Set([...(live?.keys() ?? []), ...onNode.keys()])].sort(byName), (name) => {
      const node = live?.get(name);
      const held = onNode.get(name) ?? [];
      const role = name === overseerOf(cloud) ? toned('leads', WORDS.overseer) : say(WORDS.live);
      const state = live && (live.has(name) ? role : toned('wrong', WORDS.gone));
      return {
        path: node?.path ?? null,
        session: node?.session,
        cells: {
          name,
          state,
          ageMs: node?.ageMs,
          leads: held.filter((each) => each.leads && !isDown(each)).length,
          holds: held.length,
        },
      };
    }),
    tableOf(TABLES.shards, shards, ({ path, collection, shard, replicas, leader }) => ({
      path,
      is: { leaderless: leader === null, degraded: replicas.some(isDown) },
      cells: {
        collection,
        shard,
        leader: leader === null ? toned('wrong', WORDS.none) : leader?.node,
        replicas: {
          copies: replicas.map((each) => ({
            name: each.node.replace(/(:8983)?_solr$/, ''),
            state: copyState(each, cloud),
          })),
        },
      },
    })),
    tableOf(TABLES.replicas, all, (replica) => {
      const { path, name, node, state = '', isGone, json } = replica;
      const published = isDown(replica) ? toned('risky', state) : state;
      return {
        path,
        fields: fieldsOf(json),
        is: { down: isDown(replica) },
        cells: {
          core: name,
          on: node,
          type: asText(json['type']),
          state: isGone ? toned('wrong', WORDS.goneBut, { state }) : published,
        },
      };
    }),
    tableOf(TABLES.collections, collections, ({ name, path, config, shards: own }) => ({
      path,
      cells: { collection: name, config, aliases: aliasesOf.get(name)?.join(', '), shards: own.length || null },
    })),
  ];
}
