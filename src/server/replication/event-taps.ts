/**
 * Observes the inputs and effects of the leader and learner state machines, and emits trace events for them. This never
 * changes how the state machines behave. Pings produce no events.
 */

import type { TxnOrRequestSummary, ServerEventSink, QuorumPacketSummary } from '../../core/model/server-events.ts';
import { formatHexId, makeZxid } from '../../core/model/zxid.ts';
import { getOperationName } from '../../core/wire/operations.ts';
import type { Transaction } from '../txn/transaction.ts';
import type { LeaderEffects, LearnerEffects } from './effects.ts';
import type { LeaderStateMachineInput } from './leader/leader-input.ts';
import type { LearnerStateMachineInput } from './learner/learner.ts';
import type { LeaderMessage, LearnerMessage, LearnerConnectionId } from './messages.ts';

/** A catch-up event lists at most this many of the transactions that the learner missed. */
const MAX_LISTED_CHANGES = 8;
const SYNC_PACKET_NAMES = { diff: 'DIFF', trunc: 'TRUNC', snap: 'SNAP' } as const;

function describeTransaction({ header, body }: Transaction): TxnOrRequestSummary & { readonly zxid: string } {
  const first = 'parts' in body ? (body.parts[0] ?? body) : body;
  const path = 'path' in first ? first.path : 'paths' in first ? first.paths?.[0] : undefined;
  const op = 'err' in body ? 'error' : getOperationName(body.type);
  return {
    zxid: formatHexId(header.zxid),
    op,
    session: formatHexId(header.sessionId),
    ...(path === undefined ? {} : { path }),
  };
}

function describePacket(message: LeaderMessage | LearnerMessage): QuorumPacketSummary {
  const packet = message.kind === 'revalidated' ? 'REVALIDATE' : message.kind.toUpperCase();
  if (message.kind === 'info')
    return {
      packet: message.observer ? 'OBSERVERINFO' : 'FOLLOWERINFO',
      zxid: formatHexId(makeZxid(message.acceptedEpoch, 0)),
    };
  if (message.kind === 'ackEpoch') return { packet, zxid: formatHexId(message.lastZxid) };
  if (message.kind === 'request') {
    const { type, sessionId, cxid } = message.request;
    return { packet, op: getOperationName(type), session: formatHexId(sessionId), cxid };
  }
  if ('txn' in message) return { packet, ...describeTransaction(message.txn) };
  if ('epoch' in message) return { packet, zxid: formatHexId(makeZxid(message.epoch, 0)) };
  if ('zxid' in message) return { packet, zxid: formatHexId(message.zxid) };
  return 'sessionId' in message ? { packet, session: formatHexId(message.sessionId) } : { packet };
}

function emitPacket(
  emit: ServerEventSink,
  kind: 'sent' | 'received',
  peer: number,
  message: LeaderMessage | LearnerMessage,
): void {
  if (message.kind !== 'ping') emit({ kind, peer, ...describePacket(message) });
}

/** Emits the trace events for one step of a learner. `master` is the id of the server that it is connected to. */
export function emitLearnerTraceEvents(
  emit: ServerEventSink,
  { master, observer }: { master: bigint; observer: boolean },
  input: LearnerStateMachineInput,
  effects: LearnerEffects,
): void {
  if (input.kind === 'message') emitPacket(emit, 'received', Number(master), input.message);
  else if (input.kind === 'durable') emit({ kind: 'logged', zxid: formatHexId(input.zxid) });
  for (const message of effects.send) emitPacket(emit, 'sent', Number(master), message);
  for (const step of effects.steps) {
    if (step.kind === 'event' && step.event.kind === 'serve')
      emit({ kind: 'serving', role: observer ? 'observer' : 'follower', epoch: step.event.epoch });
  }
}

interface ServerProgress {
  readonly sid: bigint;
  /** The last zxid in this server's log at the time when the server connected to the leader. */
  from: bigint;
  acked: bigint;
}

/** Emits the trace events for the steps of a leader during one epoch. */
export class LeaderTraceEventEmitter {
  readonly #emit: ServerEventSink;
  readonly #voters: () => ReadonlySet<bigint>;
  readonly #own: ServerProgress;
  readonly #learners = new Map<LearnerConnectionId, ServerProgress>();

  constructor(emit: ServerEventSink, sid: bigint, voters: () => ReadonlySet<bigint>) {
    this.#emit = emit;
    this.#voters = voters;
    this.#own = { sid, from: 0n, acked: 0n };
  }

  step(input: LeaderStateMachineInput, effects: LeaderEffects): void {
    if (input.kind === 'message') this.#onReceived(input.link, input.message);
    else if (input.kind === 'linkClosed') this.#learners.delete(input.link);
    else if (input.kind === 'durable') {
      this.#own.acked = input.zxid;
      this.#emit({ kind: 'logged', zxid: formatHexId(input.zxid) });
    }
    for (const txn of effects.persist) this.#emit({ kind: 'proposed', ...describeTransaction(txn) });
    for (const step of effects.steps) {
      if (step.kind === 'apply') this.#emitQuorum(step.txn);
      else if (step.event.kind === 'serve') this.#emit({ kind: 'serving', role: 'leader', epoch: step.event.epoch });
    }
    for (const { link, message } of effects.send) this.#onSent(link, message, effects);
    for (const link of effects.close) this.#learners.delete(link);
  }

  #onReceived(link: LearnerConnectionId, message: LearnerMessage): void {
    if (message.kind === 'info') this.#learners.set(link, { sid: message.sid, from: 0n, acked: 0n });
    const learner = this.#learners.get(link);
    if (learner === undefined) return;
    if (message.kind === 'ackEpoch') learner.from = message.lastZxid;
    if (message.kind === 'ack' && message.zxid > learner.acked) learner.acked = message.zxid;
    emitPacket(this.#emit, 'received', Number(learner.sid), message);
  }

  #onSent(link: LearnerConnectionId, message: LeaderMessage, { send }: LeaderEffects): void {
    const learner = this.#learners.get(link);
    if (learner === undefined) return;
    const peer = Number(learner.sid);
    if (message.kind === 'diff' || message.kind === 'trunc' || message.kind === 'snap') {
      const missed = send.flatMap((each) =>
        each.link === link && each.message.kind === 'proposal' ? [each.message.txn] : [],
      );
      this.#emit({
        kind: 'catchUp',
        peer,
        how: SYNC_PACKET_NAMES[message.kind],
        from: formatHexId(learner.from),
        zxid: formatHexId(message.zxid),
        count: missed.length,
        changes: missed.slice(0, MAX_LISTED_CHANGES).map(describeTransaction),
      });
    }
    emitPacket(this.#emit, 'sent', peer, message);
  }

  #emitQuorum(txn: Transaction): void {
    const voters = this.#voters();
    const ackers = [this.#own, ...this.#learners.values()].filter(
      ({ sid, acked }) => voters.has(sid) && acked >= txn.header.zxid,
    );
    this.#emit({
      kind: 'quorum',
      ...describeTransaction(txn),
      acks: ackers.map(({ sid }) => Number(sid)).sort((a, b) => a - b),
      voters: voters.size,
    });
  }
}
