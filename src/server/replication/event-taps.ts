/**
 * Derives trace events from the inputs and effects of the leader and learner state machines. A tap never affects their
 * behaviour. Pings are excluded.
 */

import type { Change, EventSink, Packet } from '../../core/model/server-events.ts';
import { formatId, makeZxid } from '../../core/model/zxid.ts';
import { operationName } from '../../core/wire/operations.ts';
import type { Transaction } from '../txn/transaction.ts';
import type { LeaderEffects, LearnerEffects } from './effects.ts';
import type { LeaderInput } from './leader/leader-input.ts';
import type { LearnerInput } from './learner/learner.ts';
import type { LeaderMessage, LearnerMessage, LinkId } from './messages.ts';

/** A catch-up event lists at most this many of the transactions that the learner missed. */
const CHANGES_NAMED = 8;
const CATCH_UP = { diff: 'DIFF', trunc: 'TRUNC', snap: 'SNAP' } as const;

function changeOf({ header, body }: Transaction): Change & { readonly zxid: string } {
  const first = 'parts' in body ? (body.parts[0] ?? body) : body;
  const path = 'path' in first ? first.path : 'paths' in first ? first.paths?.[0] : undefined;
  const op = 'err' in body ? 'error' : operationName(body.type);
  return {
    zxid: formatId(header.zxid),
    op,
    session: formatId(header.sessionId),
    ...(path === undefined ? {} : { path }),
  };
}

function packetOf(message: LeaderMessage | LearnerMessage): Packet {
  const packet = message.kind === 'revalidated' ? 'REVALIDATE' : message.kind.toUpperCase();
  if (message.kind === 'info')
    return {
      packet: message.observer ? 'OBSERVERINFO' : 'FOLLOWERINFO',
      zxid: formatId(makeZxid(message.acceptedEpoch, 0)),
    };
  if (message.kind === 'ackEpoch') return { packet, zxid: formatId(message.lastZxid) };
  if (message.kind === 'request') {
    const { type, sessionId, cxid } = message.request;
    return { packet, op: operationName(type), session: formatId(sessionId), cxid };
  }
  if ('txn' in message) return { packet, ...changeOf(message.txn) };
  if ('epoch' in message) return { packet, zxid: formatId(makeZxid(message.epoch, 0)) };
  if ('zxid' in message) return { packet, zxid: formatId(message.zxid) };
  return 'sessionId' in message ? { packet, session: formatId(message.sessionId) } : { packet };
}

function tellPacket(
  tell: EventSink,
  kind: 'sent' | 'received',
  peer: number,
  message: LeaderMessage | LearnerMessage,
): void {
  if (message.kind !== 'ping') tell({ kind, peer, ...packetOf(message) });
}

/** Emits the trace events for one step of a learner. `master` is the id of the server that it is connected to. */
export function tapLearner(
  tell: EventSink,
  { master, observer }: { master: bigint; observer: boolean },
  input: LearnerInput,
  effects: LearnerEffects,
): void {
  if (input.kind === 'message') tellPacket(tell, 'received', Number(master), input.message);
  else if (input.kind === 'durable') tell({ kind: 'logged', zxid: formatId(input.zxid) });
  for (const message of effects.send) tellPacket(tell, 'sent', Number(master), message);
  for (const step of effects.steps) {
    if (step.kind === 'event' && step.event.kind === 'serve')
      tell({ kind: 'serving', role: observer ? 'observer' : 'follower', epoch: step.event.epoch });
  }
}

interface Progress {
  readonly sid: bigint;
  /** The last zxid in the server's log when it connected. */
  from: bigint;
  acked: bigint;
}

/** Emits the trace events for the steps of a leader during one epoch. */
export class LeaderTap {
  readonly #tell: EventSink;
  readonly #voters: () => ReadonlySet<bigint>;
  readonly #own: Progress;
  readonly #learners = new Map<LinkId, Progress>();

  constructor(tell: EventSink, sid: bigint, voters: () => ReadonlySet<bigint>) {
    this.#tell = tell;
    this.#voters = voters;
    this.#own = { sid, from: 0n, acked: 0n };
  }

  step(input: LeaderInput, effects: LeaderEffects): void {
    if (input.kind === 'message') this.#received(input.link, input.message);
    else if (input.kind === 'linkClosed') this.#learners.delete(input.link);
    else if (input.kind === 'durable') {
      this.#own.acked = input.zxid;
      this.#tell({ kind: 'logged', zxid: formatId(input.zxid) });
    }
    for (const txn of effects.persist) this.#tell({ kind: 'proposed', ...changeOf(txn) });
    for (const step of effects.steps) {
      if (step.kind === 'apply') this.#quorum(step.txn);
      else if (step.event.kind === 'serve') this.#tell({ kind: 'serving', role: 'leader', epoch: step.event.epoch });
    }
    for (const { link, message } of effects.send) this.#sent(link, message, effects);
    for (const link of effects.close) this.#learners.delete(link);
  }

  #received(link: LinkId, message: LearnerMessage): void {
    if (message.kind === 'info') this.#learners.set(link, { sid: message.sid, from: 0n, acked: 0n });
    const learner = this.#learners.get(link);
    if (learner === undefined) return;
    if (message.kind === 'ackEpoch') learner.from = message.lastZxid;
    if (message.kind === 'ack' && message.zxid > learner.acked) learner.acked = message.zxid;
    tellPacket(this.#tell, 'received', Number(learner.sid), message);
  }

  #sent(link: LinkId, message: LeaderMessage, { send }: LeaderEffects): void {
    const learner = this.#learners.get(link);
    if (learner === undefined) return;
    const peer = Number(learner.sid);
    if (message.kind === 'diff' || message.kind === 'trunc' || message.kind === 'snap') {
      const missed = send.flatMap((each) =>
        each.link === link && each.message.kind === 'proposal' ? [each.message.txn] : [],
      );
      this.#tell({
        kind: 'catchUp',
        peer,
        how: CATCH_UP[message.kind],
        from: formatId(learner.from),
        zxid: formatId(message.zxid),
        count: missed.length,
        changes: missed.slice(0, CHANGES_NAMED).map(changeOf),
      });
    }
    tellPacket(this.#tell, 'sent', peer, message);
  }

  #quorum(txn: Transaction): void {
    const voters = this.#voters();
    const have = [this.#own, ...this.#learners.values()].filter(
      ({ sid, acked }) => voters.has(sid) && acked >= txn.header.zxid,
    );
    this.#tell({
      kind: 'quorum',
      ...changeOf(txn),
      acks: have.map(({ sid }) => Number(sid)).sort((a, b) => a - b),
      voters: voters.size,
    });
  }
}
