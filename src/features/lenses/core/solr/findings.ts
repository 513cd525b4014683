/** Finds the problems of a SolrCloud cluster. */

import type { LensFinding } from '../../contract.ts';
import { some, span, type Facts } from '../kit/phrases.ts';
import { findingsBy } from '../kit/report.ts';
import { ELECTION_GRACE_MS, isRecent, RESTART_GRACE_MS } from '../kit/restarts.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { Tree } from '../kit/tree.ts';
import type { Cloud } from './cloud.ts';
import { isDown, type Replica, type Shard } from './collections.ts';
import { FINDINGS } from './finding-texts.ts';
import { findTransitions, LONG_QUEUE, type Transitions } from './transitions.ts';

const finding = findingsBy(FINDINGS);
const grace = span(RESTART_GRACE_MS);

interface Analysis extends Cloud, Transitions {
  readonly tree: Tree;
  readonly shards: readonly Shard[];
  /** Builds the URL of a Collections API request to a live Solr node. */
  readonly formatUrl: (action: string, parameters: Readonly<Record<string, string>>) => string;
}

/** Returns the findings, with causes listed before their consequences. */
export function findProblems(cloud: Cloud, shards: readonly Shard[], tree: Tree): LensFinding[] {
  const [node = 'HOST:8983_solr'] = cloud.live?.keys() ?? [];
  // A node name is `HOST:PORT_CONTEXT`, with the slashes of the context path encoded.
  const base = `${cloud.scheme}://${node.replace(/(:\d+)_/, '$1/').replaceAll('%2F', '/')}`.replace(/\/$/, '');
  const formatUrl: Analysis['formatUrl'] = (action, parameters) => {
    // Solr allows no other characters in names, and a damaged name must not add parameters to the request.
    const query = Object.entries(parameters).map(([name, value]) => `&${name}=${value.replace(/[^\w.-]/g, '_')}`);
    return `${base}/admin/collections?action=${action}${query.join('')}`;
  };
  const analysis = { ...cloud, ...findTransitions(cloud, shards), tree, shards, formatUrl };
  return [
    ...findNodeProblems(analysis),
    ...findShardProblems(analysis),
    ...findOverseerProblems(analysis),
    ...findConfigurationProblems(analysis),
  ];
}

function findNodeProblems({ shards, restartingNodes, formatUrl }: Analysis): LensFinding[] {
  const listGone = ({ replicas }: Shard): Replica[] => replicas.filter(({ isGone }) => isGone);
  const isRestarting = ({ node }: Replica): boolean => restartingNodes.has(node);
  // A replica may be deleted only if its shard has a leader. Otherwise it may hold the only copy of some documents.
  const redundant = shards.filter(({ leader }) => leader != null).flatMap(listGone);
  const gone = [...redundant, ...shards.filter(({ leader }) => leader == null).flatMap(listGone)];
  const down = gone.filter((replica) => !isRestarting(replica));
  const describe = (replicas: readonly Replica[]) => (first: Replica) => {
    const { collection, shard, id, type } = first;
    const nodes = [...new Set(replicas.map(({ node }) => node))];
    return {
      n: nodes.length,
      nodes: some(nodes),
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
    // Only the first step applies unless a replica can safely be replaced.
    ...finding('nodeGone', down, describe(down)).map((each) =>
      isReplaceable ? each : { ...each, steps: each.steps.slice(0, 1) },
    ),
    ...finding('nodeRestarting', restarting, describe(restarting)),
  ];
}

function findShardProblems({ shards, outdated, isElectingLeader, isStarting, formatUrl }: Analysis): LensFinding[] {
  // FORCELEADER acts only if every live candidate is outdated. Solr rejects it while a leader is marked as active.
  const canForceLeader = ({ replicas }: Shard): boolean => {
    const candidates = replicas.filter(({ isGone, type }) => !isGone && type !== 'PULL');
    const hasActiveLeader = replicas.some(({ leads, state }) => leads && state === 'active');
    return !hasActiveLeader && candidates.length > 0 && candidates.every((replica) => outdated.has(replica));
  };
  const leaderless = shards.filter(({ leader }) => leader === null);
  const failed = leaderless
    .filter((shard) => !isElectingLeader(shard))
    .sort((a, b) => Number(canForceLeader(b)) - Number(canForceLeader(a)));
  const inactive = shards.flatMap(({ replicas }) => replicas.filter((replica) => !replica.isGone && isDown(replica)));
  const describeReplica = ({ state = '', node }: Replica): Facts => ({ state, node, grace });
  const colocated = shards.flatMap(({ name, replicas }) => {
    const extra = replicas.find(({ node }, index) => replicas.findIndex((other) => other.node === node) < index);
    return extra === undefined ? [] : [{ ...extra, name }];
  });
  return [
    ...keepDestructiveStepsIf(
      failed.some(canForceLeader),
      finding('noLeader', failed, ({ collection, shard }) => ({
        url: formatUrl('FORCELEADER', { collection, shard }),
      })),
    ),
    ...finding('leaderElection', leaderless.filter(isElectingLeader)),
    ...finding(
      'notActive',
      inactive.filter((replica) => !isStarting(replica)),
      describeReplica,
    ),
    ...finding('replicaStarting', inactive.filter(isStarting), describeReplica),
    ...finding('sameNode', colocated, ({ collection, id }) => ({
      url: formatUrl('MOVEREPLICA', { collection, replica: id, targetNode: 'NODE' }),
    })),
  ];
}

function findOverseerProblems({ overseer, queues, isElectingOverseer, tree }: Analysis): LensFinding[] {
  const missing = overseer === null ? [{ name: '', path: tree.path('overseer_elect') }] : [];
  return [
    ...finding(isElectingOverseer ? 'overseerElection' : 'noOverseer', missing),
    ...finding(
      'longQueue',
      queues.filter(({ stat, oldestMs }) => stat.numChildren > LONG_QUEUE && !isRecent(oldestMs, ELECTION_GRACE_MS)),
      ({ stat }) => ({ count: stat.numChildren }),
    ),
  ];
}

function findConfigurationProblems({ configs, aliases, collections, tree, formatUrl }: Analysis): LensFinding[] {
  const used = new Set(collections?.map(({ config }) => config));
  const present = configs && new Set(configs);
  const known = collections && new Set(collections.map(({ name }) => name));
  // Solr can also keep config sets on disk. If it keeps them in ZooKeeper, it uploads _default at startup.
  const confidence = present?.has('_default') === true ? ('confirmed' as const) : ('inferred' as const);
  const unconfigured = (collections ?? []).filter(({ config }) => config !== '' && present?.has(config) === false);
  const targets = [...aliases].map(([name, names]) => ({
    name,
    path: tree.path('aliases.json'),
    missing: names.filter((target) => known?.has(target) === false && !aliases.has(target)),
  }));
  const unused = tree.reader.isWhole ? (configs ?? []).filter((name) => name !== '_default' && !used.has(name)) : [];
  return [
    ...finding(
      'noConfig',
      unconfigured.map((collection) => ({ ...collection, confidence })),
      ({ config }) => ({
        config,
        configs: tree.path('configs'),
        zk: `HOST:2181${tree.root === '/' ? '' : tree.root}`,
      }),
    ),
    ...finding(
      'brokenAlias',
      targets.filter(({ missing }) => missing.length > 0),
      ({ name, missing }) => ({
        missing: some(missing),
        url: formatUrl('CREATEALIAS', { name, collections: 'COLLECTIONS' }),
      }),
    ),
    ...finding(
      'unusedConfig',
      unused.map((name) => ({ name, path: tree.path(`configs/${name}`) })),
    ),
  ];
}
