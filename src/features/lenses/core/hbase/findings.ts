/** Derives the findings of the HBase lens. Nothing is concluded from a znode that could not be read. */

import type { LensFinding } from '../../contract.ts';
import { joinPath } from '../../../../core/model/zpath.ts';
import { MINUTE_MS, span } from '../kit/phrases.ts';
import { findingsBy, type Subject } from '../kit/report.ts';
import { isRecent } from '../kit/restarts.ts';
import { isUnregistered, type Cluster } from './cluster.ts';
import { FINDINGS } from './finding-texts.ts';

/** Moving hbase:meta, or assigning it on the first start, normally takes seconds. */
const META_TRANSITION_MS = MINUTE_MS;
/** A healthy replication queue holds one WAL, or one per group with the multiwal provider. */
export const BACKLOG_WALS = 10;

const finding = findingsBy(FINDINGS);

function reportIf(condition: boolean, code: keyof typeof FINDINGS, path: string): LensFinding[] {
  return finding(code, condition ? [{ name: '', path }] : []);
}

function checkServers({ root, master, backupMasters, regionServers, draining }: Cluster): LensFinding[] {
  const drainingServers: Subject[] = (regionServers ?? []).filter(({ name }) => draining?.includes(name));
  const areAllDraining = drainingServers.length === regionServers?.length;
  return [
    ...reportIf(master === null, 'noMaster', root),
    ...reportIf(master != null && backupMasters?.length === 0, 'noBackupMaster', root),
    ...reportIf(regionServers?.length === 0, 'noRegionServers', root),
    ...finding(
      areAllDraining ? 'allDraining' : 'draining',
      drainingServers.map(({ name }) => ({ name, path: joinPath(root, `draining/${name}`) })),
    ),
  ];
}

function checkMeta(cluster: Cluster): LensFinding[] {
  const { root, meta, master } = cluster;
  if (meta === undefined) return [];
  if (meta === null) {
    const isOverdue = master != null && !isRecent(master.ageMs, META_TRANSITION_MS);
    return finding(isOverdue ? 'metaMissing' : 'metaUnassigned', [{ name: '', path: root }]);
  }
  const facts = () => ({ server: meta.server, state: meta.state, duration: span(meta.unchangedMs) });
  if (meta.state === 'OPEN')
    return finding('metaOnDeadServer', isUnregistered(cluster, meta.server) ? [meta] : [], facts);
  return finding(isRecent(meta.unchangedMs, META_TRANSITION_MS) ? 'metaInTransition' : 'metaNotOpen', [meta], facts);
}

function checkReplication(cluster: Cluster): LensFinding[] {
  const disabled = cluster.peers.filter(({ enabled }) => enabled === false);
  const backlogs = cluster.queues
    .filter(({ peer, wals = 0 }) => wals >= BACKLOG_WALS && !disabled.some(({ name }) => name === peer))
    .sort((a, b) => (b.wals ?? 0) - (a.wals ?? 0));
  // A cluster that is shut down keeps its queues, and claims them when it starts again.
  const unclaimed = cluster.queues.filter(({ server }) => cluster.isRunning && isUnregistered(cluster, server));
  return [
    ...finding('peerDisabled', disabled),
    ...finding(
      'replicationBacklog',
      backlogs.map((queue) => ({ ...queue, name: queue.peer })),
      ({ server, wals = 0 }) => ({ server, wals }),
    ),
    ...finding(
      'unclaimedQueues',
      unclaimed.map(({ server, path }) => ({ name: server, path })),
    ),
  ];
}

export function checkCluster(cluster: Cluster): LensFinding[] {
  const { root, isRunning, master, switches } = cluster;
  const balancer = switches.get('balancer');
  return [
    ...(isRunning === true ? [...checkServers(cluster), ...checkMeta(cluster)] : []),
    ...reportIf(isRunning === false, master === null ? 'shutDown' : 'notRunning', root),
    ...finding('balancerOff', balancer?.enabled === false ? [balancer] : [], ({ unchangedMs }) => ({
      duration: span(unchangedMs),
    })),
    ...checkReplication(cluster),
  ];
}
