/** Connects the election state machine to the election port and the clock, and reports its results. */

import type { CancelTimerFn } from '../../core/base/clock.ts';
import type { PeerConfig } from '../config/server-config.ts';
import type { ElectionOutcome } from '../replication/election/election-effects.ts';
import {
  ElectionStateMachine,
  type ElectionStateMachineInput,
} from '../replication/election/election-state-machine.ts';
import { ELECTION_DEFAULTS, type LastZxidAndEpoch } from '../replication/election/election-options.ts';
import type { ActiveAndPendingConfigs } from '../replication/election/memberships.ts';
import type { EnsembleMembership } from '../replication/quorum/membership.ts';
import type { PeerAuthenticator } from '../replication/quorum/peer-auth.ts';
import { bindElectionPortWithRetry } from './election-port.ts';
import type { ElectionNetwork } from './quorum-network.ts';
import type { QuorumPeerEnvironment, QuorumPeerOptions } from './quorum-peer-options.ts';

export interface ElectionRunnerDeps {
  readonly environment: QuorumPeerEnvironment;
  readonly options: QuorumPeerOptions;
  readonly config: PeerConfig;
  readonly auth: PeerAuthenticator | undefined;
  /** The configurations at startup. Later ones arrive through `setMemberships`. */
  readonly memberships: ActiveAndPendingConfigs;
}

export interface ElectionRunnerEvents {
  /**
   * Called when an election notification carries a newer configuration. The handler must save it before returning,
   * because messages are sent immediately afterwards.
   */
  onAdopted(membership: EnsembleMembership): void;
  /** Called when another server is in the LOOKING state while this server is not. */
  onLooking(sid: bigint): void;
  /** Called when a server switches to a better candidate in an election round that this server has already finished. */
  onVoteChanged(sid: bigint): void;
  onOutcome(outcome: ElectionOutcome): void;
}

export class ElectionRunner {
  readonly #deps: ElectionRunnerDeps;
  readonly #events: ElectionRunnerEvents;
  readonly #machine: ElectionStateMachine;
  readonly #network: ElectionNetwork;
  #cancelTick: CancelTimerFn = () => undefined;
  #stopped = false;

  constructor(deps: ElectionRunnerDeps, events: ElectionRunnerEvents) {
    this.#deps = deps;
    this.#events = events;
    const { environment, options, config, auth, memberships } = deps;
    const { sid, membership, syncLimit } = options;
    const { minIntervalMs, maxIntervalMs, connectTimeoutMs, greetingTimeoutMs } = config.member.election;
    const addresses = membership.members.get(sid)?.addresses ?? [];
    this.#machine = new ElectionStateMachine({
      ...ELECTION_DEFAULTS,
      minIntervalMs,
      maxIntervalMs,
      connectTimeoutMs,
      sid,
      logger: environment.logger,
      events: environment.events,
      memberships,
      reconfigEnabled: config.reconfigEnabled,
      ownAddresses: addresses.map(({ host, electionPort: port }) => ({ host, port })),
      greetingTimeoutMs: greetingTimeoutMs ?? syncLimit * config.tickMs,
      auth,
    });
    this.#network = environment.quorum.election((input) => this.#step(input));
  }

  /**
   * Opens the election port. Does nothing if this server is not in the configuration, because it then has no election
   * port.
   */
  async listen(): Promise<void> {
    const { environment, options, config } = this.#deps;
    const { sid, membership, onAllAddresses = false } = options;
    const own = membership.members.get(sid)?.addresses[0];
    if (own === undefined) return;
    const host = onAllAddresses ? null : own.host;
    const attempts = config.member.election.bindAttempts;
    await bindElectionPortWithRetry(this.#network, { host, port: own.electionPort, attempts }, environment);
  }

  /** Starts an election with this server's last zxid and current epoch. */
  start(progress: LastZxidAndEpoch): void {
    this.#step({ kind: 'look', history: progress });
  }

  setMemberships(memberships: ActiveAndPendingConfigs): void {
    this.#machine.setMemberships(memberships);
  }

  setEpoch(epoch: bigint): void {
    this.#machine.setEpoch(epoch);
  }

  /**
   * Makes this server a leader or a learner without an election. This is used after a reconfiguration has designated
   * the leader.
   */
  assumeRole(state: number, leader: bigint, zxid: bigint): void {
    this.#machine.assume(state, leader, zxid);
  }

  /** Ignores all further input. The connections stay open until `close`. */
  stop(): void {
    this.#stopped = true;
    this.#cancelTick();
  }

  close(): Promise<void> {
    return this.#network.close();
  }

  #step(input: ElectionStateMachineInput): void {
    if (this.#stopped) return;
    const { clock } = this.#deps.environment;
    const { network, outcome, adopted, looking, turned } = this.#machine.step(input, clock.monotonicMs());
    if (adopted !== null) this.#events.onAdopted(adopted);
    this.#network.perform(network);
    this.#cancelTick();
    const due = this.#machine.deadlineMs;
    if (due !== null)
      this.#cancelTick = clock.after(Math.max(0, due - clock.monotonicMs()), () => this.#step({ kind: 'tick' }));
    for (const sid of looking) this.#events.onLooking(sid);
    for (const sid of turned) this.#events.onVoteChanged(sid);
    if (outcome !== null) this.#events.onOutcome(outcome);
  }
}
