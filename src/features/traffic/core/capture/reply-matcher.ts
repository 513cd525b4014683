/** Reports the frames of one connection to the sink, and matches each reply to its request by xid. */

import { OpCode } from '#core/wire/op-code.ts';
import { ReservedXid } from '#core/wire/records/headers.ts';
import type { ConnectionSink, PendingRequest } from '../sink.ts';
import type { Frame } from './frame-parser.ts';
import { MAX_REPLY_WAIT_MS, MAX_REQUEST_WAIT_MS, MAX_UNMATCHED_FRAMES, OBJECT_OVERHEAD_BYTES } from './limits.ts';
import { KeeperOpCode } from './request-layouts.ts';
import { REQUEST_HEADER_BYTES } from './request-parser.ts';
import { RequestQueue, type WaitingRequest } from './request-queue.ts';
import type { CaptureStatistics } from './statistics.ts';

/** The operation of a request of which only the reply was captured. */
const UNKNOWN_OPERATION = 0;

export class ReplyMatcher {
  readonly #statistics: CaptureStatistics;
  /** Null until the connection is known to carry ZooKeeper's protocol. */
  sink: ConnectionSink | null = null;
  readonly #requests = new RequestQueue();
  /** The replies that were captured before their requests. Most connections have none. */
  #replies: Map<number, Frame> | null = null;
  #lastXid = -1;
  /** The bytes from the client that were not captured since the request with `#lastXid`. */
  missingRequestBytes = 0;
  /** Whether the capture has packets of only one direction of this connection. */
  isOneWay = true;

  constructor(statistics: CaptureStatistics) {
    this.#statistics = statistics;
  }

  get heldBytes(): number {
    return (this.#requests.backlog + (this.#replies?.size ?? 0)) * OBJECT_OVERHEAD_BYTES;
  }

  /** Whether no request and no reply waits for its counterpart. */
  get isIdle(): boolean {
    return this.#requests.isEmpty && (this.#replies?.size ?? 0) === 0;
  }

  hasCounterpart({ kind, xid }: Frame): boolean {
    return kind === 'request' ? this.#replies?.has(xid) === true : this.#requests.has(xid);
  }

  add(frame: Frame): void {
    if (frame.kind === 'reply') return this.#addReply(frame);
    if (this.sink === null) return;
    if (frame.kind === 'request') return this.#addRequest(this.sink, frame);
    if (frame.kind === 'connect') this.sink.connect(frame.timeMs, frame.sessionId === 0n);
    if (frame.sessionId !== 0n) this.sink.setSession(frame.sessionId);
  }

  /** Gives up on the requests and replies that have waited too long. */
  expire(nowMs: number): void {
    // Without any packet from the other side, not even an acknowledgement, there is nothing to wait for.
    const oneWayWaitMs = this.isOneWay ? 1000 : Infinity;
    this.#dropRequests(nowMs - Math.min(oneWayWaitMs, MAX_REPLY_WAIT_MS));
    this.#dropReplies(nowMs - Math.min(oneWayWaitMs, MAX_REQUEST_WAIT_MS));
  }

  #addRequest(sink: ConnectionSink, frame: Frame): void {
    const { xid, operation, timeMs } = frame;
    if (xid >= 0) this.#countMissedRequests(xid);
    let handle: PendingRequest | null = null;
    if (operation === OpCode.ping) {
      sink.ping(timeMs);
      if (xid === ReservedXid.PING) return;
    } else {
      this.#statistics.requests++;
      handle = sink.request(timeMs, operation, frame.path, frame.watch, frame.bytes);
      if (frame.parts !== null)
        for (const part of frame.parts) sink.multiPart(handle, part.operation, part.path, part.bytes);
    }
    const request = { xid, handle, operation, timeMs, next: null };
    const reply = this.#replies?.get(xid);
    // A reserved xid is used repeatedly, so an earlier reply with it belongs to another request.
    if (reply !== undefined && (xid >= 0 || reply.timeMs >= timeMs)) {
      this.#replies?.delete(xid);
      return this.#report(request, reply);
    }
    if (this.#requests.backlog >= MAX_UNMATCHED_FRAMES) this.#dropRequests(Infinity);
    this.#requests.add(request);
  }

  #countMissedRequests(xid: number): void {
    if (this.missingRequestBytes > 0 && this.#lastXid >= 0 && xid > this.#lastXid) {
      const capacity = Math.ceil(this.missingRequestBytes / REQUEST_HEADER_BYTES);
      this.#statistics.missedRequests += Math.min(xid - this.#lastXid - 1, capacity);
    }
    // The bytes may have been cut from this request's own segment, so a gap in the xids can still follow.
    if (xid !== this.#lastXid + 1) this.missingRequestBytes = 0;
    this.#lastXid = xid;
  }

  #addReply(reply: Frame): void {
    const { xid } = reply;
    if (xid === ReservedXid.PING) return;
    if (xid === ReservedXid.NOTIFICATION) {
      if (reply.path !== null) this.sink?.watchEvent(reply.timeMs, reply.operation, reply.path);
      return;
    }
    const request = this.#requests.take(xid);
    if (request !== undefined) return this.#report(request, reply);
    if ((this.#replies?.size ?? 0) >= MAX_UNMATCHED_FRAMES) this.#dropReplies(Infinity);
    (this.#replies ??= new Map()).set(xid, reply);
  }

  #report({ handle, operation, timeMs }: WaitingRequest, reply: Frame): void {
    if (handle === null) return;
    this.#statistics.matchedReplies++;
    const error = reply.error === 0 && operation === OpCode.multi ? reply.multiError : reply.error;
    const detail = error === 0 ? selectDetail(operation, reply) : -1;
    this.sink?.reply(handle, Math.max(timeMs, reply.timeMs), error, reply.bytes, detail);
  }

  #dropRequests(beforeMs: number): void {
    this.#statistics.unansweredRequests += this.#requests.dropBefore(beforeMs);
  }

  #dropReplies(beforeMs: number): void {
    if (this.#replies === null) return;
    for (const [xid, reply] of this.#replies) {
      if (reply.timeMs >= beforeMs) return;
      this.#replies.delete(xid);
      if (this.sink === null || xid < 0) continue;
      // A server's reply to a request from just before the capture is not evidence of a one-way capture.
      if (this.isOneWay && this.#statistics.requests === 0) {
        this.#statistics.requestsFromReplies++;
        this.sink.request(reply.timeMs, UNKNOWN_OPERATION, null, false, reply.bytes);
      } else {
        this.#statistics.unmatchedReplies++;
      }
    }
    this.#replies = null;
  }
}

function selectDetail(operation: number, reply: Frame): number {
  if (operation === OpCode.getData || operation === OpCode.exists) return reply.version;
  const isList =
    operation === OpCode.getChildren || operation === OpCode.getChildren2 || operation === KeeperOpCode.filteredList;
  return isList ? reply.childCount : -1;
}
