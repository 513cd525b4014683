/**
 * Connects a learner to its leader, with a limited number of attempts and an overall deadline
 * (Learner.LeaderConnector). An unreachable leader delays the next election by at most connectTimeoutMs.
 */

import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import type { ObserverMasterPlace } from './observer-masters.ts';
import type { PeerEpochParts } from './peer-epoch.ts';

/** A newly elected leader starts listening a few milliseconds later, so the first retries come quickly. */
const EARLY_RETRIES_MS = [5, 10, 20, 40] as const;
/**
 * Apache's five attempts, plus the early retries, plus three for an Apache leader, which may finish the election 200 ms
 * after this server (FastLeaderElection.finalizeWait).
 */
const CONNECT_TRIES = 5 + EARLY_RETRIES_MS.length + 3;

export interface LeaderConnectorEvents {
  onOpen(socket: ClientSocket): SocketHandler;
  /** Called when all attempts have failed, with a short description of the reason. */
  onFail(reason: string): void;
}

type CallParts = Pick<
  PeerEpochParts,
  'network' | 'clock' | 'logger' | 'connectTimeoutMs' | 'settings' | 'configurations' | 'observerMasters'
>;

export class LeaderConnector {
  readonly #parts: CallParts;
  readonly #leader: bigint;
  readonly #observer: boolean;
  readonly #events: LeaderConnectorEvents;
  #master: bigint;
  #deadlineMs = 0;
  #over = false;

  constructor(parts: CallParts, leader: bigint, observer: boolean, events: LeaderConnectorEvents) {
    this.#parts = parts;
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
    const { clock, connectTimeoutMs } = this.#parts;
    this.#deadlineMs = clock.monotonicMs() + connectTimeoutMs;
    this.#try(1);
  }

  /** Stops retrying. If a pending attempt still succeeds, `onOpen` must close the connection. */
  stop(): void {
    this.#over = true;
  }

  #try(attempt: number): void {
    const { network, clock } = this.#parts;
    if (this.#over) return;
    const place = this.#place();
    if (place === null) {
      this.#events.onFail(`server ${this.#leader}, which leads, is no member`);
      return;
    }
    this.#master = place.sid;
    const timeoutMs = Math.max(1, this.#deadlineMs - clock.monotonicMs());
    network.connect(
      { to: place.at, timeoutMs },
      (socket) => this.#events.onOpen(socket),
      (reason) => this.#failed(place, reason, attempt),
    );
  }

  #failed({ sid }: ObserverMasterPlace, reason: string, attempt: number): void {
    const {
      clock,
      logger,
      settings: { leaderRetryMs },
    } = this.#parts;
    if (this.#over) return;
    logger.log('info', 'the leader cannot be reached', { leader: this.#leader, server: sid, reason, attempt });
    const pauseMs = Math.min(EARLY_RETRIES_MS[attempt - 1] ?? leaderRetryMs, leaderRetryMs);
    if (attempt >= CONNECT_TRIES || clock.monotonicMs() + pauseMs >= this.#deadlineMs)
      this.#events.onFail('the leader cannot be reached');
    else clock.after(pauseMs, () => this.#try(attempt + 1));
  }

  /**
   * Returns the leader's address or, for an observer, that of the next observer master (QuorumPeer.findLearnerMaster).
   */
  #place(): ObserverMasterPlace | null {
    const {
      configurations: { current, lastSeen },
      observerMasters,
    } = this.#parts;
    if (this.#observer && observerMasters !== null) return observerMasters.next(current, this.#leader);
    const address = current.members.get(this.#leader)?.addresses[0] ?? lastSeen.members.get(this.#leader)?.addresses[0];
    return address === undefined ? null : { sid: this.#leader, at: { host: address.host, port: address.quorumPort } };
  }
}
