/**
 * Tracks pending requests in two bounded queues: those waiting to be sent and those waiting for a reply (outgoingQueue
 * and pendingQueue in ClientCnxn). Replies must arrive in send order, and no request is sent twice.
 */

import { invariant } from '../base/invariant.ts';
import { clientMessages } from '../messages/client.ts';
import { UsageError, WireError } from '../model/errors.ts';
import type { ClientCall } from './call.ts';
import { FifoQueue } from './fifo.ts';

/** The largest xid. After this value the xid wraps around to 1, as in Apache's client. */
const MAX_XID = 0x7fff_ffff;
/** The number of cancelled calls that may stay in the queue before it is compacted. */
const MAX_CANCELLED_IN_QUEUE = 256;

export interface PendingCallLimits {
  readonly maxInFlight: number;
  readonly queuedMax: number;
}

export class PendingCalls {
  readonly #limits: PendingCallLimits;
  readonly #queued = new FifoQueue<ClientCall>();
  readonly #sent = new FifoQueue<ClientCall>();
  #cancelledCount = 0;
  #lastXid: number;

  /** @param lastXid The first request gets the xid that follows this one. */
  constructor(limits: PendingCallLimits, lastXid = 0) {
    this.#limits = limits;
    this.#lastXid = lastXid;
  }

  get inFlight(): number {
    return this.#sent.length;
  }

  /** The number of calls that are waiting to be sent, excluding cancelled calls. */
  get queued(): number {
    return this.#queued.length - this.#cancelledCount;
  }

  /** The number of queued calls that can be sent now without exceeding the in-flight limit. */
  get sendable(): number {
    return Math.max(0, Math.min(this.queued, this.#limits.maxInFlight - this.inFlight));
  }

  /** @throws UsageError (QueueFull) if the queue is at its limit. */
  add(call: ClientCall): void {
    if (this.queued >= this.#limits.queuedMax) {
      throw new UsageError('QueueFull', clientMessages.queueFull({ n: this.queued }));
    }
    this.#queued.push(call);
  }

  /** Returns the next call that may be sent now, without removing it from the queue. */
  peekNext(): ClientCall | null {
    while (this.#queued.length > 0 && this.#sent.length < this.#limits.maxInFlight) {
      const call = this.#queued.peek() as ClientCall;
      if (!call.settled) return call;
      this.#queued.shift();
      this.#cancelledCount--;
    }
    return null;
  }

  /** Removes the next sendable call from the queue, marks it as sent, and returns it with its frame. */
  takeNext(): { readonly call: ClientCall; readonly frame: Uint8Array } | null {
    const call = this.peekNext();
    if (call === null) return null;
    this.#queued.shift();
    return { call, frame: this.markSent(call) };
  }

  /**
   * Assigns an xid to the call, marks it as sent and returns its frame. Internal requests call this directly to bypass
   * the queue and its limits.
   */
  markSent(call: ClientCall): Uint8Array {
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
  takeForReply(xid: number): ClientCall {
    const call = this.#sent.peek();
    if (call === undefined) throw new WireError(`received a response with xid ${xid}, but no request is outstanding`);
    if (call.xid !== xid) throw new WireError(`xid out of order: received ${xid}, expected ${call.xid}`);
    return this.#sent.shift() as ClientCall;
  }

  /** Records that a queued call was cancelled, and compacts the queue if it holds many cancelled calls. */
  noteCancelled(): void {
    this.#cancelledCount++;
    if (this.#cancelledCount <= MAX_CANCELLED_IN_QUEUE || this.#cancelledCount < this.#queued.length / 2) return;
    this.#queued.retain((call) => !call.settled);
    this.#cancelledCount = 0;
  }

  /** Removes and returns all calls that are waiting for a reply. */
  takeSent(): ClientCall[] {
    return this.#sent.drain();
  }

  /** Empties the send queue and returns its calls, excluding cancelled ones. */
  takeQueued(): ClientCall[] {
    this.#cancelledCount = 0;
    return this.#queued.drain().filter((call) => !call.settled);
  }
}
