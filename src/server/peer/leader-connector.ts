/**
 * Connects a learner to its leader, with a limited number of attempts and an overall deadline
 * (Learner.LeaderConnector). An unreachable leader delays the next election by at most connectTimeoutMs.
 */

import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import type { ObserverMasterAddress } from './observer-master-selector.ts';
import type { PeerEpochDeps } from './peer-epoch.ts';

/**
 * The delays before the first retries. They are short because a newly elected leader opens its quorum port within a few
 * milliseconds.
 */
const EARLY_RETRIES_MS = [5, 10, 20, 40] as const;
/**
 * The maximum number of attempts to connect to the leader. It is the sum of three parts:
 * - five attempts, as Apache's learner makes;
 * - the quick retries in EARLY_RETRIES_MS;
 * - three more, because an Apache leader may finish the election 200 ms later than this server
 *   (FastLeaderElection.finalizeWait).
 */
const MAX_CONNECT_ATTEMPTS = 5 + EARLY_RETRIES_MS.length + 3;

export interface LeaderConnectorEvents {
  onOpen(socket: ClientSocket): SocketHandler;
  /** Called when all attempts have failed, with a short description of the reason. */
  onFail(reason: string): void;
}

type LeaderConnectorDeps = Pick<
  PeerEpochDeps,
  'network' | 'clock' | 'logger' | 'connectTimeoutMs' | 'settings' | 'configurations' | 'observerMasters'
>;

export class LeaderConnector {
  readonly #deps: LeaderConnectorDeps;
  readonly #leader: bigint;
  readonly #observer: boolean;
  readonly #events: LeaderConnectorEvents;
  #master: bigint;
  #deadlineMs = 0;
  #stopped = false;

  constructor(parts: LeaderConnectorDeps, leader: bigint, observer: boolean, events: LeaderConnectorEvents) {
    this.#deps = parts;
    this.#leader = leader;
    this.#master = leader;
    this.#observer = observer;
    this.#events = events;
  }

  /** The id of the server to connect to. For an observer, this may be an observer master instead of the leader. */
  get master(): bigint {
    return this.#master;
  }

  /** Starts connecting with a fresh deadline. */
  begin(): void {
    const { clock, connectTimeoutMs } = this.#deps;
    this.#deadlineMs = clock.monotonicMs() + connectTimeoutMs;
    this.#connect(1);
  }

  /**
   * Stops retrying. An attempt that is already in progress may still succeed. In that case, the `onOpen` callback must
   * close the new connection.
   */
  stop(): void {
    this.#stopped = true;
  }

  #connect(attempt: number): void {
    const { network, clock } = this.#deps;
    if (this.#stopped) return;
    const target = this.#chooseTarget();
    if (target === null) {
      this.#events.onFail(`the leader, server ${this.#leader}, is not a member of the ensemble`);
      return;
    }
    this.#master = target.sid;
    const timeoutMs = Math.max(1, this.#deadlineMs - clock.monotonicMs());
    network.connect(
      { to: target.at, timeoutMs },
      (socket) => this.#events.onOpen(socket),
      (reason) => this.#onAttemptFailed(target, reason, attempt),
    );
  }

  #onAttemptFailed({ sid }: ObserverMasterAddress, reason: string, attempt: number): void {
    const {
      clock,
      logger,
      settings: { leaderRetryMs },
    } = this.#deps;
    if (this.#stopped) return;
    logger.log('info', 'cannot connect to the leader', { leader: this.#leader, server: sid, reason, attempt });
    const pauseMs = Math.min(EARLY_RETRIES_MS[attempt - 1] ?? leaderRetryMs, leaderRetryMs);
    if (attempt >= MAX_CONNECT_ATTEMPTS || clock.monotonicMs() + pauseMs >= this.#deadlineMs)
      this.#events.onFail('cannot connect to the leader');
    else clock.after(pauseMs, () => this.#connect(attempt + 1));
  }

  /**
   * Returns the server to connect to: the leader or, for an observer, the next observer master
   * (QuorumPeer.findLearnerMaster).
   */
  #chooseTarget(): ObserverMasterAddress | null {
    const {
      configurations: { current, lastSeen },
      observerMasters,
    } = this.#deps;
    if (this.#observer && observerMasters !== null) return observerMasters.next(current, this.#leader);
    const address = current.members.get(this.#leader)?.addresses[0] ?? lastSeen.members.get(this.#leader)?.addresses[0];
    return address === undefined ? null : { sid: this.#leader, at: { host: address.host, port: address.quorumPort } };
  }
}
