/** Defines the lens for SolrCloud: Solr nodes, shards and their leaders, the overseer, and config sets. */

import type { CopyState, LensTable } from '../../contract.ts';
import { asObject, fieldsOf } from '../kit/fields.ts';
import { countOf, type Lens } from '../kit/lens.ts';
import { counted, say } from '../kit/phrases.ts';
import { byName } from '../kit/reader.ts';
import { answerTo, grouped, namesOr, NONE, tableOf, toned } from '../kit/report.ts';
import { parseElectionNode, readCloud, type Cloud } from './cloud.ts';
import { isDown, type Replica, type Shard } from './collections.ts';
import { findProblems } from './findings.ts';
import { NODES, QUESTIONS, TABLES, WORDS } from './texts.ts';

const overseerOf = ({ overseer }: Cloud): string => parseElectionNode(overseer?.json['id']);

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
      findings: findProblems(cloud, shards, tree),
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
      const { path, name, node, type, state = '', isGone, json } = replica;
      const published = isDown(replica) ? toned('risky', state) : state;
      return {
        path,
        fields: fieldsOf(json),
        is: { down: isDown(replica) },
        cells: {
          core: name,
          on: node,
          type,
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
