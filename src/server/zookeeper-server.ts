/**
 * A server while it serves clients: its sessions, connections, watches and stages around one role. A server standing
 * alone has one for its life; a member of an ensemble one for each epoch. It carries out what the role wants in the
 * order persist, send, apply, answer (roles/role.ts).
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
  /** The text of the file that java.security.auth.login.config names. */
  readonly jaas: string | null;
  /** The text of zoo.cfg, for administration to show. */
  readonly configText: string;
  readonly port: () => number;
  /** The port for TLS, -1 without one, and the handshakes under way; absent: neither. */
  readonly tls?: { readonly port: () => number; readonly handshakes: () => number };
  /** What a member of an ensemble shows; absent for a server standing alone. */
  readonly ensemble?: () => EnsembleView;
  /** Puts a transaction in line for the log. */
  readonly persist: (txn: Transaction) => void;
}

/** What is different from role to role. */
export interface RoleOptions {
  readonly sessions: Sessions;
  /** Where sessions expire and containers are cleared away; null where the leader does that. Local ones expire anywhere. */
  readonly expires: Expiring | null;
  /** Writes of this server's own clients that their ACLs forbid are refused before they cost a transaction. */
  readonly checksAclsEarly?: boolean;
  /** Only clients that may read only are served, in local sessions, and nothing is changed. */
  readonly readOnly?: boolean;
  readonly make: (access: AccessControl) => ServerRole;
  /** Where that goes which the role has for its ensemble; absent where there is none. */
  readonly send?: (message: ToEnsemble) => void;
  /** Whether a session that a client comes back with is alive; null: `sessions` knows. */
  readonly revalidate: Revalidate | null;
  /** How many voters the configuration in force has, among whom globalOutstandingLimit is shared; absent: it is not. */
  readonly voters?: () => number;
  /** Whether requests of its own clients are looked at before the role has them (session-upgrade.ts): on members of an ensemble. */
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
  /** null: off */
  readonly audit: AuditTrail | null;
  readonly #readOnly: boolean;
  /** null: only the deciding stage looks at ACLs. */
  readonly #eagerAccess: AccessControl | null;
  readonly #voters: (() => number) | undefined;
  #stopping = false;

  /** @throws ConfigError when the JAAS file is wrong, MD5 is not to be had, or a scheme is demanded that is not known */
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

  /** What administration may see. */
  get view(): AdminView {
    return this.#view;
  }

  /** Begins what is done by the clock. */
  start(): void {
    this.#housekeeping.start();
  }

  /** Takes nothing more. Connections stay, for what is begun to be answered. */
  stop(): void {
    this.#stopping = true;
    this.#housekeeping.stop();
    this.#throttle.stop();
  }

  /** After `stop`: says goodbye to everybody. */
  closeAll(): void {
    this.#parts.connections.abandonRequests();
    for (const connection of [...this.#parts.connections.all()]) connection.end();
  }

  /** A client comes. @returns null to turn it away */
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

  /** Everything up to here is on the disk. */
  durable(zxid: bigint): void {
    this.perform(this.#role.step({ kind: 'durable', zxid }));
  }

  /** Carries out what the role wants. */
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

  /** A request for the role as it is: of another server's client, or screened. */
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
   * Whether its session may ask is decided when it asks (PrepRequestProcessor): a close that comes behind it changes
   * nothing, although the answer may have to wait. Of writes the deciding stage judges.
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
