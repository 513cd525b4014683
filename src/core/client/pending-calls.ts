/**
 * Tracks pending requests in bounded queues: those waiting to be sent and those waiting for a reply (outgoingQueue and
 * pendingQueue in ClientCnxn). Bulk requests wait in a queue of their own, which the others overtake. Replies must arrive
 * in send order, and no request is sent twice.
 */

import { invariant } from '../base/invariant.ts';
import { clientMessages } from '../messages/client.ts';
import { UsageError, WireError } from '../model/errors.ts';
import type { ClientCall } from './call.ts';
import { FifoQueue } from './fifo.ts';
import type { SessionScheduler } from './session-scheduler.ts';

/** The largest xid. After this value the xid wraps around to 1, as in Apache's client. */
const MAX_XID = 0x7fff_ffff;
/** The number of cancelled calls that may stay in the queue before it is compacted. */
const MAX_CANCELLED_IN_QUEUE = 256;

export const DEFAULT_MAX_IN_FLIGHT = 128;
export const DEFAULT_MAX_QUEUED_REQUESTS = 100_000;

export interface PendingCallLimits {
  readonly maxInFlight?: number;
  readonly queuedMax?: number;
}

export class PendingCalls {
  readonly #limits: PendingCallLimits;
  readonly #scheduler: SessionScheduler;
  readonly #queued = new FifoQueue<ClientCall>();
  readonly #bulk = new FifoQueue<ClientCall>();
  readonly #sent = new FifoQueue<ClientCall>();
  #cancelledCount = 0;
  #lastXid: number;

  /** @param lastXid The first request gets the xid that follows this one. */
  constructor(limits: PendingCallLimits, scheduler: SessionScheduler, lastXid = 0) {
    this.#scheduler = scheduler;
    this.#limits = limits;
    this.#lastXid = lastXid;
  }

  get inFlight(): number {
    return this.#sent.length;
  }

  /** The number of calls that are waiting to be sent, excluding cancelled calls. */
  get queued(): number {
    return this.#queued.length + this.#bulk.length - this.#cancelledCount;
  }

  /** The number of queued calls that the in-flight limit allows now. The scheduler decides about bulk calls later. */
  get sendable(): number {
    return Math.min(this.queued, Math.max(0, this.#freeSlots) + this.#bulk.length);
  }

  /** Whether a request with a watch is waiting to be sent, or for its reply. */
  get hasWatch(): boolean {
    const queues = [this.#sent, this.#queued, this.#bulk];
    return queues.some((queue) => queue.toArray().some((call) => call.watch !== null && !call.settled));
  }

  get #freeSlots(): number {
    return (this.#limits.maxInFlight ?? DEFAULT_MAX_IN_FLIGHT) - (this.#sent.length - this.#scheduler.inFlight);
  }

  /** @throws UsageError (QueueFull) if the queue is at its limit. */
  add(call: ClientCall): void {
    if (this.queued >= (this.#limits.queuedMax ?? DEFAULT_MAX_QUEUED_REQUESTS)) {
      throw new UsageError('QueueFull', clientMessages.queueFull({ n: this.queued }));
    }
    if (call.bulk !== null) this.#scheduler.enqueue(call.bulk);
    (call.bulk === null ? this.#queued : this.#bulk).push(call);
  }

  /** Returns the next call that may be sent now, without removing it from the queue. */
  peekNext(nowMs: number): ClientCall | null {
    const call = this.#freeSlots > 0 ? this.#peekUnsettled(this.#queued) : null;
    if (call !== null) return call;
    const next = this.#peekUnsettled(this.#bulk);
    return next?.bulk && this.#scheduler.admit(next.bulk, nowMs) ? next : null;
  }

  #peekUnsettled(queue: FifoQueue<ClientCall>): ClientCall | null {
    while (queue.peek()?.settled === true) {
      queue.shift();
      this.#cancelledCount--;
    }
    return queue.peek() ?? null;
  }

  /** Removes the call that `peekNext` returned from its queue, marks it as sent, and returns its frame. */
  take(call: ClientCall, nowMs: number): Uint8Array {
    (call.bulk === null ? this.#queued : this.#bulk).shift();
    if (call.bulk !== null) this.#scheduler.markSent(call.bulk, nowMs);
    return this.markSent(call, nowMs);
  }

  /**
   * Assigns an xid to the call, marks it as sent and returns its frame. Internal requests call this directly to bypass
   * the queue and its limits.
   */
  markSent(call: ClientCall, nowMs: number): Uint8Array {
    call.sentAtMs = nowMs;
    this.#lastXid = this.#lastXid >= MAX_XID ? 1 : this.#lastXid + 1;
    const frame = call.takeFrame(this.#lastXid);
    invariant(frame !== null, `a request was to be sent twice: ${call.kind.name}, xid ${call.xid}`);
    this.#sent.push(call);
    return frame;
  }

  /**
   * Removes and returns the call that a reply belongs to.
   *
   * @throws WireError if the xid does not match the oldest outstanding call.
   */
  takeForReply(xid: number, nowMs: number, bytesIn: number): ClientCall {
    const call = this.#sent.peek();
    if (call === undefined) throw new WireError(`received a response with xid ${xid}, but no request is outstanding`);
    if (call.xid !== xid) throw new WireError(`xid out of order: received ${xid}, expected ${call.xid}`);
    this.#scheduler.markAnswered(call.kind.code, call.bulk, call.sentAtMs, nowMs, bytesIn);
    return this.#sent.shift() as ClientCall;
  }

  /** Records that a queued call was cancelled, and compacts the queue if it holds many cancelled calls. */
  noteCancelled(cancelled: ClientCall): void {
    if (cancelled.bulk !== null) this.#scheduler.dequeue(cancelled.bulk);
    this.#cancelledCount++;
    if (this.#cancelledCount <= MAX_CANCELLED_IN_QUEUE || this.#cancelledCount < this.queued) return;
    for (const queue of [this.#queued, this.#bulk]) queue.retain((call) => !call.settled);
    this.#cancelledCount = 0;
  }

  /** Returns the calls that are waiting for a reply, and the bulk calls that would follow them. */
  list(): ClientCall[] {
    return [...this.#sent.toArray(), ...this.#bulk.toArray().filter((call) => !call.settled)];
  }

  /** Removes and returns all calls that are waiting for a reply. */
  takeSent(): ClientCall[] {
    const calls = this.#sent.drain();
    for (const { bulk } of calls) if (bulk !== null) this.#scheduler.markLost(bulk);
    return calls;
  }

  /** Empties the send queue and returns its calls, excluding cancelled ones. */
  takeQueued(): ClientCall[] {
    this.#cancelledCount = 0;
    const calls = [...this.#queued.drain(), ...this.#bulk.drain()].filter((call) => !call.settled);
    for (const { bulk } of calls) if (bulk !== null) this.#scheduler.dequeue(bulk);
    return calls;
  }
}
