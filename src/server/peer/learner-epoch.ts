/**
 * Runs one epoch as a follower or observer (Follower, Observer). It applies the effects of the learner state machine to
 * the disk, to the leader connection and to this server's clients.
 */

import type { CancelTimer } from '../../core/base/clock.ts';
import { decodeUtf8 } from '../../core/base/text.ts';
import { CONFIG_PATH } from '../../core/model/zpath.ts';
import { Op } from '../../core/wire/operations.ts';
import type { LearningView } from '../admin/ensemble-view.ts';
import { LearnerRole } from '../roles/learner-role.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { LearnerSessions } from '../processors/learner-sessions.ts';
import { LocalSessions } from '../processors/local-sessions.ts';
import { firstSessionId } from '../processors/session-tracker.ts';
import type { LearnerEffects, LearnerEvent, LearnerStep, Task } from '../replication/effects.ts';
import { tapLearner } from '../replication/event-taps.ts';
import { StorageError } from '../log/storage-error.ts';
import { Learner, type LearnerInput } from '../replication/learner/learner.ts';
import { ZooKeeperServer } from '../zookeeper-server.ts';
import type { ForwardedRequest, LeaderMessage, LinkId } from '../replication/messages.ts';
import type { Membership } from '../replication/quorum/membership.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import type { Transaction } from '../txn/transaction.ts';
import { LeaderConnector } from './leader-connector.ts';
import { LeaderConnection } from './leader-connection.ts';
import { ObserverMasterPort } from './observer-master-port.ts';
import type { Designated, PeerEpoch, PeerEpochParts } from './peer-epoch.ts';

/**
 * A learner must accept a transaction of any size from the leader. It is already in the leader's log, so a learner that
 * rejected it could never rejoin (ZOOKEEPER-4306).
 */
const LEADER_PACKET_BYTES_MAX = 256 * 1024 * 1024;

export class LearnerEpoch implements PeerEpoch {
  readonly #parts: PeerEpochParts;
  readonly #leader: bigint;
  #machine: Learner;
  readonly #observer: boolean;
  readonly #revalidating = new Map<bigint, ((valid: boolean) => void)[]>();
  /** The origin of each pending sync request, oldest first: an observer's link, or null for a local client. */
  readonly #syncs: (LinkId | null)[] = [];
  #observers: ObserverMasterPort | null = null;
  readonly #connector: LeaderConnector;
  #connection: LeaderConnection | null = null;
  /** The time at which this learner acknowledged the epoch and synchronization began. */
  #syncingSinceMs = 0;
  #received: ZkDatabase | null = null;
  /** Set when the leader's TRUNC cannot be applied, so that a full snapshot is needed. */
  #wantsTree = false;
  /** The configuration from NEWLEADER, which is activated when serving starts. */
  #newConfig: Membership | null = null;
  #sessions: LearnerSessions | null = null;
  #serving: ZooKeeperServer | null = null;
  #role: LearnerRole | null = null;
  #cancelTick: CancelTimer = () => undefined;
  #tasks: Promise<void> = Promise.resolve();
  #over = false;

  constructor(parts: PeerEpochParts, leader: bigint, observer: boolean) {
    this.#parts = parts;
    this.#leader = leader;
    this.#observer = observer;
    this.#connector = new LeaderConnector(parts, leader, observer, {
      onOpen: (socket) => this.#connected(socket),
      onFail: (reason) => this.stop(reason),
    });
    this.#machine = this.#newMachine();
  }

  #newMachine(): Learner {
    const { sid, stored, configurations, limits } = this.#parts;
    return new Learner({
      ...limits,
      sid,
      wantsTree: this.#wantsTree,
      observer: this.#observer,
      // Do not send the last seen version. If this server was elected but never led, no other server knows it.
      configVersion: configurations.current.version,
      acceptedEpoch: stored.epochs.accepted,
      currentEpoch: stored.epochs.current,
      lastZxid: stored.lastLogged,
      touched: () => this.#sessions?.takeTouched() ?? [],
    });
  }

  get serving(): ZooKeeperServer | null {
    return this.#over ? null : this.#serving;
  }

  start(): void {
    const { clock, connectDelayMs } = this.#parts;
    if (connectDelayMs > 0) clock.after(connectDelayMs, () => this.#over || this.#connector.begin());
    else this.#connector.begin();
    this.#armTick();
  }

  durable(zxid: bigint): void {
    this.#step({ kind: 'durable', zxid });
  }

  stop(reason: string, designated: Designated | null = null): void {
    if (this.#over) return;
    this.#over = true;
    this.#cancelTick();
    this.#connector.stop();
    this.#connection?.close();
    this.#serving?.stop();
    this.#serving?.closeAll();
    const observers = this.#observers?.close() ?? Promise.resolve();
    void this.#windDown(observers, reason, designated);
  }

  /** Logged proposals are part of this server's history, so they are applied even if they were not committed. */
  async #windDown(observers: Promise<void>, reason: string, designated: Designated | null): Promise<void> {
    const { stored, events } = this.#parts;
    try {
      await observers;
      await this.#tasks;
      await stored.settled();
    } catch (error) {
      events.onFailure(error);
      return;
    }
    for (const txn of this.#machine.unapplied) stored.apply(txn);
    events.onEnded(reason, designated);
  }

  #connected(socket: ClientSocket): SocketHandler {
    const { stored } = this.#parts;
    const link = new LeaderConnection(socket, () => stored.newDatabase(), LEADER_PACKET_BYTES_MAX, {
      onMessage: (message, tree) => {
        if (tree !== null) this.#received = tree;
        if (this.#machine.serving) this.#count(message);
        this.#step({ kind: 'message', message, nowMs: this.#nowMs() });
      },
      onProgress: () => this.#step({ kind: 'progress', nowMs: this.#nowMs() }),
      onClosed: (reason) => this.stop(reason),
    });
    if (this.#over) link.close();
    this.#connection = link;
    this.#step({ kind: 'start', nowMs: this.#nowMs() });
    return link;
  }

  /** Counts messages received while serving, except reconfigurations (processPacket in Follower and Observer). */
  #count(message: LeaderMessage): void {
    const { stats, clock } = this.#parts;
    if (message.kind === 'proposal') {
      stats.count('learner_proposal_received_count');
      stats.since('proposal_latency', message.txn.header, clock.wallMs());
    } else if (message.kind === 'commit' || message.kind === 'inform') {
      stats.count('learner_commit_received_count');
    }
  }

  #armTick(): void {
    const { clock, limits } = this.#parts;
    this.#cancelTick = clock.after(limits.tickMs / 2, () => {
      if (this.#over) return;
      if (this.#connection !== null) this.#step({ kind: 'tick', nowMs: this.#nowMs() });
      if (!this.#over) this.#armTick();
    });
  }

  #step(input: LearnerInput): void {
    if (this.#over) return;
    const effects = this.#machine.step(input);
    const { eventSink } = this.#parts;
    if (eventSink !== undefined)
      tapLearner(eventSink, { master: this.#connector.master, observer: this.#observer }, input, effects);
    this.#perform(effects);
  }

  #perform(effects: LearnerEffects): void {
    const { stored } = this.#parts;
    for (const txn of effects.persist) stored.append(txn);
    for (const task of effects.tasks) this.#run(task);
    for (const message of effects.send) {
      if (message.kind === 'ackEpoch') this.#syncingSinceMs = this.#nowMs();
      this.#connection?.send(message);
    }
    for (const step of effects.steps) this.#do(step);
    if (effects.ended !== null) this.stop(effects.ended);
    else this.#connection?.pause(this.#machine.waiting);
  }

  #do(step: LearnerStep): void {
    const { stored } = this.#parts;
    if (step.kind === 'event') {
      this.#event(step.event);
      return;
    }
    if (this.#serving === null || this.#role === null) {
      stored.apply(step.txn);
      return;
    }
    stored.committed.add(step.txn);
    this.#serving.perform({ persist: [], send: [], apply: [this.#role.committed(step.txn)], answer: [] });
    // A reconfiguration is sent to observers on activation, when the designated leader is known.
    if (step.txn.body.type !== Op.reconfig) this.#observers?.committed(step.txn, null);
  }

  #event(event: LearnerEvent): void {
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
        this.#newConfig = this.#see(event.config);
        return;
      case 'configProposed':
        this.#seeTransaction(event.txn);
        return;
      case 'activate':
        this.#observers?.committed(event.txn, event.designatedLeader);
        this.#activate(this.#seeTransaction(event.txn), {
          leader: event.designatedLeader,
          zxid: event.txn.header.zxid,
        });
    }
  }

  #synced(link: LinkId | null): void {
    if (link !== null) this.#observers?.synchronised(link);
    else if (this.#role !== null) this.#serving?.perform(this.#role.synced());
  }

  #see(text: string): Membership | null {
    const { configurations, logger } = this.#parts;
    const read = configurations.read(text);
    if (read === null) logger.log('warn', 'a configuration from the leader cannot be read', { text });
    else configurations.see(read);
    return read;
  }

  #seeTransaction({ body }: Transaction): Membership | null {
    return body.type === Op.reconfig && body.data !== null ? this.#see(decodeUtf8(body.data)) : null;
  }

  /** @param designated The next leader, or null if an election decides. */
  #activate(next: Membership | null, designated: Designated | null): boolean {
    const { configurations, sid, events } = this.#parts;
    if (next === null) return false;
    const { major } = configurations.activate(next, sid, this.#leader, designated?.leader ?? null);
    events.onReconfigured();
    if (major) this.stop('the configuration has changed', designated);
    return major;
  }

  #serve(epoch: number): void {
    const { sid, clock, stored, events, limits, stats, configurations } = this.#parts;
    if (this.#activate(this.#newConfig, null)) return;
    stats.add(this.#observer ? 'observer_sync_time' : 'follower_sync_time', this.#nowMs() - this.#syncingSinceMs);
    // All transactions that the leader applied while it sent the snapshot have arrived by now.
    stored.database.setBetween(false);
    const parts = this.#parts.servingParts(this.#leader, { leading: () => null, learning: () => this.#learning() });
    const local = parts.config.localSessionsEnabled ? new LocalSessions(limits.tickMs, clock.monotonicMs()) : null;
    const sessions = new LearnerSessions(
      firstSessionId(Number(sid), clock.wallMs()),
      stored.database.sessions.entries(),
      local,
    );
    this.#sessions = sessions;
    this.#serving = new ZooKeeperServer(parts, {
      sessions,
      checksAclsEarly: this.#parts.settings.checksAclsEarly,
      expires: null,
      upgradesSessions: true,
      ...(this.#observer ? {} : { voters: () => configurations.current.verifier.voters.size }),
      revalidate: (sessionId, timeoutMs, answer) => this.#revalidate(sessionId, timeoutMs, answer),
      make: () => {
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
    if (!this.#observer) this.#takeObservers(epoch, sessions);
    events.onServing(epoch);
  }

  #takeObservers(epoch: number, sessions: LearnerSessions): void {
    const { observerMasterPort } = this.#parts;
    if (observerMasterPort === null) return;
    this.#observers = new ObserverMasterPort(this.#parts, epoch, {
      forward: (link, request) => this.#forward(link, request),
      revalidate: (sessionId, timeoutMs, answer) => this.#revalidate(sessionId, timeoutMs, answer),
      touch: (sessionId, timeoutMs) => void sessions.touch(sessionId, timeoutMs, this.#nowMs()),
    });
    this.#observers.open(observerMasterPort);
  }

  #learning(): LearningView {
    return {
      observer: this.#observer,
      master: this.#connector.master,
      syncedObservers: this.#observers?.synced ?? null,
    };
  }

  /** @param link The observer that forwarded the request, or null for a local client. */
  #forward(link: LinkId | null, request: ForwardedRequest): void {
    if (request.type === Op.sync) this.#syncs.push(link);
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
  #run(task: Task): void {
    this.#tasks = this.#tasks.then(async () => {
      if (this.#over) return;
      if (!(await this.#work(task))) {
        this.#askForTree();
        return;
      }
      const { configurations, stored } = this.#parts;
      if (task.kind === 'truncate' || task.kind === 'install')
        configurations.relearn(stored.database.tree.node(CONFIG_PATH)?.data ?? null);
      this.#step({ kind: 'done', task });
    });
    this.#tasks.catch((error: unknown) => this.#parts.events.onFailure(error));
  }

  /** @returns False if the task is impossible, in which case nothing has changed. */
  async #work(task: Task): Promise<boolean> {
    const { stored } = this.#parts;
    switch (task.kind) {
      case 'saveAcceptedEpoch':
        await stored.epochs.setAccepted(task.epoch);
        return true;
      case 'saveCurrentEpoch':
        await stored.settled();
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

  /** Reconnects for a SNAP sync. The local data is kept until it completes, because a quorum may depend on it. */
  #askForTree(): void {
    if (this.#over) return;
    if (this.#wantsTree) {
      this.#parts.events.onFailure(
        new StorageError(
          'SnapshotMissing',
          'the leader wants the end of the log cut off, nothing whole would be left here, and it does not ' +
            'send its tree. Empty this server’s version-2 and let it copy the data from the others.',
        ),
      );
      return;
    }
    this.#wantsTree = true;
    this.#parts.logger.log(
      'warn',
      'nothing whole would be left without what the leader wants cut off: its tree is asked for',
    );
    this.#connection?.close();
    this.#connection = null;
    this.#machine = this.#newMachine();
    this.#connector.begin();
  }

  #nowMs(): number {
    return this.#parts.clock.monotonicMs();
  }
}
