/**
 * Tracks pending requests in two bounded queues: those waiting to be sent and those waiting for a reply (outgoingQueue
 * and pendingQueue in ClientCnxn). Replies must arrive in send order, and no request is sent twice.
 */

import { invariant } from '../base/invariant.ts';
import { UsageError, WireError } from '../model/errors.ts';
import type { Call } from './call.ts';
import { Fifo } from './fifo.ts';

/** After this value the xid wraps around to 1, as in Apache's client. */
const XID_MAX = 0x7fff_ffff;
/** The number of cancelled calls that may stay in the queue before it is compacted. */
const STALE_MAX = 256;

export interface PendingLimits {
  readonly inFlightMax: number;
  readonly queuedMax: number;
}

export class PendingCalls {
  readonly #limits: PendingLimits;
  readonly #queued = new Fifo<Call>();
  readonly #sent = new Fifo<Call>();
  #stale = 0;
  #lastXid: number;

  /** @param lastXid The xid after which numbering continues. */
  constructor(limits: PendingLimits, lastXid = 0) {
    this.#limits = limits;
    this.#lastXid = lastXid;
  }

  get inFlight(): number {
    return this.#sent.length;
  }

  /** The number of calls that are waiting to be sent, excluding cancelled calls. */
  get queued(): number {
    return this.#queued.length - this.#stale;
  }

  /** The number of queued calls that can be sent now without exceeding the in-flight limit. */
  get sendable(): number {
    return Math.max(0, Math.min(this.queued, this.#limits.inFlightMax - this.inFlight));
  }

  /** @throws UsageError (QueueFull) if the queue is at its limit. */
  add(call: Call): void {
    if (this.queued >= this.#limits.queuedMax) {
      throw new UsageError('QueueFull', `${this.queued} requests wait to be sent already`);
    }
    this.#queued.push(call);
  }

  /** Returns the next call that may be sent now, without removing it from the queue. */
  peekNext(): Call | null {
    while (this.#queued.length > 0 && this.#sent.length < this.#limits.inFlightMax) {
      const call = this.#queued.peek() as Call;
      if (!call.settled) return call;
      this.#queued.shift();
      this.#stale--;
    }
    return null;
  }

  /** Removes the next sendable call from the queue, marks it as sent, and returns it with its frame. */
  takeNext(): { readonly call: Call; readonly frame: Uint8Array } | null {
    const call = this.peekNext();
    if (call === null) return null;
    this.#queued.shift();
    return { call, frame: this.takeNow(call) };
  }

  /**
   * Assigns an xid to the call, marks it as sent and returns its frame. Internal requests call this directly to bypass
   * the queue and its limits.
   */
  takeNow(call: Call): Uint8Array {
    this.#lastXid = this.#lastXid >= XID_MAX ? 1 : this.#lastXid + 1;
    const frame = call.takeFrame(this.#lastXid);
    invariant(frame !== null, `a request was to be sent twice: ${call.kind.name}, xid ${call.xid}`);
    this.#sent.push(call);
    return frame;
  }

  /**
   * Removes and returns the call that a reply belongs to.
   *
   * @throws WireError if the xid is not that of the oldest outstanding call.
   */
  answered(xid: number): Call {
    const call = this.#sent.peek();
    if (call === undefined) throw new WireError(`a reply with xid ${xid} where none is due`);
    if (call.xid !== xid) throw new WireError(`a reply with xid ${xid} where ${call.xid} is due`);
    return this.#sent.shift() as Call;
  }

  /** Records that a queued call was cancelled, and compacts the queue if it holds many cancelled calls. */
  cancelled(): void {
    this.#stale++;
    if (this.#stale <= STALE_MAX || this.#stale < this.#queued.length / 2) return;
    this.#queued.keep((call) => !call.settled);
    this.#stale = 0;
  }

  /** Removes and returns all calls that are waiting for a reply. */
  takeSent(): Call[] {
    return this.#sent.drain();
  }

  /** Empties the send queue and returns its calls, excluding cancelled ones. */
  takeQueued(): Call[] {
    this.#stale = 0;
    return this.#queued.drain().filter((call) => !call.settled);
  }
}
