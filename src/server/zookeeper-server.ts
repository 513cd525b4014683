/**
 * Serves clients in one role, and owns the sessions, watches and request processors. A standalone server keeps one
 * instance, while an ensemble member creates one per epoch. It performs the role's effects in the order persist, send,
 * apply, answer.
 */

import type { ErrorCode } from '../core/model/error-code.ts';
import { answerWord } from './admin/four-letter-words.ts';
import type { AdminView } from './admin/admin-view.ts';
import type { EnsembleView } from './admin/ensemble-view.ts';
import type { AuditTrail } from './audit-trail.ts';
import { ClientConnection, type ConnectionOwner } from './clients/client-connection.ts';
import type { Settings } from './config/settings.ts';
import type { ServerConfig } from './config/server-config.ts';
import type { ClientConnections } from './clients/client-connections.ts';
import type { Effects, ServerRole, ToEnsemble } from './roles/role.ts';
import type { ServerEnvironment } from './environment.ts';
import { ClientRequests, type Revalidate } from './clients/client-requests.ts';
import { ClientTap } from './clients/client-tap.ts';
import { Guards } from './clients/guards.ts';
import { Housekeeping } from './housekeeping.ts';
import type { ClientSocket, SocketHandler } from './clients/listener.ts';
import { withIdentities, type AccessControl } from './processors/auth/access-control.ts';
import type { SaslServer } from './processors/auth/sasl/sasl-server.ts';
import { certificateIdentities } from './processors/auth/x509/x509-provider.ts';
import { eagerRefusal } from './processors/eager-check.ts';
import { FinalRequestProcessor } from './processors/reply/final-request-processor.ts';
import { isWrite, type Request } from './processors/request.ts';
import { SessionUpgrade } from './processors/session-upgrade.ts';
import type { Expiring, Sessions } from './processors/sessions.ts';
import { outstandingLimit } from './processors/throttle/outstanding-limit.ts';
import { RequestThrottler } from './processors/throttle/request-throttler.ts';
import type { ServerStats } from './processors/stats.ts';
import { createAccessControl, createAuditTrail, createSaslServer } from './server-security.ts';
import { serverView } from './server-view.ts';
import type { ZkDatabase } from './tree/zk-database.ts';
import type { Transaction } from './txn/transaction.ts';
import { WatchManagers } from './watches/watch-managers.ts';

export interface ZooKeeperServerParts {
  readonly environment: ServerEnvironment;
  readonly config: ServerConfig;
  readonly settings: Settings;
  readonly database: ZkDatabase;
  readonly stats: ServerStats;
  readonly connections: ClientConnections;
  /** The text of the JAAS file that java.security.auth.login.config points to. */
  readonly jaas: string | null;
  /** The text of zoo.cfg, which the admin commands display. */
  readonly configText: string;
  readonly port: () => number;
  /**
   * Returns the TLS port (-1 if there is none) and the number of handshakes in progress. It may be omitted if TLS is
   * not used.
   */
  readonly tls?: { readonly port: () => number; readonly handshakes: () => number };
  /** Returns the ensemble state for admin commands. It is absent on a standalone server. */
  readonly ensemble?: () => EnsembleView;
  /** Queues a transaction for the log. */
  readonly persist: (txn: Transaction) => void;
}

/** The options that differ between server roles. */
export interface RoleOptions {
  readonly sessions: Sessions;
  /**
   * The tracker of global sessions. It is null on a learner, because the leader expires them and deletes containers.
   * Every server expires its own local sessions.
   */
  readonly expires: Expiring | null;
  /** Whether local writes that violate an ACL are rejected before they consume a transaction. */
  readonly checksAclsEarly?: boolean;
  /** Whether the server accepts only read-only clients, with local sessions, and rejects all writes. */
  readonly readOnly?: boolean;
  readonly make: (access: AccessControl) => ServerRole;
  /** Delivers the role's messages to the ensemble. It is absent if the server is not part of a quorum. */
  readonly send?: (message: ToEnsemble) => void;
  /** Checks whether a reconnecting client's session is alive. It is null if `sessions` itself knows that. */
  readonly revalidate: Revalidate | null;
  /**
   * Returns the number of voters that share globalOutstandingLimit. It is absent if this server does not share the
   * limit.
   */
  readonly voters?: () => number;
  /**
   * Whether local requests pass through LocalSessionUpgrader before they reach the role, as they do on ensemble
   * members.
   */
  readonly upgradesSessions: boolean;
}

export class ZooKeeperServer implements ConnectionOwner {
  readonly #parts: ZooKeeperServerParts;
  readonly #sessions: Sessions;
  readonly #watches: WatchManagers;
  readonly #finalProcessor: FinalRequestProcessor;
  readonly #requests: ClientRequests;
  readonly #tap: ClientTap | null;
  readonly #role: ServerRole;
  readonly #send: RoleOptions['send'];
  readonly #sessionUpgrade: SessionUpgrade | null;
  readonly #guards: Guards;
  readonly #throttle: RequestThrottler;
  readonly #housekeeping: Housekeeping;
  readonly #view: AdminView;
  /** The audit logger, or null if auditing is disabled. */
  readonly audit: AuditTrail | null;
  readonly #readOnly: boolean;
  /** The access control for the eager ACL check, or null if only PrepRequestProcessor checks the ACLs of writes. */
  readonly #eagerAccess: AccessControl | null;
  readonly #voters: (() => number) | undefined;
  #stopping = false;

  /** @throws ConfigError if the JAAS file is invalid, MD5 is unavailable, or an enforced scheme is unknown. */
  constructor(parts: ZooKeeperServerParts, role: RoleOptions) {
    const { settings, environment, database } = parts;
    this.#parts = parts;
    this.#tap = environment.events === undefined ? null : new ClientTap(environment.events);
    this.#watches = new WatchManagers((type, watchers) => parts.stats.watched(type, watchers));
    this.#sessions = role.sessions;
    this.#readOnly = role.readOnly ?? false;
    this.#voters = role.voters;
    const access = createAccessControl(environment, settings, parts.config);
    this.#eagerAccess = role.checksAclsEarly === true ? access : null;
    this.audit = settings.audit ? createAuditTrail(environment, access, parts.connections) : null;
    this.#guards = new Guards(settings.security, settings.throttle, environment.random, this.nowMs());
    this.#throttle = this.#makeThrottle();
    this.#finalProcessor = this.#makeFinalProcessor(access);
    this.#role = role.make(access);
    this.#send = role.send;
    this.#sessionUpgrade = role.upgradesSessions
      ? new SessionUpgrade(role.sessions, parts.config.localSessionsUpgradingEnabled)
      : null;
    this.#requests = this.#makeRequests(access, createSaslServer(environment, settings, parts.jaas), role);
    this.#housekeeping = this.#makeHousekeeping(role.expires);
    this.#view = serverView({
      ...parts,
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

  /** The view of this server for admin commands. */
  get view(): AdminView {
    return this.#view;
  }

  /** Starts the periodic housekeeping tasks. */
  start(): void {
    this.#housekeeping.start();
  }

  /** Stops accepting requests. Connections stay open, so that requests in progress can still be answered. */
  stop(): void {
    this.#stopping = true;
    this.#housekeeping.stop();
    this.#throttle.stop();
  }

  /** Closes all client connections. Call it after `stop`. */
  closeAll(): void {
    this.#parts.connections.abandonRequests();
    for (const connection of [...this.#parts.connections.all()]) connection.end();
  }

  /** Accepts a client connection, or returns null to reject it. */
  accept(socket: ClientSocket, onSecurePort = false): SocketHandler | null {
    const { connections, stats, settings, environment } = this.#parts;
    if (this.#stopping || !connections.mayAccept({ remoteAddress: socket.remoteAddress, onSecurePort })) {
      stats.count('connection_rejected');
      return null;
    }
    const connection = new ClientConnection({
      key: connections.newKey(),
      socket,
      owner: this,
      requestBytesMax: settings.requestBytesMax,
      mayCome: (bytes) => this.#mayCome(bytes),
      establishedMs: environment.clock.wallMs(),
      onSecurePort,
      readOnlyServer: this.#readOnly,
    });
    const { certificateOwner: owner } = connection;
    if (owner !== null) {
      const proved = certificateIdentities(owner, settings.security.x509SuperUser);
      connection.identities = withIdentities(connection.identities, proved);
    }
    connections.add(connection);
    return connection;
  }

  admitted(connection: ClientConnection, what: Parameters<ClientRequests['admitted']>[1]): void {
    if (!this.#stopping) this.#requests.admitted(connection, what);
  }

  closed(connection: ClientConnection): void {
    this.#watches.removeConnection(connection.key);
    this.#parts.connections.remove(connection);
  }

  overloaded(): boolean {
    const most = outstandingLimit(this.#parts.settings.globalOutstandingLimit, this.#voters?.() ?? null);
    return this.#role.pending > most || this.#throttle.size > most;
  }

  nowMs(): number {
    return this.#parts.environment.clock.monotonicMs();
  }

  /** Called when all transactions up to this zxid are on disk. */
  durable(zxid: bigint): void {
    this.perform(this.#role.step({ kind: 'durable', zxid }));
  }

  /** Performs the role's effects. */
  perform(effects: Effects): void {
    const { database, stats, environment } = this.#parts;
    for (const txn of effects.persist) this.#parts.persist(txn);
    for (const message of effects.send) this.#send?.(message);
    for (const { txn, request, released } of effects.apply) {
      const { result, changes } = database.apply(txn);
      this.audit?.applied(txn, request, result, changes);
      this.#role.step({ kind: 'applied', zxid: txn.header.zxid });
      stats.since('propagation_latency', txn.header, environment.clock.wallMs());
      this.#finalProcessor.announce(changes);
      if (request !== null) this.#requests.committed(request, result);
      this.#requests.applied(txn);
      for (const read of released) this.#requests.answer(read);
    }
    for (const read of effects.answer) this.#requests.answer(read);
    if (effects.apply.length > 0) this.#throttle.drain();
  }

  /**
   * Passes a request to the role. The request was either forwarded by a learner or has already been preprocessed here.
   */
  submit(request: Request): void {
    const { clock } = this.#parts.environment;
    const judged = this.#judged(request);
    this.perform(
      this.#role.step({ kind: 'request', request: judged, wallMs: clock.wallMs(), monotonicMs: request.receivedMs }),
    );
  }

  #submitOwn(request: Request): void {
    this.#tap?.request(request);
    for (const one of this.#sessionUpgrade?.screen(request) ?? [request]) this.submit(one);
  }

  /**
   * Checks a read's session on arrival, as PrepRequestProcessor does, so a later closeSession does not affect a read
   * that is still waiting. Writes get only the eager ACL check here and are validated when they are prepared.
   */
  #judged(request: Request): Request {
    if (request.refusal !== undefined || request.local === true) return request;
    if (isWrite(request.type)) {
      const refusal =
        this.#eagerAccess === null || request.connection === null
          ? null
          : eagerRefusal(request, this.#parts.database.tree, this.#eagerAccess);
      return refusal === null ? request : { ...request, refusal };
    }
    const code = this.#sessions.check(request.sessionId);
    return code === 0 ? request : { ...request, refusal: code as ErrorCode };
  }

  #mayCome(bytes: number): boolean {
    const may = this.#guards.largeRequests.mayCome(bytes);
    if (!may) this.#parts.stats.count('large_requests_rejected');
    return may;
  }

  #makeThrottle(): RequestThrottler {
    const {
      environment: { clock },
      settings,
      stats,
      connections,
    } = this.#parts;
    return new RequestThrottler(settings.throttle.requests, {
      clock,
      stats,
      inProcess: () => this.#role.pending,
      submit: (request) => this.#submitOwn(request),
      waiter: (key) => connections.get(key),
      dropped: (request) => this.#requests.dropped(request),
    });
  }

  #makeFinalProcessor(access: AccessControl): FinalRequestProcessor {
    const { settings, database, connections, stats } = this.#parts;
    return new FinalRequestProcessor({
      options: settings,
      tree: database.tree,
      watches: this.#watches,
      access,
      events: {
        identitiesOf: (key) => connections.get(key)?.identities ?? null,
        sendEvent: (key, frame, notice) => {
          this.#tap?.watch(connections.get(key)?.sessionId ?? 0n, notice);
          stats.packetsSent++;
          stats.count('watch_bytes', frame.length);
          connections.get(key)?.send(frame);
        },
      },
    });
  }

  #makeRequests(
    access: AccessControl,
    sasl: SaslServer | null,
    { revalidate, readOnly = false }: RoleOptions,
  ): ClientRequests {
    const {
      environment: { clock, logger },
      connections,
      stats,
      config,
      settings,
      database,
    } = this.#parts;
    return new ClientRequests({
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
      answerWord: (asked) => answerWord(asked, this.#view, settings.words),
    });
  }

  #makeHousekeeping(expires: Expiring | null): Housekeeping {
    const {
      environment: { clock, logger, snapshots, logs },
      connections,
      stats,
      config,
      settings,
      database,
    } = this.#parts;
    const { sessionlessTimeoutMs, containerCheckMs, containerDeletesPerMinute, containerNeverUsedMs, extendedTypes } =
      settings;
    const parts = {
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
    return new Housekeeping(parts, {
      sessionlessTimeoutMs,
      containerCheckMs,
      containerDeletesPerMinute,
      containers: { neverUsedMs: containerNeverUsedMs, extendedTypes },
      snapRetainCount: config.snapRetainCount,
      purgeIntervalMs: config.purgeIntervalMs,
    });
  }
}
