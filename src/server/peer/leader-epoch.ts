/**
 * Runs one epoch as the leader (Leader.lead). It applies the effects of the leader state machine to the disk, to the
 * learner connections and to this server's clients.
 */

import { ErrorCode } from '../../core/model/error-code.ts';
import { getZxidEpoch, makeZxid } from '../../core/model/zxid.ts';
import type { CancelTimerFn } from '../../core/base/clock.ts';
import { decodeUtf8 } from '../../core/base/utf8.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { LeaderRole } from '../roles/leader-role.ts';
import type { SocketListener } from '../clients/listener.ts';
import { LeaderSessionTracker } from '../processors/leader-session-tracker.ts';
import { LocalSessionTracker } from '../processors/local-session-tracker.ts';
import { computeFirstSessionId, SessionTracker } from '../processors/session-tracker.ts';
import type { LeaderEffects, LeaderEvent, ReplicationDiskTask } from '../replication/effects.ts';
import { LeaderTraceEventEmitter } from '../replication/event-taps.ts';
import type { LeaderStateMachine } from '../replication/leader/leader.ts';
import type { LeaderStateMachineInput } from '../replication/leader/leader-input.ts';
import type { ForwardedRequest, LearnerConnectionId } from '../replication/messages.ts';
import { formatMembership, withMembershipVersion } from '../replication/quorum/membership.ts';
import { createPrepRequestProcessor } from '../prep-processor-factory.ts';
import { ZooKeeperServer } from '../zookeeper-server.ts';
import { encodeTransaction } from '../txn/transaction-codec.ts';
import type { Transaction } from '../txn/transaction.ts';
import { createLeaderStateMachine } from './create-leader.ts';
import { LeaderMetrics } from './leader-metrics.ts';
import { LearnerAcceptor } from './learner-acceptor.ts';
import { LearnerSyncStats } from './learner-sync-stats.ts';
import type { DesignatedLeader, LeaderOrLearnerEpoch, PeerEpochDeps } from './peer-epoch.ts';

const NO_VOTERS: ReadonlySet<bigint> = new Set();

export class LeaderEpochRunner implements LeaderOrLearnerEpoch {
  readonly #deps: PeerEpochDeps;
  readonly #voters: Set<bigint>;
  readonly #machine: LeaderStateMachine;
  readonly #tap: LeaderTraceEventEmitter | null;
  readonly #handlers: LearnerAcceptor;
  readonly #metrics: LeaderMetrics;
  #listener: SocketListener | null = null;
  #serving: ZooKeeperServer | null = null;
  #role: LeaderRole | null = null;
  #sessions: LeaderSessionTracker | null = null;
  #cancelTick: CancelTimerFn = () => undefined;
  #tasks: Promise<void> = Promise.resolve();
  /** The time at which this leader started waiting for followers. */
  #startedMs: number | null = null;
  #successor: DesignatedLeader | null = null;
  readonly #effectQueue: LeaderEffects[] = [];
  #performing = false;
  #stopped = false;

  /** @param voters The servers that elected this server. */
  constructor(deps: PeerEpochDeps, voters: ReadonlySet<bigint> = NO_VOTERS) {
    this.#deps = deps;
    this.#voters = new Set(voters);
    const { sid, stored, configurations, limits, clock, logger, packetBytesMax: bufferMax } = deps;
    this.#tap =
      deps.eventSink === undefined
        ? null
        : new LeaderTraceEventEmitter(deps.eventSink, sid, () => configurations.current.verifier.voters);
    const silenceMs = limits.initLimit * limits.tickMs;
    this.#handlers = new LearnerAcceptor(
      {
        clock,
        logger,
        bufferMax,
        silenceMs,
        syncStats: new LearnerSyncStats(deps.stats),
        database: () => stored.database,
      },
      {
        onMessage: (link, message) => this.#step({ kind: 'message', link, message, nowMs: this.#nowMs() }),
        onClosed: (link) => this.#onLinkClosed(link),
      },
    );
    this.#machine = createLeaderStateMachine(deps, (epoch) => this.#configText(epoch));
    this.#metrics = new LeaderMetrics(this.#machine, this.#handlers, clock);
  }

  get serving(): ZooKeeperServer | null {
    return this.#stopped ? null : this.#serving;
  }

  start(): void {
    void this.#open();
  }

  onDurable(zxid: bigint): void {
    this.#step({ kind: 'durable', zxid });
  }

  /** Stops waiting for a voter that is LOOKING again and may never connect (Leader.reportLookingSid). */
  onPeerLooking(sid: bigint): void {
    const { epochWaitMs } = this.#deps.settings.election;
    const startedMs = this.#startedMs;
    if (epochWaitMs === null || startedMs === null || this.#machine.epoch !== null || !this.#voters.has(sid)) return;
    if (this.#nowMs() - startedMs <= epochWaitMs) return;
    this.#deps.stats.count('quit_leading_due_to_disloyal_voter');
    this.stop(`server ${sid} voted for this server but has started a new election`);
  }

  /** Stops leading if too many voters switch to another candidate. Apache's leader would wait for initLimit. */
  onVoteChanged(sid: bigint): void {
    if (this.#machine.epoch !== null || !this.#voters.delete(sid)) return;
    if (!this.#deps.configurations.current.verifier.hasQuorum(this.#voters))
      this.stop(`server ${sid} voted for this server but now supports another leader`);
  }

  stop(reason: string, designated: DesignatedLeader | null = null): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#cancelTick();
    this.#handlers.closeAll();
    this.#serving?.stop();
    this.#serving?.closeAll();
    void this.#shutDown(reason, designated);
  }

  /** Ends the epoch. Uncommitted proposals are applied too, because they are already in this server's log. */
  async #shutDown(reason: string, designated: DesignatedLeader | null): Promise<void> {
    const { stored, events } = this.#deps;
    try {
      await this.#listener?.close();
      await this.#tasks;
      await stored.waitUntilDurable();
    } catch (error) {
      events.onFailure(error);
      return;
    }
    for (const txn of this.#machine.outstanding) stored.apply(txn);
    events.onEnded(reason, designated);
  }

  async #open(): Promise<void> {
    const { sid, configurations, network, logger, onAllAddresses } = this.#deps;
    const own = configurations.current.members.get(sid)?.addresses[0];
    if (own === undefined) {
      this.stop('this server is no longer a member of the ensemble');
      return;
    }
    try {
      this.#listener = await network.listen(
        { host: onAllAddresses ? null : own.host, port: own.quorumPort },
        (socket) => (this.#stopped ? null : this.#handlers.accept(socket)),
      );
    } catch (error) {
      logger.log('error', 'cannot listen on the quorum port', { error });
      this.stop('cannot listen on the quorum port');
      return;
    }
    if (this.#stopped) {
      await this.#listener.close();
      return;
    }
    this.#startedMs = this.#nowMs();
    this.#step({ kind: 'start', nowMs: this.#startedMs });
    this.#armTick();
  }

  #onLinkClosed(link: LearnerConnectionId): void {
    this.#step({ kind: 'linkClosed', link });
    this.#handOver();
  }

  /** Ends the epoch if a reconfiguration chose another leader and all learners have disconnected. */
  #handOver(): void {
    if (this.#successor !== null && this.#handlers.learners === 0)
      this.stop('another server has taken over as leader', this.#successor);
  }

  #armTick(): void {
    const { clock, limits } = this.#deps;
    this.#cancelTick = clock.after(limits.tickMs / 2, () => {
      if (this.#stopped) return;
      const nowMs = this.#nowMs();
      for (const link of this.#handlers.tick()) this.#step({ kind: 'progress', link, nowMs });
      this.#step({ kind: 'tick', nowMs });
      if (!this.#stopped) this.#armTick();
    });
  }

  /**
   * Steps the state machine. If an effect causes another step, the new effects wait until the current ones have run.
   */
  #step(input: LeaderStateMachineInput): void {
    if (this.#stopped) return;
    const stepEffects = this.#machine.step(input);
    this.#tap?.step(input, stepEffects);
    this.#effectQueue.push(stepEffects);
    if (this.#performing) return;
    this.#performing = true;
    try {
      for (let effects = this.#effectQueue.shift(); effects !== undefined; effects = this.#effectQueue.shift())
        this.#perform(effects);
    } finally {
      this.#performing = false;
    }
  }

  #perform(effects: LeaderEffects): void {
    const { stored, stats } = this.#deps;
    for (const txn of effects.persist) stored.append(txn);
    stats.count('proposal_count', effects.persist.length);
    for (const task of effects.tasks) this.#enqueueTask(task);
    for (const { link, message } of effects.send) this.#handlers.send(link, message);
    for (const step of effects.steps) {
      if (step.kind === 'apply') this.#apply(step.txn);
      else this.#onEvent(step.event);
    }
    for (const link of effects.close) this.#handlers.close(link);
    if (effects.close.length > 0) this.#handOver();
    if (effects.ended !== null) this.stop(effects.ended);
  }

  #apply(txn: Transaction): void {
    const { stats, clock } = this.#deps;
    const role = this.#role;
    // Reconfigurations are not counted in these metrics (Leader.tryToCommit).
    if (txn.body.type !== OpCode.reconfig) {
      stats.count('commit_count');
      stats.recordLatencySince('quorum_ack_latency', txn.header, clock.wallMs());
    }
    if (role !== null) this.#serving?.perform({ persist: [], send: [], apply: [role.onCommitted(txn)], answer: [] });
  }

  #onEvent(event: LeaderEvent): void {
    switch (event.kind) {
      case 'serve':
        this.#serve(event.epoch, event.zxid);
        return;
      case 'forwarded':
        this.#forwarded(event.link, event.request);
        return;
      case 'touched':
        for (const { id, timeoutMs } of event.sessions) this.#sessions?.touch(id, timeoutMs, this.#nowMs());
        return;
      case 'revalidate': {
        const { link, sessionId, timeoutMs } = event;
        const valid = this.#revalidate(sessionId, timeoutMs, link);
        this.#step({ kind: 'revalidated', link, sessionId, valid });
        return;
      }
      case 'activate':
        this.#activate(event.txn, event.designatedLeader);
        return;
      case 'synced':
        for (let i = 0; i < event.count; i++) if (this.#role !== null) this.#serving?.perform(this.#role.onSyncReady());
    }
  }

  /** The very first leader assigns the initial configuration version, even without followers (ZOOKEEPER-1783). */
  #initConfigVersion(epoch: number): void {
    const { configurations } = this.#deps;
    const { lastSeen } = configurations;
    if (lastSeen.version === 0n && epoch > 0)
      configurations.setLastSeen(withMembershipVersion(lastSeen, makeZxid(epoch, 0)));
  }

  #configText(epoch: number): string {
    const { configurations } = this.#deps;
    this.#initConfigVersion(epoch);
    // Before serving starts, send the pending configuration. After that, send only a committed one.
    const useCurrent = this.#serving !== null && configurations.current.version !== 0n;
    return formatMembership(useCurrent ? configurations.current : configurations.lastSeen);
  }

  /** Activates a committed configuration. If `designated` is another server, this one stops committing. */
  #activate({ header: { zxid } }: Transaction, designated: bigint): void {
    const { configurations, sid, events } = this.#deps;
    configurations.activate(configurations.lastSeen, sid, sid, designated);
    events.onReconfigured();
    if (designated !== sid) this.#successor = { leader: designated, zxid };
    this.#step({ kind: 'activated' });
  }

  #serve(epoch: number, zxid: bigint): void {
    const { sid, clock, stored, events, limits, configurations } = this.#deps;

    stored.beginEpoch(zxid);
    this.#initConfigVersion(epoch);
    configurations.activate(configurations.lastSeen, sid, sid, sid);

    const deps = this.#deps.createServerDeps(sid, {
      leading: () => this.#metrics.view(configurations.current.verifier),
      learning: () => null,
    });
    this.#metrics.recordServingStart();

    const nowMs = this.#nowMs();
    const tracker = new SessionTracker(
      limits.tickMs,
      computeFirstSessionId(Number(sid), clock.wallMs()),
      nowMs,
      ErrorCode.SessionExpired,
    );
    for (const [id, timeoutMs] of stored.database.sessions.entries()) tracker.track(id, timeoutMs, nowMs);
    const local = deps.config.localSessionsEnabled ? new LocalSessionTracker(limits.tickMs, nowMs) : null;
    const sessions = new LeaderSessionTracker(tracker, local, sid);
    this.#sessions = sessions;

    this.#serving = new ZooKeeperServer(deps, {
      sessions,
      checksAclsEarly: this.#deps.settings.checksAclsEarly,
      expires: tracker,
      leaderEpoch: getZxidEpoch(zxid),
      upgradesSessions: true,
      voters: () => configurations.current.verifier.voters.size,
      revalidate: (sessionId, timeoutMs, answer) => answer(this.#revalidate(sessionId, timeoutMs, 0)),
      createRole: (access) => {
        this.#role = new LeaderRole(
          createPrepRequestProcessor(
            deps,
            access,
            sessions,
            zxid,
            configurations.createReconfigHandler(() => this.#machine.synced),
          ),
        );
        return this.#role;
      },
      send: (message) => {
        if (message.kind === 'propose') this.#propose(message.txn);
        else if (message.kind === 'sync') this.#step({ kind: 'sync', link: null, nowMs: this.#nowMs() });
      },
    });
    this.#serving.start();
    events.onServing(epoch);
  }

  #propose(txn: Transaction): void {
    this.#metrics.recordProposal(encodeTransaction(txn).length);
    const { configurations } = this.#deps;
    if (txn.body.type === OpCode.reconfig && txn.body.data !== null) {
      const next = configurations.parse(decodeUtf8(txn.body.data));
      if (next !== null) configurations.setLastSeen(next);
    }
    this.#step({ kind: 'propose', txn });
  }

  #forwarded(link: LearnerConnectionId, { sessionId, cxid, type, body, identities }: ForwardedRequest): void {
    this.#serving?.submit({
      connection: null,
      sessionId,
      cxid,
      type,
      body,
      identities,
      receivedMs: this.#nowMs(),
      owner: link,
    });
  }

  #revalidate(sessionId: bigint, timeoutMs: number, owner: number): boolean {
    const sessions = this.#sessions;
    if (sessions === null || !sessions.touchGlobal(sessionId, timeoutMs, this.#nowMs())) return false;
    sessions.setOwner(sessionId, owner);
    return true;
  }

  /** Runs disk tasks sequentially, because their order matters. */
  #enqueueTask(task: ReplicationDiskTask): void {
    this.#tasks = this.#tasks.then(async () => {
      if (this.#stopped) return;
      const { stored } = this.#deps;
      let txns: readonly Transaction[] = [];
      if (task.kind === 'saveAcceptedEpoch') await stored.epochs.setAccepted(task.epoch);
      else if (task.kind === 'saveCurrentEpoch') {
        await stored.waitUntilDurable();
        await stored.epochs.setCurrent(task.epoch);
      } else if (task.kind === 'readLog') txns = await stored.readLog(task.from);
      this.#step({ kind: 'done', task, txns });
    });
    this.#tasks.catch((error: unknown) => this.#deps.events.onFailure(error));
  }

  #nowMs(): number {
    return this.#deps.clock.monotonicMs();
  }
}
