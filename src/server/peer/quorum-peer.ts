/**
 * An ensemble member (QuorumPeer). It runs an election, leads or follows for one epoch, and then repeats. It owns the
 * resources that outlive an epoch: the storage, the ports and the client connections.
 */

import { DeduplicatingLogger } from '../../core/base/deduplicating-logger.ts';
import { ClientPorts } from '../clients/client-ports.ts';
import { readPeerConfig, type PeerConfig } from '../config/server-config.ts';
import type { HttpListener } from '../admin/http/http-types.ts';
import { openAdminPorts } from '../admin-ports.ts';
import type { EnsembleAdminStatus } from '../admin/ensemble-view.ts';
import { randomIntBelow } from '../../core/base/random.ts';
import { decodeUtf8, encodeUtf8 } from '../../core/base/utf8.ts';
import { CONFIG_NODE_PATH } from '../../core/model/znode-path.ts';
import { ClientConnectionRegistry } from '../clients/connection-registry.ts';
import { ServerStats } from '../processors/server-stats.ts';
import type { ElectionOutcome } from '../replication/election/election-effects.ts';
import { isObserver, areConfigsFullyParsed } from '../replication/election/memberships.ts';
import type { PeerAuthenticator } from '../replication/quorum/peer-auth.ts';
import { formatMembership } from '../replication/quorum/membership.ts';
import type { ZooKeeperServer, ZooKeeperServerDeps } from '../zookeeper-server.ts';
import { PEER_STATE } from '../../core/wire/quorum/notification.ts';
import { AvailabilityMetrics } from './availability-metrics.ts';
import { ElectionRunner } from './election-runner.ts';
import { ClientPortUpdater } from './client-port-updater.ts';
import { createMemberAdminControl } from './member-admin-control.ts';
import { buildEnsembleAdminStatus } from './member-view.ts';
import { LeaderEpochRunner } from './leader-epoch.ts';
import { LearnerRoleForEpoch } from './learner-epoch.ts';
import { ObserverMasterSelector } from './observer-master-selector.ts';
import {
  resolveEpochIndependentSettings,
  type QuorumPeerEnvironment,
  type QuorumPeerOptions,
} from './quorum-peer-options.ts';
import { ReadOnlyServer } from './read-only-server.ts';
import { createSecuredQuorumNetwork } from './secured-network.ts';
import { MemberDatabase } from './member-database.ts';
import { QuorumConfigTracker, findLastSeenConfig } from './quorum-config-tracker.ts';
import type {
  DesignatedLeader,
  EpochStateForAdminCommands,
  LeaderOrLearnerEpoch,
  PeerEpochDeps,
} from './peer-epoch.ts';
import { createNotServingSocketHandler } from './not-serving-handler.ts';

export type { QuorumPeerEnvironment, QuorumPeerOptions };

/** The externally visible state of an ensemble member. */
export interface QuorumPeerState {
  readonly mode: 'looking' | 'leader' | 'follower' | 'observer';
  readonly epoch: number;
  readonly lastZxid: bigint;
}

/** A placeholder for "no leader". No real server has this id. */
const NO_SID = -1n;
const NO_EPOCH_VIEW: EpochStateForAdminCommands = { leading: () => null, learning: () => null };

export class QuorumPeer {
  readonly #environment: QuorumPeerEnvironment;
  readonly #options: QuorumPeerOptions;
  readonly #config: PeerConfig;
  readonly #observerMasters: ObserverMasterSelector | null;
  readonly #readOnly: ReadOnlyServer;
  readonly #stats: ServerStats;
  readonly #availability: AvailabilityMetrics;
  readonly #stored: MemberDatabase;
  readonly #connections: ClientConnectionRegistry;
  readonly #configurations: QuorumConfigTracker;
  readonly #election: ElectionRunner;
  #ports: ClientPorts | null = null;
  #reconfiguredPorts: ClientPortUpdater | null = null;
  #http: readonly HttpListener[] = [];
  #epoch: LeaderOrLearnerEpoch | null = null;
  #stopping = false;
  /** Whether this member has ever served clients. */
  #served = false;
  #ended: () => void = () => undefined;

  private constructor(
    environment: QuorumPeerEnvironment,
    options: QuorumPeerOptions,
    config: PeerConfig,
    stats: ServerStats,
    stored: MemberDatabase,
    auth: PeerAuthenticator | undefined,
  ) {
    this.#environment = environment;
    this.#options = options;
    this.#config = config;
    this.#stats = stats;
    this.#availability = new AvailabilityMetrics(stats, environment.clock);
    this.#stored = stored;

    const { sid } = options;
    const { observerMasterPort, readOnlyMode } = config.member;
    this.#observerMasters =
      observerMasterPort === null ? null : new ObserverMasterSelector(observerMasterPort, environment.random);
    this.#readOnly = new ReadOnlyServer({
      enabled: readOnlyMode,
      sid,
      tickMs: config.tickMs,
      clock: environment.clock,
      logger: environment.logger,
      createServerDeps: () => this.#serverDeps(NO_SID, NO_EPOCH_VIEW),
    });

    this.#configurations = this.#makeConfigurations();
    this.#connections = new ClientConnectionRegistry(
      { perAddress: config.maxClientCnxns, all: config.settings.connectionsMax },
      new DeduplicatingLogger(environment.logger, () => environment.clock.monotonicMs()),
    );
    this.#election = new ElectionRunner(
      { environment, options, config, auth, memberships: this.#configurations.memberships },
      {
        onAdopted: (membership) => this.#configurations.activate(membership, sid, NO_SID, null),
        onLooking: (other) => this.#epoch?.onPeerLooking?.(other),
        onVoteChanged: (other) => this.#epoch?.onVoteChanged?.(other),
        onOutcome: (outcome) => this.#onElected(outcome),
      },
    );
  }

  /**
   * Starts a member. When the promise resolves, its ports are open and the first election has started.
   *
   * @throws ConfigError if a property is invalid or unsupported.
   * @throws StorageError if the data directory is corrupt.
   * @throws UsageError if an address cannot be bound.
   */
  static async start(environment: QuorumPeerEnvironment, options: QuorumPeerOptions): Promise<QuorumPeer> {
    const config = readPeerConfig(options.config, environment.logger);
    const { network, auth } = createSecuredQuorumNetwork(environment, config, options);
    const stats = new ServerStats(config.admin.prometheus !== null);
    let member: QuorumPeer | null = null;
    const stored = await MemberDatabase.open(
      environment,
      config.settings,
      stats,
      {
        onDurable: (zxid) => member?.onDurable(zxid),
        onFailure: (error) => options.onFailure(error),
      },
      config.member.sync,
    );
    member = new QuorumPeer({ ...environment, quorum: network }, options, config, stats, stored, auth);
    await member.#open();
    return member;
  }

  get state(): QuorumPeerState {
    const mode = this.#epoch?.serving?.view.mode;
    return {
      mode: mode === 'leader' || mode === 'follower' || mode === 'observer' ? mode : 'looking',
      epoch: this.#stored.epochs.current,
      lastZxid: this.#stored.database.tree.lastZxid,
    };
  }

  /** The plaintext client port, or -1 if there is only a TLS port. */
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

  /** Called when all transactions up to this zxid are on disk. */
  onDurable(zxid: bigint): void {
    this.#epoch?.onDurable(zxid);
  }

  /** Leaves the ensemble, disconnects the clients and closes the log. */
  async stop(): Promise<void> {
    if (this.#stopping) return;
    this.#stopping = true;
    this.#election.stop();
    this.#readOnly.stop();
    const epoch = this.#epoch;
    epoch?.serving?.audit?.logServerStop();
    if (epoch !== null) {
      await new Promise<void>((resolve) => {
        this.#ended = resolve;
        epoch.stop('the server is shutting down');
      });
    }
    await Promise.all([this.#ports?.close(), this.#election.close(), ...this.#http.map((port) => port.close())]);
    await this.#stored.close();
  }

  #makeConfigurations(): QuorumConfigTracker {
    const { membership, standaloneEnabled = true, configFiles = null } = this.#options;
    const { reconfigEnabled } = this.#config;
    const { tree } = this.#stored.database;
    const logged = tree.node(CONFIG_NODE_PATH)?.data ?? null;
    const lastSeen = reconfigEnabled
      ? findLastSeenConfig(logged === null ? null : decodeUtf8(logged), configFiles?.next() ?? null, tree.lastZxid)
      : null;
    return new QuorumConfigTracker(
      membership,
      lastSeen,
      { reconfigEnabled, standaloneEnabled, logger: this.#environment.logger },
      configFiles,
      (memberships) => this.#election.setMemberships(memberships),
    );
  }

  async #open(): Promise<void> {
    const { sid, membership } = this.#options;
    const config = this.#config;
    const { listen, logger, clock } = this.#environment;
    // The lines about starts and states have Apache's wording, which operators and `zooscope diagnose` search for.
    logger.log('info', `Starting quorum peer, myid=${sid}`);
    await this.#election.listen();
    const { words } = config.settings;
    this.#ports = await ClientPorts.open(config, config.clientPorts, {
      listen,
      clock,
      logger,
      stats: this.#stats,
      connections: this.#connections,
      accept: (socket, onSecurePort) => {
        if (this.#stopping) return null;
        const serving = this.#servingClients;
        return serving === null
          ? createNotServingSocketHandler(socket, (command) => words === 'all' || words.has(command))
          : serving.accept(socket, onSecurePort);
      },
    });
    this.#reconfiguredPorts = new ClientPortUpdater(this.#ports, membership.members.get(sid), logger);
    this.#http = await openAdminPorts(
      this.#environment,
      config.admin,
      createMemberAdminControl(
        this.#environment,
        this.#stored,
        () => (this.#epoch?.serving ?? this.#readOnly.serving)?.view ?? null,
      ),
    );
    this.#startElection();
  }

  /** The ZooKeeperServer that accepts clients. Null on a leader if leaderServes is off (Leader.startZkServer). */
  get #servingClients(): ZooKeeperServer | null {
    const { leaderServes } = this.#config.member;
    const serving = this.#epoch?.serving ?? this.#readOnly.serving;
    return serving !== null && !leaderServes && serving.view.mode === 'leader' ? null : serving;
  }

  #startElection(): void {
    if (this.#stopping) return;
    this.#readOnly.onElectionStart();
    this.#availability.recordElectionStart();
    const { lastLogged: lastZxid, epochs } = this.#stored;
    const { sid } = this.#options;
    this.#environment.logger.log('info', `New election. My id = ${sid}, proposed zxid=0x${lastZxid.toString(16)}`);
    this.#election.start({ lastZxid, currentEpoch: BigInt(epochs.current) });
  }

  #onElected({ state, vote, supporters }: ElectionOutcome): void {
    const { logger } = this.#environment;
    logger.log('info', 'leader election finished', { leader: vote.leader, own: this.#options.sid, round: vote.round });
    this.#readOnly.stop();
    this.#beginEpoch(state, vote.leader, supporters);
  }

  #beginEpoch(state: number, leader: bigint, voters?: ReadonlySet<bigint>): void {
    const deps = this.#createEpochDeps();
    this.#availability.recordElectionEnd(state === PEER_STATE.observing);
    this.#epoch =
      state === PEER_STATE.leading
        ? new LeaderEpochRunner(deps, voters)
        : new LearnerRoleForEpoch(deps, leader, state === PEER_STATE.observing);
    this.#epoch.start();
  }

  #createEpochDeps(): PeerEpochDeps {
    const { clock, logger, random, quorum: network } = this.#environment;
    const { observerConnectDelayMs: connectDelayMs } = this.#config.member;
    return {
      ...resolveEpochIndependentSettings(this.#options, this.#config),
      clock,
      logger,
      network,
      eventSink: this.#environment.events,
      connectDelayMs: this.#observes && connectDelayMs > 0 ? randomIntBelow(random, connectDelayMs) : 0,
      configurations: this.#configurations,
      stored: this.#stored,
      stats: this.#stats,
      observerMasters: this.#observerMasters,
      createServerDeps: (leader, epochView) => this.#serverDeps(leader, epochView),
      events: {
        onServing: (epoch) => this.#onServing(epoch),
        onReconfigured: () => this.#reconfigured(),
        onEnded: (reason, designated) => this.#onEnded(reason, designated),
        onFailure: (error) => this.#options.onFailure(error),
      },
    };
  }

  #onServing(epoch: number): void {
    this.#election.setEpoch(BigInt(epoch));
    this.#availability.recordServing(this.#epoch instanceof LeaderEpochRunner);
    const role = this.#epoch instanceof LeaderEpochRunner ? 'leading' : this.#observes ? 'observing' : 'following';
    this.#environment.logger.log('info', `Peer state changed: ${role} - broadcast`, { epoch });
    if (this.#served) return;
    this.#served = true;
    this.#epoch?.serving?.audit?.logServerStart();
    this.#options.onServing?.();
  }

  #onEnded(reason: string, designated: DesignatedLeader | null): void {
    this.#environment.logger.log('info', 'stopped leading or following', { reason });
    this.#environment.events?.({ kind: 'ended', reason });
    this.#epoch = null;
    this.#ended();
    if (designated === null) this.#restartElection();
    else this.#useDesignatedLeader(designated);
  }

  /** Starts the next election. Observers first wait a random delay (Observer.waitForObserverElectionDelay). */
  #restartElection(): void {
    const { clock, random } = this.#environment;
    const maxDelayMs = this.#observes ? this.#config.member.observerDelayMs : 0;
    if (maxDelayMs > 0) clock.after(randomIntBelow(random, maxDelayMs), () => this.#startElection());
    else this.#startElection();
  }

  get #observes(): boolean {
    return isObserver(this.#configurations.memberships, this.#options.sid);
  }

  /** If possible, skips the election and uses the leader that a reconfig chose (QuorumPeer.updateServerState). */
  #useDesignatedLeader({ leader, zxid }: DesignatedLeader): void {
    if (this.#stopping) return;
    this.#availability.recordUnavailable();
    if (leader === this.#options.sid && !areConfigsFullyParsed(this.#configurations.memberships)) {
      this.#startElection();
      return;
    }
    const state =
      leader === this.#options.sid ? PEER_STATE.leading : this.#observes ? PEER_STATE.observing : PEER_STATE.following;
    this.#election.assumeRole(state, leader, zxid);
    this.#beginEpoch(state, leader);
  }

  /** Updates the config znode and the client ports to match the active configuration. */
  #reconfigured(): void {
    this.#updateConfigZnode();
    if (!this.#stopping)
      void this.#reconfiguredPorts?.update(this.#configurations.current.members.get(this.#options.sid));
  }

  #updateConfigZnode(): void {
    const { current } = this.#configurations;
    const now = BigInt(Math.floor(this.#environment.clock.wallMs()));
    this.#stored.database.tree.setConfig(encodeUtf8(formatMembership(current)), current.version, now);
  }

  #ensembleView(leader: bigint, { leading, learning }: EpochStateForAdminCommands): EnsembleAdminStatus {
    const { sid, initLimit, syncLimit } = this.#options;
    const clientAddress = `${this.#config.clientPortAddress ?? '0.0.0.0'}:${this.port}`;
    return buildEnsembleAdminStatus({
      sid,
      initLimit,
      syncLimit,
      clientAddress,
      leader,
      leading: leading(),
      learning: learning(),
      membership: this.#configurations.current,
    });
  }

  #serverDeps(leader: bigint, epochView: EpochStateForAdminCommands): ZooKeeperServerDeps {
    const { configText, jaas } = this.#options;
    const config = this.#config;
    this.#updateConfigZnode();
    return {
      environment: this.#environment,
      config,
      configText,
      jaas,
      settings: config.settings,
      database: this.#stored.database,
      stats: this.#stats,
      connections: this.#connections,
      port: () => this.port,
      ensemble: () => this.#ensembleView(leader, epochView),
      tls: { port: () => this.securePort, handshakes: () => this.#ports?.handshakes ?? 0 },
      persist: (txn) => this.#stored.append(txn),
    };
  }
}
