/**
 * The port on which a follower serves observers (observerMasterPort, ObserverMaster). It applies the effects of the
 * observer master state machine, and forwards the observers' requests to the leader.
 */

import type { CancelTimerFn } from '../../core/base/clock.ts';
import type { SocketListener } from '../clients/listener.ts';
import type { LeaderEffects, LeaderEvent, ReplicationDiskTask } from '../replication/effects.ts';
import type { ForwardedRequest, LearnerConnectionId } from '../replication/messages.ts';
import { ObserverMaster, type ObserverMasterInputEvent } from '../replication/observer-master/observer-master.ts';
import { formatMembership } from '../replication/quorum/membership.ts';
import type { Transaction } from '../txn/transaction.ts';
import { LearnerAcceptor } from './learner-acceptor.ts';
import { LearnerSyncStats } from './learner-sync-stats.ts';
import type { PeerEpochDeps } from './peer-epoch.ts';

/** Forwards requests from observers to the leader. */
export interface ObserverRequestForwarder {
  /**
   * Forwards a request to the leader.
   *
   * @param link The connection of the observer whose client sent the request.
   */
  forward(link: LearnerConnectionId, request: ForwardedRequest): void;
  revalidate(sessionId: bigint, timeoutMs: number, answer: (valid: boolean) => void): void;
  touch(sessionId: bigint, timeoutMs: number): void;
}

export class ObserverMasterPort {
  readonly #deps: PeerEpochDeps;
  readonly #toLeader: ObserverRequestForwarder;
  readonly #machine: ObserverMaster;
  readonly #handlers: LearnerAcceptor;
  #opening: Promise<SocketListener | null> = Promise.resolve(null);
  #cancelTick: CancelTimerFn = () => undefined;
  #tasks: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(deps: PeerEpochDeps, epoch: number, toLeader: ObserverRequestForwarder) {
    this.#deps = deps;
    this.#toLeader = toLeader;
    const {
      stored,
      configurations,
      limits,
      stats,
      clock,
      logger,
      packetBytesMax: bufferMax,
      settings: { sync },
    } = deps;
    const silenceMs = limits.initLimit * limits.tickMs;
    this.#handlers = new LearnerAcceptor(
      { clock, logger, bufferMax, silenceMs, syncStats: new LearnerSyncStats(stats), database: () => stored.database },
      {
        onMessage: (link, message) => this.#step({ kind: 'message', link, message, nowMs: this.#nowMs() }),
        onClosed: (link) => this.#step({ kind: 'linkClosed', link }),
      },
    );
    this.#machine = new ObserverMaster({
      ...limits,
      epoch,
      syncsMax: { snap: sync.snapsMax, diff: sync.diffsMax },
      configVersion: () => configurations.current.version,
      configText: () => formatMembership(configurations.lastSeen),
      lastApplied: () => stored.database.tree.lastZxid,
      committedLog: stored.committed,
    });
  }

  /** The number of synchronized observers. */
  get synced(): number {
    return this.#machine.synced;
  }

  /**
   * Starts accepting observers. If the port cannot be opened, the error is logged and this server continues as an
   * ordinary follower.
   */
  open(port: number): void {
    const { sid, configurations, network, onAllAddresses, logger } = this.#deps;
    const host = onAllAddresses ? null : (configurations.current.members.get(sid)?.addresses[0]?.host ?? null);
    this.#opening = network
      .listen({ host, port }, (socket) => (this.#closed ? null : this.#handlers.accept(socket)))
      .catch((error: unknown) => {
        logger.log('error', 'cannot listen on observerMasterPort. Observers will connect to other servers', {
          port,
          error,
        });
        return null;
      });
    this.#armTick();
  }

  /**
   * Forwards a transaction that this server has applied to the observers.
   *
   * @param designatedLeader The next leader if this is a reconfiguration, and null otherwise.
   */
  onCommitted(txn: Transaction, designatedLeader: bigint | null): void {
    this.#step({ kind: 'committed', txn, designatedLeader });
  }

  /** Relays the leader's reply to a sync request that was forwarded for this observer. */
  onSyncReply(link: LearnerConnectionId): void {
    this.#step({ kind: 'synced', link });
  }

  /** Closes the port and disconnects the observers, which then look for another server. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#cancelTick();
    this.#handlers.closeAll();
    await (await this.#opening)?.close();
    await this.#tasks;
  }

  #armTick(): void {
    const { clock, limits } = this.#deps;
    this.#cancelTick = clock.after(limits.tickMs / 2, () => {
      if (this.#closed) return;
      const nowMs = this.#nowMs();
      for (const link of this.#handlers.tick()) this.#step({ kind: 'progress', link, nowMs });
      this.#step({ kind: 'tick', nowMs });
      this.#armTick();
    });
  }

  #step(input: ObserverMasterInputEvent): void {
    if (!this.#closed) this.#perform(this.#machine.step(input));
  }

  #perform({ tasks, send, steps, close }: LeaderEffects): void {
    for (const task of tasks) this.#enqueueTask(task);
    for (const { link, message } of send) this.#handlers.send(link, message);
    for (const step of steps) if (step.kind === 'event') this.#onEvent(step.event);
    for (const link of close) this.#handlers.close(link);
  }

  #onEvent(event: LeaderEvent): void {
    if (event.kind === 'forwarded') this.#toLeader.forward(event.link, event.request);
    else if (event.kind === 'touched')
      for (const { id, timeoutMs } of event.sessions) this.#toLeader.touch(id, timeoutMs);
    else if (event.kind === 'revalidate') {
      const { link, sessionId, timeoutMs } = event;
      this.#toLeader.revalidate(sessionId, timeoutMs, (valid) => {
        // Like the leader, treat a successful revalidation as session activity
        // (ObserverMaster.revalidateLearnerSession).
        if (valid) this.#toLeader.touch(sessionId, timeoutMs);
        this.#step({ kind: 'revalidated', link, sessionId, valid });
      });
    }
  }

  /** Runs log reads sequentially, like all other disk tasks. */
  #enqueueTask(task: ReplicationDiskTask): void {
    if (task.kind !== 'readLog') return;
    this.#tasks = this.#tasks.then(async () => {
      if (this.#closed) return;
      this.#step({ kind: 'done', task, txns: await this.#deps.stored.readLog(task.from) });
    });
    this.#tasks.catch((error: unknown) => this.#deps.events.onFailure(error));
  }

  #nowMs(): number {
    return this.#deps.clock.monotonicMs();
  }
}
