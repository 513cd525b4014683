/**
 * Runs this server as a follower or observer for one epoch (Follower, Observer). It performs the disk writes, messages
 * to the leader and client replies that the learner state machine requests.
 */

import type { CancelTimerFn } from '../../core/base/clock.ts';
import { decodeUtf8 } from '../../core/base/utf8.ts';
import { CONFIG_NODE_PATH } from '../../core/model/znode-path.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import type { LearnerAdminStatus } from '../admin/ensemble-view.ts';
import { LearnerRole } from '../roles/learner-role.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { LearnerSessionTracker } from '../processors/learner-session-tracker.ts';
import { LocalSessionTracker } from '../processors/local-session-tracker.ts';
import { computeFirstSessionId } from '../processors/session-tracker.ts';
import type { LearnerEffects, LearnerEvent, LearnerTxnOrEvent, ReplicationDiskTask } from '../replication/effects.ts';
import { emitLearnerTraceEvents } from '../replication/event-taps.ts';
import { StorageError } from '../log/storage-error.ts';
import { LearnerStateMachine, type LearnerStateMachineInput } from '../replication/learner/learner.ts';
import { ZooKeeperServer } from '../zookeeper-server.ts';
import type { ForwardedRequest, LeaderMessage, LearnerConnectionId } from '../replication/messages.ts';
import type { EnsembleMembership } from '../replication/quorum/membership.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import type { Transaction } from '../txn/transaction.ts';
import { LeaderConnector } from './leader-connector.ts';
import { LeaderConnection } from './leader-connection.ts';
import { ObserverMasterPort } from './observer-master-port.ts';
import type { DesignatedLeader, LeaderOrLearnerEpoch, PeerEpochDeps } from './peer-epoch.ts';

/**
 * This limit is very high because a learner must accept every transaction in the leader's log. If the learner rejected
 * one as too large, it could never rejoin (ZOOKEEPER-4306).
 */
const MAX_LEADER_PACKET_BYTES = 256 * 1024 * 1024;

export class LearnerRoleForEpoch implements LeaderOrLearnerEpoch {
  readonly #deps: PeerEpochDeps;
  readonly #leader: bigint;
  #machine: LearnerStateMachine;
  readonly #observer: boolean;
  readonly #revalidating = new Map<bigint, ((valid: boolean) => void)[]>();
  /** The origin of each pending sync request, oldest first: an observer's link, or null for a local client. */
  readonly #syncs: (LearnerConnectionId | null)[] = [];
  #observers: ObserverMasterPort | null = null;
  readonly #connector: LeaderConnector;
  #connection: LeaderConnection | null = null;
  /** The time at which this learner acknowledged the epoch and synchronization began. */
  #syncingSinceMs = 0;
  #received: ZkDatabase | null = null;
  /** Set if the leader's TRUNC cannot be applied. This learner then needs a full snapshot. */
  #needsSnap = false;
  /** The configuration from NEWLEADER, which is activated when serving starts. */
  #newConfig: EnsembleMembership | null = null;
  #sessions: LearnerSessionTracker | null = null;
  #serving: ZooKeeperServer | null = null;
  #role: LearnerRole | null = null;
  #cancelTick: CancelTimerFn = () => undefined;
  #tasks: Promise<void> = Promise.resolve();
  #stopped = false;

  constructor(deps: PeerEpochDeps, leader: bigint, observer: boolean) {
    this.#deps = deps;
    this.#leader = leader;
    this.#observer = observer;
    this.#connector = new LeaderConnector(deps, leader, observer, {
      onOpen: (socket) => this.#connected(socket),
      onFail: (reason) => this.stop(reason),
    });
    this.#machine = this.#newMachine();
  }

  #newMachine(): LearnerStateMachine {
    const { sid, stored, configurations, limits } = this.#deps;
    return new LearnerStateMachine({
      ...limits,
      sid,
      wantsTree: this.#needsSnap,
      observer: this.#observer,
      // Send the active config's version. A newer, proposed config may be unknown to other servers.
      configVersion: configurations.current.version,
      acceptedEpoch: stored.epochs.accepted,
      currentEpoch: stored.epochs.current,
      lastZxid: stored.lastLogged,
      touched: () => this.#sessions?.takeTouched() ?? [],
    });
  }

  get serving(): ZooKeeperServer | null {
    return this.#stopped ? null : this.#serving;
  }

  start(): void {
    const { clock, connectDelayMs } = this.#deps;
    if (connectDelayMs > 0) clock.after(connectDelayMs, () => this.#stopped || this.#connector.begin());
    else this.#connector.begin();
    this.#armTick();
  }

  onDurable(zxid: bigint): void {
    this.#step({ kind: 'durable', zxid });
  }

  stop(reason: string, designated: DesignatedLeader | null = null): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#cancelTick();
    this.#connector.stop();
    this.#connection?.close();
    this.#serving?.stop();
    this.#serving?.closeAll();
    const observers = this.#observers?.close() ?? Promise.resolve();
    void this.#shutDown(observers, reason, designated);
  }

  /** Ends the epoch. Logged but uncommitted proposals are applied too, so that the tree matches the log. */
  async #shutDown(observers: Promise<void>, reason: string, designated: DesignatedLeader | null): Promise<void> {
    const { stored, events } = this.#deps;
    try {
      await observers;
      await this.#tasks;
      await stored.waitUntilDurable();
    } catch (error) {
      events.onFailure(error);
      return;
    }
    for (const txn of this.#machine.unapplied) stored.apply(txn);
    events.onEnded(reason, designated);
  }

  #connected(socket: ClientSocket): SocketHandler {
    const { stored } = this.#deps;
    const link = new LeaderConnection(socket, () => stored.newDatabase(), MAX_LEADER_PACKET_BYTES, {
      onMessage: (message, tree) => {
        if (tree !== null) this.#received = tree;
        if (this.#machine.serving) this.#recordStats(message);
        this.#step({ kind: 'message', message, nowMs: this.#nowMs() });
      },
      onProgress: () => this.#step({ kind: 'progress', nowMs: this.#nowMs() }),
      onClosed: (reason) => this.stop(reason),
    });
    if (this.#stopped) link.close();
    this.#connection = link;
    this.#step({ kind: 'start', nowMs: this.#nowMs() });
    return link;
  }

  /** Counts proposals and commits while serving, except for reconfigurations (Follower and Observer.processPacket). */
  #recordStats(message: LeaderMessage): void {
    const { stats, clock } = this.#deps;
    if (message.kind === 'proposal') {
      stats.count('learner_proposal_received_count');
      stats.recordLatencySince('proposal_latency', message.txn.header, clock.wallMs());
    } else if (message.kind === 'commit' || message.kind === 'inform') {
      stats.count('learner_commit_received_count');
    }
  }

  #armTick(): void {
    const { clock, limits } = this.#deps;
    this.#cancelTick = clock.after(limits.tickMs / 2, () => {
      if (this.#stopped) return;
      if (this.#connection !== null) this.#step({ kind: 'tick', nowMs: this.#nowMs() });
      if (!this.#stopped) this.#armTick();
    });
  }

  #step(input: LearnerStateMachineInput): void {
    if (this.#stopped) return;
    const effects = this.#machine.step(input);
    const { eventSink } = this.#deps;
    if (eventSink !== undefined)
      emitLearnerTraceEvents(eventSink, { master: this.#connector.master, observer: this.#observer }, input, effects);
    this.#perform(effects);
  }

  #perform(effects: LearnerEffects): void {
    const { stored } = this.#deps;
    for (const txn of effects.persist) stored.append(txn);
    for (const task of effects.tasks) this.#enqueueTask(task);
    for (const message of effects.send) {
      if (message.kind === 'ackEpoch') this.#syncingSinceMs = this.#nowMs();
      this.#connection?.send(message);
    }
    for (const step of effects.steps) this.#runStep(step);
    if (effects.ended !== null) this.stop(effects.ended);
    else this.#connection?.pause(this.#machine.waiting);
  }

  #runStep(step: LearnerTxnOrEvent): void {
    const { stored } = this.#deps;
    if (step.kind === 'event') {
      this.#onEvent(step.event);
      return;
    }
    if (this.#serving === null || this.#role === null) {
      stored.apply(step.txn);
      return;
    }
    stored.committed.add(step.txn);
    this.#serving.perform({ persist: [], send: [], apply: [this.#role.onCommitted(step.txn)], answer: [] });
    // A reconfig reaches observers later, on activation, because only then is the next leader known.
    if (step.txn.body.type !== OpCode.reconfig) this.#observers?.onCommitted(step.txn, null);
  }

  #onEvent(event: LearnerEvent): void {
    switch (event.kind) {
      case 'serve':
        this.#serve(event.epoch);
        return;
      case 'synced':
        this.#synced(this.#syncs.shift() ?? null);
        return;
      case 'revalidated':
        this.#revalidated(event.sessionId, event.valid);
        return;
      case 'configSeen':
        this.#newConfig = this.#recordConfig(event.config);
        return;
      case 'configProposed':
        this.#noteConfigTxn(event.txn);
        return;
      case 'activate':
        this.#observers?.onCommitted(event.txn, event.designatedLeader);
        this.#activate(this.#noteConfigTxn(event.txn), {
          leader: event.designatedLeader,
          zxid: event.txn.header.zxid,
        });
    }
  }

  #synced(link: LearnerConnectionId | null): void {
    if (link !== null) this.#observers?.onSyncReply(link);
    else if (this.#role !== null) this.#serving?.perform(this.#role.onSyncReady());
  }

  #recordConfig(text: string): EnsembleMembership | null {
    const { configurations, logger } = this.#deps;
    const parsed = configurations.parse(text);
    if (parsed === null) logger.log('warn', 'cannot parse the configuration received from the leader', { text });
    else configurations.setLastSeen(parsed);
    return parsed;
  }

  #noteConfigTxn({ body }: Transaction): EnsembleMembership | null {
    return body.type === OpCode.reconfig && body.data !== null ? this.#recordConfig(decodeUtf8(body.data)) : null;
  }

  /** Activates a configuration. Returns true if this stops the learner. `designated` is the next leader, if known. */
  #activate(next: EnsembleMembership | null, designated: DesignatedLeader | null): boolean {
    const { configurations, sid, events } = this.#deps;
    if (next === null) return false;
    const { major } = configurations.activate(next, sid, this.#leader, designated?.leader ?? null);
    events.onReconfigured();
    if (major) this.stop('the configuration has changed', designated);
    return major;
  }

  #serve(epoch: number): void {
    const { sid, clock, stored, events, limits, stats, configurations } = this.#deps;
    if (this.#activate(this.#newConfig, null)) return;

    stats.add(this.#observer ? 'observer_sync_time' : 'follower_sync_time', this.#nowMs() - this.#syncingSinceMs);
    // The tree is no longer fuzzy: all transactions made during the snapshot have now arrived.
    stored.database.setFuzzy(false);
    const deps = this.#deps.createServerDeps(this.#leader, { leading: () => null, learning: () => this.#learning() });

    const local = deps.config.localSessionsEnabled ? new LocalSessionTracker(limits.tickMs, clock.monotonicMs()) : null;
    const sessions = new LearnerSessionTracker(
      computeFirstSessionId(Number(sid), clock.wallMs()),
      stored.database.sessions.entries(),
      local,
    );
    this.#sessions = sessions;

    this.#serving = new ZooKeeperServer(deps, {
      sessions,
      checksAclsEarly: this.#deps.settings.checksAclsEarly,
      expires: null,
      upgradesSessions: true,
      ...(this.#observer ? {} : { voters: () => configurations.current.verifier.voters.size }),
      revalidate: (sessionId, timeoutMs, answer) => this.#revalidate(sessionId, timeoutMs, answer),
      createRole: () => {
        this.#role = new LearnerRole(this.#observer ? 'observer' : 'follower');
        return this.#role;
      },
      send: (message) => {
        if (message.kind !== 'forward') return;
        const { sessionId, cxid, type, body, identities } = message.request;
        this.#forward(null, { sessionId, cxid, type, body, identities });
      },
    });
    this.#serving.start();
    if (!this.#observer) this.#serveObservers(epoch, sessions);
    events.onServing(epoch);
  }

  #serveObservers(epoch: number, sessions: LearnerSessionTracker): void {
    const { observerMasterPort } = this.#deps;
    if (observerMasterPort === null) return;
    this.#observers = new ObserverMasterPort(this.#deps, epoch, {
      forward: (link, request) => this.#forward(link, request),
      revalidate: (sessionId, timeoutMs, answer) => this.#revalidate(sessionId, timeoutMs, answer),
      touch: (sessionId, timeoutMs) => void sessions.touch(sessionId, timeoutMs, this.#nowMs()),
    });
    this.#observers.open(observerMasterPort);
  }

  #learning(): LearnerAdminStatus {
    return {
      observer: this.#observer,
      master: this.#connector.master,
      syncedObservers: this.#observers?.synced ?? null,
    };
  }

  /** Forwards a request to the leader. `link` is the observer that sent it, or null for a local client. */
  #forward(link: LearnerConnectionId | null, request: ForwardedRequest): void {
    if (request.type === OpCode.sync) this.#syncs.push(link);
    this.#step({ kind: 'forward', request });
  }

  #revalidate(sessionId: bigint, timeoutMs: number, answer: (valid: boolean) => void): void {
    const waiting = this.#revalidating.get(sessionId);
    if (waiting === undefined) this.#revalidating.set(sessionId, [answer]);
    else waiting.push(answer);
    this.#step({ kind: 'revalidate', sessionId, timeoutMs });
  }

  #revalidated(sessionId: bigint, valid: boolean): void {
    const [answer, ...rest] = this.#revalidating.get(sessionId) ?? [];
    if (rest.length === 0) this.#revalidating.delete(sessionId);
    else this.#revalidating.set(sessionId, rest);
    answer?.(valid);
  }

  /** Runs disk tasks sequentially, because their order matters. */
  #enqueueTask(task: ReplicationDiskTask): void {
    this.#tasks = this.#tasks.then(async () => {
      if (this.#stopped) return;
      if (!(await this.#runTask(task))) {
        this.#requestSnap();
        return;
      }
      const { configurations, stored } = this.#deps;
      if (task.kind === 'truncate' || task.kind === 'install')
        configurations.resetLastSeen(stored.database.tree.node(CONFIG_NODE_PATH)?.data ?? null);
      this.#step({ kind: 'done', task });
    });
    this.#tasks.catch((error: unknown) => this.#deps.events.onFailure(error));
  }

  /** Runs one disk task. Returns false, and changes nothing, if the log cannot be truncated as requested. */
  async #runTask(task: ReplicationDiskTask): Promise<boolean> {
    const { stored } = this.#deps;
    switch (task.kind) {
      case 'saveAcceptedEpoch':
        await stored.epochs.setAccepted(task.epoch);
        return true;
      case 'saveCurrentEpoch':
        await stored.waitUntilDurable();
        await stored.epochs.setCurrent(task.epoch);
        return true;
      case 'truncate':
        return stored.truncate(task.zxid);
      case 'install': {
        const received = this.#received;
        this.#received = null;
        if (received !== null) await stored.install(received);
        return true;
      }
      case 'readLog':
        return true;
    }
  }

  /** Reconnects to get a snapshot (SNAP). Local data is kept until that arrives, because a quorum may rely on it. */
  #requestSnap(): void {
    if (this.#stopped) return;
    if (this.#needsSnap) {
      this.#deps.events.onFailure(
        new StorageError(
          'SnapshotMissing',
          'cannot apply the leader’s TRUNC, because no valid snapshot would remain, and the leader did not ' +
            'send a full snapshot (SNAP). Empty this server’s version-2 directory so that it resyncs from the leader.',
        ),
      );
      return;
    }
    this.#needsSnap = true;
    this.#deps.logger.log(
      'warn',
      'cannot apply the leader’s TRUNC, because no valid snapshot would remain. Requesting a full snapshot (SNAP)',
    );
    this.#connection?.close();
    this.#connection = null;
    this.#machine = this.#newMachine();
    this.#connector.begin();
  }

  #nowMs(): number {
    return this.#deps.clock.monotonicMs();
  }
}
