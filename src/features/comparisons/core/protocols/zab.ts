/**
 * Simulates ZAB with the embedded server's real `FastLeaderElection`, `LeaderStateMachine` and `LearnerStateMachine`.
 * Only the `QuorumPeer` that connects these parts is replaced. Disk writes finish instantly, and messages travel
 * without sockets.
 */

import { silentLogger } from '#core/base/logger.ts';
import type { ReplicationDiskTask } from '#server/replication/effects.ts';
import type { ElectionEffects } from '#server/replication/election/election-effects.ts';
import { ELECTION_DEFAULTS } from '#server/replication/election/election-options.ts';
import { FastLeaderElection } from '#server/replication/election/fast-leader-election.ts';
import { CommittedLog } from '#server/replication/leader/committed-log.ts';
import type { LeaderStateMachineInput } from '#server/replication/leader/leader-input.ts';
import { LeaderStateMachine } from '#server/replication/leader/leader.ts';
import { LearnerStateMachine, type LearnerStateMachineInput } from '#server/replication/learner/learner.ts';
import type { LeaderMessage, LearnerMessage } from '#server/replication/messages.ts';
import { parseMembershipText } from '#server/replication/quorum/membership.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { getZxidCounter, getZxidEpoch, makeZxid } from '#core/model/zxid.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { decodeElectionNotification, PEER_STATE } from '#core/wire/quorum/notification.ts';
import {
  SIMULATED_LEADER_ID,
  SIMULATED_MACHINE_IDS,
  SIMULATED_REPLY_TIMEOUT_MS,
  type SimulatedMachineEnvironment,
  type SimulatedMachine,
  type SimulatedProtocol,
} from '../simulation.ts';

type Message =
  | { readonly to: 'election'; readonly payload: Uint8Array }
  | { readonly to: 'leader'; readonly packet: LearnerMessage }
  /**
   * A packet for a learner. The simulation has no snapshots, so after a SNAP packet the learner uses `log`, the
   * leader's transaction log, instead.
   */
  | { readonly to: 'learner'; readonly packet: LeaderMessage; readonly log: readonly Transaction[] };

const LIMITS = { tickMs: SIMULATED_REPLY_TIMEOUT_MS / 5, initLimit: 10, syncLimit: 5, configVersion: 0n };
/** The zxid of a transaction that precedes the simulated write, so that all logs share some history. */
const EARLIER_ZXID = makeZxid(1, 1);
const WRITE_ZXID = makeZxid(1, 2);

const setData = (zxid: bigint): Transaction => ({
  header: { sessionId: 1n, cxid: 1, zxid, timeMs: 0n, type: OpCode.setData },
  body: { type: OpCode.setData, path: '/x', data: null, version: getZxidCounter(zxid) },
  digest: null,
});

/** Returns the packet name that Leader.getPacketType uses. */
const labelOf = (packet: LeaderMessage | LearnerMessage): string | null =>
  packet.kind === 'ping'
    ? null
    : packet.kind === 'info'
      ? 'FOLLOWERINFO'
      : `${packet.kind.toUpperCase()}${'epoch' in packet ? ` ${packet.epoch}` : ''}`;

class ZabMachine implements SimulatedMachine<Message> {
  readonly #env: SimulatedMachineEnvironment<Message>;
  readonly #sid: bigint;
  readonly #membership = parseMembershipText(
    SIMULATED_MACHINE_IDS.map((id) => `server.${id}=machine-${id}:2888:3888`).join('\n'),
  );
  readonly #disk = { acceptedEpoch: 0, currentEpoch: 0, log: [] as readonly Transaction[] };
  #election: FastLeaderElection;
  #role: LeaderStateMachine | LearnerStateMachine | null = null;
  #leaderId = 0;
  #snapshot: readonly Transaction[] = [];
  /**
   * Messages from learners that finished the election before this simulated server did. On a real server, such messages
   * wait in the socket backlog until the server starts to lead.
   */
  #earlyInputs: LeaderStateMachineInput[] = [];
  /** The last vote shown in the diagram for each recipient. The diagram omits repeated votes. */
  readonly #votes = new Map<bigint, string>();

  constructor(env: SimulatedMachineEnvironment<Message>) {
    this.#env = env;
    this.#sid = BigInt(env.id);
    this.#election = this.#newElection();
  }

  get waits(): boolean {
    return this.#role?.serving !== true;
  }

  start(): void {
    this.#election = this.#newElection();
    this.#startElection();
    this.#tick();
  }

  request(): void {
    this.#stepLeader({ kind: 'propose', txn: setData(WRITE_ZXID) });
  }

  /**
   * The election resends its votes by itself, so a retry sends nothing. This method only forgets the votes already
   * shown, so that the diagram shows the next repeated votes too.
   */
  retry(): void {
    this.#votes.clear();
  }

  receive(from: number, message: Message): void {
    const { nowMs } = this.#env;
    if (message.to === 'election')
      return this.#applyElectionEffects(this.#election.receive(BigInt(from), message.payload, nowMs));
    if (message.to === 'leader') {
      const input = { kind: 'message', link: from, message: message.packet, nowMs } as const;
      return this.#role === null && message.packet.kind === 'info'
        ? void this.#earlyInputs.push(input)
        : this.#stepLeader(input);
    }
    this.#snapshot = message.log;
    if (from === this.#leaderId) this.#stepLearner({ kind: 'message', message: message.packet, nowMs });
  }

  get #peerState() {
    const { acceptedEpoch, currentEpoch, log } = this.#disk;
    return { ...LIMITS, sid: this.#sid, acceptedEpoch, currentEpoch, lastZxid: log.at(-1)?.header.zxid ?? 0n };
  }

  #newElection(): FastLeaderElection {
    const memberships = { current: this.#membership, lastSeen: this.#membership };
    return new FastLeaderElection({
      ...ELECTION_DEFAULTS,
      maxIntervalMs: SIMULATED_REPLY_TIMEOUT_MS,
      sid: this.#sid,
      memberships,
      reconfigEnabled: false,
      logger: silentLogger,
    });
  }

  #tick(): void {
    const { nowMs } = this.#env;
    this.#env.setTimer(LIMITS.tickMs / 2, () => this.#tick());
    this.#stepLeader({ kind: 'tick', nowMs });
    this.#stepLearner({ kind: 'tick', nowMs });
    this.#applyElectionEffects(this.#election.tick(true, nowMs));
  }

  #startElection(): void {
    this.#role = null;
    this.#earlyInputs = [];
    this.#votes.clear();
    this.#applyElectionEffects(
      this.#election.lookForLeader(
        { lastZxid: this.#peerState.lastZxid, currentEpoch: BigInt(this.#disk.currentEpoch) },
        this.#env.nowMs,
      ),
    );
  }

  #applyElectionEffects({ send, outcome }: ElectionEffects): void {
    const { id, nowMs } = this.#env;
    for (const { sid, payload } of send) {
      const { leader, state } = decodeElectionNotification(payload);
      const label = `${state === PEER_STATE.looking ? 'VOTE' : 'LEADER IS'} ${leader}`;
      this.#env.send(Number(sid), this.#votes.get(sid) === label ? null : label, { to: 'election', payload });
      this.#votes.set(sid, label);
    }
    if (outcome === null) return;
    this.#leaderId = Number(outcome.vote.leader);
    if (this.#leaderId !== id) {
      this.#role = new LearnerStateMachine({ ...this.#peerState, observer: false, touched: () => [] });
      return this.#stepLearner({ kind: 'start', nowMs });
    }
    this.#role = new LeaderStateMachine({
      ...this.#peerState,
      configText: () => '',
      committedLog: new CommittedLog(undefined, this.#disk.log),
      diskSyncAllowed: false,
      forceSnapshot: false,
      syncsMax: { snap: 1, diff: 1 },
      rule: { isVoter: () => true, hasQuorum: ({ size }) => size > SIMULATED_MACHINE_IDS.length / 2 },
    });
    this.#env.note('leads');
    for (const input of [{ kind: 'start', nowMs } as const, ...this.#earlyInputs]) this.#stepLeader(input);
  }

  #stepLeader(input: LeaderStateMachineInput): void {
    if (!(this.#role instanceof LeaderStateMachine)) return;
    const effects = this.#role.step(input);
    this.#persist(effects.persist);
    for (const { link, message: packet } of effects.send)
      this.#env.send(link, labelOf(packet), { to: 'learner', packet, log: this.#disk.log });
    this.#applyEffects(effects, (feedback) => this.#stepLeader(feedback));
  }

  #stepLearner(input: LearnerStateMachineInput): void {
    if (!(this.#role instanceof LearnerStateMachine)) return;
    const effects = this.#role.step(input);
    this.#persist(effects.persist);
    for (const packet of effects.send) this.#env.send(this.#leaderId, labelOf(packet), { to: 'leader', packet });
    this.#applyEffects(effects, (feedback) => this.#stepLearner(feedback));
  }

  #persist(txns: readonly Transaction[]): void {
    this.#disk.log = [...this.#disk.log, ...txns];
    if (txns.length > 0) this.#env.note('logged');
  }

  #applyEffects(
    { persist, tasks, steps, ended }: ReturnType<(LeaderStateMachine | LearnerStateMachine)['step']>,
    feedback: (input: Extract<LearnerStateMachineInput, { kind: 'durable' | 'done' }>) => void,
  ): void {
    for (const step of steps) {
      if (step.kind === 'apply' && step.txn.header.zxid === WRITE_ZXID && !this.waits) this.#env.decide('commit');
      if (step.kind === 'event' && step.event.kind === 'serve') this.#serve(step.event.epoch);
    }
    for (const {
      header: { zxid },
    } of persist)
      feedback({ kind: 'durable', zxid });
    for (const task of tasks) {
      this.#doTask(task);
      feedback({ kind: 'done', task });
    }
    if (ended === null) return;
    this.#env.note('timeout');
    this.#startElection();
  }

  /**
   * Called when this simulated server starts serving in an epoch. If the epoch is later than that of the simulated
   * write, the write's outcome is now final. The write is committed if it is in the log, and aborted otherwise.
   */
  #serve(epoch: number): void {
    this.#election.setEpoch(BigInt(epoch));
    if (epoch > getZxidEpoch(WRITE_ZXID))
      this.#env.decide(this.#disk.log.some(({ header }) => header.zxid === WRITE_ZXID) ? 'commit' : 'abort');
    else if (this.#env.id === SIMULATED_LEADER_ID) this.#stepLeader({ kind: 'propose', txn: setData(EARLIER_ZXID) });
  }

  #doTask(task: ReplicationDiskTask): void {
    const disk = this.#disk;
    if (task.kind === 'saveAcceptedEpoch') disk.acceptedEpoch = task.epoch;
    if (task.kind === 'saveCurrentEpoch') disk.currentEpoch = task.epoch;
    if (task.kind !== 'truncate' && task.kind !== 'install') return;
    const before = disk.log.length;
    disk.log = (task.kind === 'install' ? this.#snapshot : disk.log).filter(({ header }) => header.zxid <= task.zxid);
    if (disk.log.length < before) this.#env.note('truncated');
  }
}

export const zabProtocol: SimulatedProtocol<Message> = (env) => new ZabMachine(env);
