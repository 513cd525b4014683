/** Builds the `ServerStateForAdminCommands`, through which the admin commands access the state of a running server. */

import type { EnsembleAdminStatus } from './admin/ensemble-view.ts';
import type {
  ServerStateForAdminCommands,
  ConnectionExpiryBucket,
  ClientConnectionAdminStatus,
  DirectorySizes,
} from './admin/admin-view.ts';
import type { ClientConnection } from './clients/client-connection.ts';
import type { ZooCfg } from './config/zoo-cfg.ts';
import type { ClientConnectionRegistry } from './clients/connection-registry.ts';
import type { ServerRole } from './roles/server-role.ts';
import type { ServerPlatformDeps } from './environment.ts';
import type { AccessControl } from './processors/auth/access-control.ts';
import type { ServerSessionStore } from './processors/sessions.ts';
import type { ServerStats } from './processors/server-stats.ts';
import { selectSnapshotFiles } from './log/file-names.ts';
import type { DataDirStorage } from './log/storage.ts';
import type { ZkDatabase } from './tree/zk-database.ts';
import type { ServerWatchRegistry } from './watches/server-watches.ts';

export interface AdminViewDeps {
  readonly environment: ServerPlatformDeps;
  readonly config: ZooCfg;
  readonly sessionlessTimeoutMs: number;
  readonly role: ServerRole;
  readonly database: ZkDatabase;
  readonly access: AccessControl;
  readonly sessions: ServerSessionStore;
  readonly connections: ClientConnectionRegistry;
  readonly watches: ServerWatchRegistry;
  readonly stats: ServerStats;
  readonly startedMs: number;
  readonly port: () => number;
  readonly tls?: { readonly port: () => number; readonly handshakes: () => number };
  readonly dropChance: () => number;
  readonly configText: string;
  /** Returns the state of the ensemble. This function is absent on a standalone server. */
  readonly ensemble?: () => EnsembleAdminStatus;
}

/** Apache's default trace mask: CLIENT_REQUEST + SERVER_PACKET + SESSION + WARNING. */
const DEFAULT_TRACE_MASK = 306n;
/** The granularity of the expiry buckets for idle connections (NIOServerCnxnFactory). */
const CONNECTION_EXPIRY_INTERVAL_MS = 10_000;

export function createAdminView(parts: AdminViewDeps): ServerStateForAdminCommands {
  const { environment, role, database, sessions, connections, watches, stats } = parts;
  const { clock, host } = environment;
  return {
    mode: role.mode,
    get ensemble() {
      return parts.ensemble?.() ?? null;
    },
    stats,
    tree: database.tree,
    access: parts.access,
    watches,
    get digestHistory() {
      return database.digestHistory;
    },
    get digestMismatches() {
      return database.digestMismatches;
    },
    get outstanding() {
      return role.pending;
    },
    get handshakes() {
      return parts.tls?.handshakes() ?? 0;
    },
    get dropChance() {
      return parts.dropChance();
    },
    get sessionCount() {
      return sessions.size;
    },
    get localSessionCount() {
      return sessions.local?.size ?? 0;
    },
    get uptimeMs() {
      return clock.monotonicMs() - parts.startedMs;
    },
    traceMask: DEFAULT_TRACE_MASK,
    connections: () => [...connections.all()],
    sessionBuckets: () => sessions.buckets(),
    localSessionBuckets: () => sessions.local?.buckets() ?? null,
    knownSessions: () => sessions.getLeaderManagedSessions(),
    connectionBuckets: () => connectionBuckets([...connections.all()], parts.sessionlessTimeoutMs),
    directorySizes: () => directorySizes(environment),
    lastSnapshot: () => lastSnapshot(environment.snapshots),
    configurationText: parts.configText,
    properties: parts.config.properties,
    configuration: () => configuration(parts),
    environment: () => host.environment(),
    openFiles: () => host.openFiles(),
    formatDate: (monotonicMs) => host.formatDate(clock.wallMs() + monotonicMs - clock.monotonicMs()),
  };
}

function connectionBuckets(all: readonly ClientConnection[], sessionlessTimeoutMs: number): ConnectionExpiryBucket[] {
  const buckets = new Map<number, ClientConnectionAdminStatus[]>();
  for (const connection of all) {
    const limitMs = connection.sessionId === 0n ? sessionlessTimeoutMs : connection.timeoutMs;
    const deadlineMs =
      (Math.floor((connection.lastActivityMs + limitMs) / CONNECTION_EXPIRY_INTERVAL_MS) + 1) *
      CONNECTION_EXPIRY_INTERVAL_MS;
    const bucket = buckets.get(deadlineMs);
    if (bucket === undefined) buckets.set(deadlineMs, [connection]);
    else bucket.push(connection);
  }
  return [...buckets].sort(([a], [b]) => a - b).map(([deadlineMs, connections]) => ({ deadlineMs, connections }));
}

async function directorySizes({ snapshots, logs }: ServerPlatformDeps): Promise<DirectorySizes> {
  const dataBytes = await sumFileSizes(snapshots);
  return { dataBytes, logBytes: logs === snapshots ? dataBytes : await sumFileSizes(logs) };
}

async function lastSnapshot(storage: DataDirStorage): Promise<{ zxid: bigint; wallMs: number } | null> {
  const newest = selectSnapshotFiles(await storage.list()).at(-1);
  if (newest === undefined) return null;
  return { zxid: newest.zxid, wallMs: (await storage.modifiedMs?.(newest.name).catch(() => 0)) ?? 0 };
}

async function sumFileSizes(storage: DataDirStorage): Promise<number> {
  let bytes = 0;
  // A file may be deleted between listing the directory and reading its size.
  for (const name of await storage.list()) bytes += await storage.size(name).catch(() => 0);
  return bytes;
}

function configuration({ environment, config, port, tls, ensemble }: AdminViewDeps): [string, string | number][] {
  return [
    ['clientPort', port()],
    ['secureClientPort', tls?.port() ?? -1],
    ['dataDir', environment.snapshotDirectory],
    ['dataLogDir', environment.logDirectory],
    ['tickTime', config.tickMs],
    ['maxClientCnxns', config.maxClientCnxns],
    ['minSessionTimeout', config.minSessionTimeoutMs],
    ['maxSessionTimeout', config.maxSessionTimeoutMs],
    ['clientPortListenBacklog', config.clientPortListenBacklog],
    ['serverId', ensemble === undefined ? 0 : Number(ensemble().sid)],
  ];
}
