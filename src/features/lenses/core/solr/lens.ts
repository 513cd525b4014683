/** Defines the lens for SolrCloud: Solr nodes, shards and their leaders, the overseer, and config sets. */

import type { LensCell, ReplicaSyncState, LensTable } from '../../contract.ts';
import { asObjectOrEmpty, flattenToDisplayFields } from '../kit/fields.ts';
import { countExpectedNamesFound, type Lens } from '../kit/lens.ts';
import { formatLocalizedCounts, renderLensTemplate } from '../kit/phrases.ts';
import { compareNamesNaturally } from '../kit/reader.ts';
import {
  createLensQuestionAndAnswer,
  groupByKeys,
  formatNamesOrNone,
  LOCALIZED_NONE,
  buildLensTable,
  createHighlightedCell,
} from '../kit/report.ts';
import { parseSolrElectionNodeName, readSolrCloudState, type SolrCloudState } from './cloud.ts';
import { isSolrReplicaDown, type SolrReplica, type SolrShard } from './collections.ts';
import { findSolrProblems } from './findings.ts';
import { SOLR_ZNODE_DESCRIPTIONS, SOLR_SUMMARY_QUESTION_TEXTS, SOLR_TABLE_TEXTS, SOLR_LABELS } from './texts.ts';

const getOverseerName = ({ overseer }: SolrCloudState): string => parseSolrElectionNodeName(overseer?.json['id']);

export const solrLens: Lens = {
  id: 'solr',
  name: 'Solr',
  defaultPaths: ['*solr*', '*solr*/*'],
  markerNames: ['live_nodes', 'overseer_elect', 'state.json'],
  nodes: SOLR_ZNODE_DESCRIPTIONS,

  async recognise(tree, names) {
    if (
      countExpectedNamesFound(names, ['live_nodes', 'collections']) < 2 ||
      countExpectedNamesFound(names, ['overseer', 'overseer_elect', 'configs', 'aliases.json', 'clusterstate.json']) ===
        0
    )
      return null;
    const [nodes, collections] = await Promise.all([
      tree.live?.listChildren('live_nodes'),
      tree.listChildren('collections'),
    ]);
    const hasSolrNode = nodes?.some((name) => /:\d+_/.test(name)) === true;
    // A state.json can be large, so it is read only if nothing else identifies Solr.
    const first = hasSolrNode ? undefined : collections?.[0];
    const state = first === undefined ? undefined : await tree.readJson(`collections/${first}/state.json`);
    const certain = hasSolrNode || 'shards' in asObjectOrEmpty(state?.json[first ?? '']);
    if (
      !certain &&
      (state != null || (nodes?.length ?? 0) > 0 || countExpectedNamesFound(names, ['overseer', 'overseer_elect']) < 2)
    )
      return null;
    return {
      certain,
      brief: formatLocalizedCounts([SOLR_LABELS.nodes, nodes?.length], [SOLR_LABELS.collections, collections?.length]),
    };
  },

  async read(tree) {
    const cloud = await readSolrCloudState(tree);
    const { overseer, queues, collections = [] } = cloud;
    const shards = collections.flatMap((collection) => collection.shards);
    const leaderless = shards.filter(({ leader }) => leader === null);
    const n = leaderless.length || shards.filter(({ leader }) => leader).length;
    const { hasReadEverything } = tree.reader;
    const waiting = queues.reduce((sum, { stat }) => sum + stat.numChildren, 0);
    return {
      headline:
        n === 0 || cloud.live === undefined
          ? null
          : renderLensTemplate(leaderless.length > 0 ? SOLR_LABELS.leaderless : SOLR_LABELS.led, {
              n,
              total: shards.length,
            }),
      findings: findSolrProblems(cloud, shards, tree),
      tables: buildTables(cloud, shards, tree.reader.price.isExceeded || tree.reader.isSample),
      answers: [
        createLensQuestionAndAnswer(
          SOLR_SUMMARY_QUESTION_TEXTS.overseer,
          overseer === null ? LOCALIZED_NONE : overseer && getOverseerName(cloud),
          overseer?.path,
        ),
        createLensQuestionAndAnswer(
          SOLR_SUMMARY_QUESTION_TEXTS.waiting,
          queues.length === 0 ? undefined : renderLensTemplate(SOLR_LABELS.messages, { n: waiting }),
          queues[0]?.path,
        ),
        createLensQuestionAndAnswer(
          SOLR_SUMMARY_QUESTION_TEXTS.updates,
          formatNamesOrNone(leaderless, hasReadEverything),
        ),
        createLensQuestionAndAnswer(
          SOLR_SUMMARY_QUESTION_TEXTS.queries,
          formatNamesOrNone(
            shards.filter(({ replicas }) => replicas.every(isSolrReplicaDown)),
            hasReadEverything,
          ),
        ),
      ],
    };
  },
};

function getReplicaSyncState(replica: SolrReplica, { live }: SolrCloudState): ReplicaSyncState {
  if (replica.isGone) return 'gone';
  if (live === undefined || replica.state === undefined) return 'unknown';
  if (isSolrReplicaDown(replica)) return 'behind';
  return replica.leads ? 'leader' : 'inSync';
}

function buildNodesTable(cloud: SolrCloudState, allReplicas: readonly SolrReplica[], isWithheld: boolean): LensTable {
  const { live } = cloud;
  const replicasByNode = groupByKeys(allReplicas, ({ node }) => node);
  return buildLensTable(
    SOLR_TABLE_TEXTS.nodes,
    [...new Set([...(live?.keys() ?? []), ...replicasByNode.keys()])].sort(compareNamesNaturally),
    (name) => {
      const node = live?.get(name);
      const nodeReplicas = replicasByNode.get(name) ?? [];
      const role: LensCell =
        name === getOverseerName(cloud)
          ? createHighlightedCell('leader', SOLR_LABELS.overseer)
          : renderLensTemplate(SOLR_LABELS.live);
      const state: LensCell | undefined =
        live && (live.has(name) ? role : createHighlightedCell('error', SOLR_LABELS.gone));
      return {
        path: node?.path ?? null,
        session: node?.session,
        cells: {
          name,
          state,
          ageMs: node?.ageMs,
          leads: isWithheld ? null : nodeReplicas.filter((each) => each.leads && !isSolrReplicaDown(each)).length,
          holds: isWithheld ? null : nodeReplicas.length,
        },
      };
    },
  );
}

function buildTables(cloud: SolrCloudState, shards: readonly SolrShard[], isWithheld: boolean): LensTable[] {
  const { aliases, collections = [] } = cloud;
  const allReplicas = shards.flatMap((shard) => shard.replicas);
  const aliasesByCollection = groupByKeys([...aliases.keys()], (alias) => aliases.get(alias) ?? []);
  return [
    buildNodesTable(cloud, allReplicas, isWithheld),
    buildLensTable(SOLR_TABLE_TEXTS.shards, shards, ({ path, collection, shard, replicas, leader }) => ({
      path,
      is: { leaderless: leader === null, degraded: replicas.some(isSolrReplicaDown) },
      cells: {
        collection,
        shard,
        leader: leader === null ? createHighlightedCell('error', SOLR_LABELS.none) : leader?.node,
        replicas: {
          copies: replicas.map((each) => ({
            name: each.node.replace(/(:8983)?_solr$/, ''),
            state: getReplicaSyncState(each, cloud),
          })),
        },
      },
    })),
    buildLensTable(SOLR_TABLE_TEXTS.replicas, allReplicas, (replica) => {
      const { path, name, node, type, state = '', isGone, json } = replica;
      const published = isSolrReplicaDown(replica) ? createHighlightedCell('warning', state) : state;
      return {
        path,
        fields: flattenToDisplayFields(json),
        is: { down: isSolrReplicaDown(replica) },
        cells: {
          core: name,
          on: node,
          type,
          state: isGone ? createHighlightedCell('error', SOLR_LABELS.goneBut, { state }) : published,
        },
      };
    }),
    buildLensTable(SOLR_TABLE_TEXTS.collections, collections, ({ name, path, config, shards: collectionShards }) => ({
      path,
      cells: {
        collection: name,
        config,
        aliases: aliasesByCollection.get(name)?.join(', '),
        shards: collectionShards.length || null,
      },
    })),
  ];
}
