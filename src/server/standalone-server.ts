/** A standalone ZooKeeper server. It recovers its state from disk and then serves clients without a quorum. */

import { DeduplicatingLogger } from '../core/base/deduplicating-logger.ts';
import type { AdminServerOperations } from './admin/admin-control.ts';
import type { ServerStateForAdminCommands } from './admin/admin-view.ts';
import type { HttpListener } from './admin/http/http-types.ts';
import { UsageError } from '../core/model/errors.ts';
import { formatHexId } from '../core/model/zxid.ts';
import { openAdminPorts } from './admin-ports.ts';
import { ClientPorts } from './clients/client-ports.ts';
import { readServerConfig, type ServerConfig } from './config/server-config.ts';
import type { ServerSettings } from './config/server-settings.ts';
import type { ZooCfg } from './config/zoo-cfg.ts';
import { ClientConnectionRegistry } from './clients/connection-registry.ts';
import type { ServerPlatformDeps } from './environment.ts';
import { openSyncRequestProcessor, type SyncRequestProcessor } from './sync-request-processor.ts';
import { SnapshotCodecs } from './log/compression.ts';
import { recoverFromDataDir, type RecoveryResult } from './log/recovery.ts';
import { readUploadedSnapshot } from './log/snapshot-reader.ts';
import { SessionTracker, computeFirstSessionId } from './processors/session-tracker.ts';
import { ServerStats } from './processors/server-stats.ts';
import { createPrepRequestProcessor } from './prep-processor-factory.ts';
import { ZooKeeperServer, type ZooKeeperServerDeps } from './zookeeper-server.ts';
import { StandaloneRole } from './roles/standalone-role.ts';
import { ZkDatabase } from './tree/zk-database.ts';

/** A standalone server generates session ids as if it were server 1. */
const SERVER_ID = 1;
/** If startup replays more transactions than this, the server takes a snapshot to speed up the next start. */
const STARTUP_SNAPSHOT_THRESHOLD_TXNS = 10_000;

export interface StandaloneServerOptions {
  readonly config: ZooCfg;
  /** Called when the server cannot continue because the disk has failed. It acknowledges nothing after that. */
  readonly onFailure: (error: unknown) => void;
  /** The text of the JAAS file that java.security.auth.login.config points to. */
  readonly jaas?: string | null;
  /** The text of zoo.cfg, which the admin commands display. */
  readonly configText?: string;
}

/** The components that belong to one database. Restoring a snapshot replaces all of them. */
interface ServerInstance {
  readonly database: ZkDatabase;
  readonly serving: ZooKeeperServer;
  readonly syncProcessor: SyncRequestProcessor;
}

export class StandaloneServer {
  readonly #environment: ServerPlatformDeps;
  readonly #config: ServerConfig;
  readonly #options: StandaloneServerOptions;
  #instance: ServerInstance;
  readonly #stats: ServerStats;
  readonly #connections: ClientConnectionRegistry;
  #ports: ClientPorts | null = null;
  #http: readonly HttpListener[] = [];
  #stopping = false;
  #restoring: Promise<bigint> | null = null;

  private constructor(
    environment: ServerPlatformDeps,
    options: StandaloneServerOptions,
    config: ServerConfig,
    database: ZkDatabase,
  ) {
    this.#environment = environment;
    this.#config = config;
    this.#options = options;
    this.#stats = new ServerStats(config.admin.prometheus !== null);
    this.#connections = new ClientConnectionRegistry(
      { perAddress: config.maxClientCnxns, all: config.settings.connectionsMax },
      new DeduplicatingLogger(environment.logger, () => environment.clock.monotonicMs()),
    );
    this.#instance = this.#createInstance(database);
  }

  /** Creates the components that serve the given database. */
  #createInstance(database: ZkDatabase): ServerInstance {
    const { jaas = null, configText = '', onFailure } = this.#options;
    const environment = this.#environment;
    const config = this.#config;
    const stats = this.#stats;
    const { settings } = config;
    const sessions = restoreSessionTracker(environment, config, database);
    const syncProcessor = openSyncRequestProcessor(
      environment,
      settings,
      { database, stats },
      {
        onDurable: (zxid) => serving.onDurable(zxid),
        onFailure,
      },
    );
    const deps: ZooKeeperServerDeps = {
      environment,
      config,
      settings,
      database,
      stats,
      jaas,
      configText,
      connections: this.#connections,
      port: () => this.port,
      tls: { port: () => this.#ports?.securePort ?? -1, handshakes: () => this.#ports?.handshakes ?? 0 },
      persist: (txn) => syncProcessor.append(txn),
    };
    const serving = new ZooKeeperServer(deps, {
      sessions,
      expires: sessions,
      revalidate: null,
      upgradesSessions: false,
      createRole: (access) =>
        new StandaloneRole(createPrepRequestProcessor(deps, access, sessions, database.tree.lastZxid)),
    });
    return { database, serving, syncProcessor };
  }

  /**
   * Starts a server, which is serving clients when the promise resolves.
   *
   * @throws ConfigError if a property is invalid or unsupported.
   * @throws StorageError if the data directory is corrupt.
   * @throws UsageError if the address cannot be bound.
   */
  static async start(environment: ServerPlatformDeps, options: StandaloneServerOptions): Promise<StandaloneServer> {
    const config = readServerConfig(options.config, environment.logger);
    const { settings } = config;
    const { snapshots, logs, logger, random, gzip, clock } = environment;
    const { trustEmptySnapshot: trustEmpty } = settings;
    const newTarget = createDatabaseFactory(settings, random);
    const recovered = await recoverFromDataDir(snapshots, {
      newTarget,
      codecs: new SnapshotCodecs(gzip),
      logs,
      trustEmpty,
      logger,
      nowMs: () => clock.monotonicMs(),
    });
    const server = new StandaloneServer(environment, options, config, recovered.target);
    server.#stats.recordRecovery(recovered);
    await server.#open(recovered);
    return server;
  }

  /**
   * The plaintext client port, or -1 if there is only a TLS port. If the configured port is 0, this is the port that
   * the system chose.
   */
  get port(): number {
    return this.#ports?.port ?? this.#config.clientPort;
  }

  /** The TLS client port, or -1 if there is none. */
  get securePort(): number {
    return this.#ports?.securePort ?? -1;
  }

  get host(): string {
    return this.#ports?.host ?? '';
  }

  /** The server state that admin commands read. */
  get view(): ServerStateForAdminCommands {
    return this.#instance.serving.view;
  }

  /**
   * Stops accepting requests, finishes those in progress, and closes the log and the connections. Sessions survive
   * until the next start.
   */
  async stop(): Promise<void> {
    if (this.#stopping) return;
    this.#stopping = true;
    // Close the HTTP ports first, so that a slow snapshot upload cannot delay the shutdown.
    const httpClosed = Promise.all(this.#http.map((port) => port.close()));
    await this.#restoring?.catch(() => undefined);
    const { serving, syncProcessor } = this.#instance;
    serving.stop();
    serving.audit?.logServerStop();
    const closed = Promise.all([this.#ports?.close(), httpClosed]);
    await syncProcessor.close();
    serving.closeAll();
    await closed;
  }

  async #open(recovered: RecoveryResult<ZkDatabase>): Promise<void> {
    // Write a snapshot before the first log, because Apache's server rejects a directory that has logs but no snapshot.
    if (recovered.fresh) await this.#instance.syncProcessor.writeInitialSnapshot();
    const { listen, clock, logger } = this.#environment;
    this.#ports = await ClientPorts.open(this.#config, this.#config.clientPorts, {
      listen,
      clock,
      logger,
      stats: this.#stats,
      connections: this.#connections,
      accept: (socket, onSecurePort) => this.#instance.serving.accept(socket, onSecurePort),
    });
    this.#instance.serving.start();
    this.#http = await openAdminPorts(this.#environment, this.#config.admin, this.#createAdminControl());
    this.#instance.serving.audit?.logServerStart();
    if (recovered.txnsReplayed > STARTUP_SNAPSHOT_THRESHOLD_TXNS) void this.#instance.syncProcessor.takeSnapshot();
  }

  #createAdminControl(): AdminServerOperations {
    const { clock, logger, snapshots, random } = this.#environment;
    const view = (): ServerStateForAdminCommands => this.view;
    return {
      get view() {
        return view();
      },
      nowMs: () => clock.monotonicMs(),
      warn: (message, reason) => logger.log('warn', message, { reason }),
      takeSnapshot: async () => {
        const { name, zxid } = await this.#instance.syncProcessor.takeAdminSnapshot();
        return { zxid, bytes: await snapshots.size(name), read: () => snapshots.stream(name) };
      },
      restore: async (snapshot) => {
        if (this.#restoring !== null || this.#stopping)
          throw new UsageError('Busy', 'another restore is in progress, or the server is shutting down');
        this.#restoring = this.#restore(snapshot, createDatabaseFactory(this.#config.settings, random)()).finally(
          () => {
            this.#restoring = null;
          },
        );
        return this.#restoring;
      },
    };
  }

  /**
   * Restores a snapshot: reads it completely, stops serving, persists the new state and then resumes. With this order,
   * a crash at any point leaves either the old or the new state on disk.
   */
  async #restore(snapshot: AsyncIterable<Uint8Array>, database: ZkDatabase): Promise<bigint> {
    const { clock, logger } = this.#environment;
    const startedMs = clock.monotonicMs();

    await readUploadedSnapshot(snapshot, database);
    if (database.digestMismatches > 0)
      logger.log(
        'warn',
        'the restored snapshot was taken during writes, so the restored state may be inconsistent',
        {},
      );

    const previous = this.#instance;
    previous.serving.stop();
    await previous.syncProcessor.close();
    previous.serving.closeAll();

    const zxid = previous.database.tree.lastZxid + 1n;
    // Give the restored tree a zxid above the previous tree's, because clients must never see the zxid decrease. The
    // skipped zxid also leaves a gap in the log. Recovery then cannot mistake the old transactions for the history of
    // the restored tree.
    if (database.tree.lastZxid < zxid) database.tree.lastZxid = zxid;
    const next = this.#createInstance(database);
    try {
      await next.syncProcessor.writeInitialSnapshot();
      this.#instance = next;
    } catch (error) {
      this.#instance = this.#createInstance(previous.database);
      throw error;
    } finally {
      if (!this.#stopping) this.#instance.serving.start();
    }

    this.#stats.restores.add(clock.monotonicMs() - startedMs);
    logger.log('info', 'snapshot restored', {
      zxid: formatHexId(database.tree.lastZxid),
      nodes: database.tree.nodeCount,
    });
    return database.tree.lastZxid;
  }
}

/** Returns a function that creates empty databases. */
function createDatabaseFactory(
  { extendedTypes, digestEnabled }: ServerSettings,
  random: ServerPlatformDeps['random'],
): () => ZkDatabase {
  const hashSeed = random.uint32();
  return () => new ZkDatabase({ extendedTypes, digestEnabled, hashSeed });
}

/** Creates a tracker for all sessions in the database. Each session starts with its full timeout. */
function restoreSessionTracker(
  { clock }: ServerPlatformDeps,
  { tickMs }: ZooCfg,
  database: ZkDatabase,
): SessionTracker {
  const nowMs = clock.monotonicMs();
  const sessions = new SessionTracker(tickMs, computeFirstSessionId(SERVER_ID, clock.wallMs()), nowMs);
  for (const [id, timeoutMs] of database.sessions.entries()) sessions.track(id, timeoutMs, nowMs);
  return sessions;
}
