/** Finds the problems of a SolrCloud cluster. */

import type { LensFinding } from '../../contract.ts';
import { formatNameList, formatLocalizedDuration, type LensTemplateParams } from '../kit/phrases.ts';
import { createLensFindingFactory } from '../kit/report.ts';
import { ELECTION_GRACE_MS, isWithinGracePeriod, RESTART_GRACE_MS } from '../kit/restarts.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { LensTree } from '../kit/tree.ts';
import type { SolrCloudState } from './cloud.ts';
import { isSolrReplicaDown, type SolrReplica, type SolrShard } from './collections.ts';
import { SOLR_FINDING_TEXTS } from './finding-texts.ts';
import { findSolrTransientStates, MAX_HEALTHY_OVERSEER_QUEUE_LENGTH, type SolrTransientStates } from './transitions.ts';

const createFindings = createLensFindingFactory(SOLR_FINDING_TEXTS);
const grace = formatLocalizedDuration(RESTART_GRACE_MS);

interface Analysis extends SolrCloudState, SolrTransientStates {
  readonly tree: LensTree;
  readonly shards: readonly SolrShard[];
  /** Builds the URL of a Collections API request to a live Solr node. */
  readonly formatUrl: (action: string, parameters: Readonly<Record<string, string>>) => string;
}

/** Returns the findings, with causes listed before their consequences. */
export function findSolrProblems(cloud: SolrCloudState, shards: readonly SolrShard[], tree: LensTree): LensFinding[] {
  const [node = 'HOST:8983_solr'] = cloud.live?.keys() ?? [];
  // The name of a Solr node has the form `HOST:PORT_CONTEXT`. CONTEXT is the URL path of Solr, with each slash encoded
  // as %2F.
  const base = `${cloud.scheme}://${node.replace(/(:\d+)_/, '$1/').replaceAll('%2F', '/')}`.replace(/\/$/, '');
  const formatUrl: Analysis['formatUrl'] = (action, parameters) => {
    // Replace all characters that Solr does not allow in names. Otherwise a corrupt name could add parameters to the
    // URL.
    const query = Object.entries(parameters).map(([name, value]) => `&${name}=${value.replace(/[^\w.-]/g, '_')}`);
    return `${base}/admin/collections?action=${action}${query.join('')}`;
  };
  const analysis = { ...cloud, ...findSolrTransientStates(cloud, shards), tree, shards, formatUrl };
  return [
    ...findNodeProblems(analysis),
    ...findShardProblems(analysis),
    ...findOverseerProblems(analysis),
    ...findConfigurationProblems(analysis),
  ];
}

function findNodeProblems({ shards, restartingNodes, formatUrl }: Analysis): LensFinding[] {
  const listGone = ({ replicas }: SolrShard): SolrReplica[] => replicas.filter(({ isGone }) => isGone);
  const isRestarting = ({ node }: SolrReplica): boolean => restartingNodes.has(node);
  // A replica may be deleted only if its shard has a leader. Otherwise it may hold the only copy of some documents.
  const redundant = shards.filter(({ leader }) => leader != null).flatMap(listGone);
  const gone = [...redundant, ...shards.filter(({ leader }) => leader == null).flatMap(listGone)];
  const down = gone.filter((replica) => !isRestarting(replica));
  const describe = (replicas: readonly SolrReplica[]) => (first: SolrReplica) => {
    const { collection, shard, id, type } = first;
    const nodes = [...new Set(replicas.map(({ node }) => node))];
    return {
      n: nodes.length,
      nodes: formatNameList(nodes),
      replicas: replicas.length,
      active: replicas.filter(({ state }) => state === 'active').length,
      addUrl: formatUrl('ADDREPLICA', { collection, shard, type }),
      deleteUrl: formatUrl('DELETEREPLICA', { collection, shard, replica: id }),
      grace,
    };
  };
  const restarting = gone.filter(isRestarting);
  const isReplaceable = redundant.some((replica) => !isRestarting(replica));
  return [
    // If no replica can safely be replaced, keep only the first of the suggested repair steps.
    ...createFindings('nodeGone', down, describe(down)).map((each) =>
      isReplaceable ? each : { ...each, steps: each.steps.slice(0, 1) },
    ),
    ...createFindings('nodeRestarting', restarting, describe(restarting)),
  ];
}

function findShardProblems({ shards, outdated, isElectingLeader, isStarting, formatUrl }: Analysis): LensFinding[] {
  // Solr's FORCELEADER command has an effect only if every running replica that could become the leader is outdated.
  // Solr rejects the command while a leader is marked as active.
  const canForceLeader = ({ replicas }: SolrShard): boolean => {
    const candidates = replicas.filter(({ isGone, type }) => !isGone && type !== 'PULL');
    const hasActiveLeader = replicas.some(({ leads, state }) => leads && state === 'active');
    return !hasActiveLeader && candidates.length > 0 && candidates.every((replica) => outdated.has(replica));
  };
  const leaderless = shards.filter(({ leader }) => leader === null);
  const failed = leaderless
    .filter((shard) => !isElectingLeader(shard))
    .sort((a, b) => Number(canForceLeader(b)) - Number(canForceLeader(a)));
  const inactive = shards.flatMap(({ replicas }) =>
    replicas.filter((replica) => !replica.isGone && isSolrReplicaDown(replica)),
  );
  const describeReplica = ({ state = '', node }: SolrReplica): LensTemplateParams => ({ state, node, grace });
  const colocated = shards.flatMap(({ name, replicas }) => {
    const extra = replicas.find(({ node }, index) => replicas.findIndex((other) => other.node === node) < index);
    return extra === undefined ? [] : [{ ...extra, name }];
  });
  return [
    ...keepDestructiveStepsIf(
      failed.some(canForceLeader),
      createFindings('noLeader', failed, ({ collection, shard }) => ({
        url: formatUrl('FORCELEADER', { collection, shard }),
      })),
    ),
    ...createFindings('leaderElection', leaderless.filter(isElectingLeader)),
    ...createFindings(
      'notActive',
      inactive.filter((replica) => !isStarting(replica)),
      describeReplica,
    ),
    ...createFindings('replicaStarting', inactive.filter(isStarting), describeReplica),
    ...createFindings('sameNode', colocated, ({ collection, id }) => ({
      url: formatUrl('MOVEREPLICA', { collection, replica: id, targetNode: 'NODE' }),
    })),
  ];
}

function findOverseerProblems({ overseer, queues, isElectingOverseer, tree }: Analysis): LensFinding[] {
  const missing = overseer === null ? [{ name: '', path: tree.path('overseer_elect') }] : [];
  return [
    ...createFindings(isElectingOverseer ? 'overseerElection' : 'noOverseer', missing),
    ...createFindings(
      'longQueue',
      queues.filter(
        ({ stat, oldestMs }) =>
          stat.numChildren > MAX_HEALTHY_OVERSEER_QUEUE_LENGTH && !isWithinGracePeriod(oldestMs, ELECTION_GRACE_MS),
      ),
      ({ stat }) => ({ count: stat.numChildren }),
    ),
  ];
}

function findConfigurationProblems({ configs, aliases, collections, tree, formatUrl }: Analysis): LensFinding[] {
  const used = new Set(collections?.map(({ config }) => config));
  const present = configs && new Set(configs);
  const known = collections && new Set(collections.map(({ name }) => name));
  // Solr can store config sets on disk instead of in ZooKeeper, so a config set that is missing here may still exist.
  // The finding is confirmed only if `_default` is present, because Solr uploads `_default` at startup when it stores
  // config sets in ZooKeeper.
  const confidence = present?.has('_default') === true ? ('confirmed' as const) : ('inferred' as const);
  const unconfigured = (collections ?? []).filter(({ config }) => config !== '' && present?.has(config) === false);
  const targets = [...aliases].map(([name, names]) => ({
    name,
    path: tree.path('aliases.json'),
    missing: names.filter((target) => known?.has(target) === false && !aliases.has(target)),
  }));
  const unused = tree.reader.hasReadEverything
    ? (configs ?? []).filter((name) => name !== '_default' && !used.has(name))
    : [];
  return [
    ...createFindings(
      'noConfig',
      unconfigured.map((collection) => ({ ...collection, confidence })),
      ({ config }) => ({
        config,
        configs: tree.path('configs'),
        zk: `HOST:2181${tree.root === '/' ? '' : tree.root}`,
      }),
    ),
    ...createFindings(
      'brokenAlias',
      targets.filter(({ missing }) => missing.length > 0),
      ({ name, missing }) => ({
        missing: formatNameList(missing),
        url: formatUrl('CREATEALIAS', { name, collections: 'COLLECTIONS' }),
      }),
    ),
    ...createFindings(
      'unusedConfig',
      unused.map((name) => ({ name, path: tree.path(`configs/${name}`) })),
    ),
  ];
}
