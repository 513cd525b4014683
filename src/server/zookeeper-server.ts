/**
 * Serves clients in one role, such as leader or follower, and owns the sessions, watches and request processors. A
 * standalone server has one instance, and an ensemble member has one per epoch. The role's actions run in this order:
 * persist, send, apply, reply. Any other order can acknowledge a write that a crash then loses.
 */

import type { ErrorCode } from '../core/model/error-code.ts';
import { executeFourLetterCommand } from './admin/four-letter-commands.ts';
import type { ServerStateForAdminCommands } from './admin/admin-view.ts';
import type { EnsembleAdminStatus } from './admin/ensemble-view.ts';
import type { AuditLogger } from './audit-logger.ts';
import { ClientConnection, type ClientConnectionOwner, type ConnectionEndReason } from './clients/client-connection.ts';
import type { ServerSettings } from './config/server-settings.ts';
import type { ServerConfig } from './config/server-config.ts';
import type { ClientConnectionRegistry } from './clients/connection-registry.ts';
import type { ServerRoleEffects, ServerRole, ServerRoleOutboundMessage } from './roles/server-role.ts';
import type { ServerPlatformDeps } from './environment.ts';
import { ClientRequestHandler, type SessionRevalidator } from './clients/client-request-handler.ts';
import { ClientEventTap } from './clients/client-event-tap.ts';
import { ClientAdmissionChecks } from './clients/admission-guards.ts';
import { ServerHousekeeping } from './housekeeping.ts';
import type { ClientSocket, SocketHandler } from './clients/listener.ts';
import { mergeIdentities, type AccessControl } from './processors/auth/access-control.ts';
import type { SaslServer } from './processors/auth/sasl/sasl-server.ts';
import { getCertificateIdentities } from './processors/auth/x509/x509-provider.ts';
import { checkAclEagerly } from './processors/eager-acl-check.ts';
import { FinalRequestProcessor } from './processors/reply/final-request-processor.ts';
import { isWriteOpcode, type ServerRequest } from './processors/server-request.ts';
import { LocalSessionUpgrader } from './processors/session-upgrader.ts';
import type { SessionExpiryQueue, ServerSessionStore } from './processors/sessions.ts';
import { getPerServerOutstandingLimit } from './processors/throttle/outstanding-limit.ts';
import { RequestThrottler } from './processors/throttle/request-throttler.ts';
import type { ServerStats } from './processors/server-stats.ts';
import { createAccessControl, createAuditLogger, createSaslServer } from './server-security.ts';
import { createAdminView } from './create-admin-view.ts';
import { createSessionControl } from './create-session-control.ts';
import type { ZkDatabase } from './tree/zk-database.ts';
import type { Transaction } from './txn/transaction.ts';
import { ServerWatchRegistry } from './watches/server-watches.ts';

export interface ZooKeeperServerDeps {
  readonly environment: ServerPlatformDeps;
  readonly config: ServerConfig;
  readonly settings: ServerSettings;
  readonly database: ZkDatabase;
  readonly stats: ServerStats;
  readonly connections: ClientConnectionRegistry;
  /** The text of the JAAS file that java.security.auth.login.config points to. */
  readonly jaas: string | null;
  /** The text of zoo.cfg, which the admin commands display. */
  readonly configText: string;
  readonly port: () => number;
  /**
   * Provides the TLS port (-1 if there is none) and the number of handshakes in progress. A server without TLS may omit
   * this option.
   */
  readonly tls?: { readonly port: () => number; readonly handshakes: () => number };
  /** Returns the ensemble state for admin commands. It is absent on a standalone server. */
  readonly ensemble?: () => EnsembleAdminStatus;
  /** Queues a transaction for the log. */
  readonly persist: (txn: Transaction) => void;
}

/** The options that differ between server roles. */
export interface RoleSpecificServerOptions {
  readonly sessions: ServerSessionStore;
  /**
   * The tracker of global sessions. It is null on a learner, because only the leader expires global sessions and
   * deletes containers.
   */
  readonly expires: SessionExpiryQueue | null;
  /** Whether a local client's write that violates an ACL is rejected early, so that it gets no zxid. */
  readonly checksAclsEarly?: boolean;
  /** Whether the server accepts only read-only clients, with local sessions, and rejects all writes. */
  readonly readOnly?: boolean;
  readonly createRole: (access: AccessControl) => ServerRole;
  /** Sends the role's messages to other ensemble members. It is omitted if the server is not part of a quorum. */
  readonly send?: (message: ServerRoleOutboundMessage) => void;
  /** Asks the leader whether a session is alive. It is null if this server tracks all sessions itself. */
  readonly revalidate: SessionRevalidator | null;
  /**
   * Returns the number of voters that share globalOutstandingLimit. It is absent if this server does not share the
   * limit.
   */
  readonly voters?: () => number;
  /** It is set only on a leader. */
  readonly leaderEpoch?: number;
  /**
   * Whether LocalSessionUpgrader preprocesses the requests of this server's own clients. This is true on ensemble
   * members.
   */
  readonly upgradesSessions: boolean;
}

export class ZooKeeperServer implements ClientConnectionOwner {
  readonly #deps: ZooKeeperServerDeps;
  readonly #sessions: ServerSessionStore;
  readonly #watches: ServerWatchRegistry;
  readonly #finalProcessor: FinalRequestProcessor;
  readonly #requests: ClientRequestHandler;
  readonly #tap: ClientEventTap | null;
  readonly #role: ServerRole;
  readonly #send: RoleSpecificServerOptions['send'];
  readonly #sessionUpgrade: LocalSessionUpgrader | null;
  readonly #guards: ClientAdmissionChecks;
  readonly #throttle: RequestThrottler;
  readonly #housekeeping: ServerHousekeeping;
  readonly #view: ServerStateForAdminCommands;
  /** The audit logger, or null if auditing is disabled. */
  readonly audit: AuditLogger | null;
  readonly #readOnly: boolean;
  /** The access control for the eager ACL check, or null if only PrepRequestProcessor checks the ACLs of writes. */
  readonly #eagerAccess: AccessControl | null;
  readonly #voters: (() => number) | undefined;
  readonly #expiresGlobalSessions: boolean;
  readonly #leaderEpoch: number | null;
  #stopping = false;

  /** @throws ConfigError for an invalid JAAS file, unavailable MD5, or an unknown enforced auth scheme. */
  constructor(deps: ZooKeeperServerDeps, role: RoleSpecificServerOptions) {
    const { settings, environment, database } = deps;
    const { clock, events, recorder } = environment;

    this.#deps = deps;
    this.#tap = events === undefined && recorder === undefined ? null : new ClientEventTap(clock, events, recorder);
    this.#watches = new ServerWatchRegistry((type, watchers) => deps.stats.recordWatchTrigger(type, watchers));
    this.#sessions = role.sessions;
    this.#readOnly = role.readOnly ?? false;
    this.#voters = role.voters;
    this.#expiresGlobalSessions = role.expires !== null;
    this.#leaderEpoch = role.leaderEpoch ?? null;

    const access = createAccessControl(environment, settings, deps.config);
    this.#eagerAccess = role.checksAclsEarly === true ? access : null;
    this.audit = settings.audit ? createAuditLogger(environment, access, deps.connections) : null;
    this.#guards = new ClientAdmissionChecks(settings.security, settings.throttle, environment.random, this.nowMs());

    this.#throttle = this.#makeThrottle();
    this.#finalProcessor = this.#makeFinalProcessor(access);
    this.#role = role.createRole(access);
    this.#send = role.send;
    this.#sessionUpgrade = role.upgradesSessions
      ? new LocalSessionUpgrader(role.sessions, deps.config.localSessionsUpgradingEnabled)
      : null;

    this.#requests = this.#makeRequests(access, createSaslServer(environment, settings, deps.jaas), role);
    this.#housekeeping = this.#makeHousekeeping(role.expires);
    this.#view = createAdminView({
      ...deps,
      database,
      access,
      sessionlessTimeoutMs: settings.sessionlessTimeoutMs,
      role: this.#role,
      sessions: this.#sessions,
      watches: this.#watches,
      startedMs: environment.clock.monotonicMs(),
      dropChance: () => this.#guards.dropChance,
    });
  }

  /** The server state that admin commands can access. */
  get view(): ServerStateForAdminCommands {
    return this.#view;
  }

  /** Starts the periodic housekeeping tasks. */
  start(): void {
    const { environment, database, connections } = this.#deps;
    environment.recorder?.onServing(
      createSessionControl({
        database,
        connections,
        sessions: this.#sessions,
        watches: this.#watches,
        requests: this.#requests,
        expiresGlobalSessions: this.#expiresGlobalSessions,
        leaderEpoch: this.#leaderEpoch,
      }),
    );
    this.#housekeeping.start();
  }

  /** Stops accepting requests. Connections stay open, so that requests in progress still get their replies. */
  stop(): void {
    this.#stopping = true;
    this.#deps.environment.recorder?.onNotServing();
    this.#housekeeping.stop();
    this.#throttle.stop();
  }

  /** Closes all client connections. Call it after `stop`. */
  closeAll(): void {
    this.#deps.connections.abandonRequests();
    for (const connection of [...this.#deps.connections.all()]) connection.end('notServing');
  }

  /** Accepts a client connection, or returns null to reject it. */
  accept(socket: ClientSocket, onSecurePort = false): SocketHandler | null {
    const { connections, stats, settings, environment } = this.#deps;
    if (this.#stopping || !connections.mayAccept({ remoteAddress: socket.remoteAddress, onSecurePort })) {
      stats.count('connection_rejected');
      return null;
    }
    const connection = new ClientConnection({
      key: connections.allocateKey(),
      socket,
      owner: this,
      juteMaxBuffer: settings.juteMaxBuffer,
      canAcceptRequest: (bytes) => this.#canAcceptRequest(bytes),
      establishedMs: environment.clock.wallMs(),
      onSecurePort,
      readOnlyServer: this.#readOnly,
    });
    const { certificateOwner: owner } = connection;
    if (owner !== null) {
      const granted = getCertificateIdentities(owner, settings.security.x509SuperUser);
      connection.identities = mergeIdentities(connection.identities, granted);
    }
    connections.add(connection);
    return connection;
  }

  onMessage(connection: ClientConnection, input: Parameters<ClientRequestHandler['handleInput']>[1]): void {
    if (!this.#stopping) this.#requests.handleInput(connection, input);
  }

  onEnded(connection: ClientConnection, reason: ConnectionEndReason): void {
    this.#tap?.disconnected(connection, reason);
  }

  onClosed(connection: ClientConnection): void {
    this.#watches.removeConnection(connection.key);
    this.#deps.connections.remove(connection);
  }

  isOverloaded(): boolean {
    const limit = getPerServerOutstandingLimit(this.#deps.settings.globalOutstandingLimit, this.#voters?.() ?? null);
    return this.#role.pending > limit || this.#throttle.size > limit;
  }

  nowMs(): number {
    return this.#deps.environment.clock.monotonicMs();
  }

  /** Called when all transactions up to this zxid are on disk. */
  onDurable(zxid: bigint): void {
    this.perform(this.#role.step({ kind: 'durable', zxid }));
  }

  /** Carries out the actions that the server's role has requested: log, send, apply and reply. */
  perform(effects: ServerRoleEffects): void {
    const { database, stats, environment } = this.#deps;
    for (const txn of effects.persist) this.#deps.persist(txn);
    for (const message of effects.send) this.#send?.(message);
    for (const { txn, request, released } of effects.apply) {
      const { result, changes } = database.apply(txn);
      environment.recorder?.onApplied(txn, request?.connection != null);
      this.audit?.logTransaction(txn, request, result, changes);
      this.#role.step({ kind: 'applied', zxid: txn.header.zxid });
      stats.namespaces.recordWrites(changes);
      stats.recordLatencySince('propagation_latency', txn.header, environment.clock.wallMs());
      this.#finalProcessor.triggerWatches(changes);
      if (request !== null) this.#requests.onCommitted(request, result);
      this.#requests.onApplied(txn, changes);
      for (const read of released) this.#requests.answer(read);
    }
    for (const read of effects.answer) this.#requests.answer(read);
    if (effects.apply.length > 0) this.#throttle.drain();
  }

  /**
   * Passes a request to the server's role. The request was forwarded by a learner, or is local and already
   * preprocessed.
   */
  submit(request: ServerRequest): void {
    const { clock } = this.#deps.environment;
    const checked = this.#precheck(request);
    this.perform(
      this.#role.step({ kind: 'request', request: checked, wallMs: clock.wallMs(), monotonicMs: request.receivedMs }),
    );
  }

  #submitLocal(request: ServerRequest): void {
    this.#tap?.request(request);
    for (const one of this.#sessionUpgrade?.preprocess(request) ?? [request]) this.submit(one);
  }

  /**
   * Checks a request on arrival. For a write, only the eager ACL check runs. For a read, the session is checked now (as
   * in PrepRequestProcessor), so that a later closeSession cannot make the queued read fail.
   */
  #precheck(request: ServerRequest): ServerRequest {
    if (request.refusal !== undefined || request.local === true) return request;
    if (isWriteOpcode(request.type)) {
      const refusal =
        this.#eagerAccess === null || request.connection === null
          ? null
          : checkAclEagerly(request, this.#deps.database.tree, this.#eagerAccess);
      return refusal === null ? request : { ...request, refusal };
    }
    const code = this.#sessions.check(request.sessionId);
    return code === 0 ? request : { ...request, refusal: code as ErrorCode };
  }

  #canAcceptRequest(bytes: number): boolean {
    const hasRoom = this.#guards.largeRequests.hasRoomFor(bytes);
    if (!hasRoom) this.#deps.stats.count('large_requests_rejected');
    return hasRoom;
  }

  #makeThrottle(): RequestThrottler {
    const {
      environment: { clock },
      settings,
      stats,
      connections,
    } = this.#deps;
    return new RequestThrottler(settings.throttle.requests, {
      clock,
      stats,
      inProcess: () => this.#role.pending,
      submit: (request) => this.#submitLocal(request),
      getConnection: (key) => connections.get(key),
      onDropped: (request) => this.#requests.onDropped(request),
    });
  }

  #makeFinalProcessor(access: AccessControl): FinalRequestProcessor {
    const { settings, database, connections, stats } = this.#deps;
    return new FinalRequestProcessor({
      options: settings,
      tree: database.tree,
      watches: this.#watches,
      access,
      namespaces: stats.namespaces,
      events: {
        identitiesOf: (key) => connections.get(key)?.identities ?? null,
        sendEvent: (key, frame, notice) => {
          this.#tap?.watch(connections.get(key)?.sessionId ?? 0n, notice);
          stats.packetsSent++;
          stats.count('watch_bytes', frame.length);
          connections.get(key)?.send(frame);
        },
        onEventDenied: (notice) => this.#tap?.deniedWatch(connections.get(notice.connection)?.sessionId ?? 0n, notice),
      },
    });
  }

  #makeRequests(
    access: AccessControl,
    sasl: SaslServer | null,
    { revalidate, readOnly = false }: RoleSpecificServerOptions,
  ): ClientRequestHandler {
    const {
      environment: { clock, logger },
      connections,
      stats,
      config,
      settings,
      database,
    } = this.#deps;
    return new ClientRequestHandler({
      clock,
      logger,
      access,
      sasl,
      connections,
      stats,
      revalidate,
      sessions: this.#sessions,
      tap: this.#tap,
      finalProcessor: this.#finalProcessor,
      timeouts: { min: config.minSessionTimeoutMs, max: config.maxSessionTimeoutMs },
      lastZxid: () => database.tree.lastZxid,
      readOnly: readOnly ? { isEnsembleSession: (id) => database.sessions.has(id) } : null,
      guards: this.#guards,
      submit: (request) => this.#throttle.submit(request),
      executeCommand: (command) => executeFourLetterCommand(command, this.#view, settings.words),
    });
  }

  #makeHousekeeping(expires: SessionExpiryQueue | null): ServerHousekeeping {
    const {
      environment: { clock, logger, snapshots, logs, recorder },
      connections,
      stats,
      config,
      settings,
      database,
    } = this.#deps;
    const { sessionlessTimeoutMs, containerCheckMs, containerDeletesPerMinute, containerNeverUsedMs, extendedTypes } =
      settings;
    const parts = {
      onSweep: (delayMs: number) => recorder?.onSweep(delayMs),
      clock,
      logger,
      snapshots,
      logs,
      connections,
      stats,
      sessions: expires,
      localSessions: this.#sessions.local,
      requests: this.#requests,
      tree: database.tree,
      ownersWithoutSession: () => database.ownersWithoutSession(),
    };
    return new ServerHousekeeping(parts, {
      sessionlessTimeoutMs,
      minSessionTimeoutMs: config.minSessionTimeoutMs,
      containerCheckMs,
      containerDeletesPerMinute,
      containers: { neverUsedMs: containerNeverUsedMs, extendedTypes },
      snapRetainCount: config.snapRetainCount,
      purgeIntervalMs: config.purgeIntervalMs,
    });
  }
}
