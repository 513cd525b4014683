/** Builds the tables of the HBase lens. */

import type { Cell, LensTable } from '../../contract.ts';
import { say } from '../kit/phrases.ts';
import { tableOf, toned } from '../kit/report.ts';
import { isUnregistered, META, type Cluster } from './cluster.ts';
import { BACKLOG_WALS } from './findings.ts';
import { MASTERS, META_REGIONS, PEERS, QUEUES, REGION_SERVERS, SWITCH_TABLE, WORDS } from './texts.ts';

function formatEnabled(enabled: boolean | undefined): Cell | undefined {
  if (enabled === undefined) return undefined;
  return enabled ? say(WORDS.enabled) : toned('risky', WORDS.disabled);
}

function buildServerTables({ master, backupMasters = [], regionServers = [], draining }: Cluster): LensTable[] {
  const masters = [
    ...(master ? [{ ...master, name: master.server, role: toned('leads', WORDS.active) }] : []),
    ...backupMasters.map((backup) => ({ ...backup, role: say(WORDS.backup) })),
  ];
  return [
    tableOf(MASTERS, masters, ({ name, path, session, role, infoPort, ageMs }) => ({
      path,
      session,
      cells: { server: name, role, infoPort: infoPort?.toString(), ageMs },
    })),
    tableOf(REGION_SERVERS, regionServers, ({ name, path, session, version, infoPort, ageMs }) => ({
      path,
      session,
      cells: { server: name, version, infoPort: infoPort?.toString(), ageMs },
      is: { draining: draining?.includes(name) ?? false },
    })),
  ];
}

function buildReplicationTables(cluster: Cluster): LensTable[] {
  return [
    tableOf(PEERS, cluster.peers, ({ name, path, enabled, clusterKey, endpoint }) => ({
      path,
      cells: { peer: name, state: formatEnabled(enabled), clusterKey, endpoint },
    })),
    tableOf(QUEUES, cluster.queues, ({ name, path, server, peer, wals }) => ({
      path,
      cells: { peer, server, wals, previousServers: name.slice(peer.length + 1) },
      is: { backlog: (wals ?? 0) >= BACKLOG_WALS, unclaimed: isUnregistered(cluster, server) },
    })),
  ];
}

/** Builds all tables. The tables of optional features are omitted if they are empty. */
export function buildTables(cluster: Cluster): LensTable[] {
  const { meta, metaReplicas } = cluster;
  const switches = [...cluster.switches].flatMap(([name, value]) => (value ? [{ ...value, name }] : []));
  const optional = [
    tableOf(SWITCH_TABLE, switches, ({ name, path, enabled, unchangedMs }) => ({
      path,
      cells: { name, state: formatEnabled(enabled), unchangedMs },
    })),
    ...buildReplicationTables(cluster),
  ];
  return [
    ...buildServerTables(cluster),
    tableOf(META_REGIONS, [...(meta ? [meta] : []), ...metaReplicas], ({ name, path, server, state, unchangedMs }) => ({
      path,
      cells: {
        replica: name.slice(META.length + 1) || '0',
        server: isUnregistered(cluster, server) ? toned('risky', server) : server,
        state: state === 'OPEN' ? state : toned('risky', state),
        // No znode records when the server left.
        unchangedMs: isUnregistered(cluster, server) ? null : unchangedMs,
      },
    })),
    ...optional.filter(({ rows }) => rows.length > 0),
  ];
}
