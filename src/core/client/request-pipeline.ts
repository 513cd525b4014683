/**
 * Sends requests and processes replies and watch events on the current connection. It does not deal with sockets or
 * timeouts.
 *
 * Every call is settled exactly once and is sent at most once. Replies are matched to calls in send order. A watch is
 * registered before its reply is delivered, and a triggered watch is removed before any later reply is delivered.
 */

import { joinBytesAvoidingCopy } from '../base/bytes.ts';
import type { Clock } from '../base/clock.ts';
import { Emitter } from '../base/emitter.ts';
import type { Logger } from '../base/logger.ts';
import { clientMessages } from '../messages/client.ts';
import type { ServerCapabilities } from '../model/capabilities.ts';
import { ErrorCode } from '../model/error-code.ts';
import { AuthFailedError, CancelledError, KeeperError, WireError, ZooError } from '../model/errors.ts';
import { EventType, type KeeperState } from '../model/watch.ts';
import { OpCode } from '../wire/op-code.ts';
import { JuteReader } from '../wire/jute/jute-reader.ts';
import { WatcherEvent, ReservedXid } from '../wire/records/headers.ts';
import type { AppliedWrite, ReplyInfo, CompletedRequestRecord, WatchedEvent } from './api.ts';
import { describeAppliedWrite } from './applied-write.ts';
import { SessionCredentialList, type SessionCredential } from './auth-list.ts';
import type { ClientCall } from './call.ts';
import { toClientPathWithoutChroot } from './chroot.ts';
import { formatServer } from './connect-string.ts';
import type { EventDispatcher } from './event-dispatcher.ts';
import { PendingCalls, type PendingCallLimits } from './pending-calls.ts';
import { probeServer } from './probe-server.ts';
import type { LargeReadLoss } from './large-read-loss.ts';
import type { ConnectedSession } from './recovery-monitor.ts';
import { toRequestRecord } from './request-record.ts';
import type { SessionScheduler } from './session-scheduler.ts';
import type { ServerAddress, Transport } from './transport.ts';
import { ZkWatchManager } from './zk-watch-manager.ts';
import { OPERATIONS_BY_CODE } from '../wire/operations.ts';

/**
 * Small frames are copied into one buffer of up to about this size. That is cheaper than a separate socket write for
 * each frame.
 */
const WRITE_BATCH_BYTES = 64 * 1024;
const LENGTH_PREFIX_BYTES = 4;

export interface RequestPipelineOptions {
  readonly limits: PendingCallLimits;
  readonly scheduler: SessionScheduler;
  readonly chroot: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly deliveries: EventDispatcher;
  /** The library does not slow down after a loss. */
  readonly isVerbatim?: boolean | undefined;
  readonly checkWrite?: (() => ZooError | null) | undefined;
  readonly onWritten?: ((write: AppliedWrite) => void) | undefined;
}

/** The effect of a received frame on the session. */
export type ReceivedFrameOutcome = 'nothing' | 'authRefused';

const isWrite = ({ kind }: ClientCall): boolean =>
  kind.name !== 'closeSession' && OPERATIONS_BY_CODE.get(kind.code)?.writes === true;

export class RequestPipeline {
  readonly requests = new Emitter<CompletedRequestRecord>();
  readonly watchEvents = new Emitter<WatchedEvent>();
  readonly watches = new ZkWatchManager();
  readonly auth = new SessionCredentialList();
  readonly pending: PendingCalls;
  readonly #options: RequestPipelineOptions;
  #send: ((bytes: Uint8Array) => void) | null = null;
  #server: ServerAddress | null = null;
  #nowMs = 0;
  #wallMs = 0;
  /** Whether this connection has sent a large bulk read that the server's response cache can keep. */
  #hasSentCacheable = false;
  #stopReporting: (() => void) | null = null;
  /** The highest zxid seen in any reply. */
  lastZxid = 0n;
  largeReadLoss: LargeReadLoss | null = null;

  constructor(options: RequestPipelineOptions) {
    this.#options = options;
    this.pending = new PendingCalls(options.limits, options.scheduler);
  }

  /**
   * Adds a call to the send queue.
   *
   * @throws UsageError (QueueFull) if the queue is at its limit.
   */
  add(call: ClientCall): void {
    this.pending.add(call);
  }

  /** Starts sending calls through a newly established connection. */
  attach(server: ServerAddress, send: (bytes: Uint8Array) => void, session: ConnectedSession): void {
    this.#server = server;
    this.#send = send;
    this.#hasSentCacheable = false;
    this.#stopReporting?.();
    this.#stopReporting = this.#options.scheduler.readPolicy.backoff.recovery.addSession(session);
  }

  /**
   * Sends queued requests until the limit on requests in flight is reached. Several requests are combined into one
   * socket write.
   *
   * @param admit Called for a request that needs an optional server feature. If it returns false, sending stops.
   * @returns The request that `admit` refused, or null. That request stays at the head of the queue.
   */
  flush(nowMs: number, admit: (call: ClientCall) => boolean): ClientCall | null {
    const send = this.#send;
    if (send === null || this.pending.queued === 0) return null;
    let frames: Uint8Array[] = [];
    let bytes = 0;
    let call = this.pending.peekNext(nowMs);
    for (; call !== null && (call.features.length === 0 || admit(call)); call = this.pending.peekNext(nowMs)) {
      if (call.isWithdrawn?.() === true) this.cancel(call);
      if (call.settled || this.#rejectForbidden(call)) continue;
      if (call.bulk?.isLarge === true && call.kind.code === OpCode.getData) this.#hasSentCacheable = true;
      const frame = this.pending.take(call, nowMs);
      frames.push(frame);
      bytes += frame.length;
      if (bytes >= WRITE_BATCH_BYTES) {
        send(joinBytesAvoidingCopy(frames));
        frames = [];
        bytes = 0;
      }
    }
    if (bytes > 0) send(joinBytesAvoidingCopy(frames));
    return call;
  }

  /** Writes and large reads are checked when they are sent, because they may have been queued before a loss. */
  #rejectForbidden(call: ClientCall): boolean {
    const { checkWrite, scheduler } = this.#options;
    const refusal = isWrite(call) ? (checkWrite?.() ?? null) : call.read && scheduler.readPolicy.checkLoss(call.read);
    if (refusal !== null) this.rejectQueued(call, refusal);
    return refusal !== null;
  }

  /** Rejects a queued call without sending it. */
  rejectQueued(call: ClientCall, error: ZooError): void {
    if (call.settled) return;
    call.reject(error);
    this.pending.noteCancelled(call);
    this.#record(call, 0, null, error.message, null);
  }

  /** Sends an internal request immediately, bypassing the queue and its limits. */
  sendNow(call: ClientCall): void {
    this.#send?.(this.pending.markSent(call, this.#options.clock.monotonicMs()));
  }

  /** Sends a credential if there is a connection, and returns whether it was sent. */
  sendAuth(entry: SessionCredential): boolean {
    if (this.#send === null) return false;
    this.#send(this.auth.markSent(entry, this.#options.clock.monotonicMs()));
    return true;
  }

  /**
   * Records the time at which data arrived from the socket. Every reply in that data gets this time as its receive
   * time.
   */
  markReceiveTime(nowMs: number): void {
    this.#nowMs = nowMs;
    this.#wallMs = this.#options.clock.wallMs();
  }

  /**
   * Processes the payload of one frame that arrived after the handshake.
   *
   * @throws WireError if the frame is malformed or out of order.
   */
  receive(payload: Uint8Array): ReceivedFrameOutcome {
    const reader = new JuteReader(payload);
    const xid = reader.int();
    const zxid = reader.long();
    const err = reader.int();
    if (xid === ReservedXid.NOTIFICATION) this.#onNotification(reader, zxid);
    else if (xid === ReservedXid.AUTH) return this.#onAuthReply(err, payload.length);
    else if (xid !== ReservedXid.PING) this.#onReply(xid, zxid, err, reader, payload.length);
    return 'nothing';
  }

  /** Rejects a call that its caller has cancelled. */
  cancel(call: ClientCall): void {
    if (call.settled) return;
    const sent = call.xid !== 0;
    call.reject(new CancelledError(sent ? clientMessages.cancelledAfterSend() : clientMessages.cancelled(), sent));
    if (sent) return;
    call.frame = null;
    this.pending.noteCancelled(call);
    this.#record(call, 0, null, 'cancelled', null);
  }

  /** Stops sending after a connection loss, until `attach` is called again. */
  detach(): void {
    this.#send = null;
    this.#stopReporting?.();
    this.#options.scheduler.markDisconnected();
    this.auth.onConnectionLost();
  }

  /** Tells the read policy if the connection that was just lost had large reads to answer. */
  reportLargeReads(
    servers: readonly ServerAddress[],
    { product, features }: ServerCapabilities,
    transport: Transport,
  ): void {
    const { clock, scheduler, isVerbatim } = this.#options;
    const large = this.pending.list().filter(({ read }) => read?.size.isLarge);
    if (this.#server === null || large.length === 0 || isVerbatim === true) return;
    const lost = this.#server;
    const addresses = new Map(servers.map((address) => [formatServer(address), address]));
    this.largeReadLoss = {
      server: formatServer(lost),
      others: [...addresses.keys()].filter((name) => name !== formatServer(lost)),
      atMs: clock.wallMs(),
      lastReplyAtMs: this.#wallMs,
      heavyReads: large.flatMap(({ xid, read }) => (xid !== 0 && read?.size.isHeavy === true ? [read] : [])),
      mayBeCached: this.#hasSentCacheable && product === 'zookeeper' && features.multiRead === 'unknown',
      probe: (name, route = transport) => probeServer(route, clock, addresses.get(name) ?? lost),
    };
    scheduler.readPolicy.backoff.record(this.largeReadLoss);
  }

  /** Rejects all requests that have been sent and have no reply yet. */
  rejectAllSent(error: () => ZooError): void {
    for (const call of this.pending.takeSent()) this.#rejectCall(call, error);
  }

  /** Rejects all requests that are waiting to be sent. */
  rejectAllQueued(error: () => ZooError): void {
    for (const call of this.pending.takeQueued()) this.#rejectCall(call, error);
  }

  /** Notifies every watcher once that the session has ended, and removes all watchers. */
  endWatches(state: KeeperState): void {
    const event: WatchedEvent = { type: EventType.None, state, path: null, zxid: null };
    for (const watcher of this.watches.takeAll()) this.#options.deliveries.enqueue(() => watcher(event));
  }

  /**
   * Ends every persistent watch with a removal event, because the session moved to a server that does not support them.
   */
  endPersistentWatches(state: KeeperState): void {
    for (const { path, watcher } of this.watches.takePersistent()) {
      const type = EventType.PersistentWatchRemoved;
      const event: WatchedEvent = {
        type,
        state,
        path: toClientPathWithoutChroot(this.#options.chroot, path),
        zxid: null,
      };
      this.#options.deliveries.enqueue(() => watcher(event));
    }
  }

  #rejectCall(call: ClientCall, error: () => ZooError): void {
    const wasCancelled = call.settled;
    const failure = error();
    call.reject(failure);
    this.#record(call, 0, null, wasCancelled ? 'cancelled' : failure.message, null);
  }

  #onReply(xid: number, zxid: bigint, err: number, reader: JuteReader, bytes: number): void {
    const call = this.pending.takeForReply(xid, this.#nowMs, bytes);
    if (zxid > this.lastZxid) this.lastZxid = zxid;
    const cancelled = call.settled;
    this.#count(call, LENGTH_PREFIX_BYTES + bytes);
    const result = cancelled ? err : this.#settle(call, zxid, err, reader);
    this.#record(call, bytes, result, cancelled ? 'cancelled' : null, zxid);
  }

  /** Returns the error code for the request log. */
  #settle(call: ClientCall, zxid: bigint, err: number, reader: JuteReader): number {
    const reply: ReplyInfo = { zxid, server: this.#server as ServerAddress, atMs: this.#wallMs };
    try {
      const value = err === 0 ? call.kind.finish(reader, call, reply) : call.kind.recover?.(err, call, reply);
      if (err !== 0 && value === undefined) {
        call.reject(new KeeperError(err, call.path));
        return err;
      }
      this.#registerWatch(call, err);
      if (err === 0 && isWrite(call)) this.#options.onWritten?.(describeAppliedWrite(call, zxid, value));
      call.resolve(value);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      call.reject(error);
      // An error such as a failed multi only rejects this call. A malformed reply is rethrown, because later data on
      // this connection cannot be trusted.
      if (error instanceof WireError) throw error;
      // The multiRead of one znode has its error in the body.
      if (error instanceof KeeperError && call.path !== null) return error.number;
    }
    return err;
  }

  /** Registers the watch of a successful request. An `exists` request also registers one if the znode is missing. */
  #registerWatch(call: ClientCall, err: number): void {
    if (call.watch === null) return;
    const { kind, watcher } = call.watch;
    this.watches.add(err === ErrorCode.NoNode ? 'exist' : kind, call.serverPath, watcher);
  }

  #onNotification(reader: JuteReader, zxid: bigint): void {
    const { type, state, path } = WatcherEvent.read(reader);
    const event: WatchedEvent = {
      type: type as WatchedEvent['type'],
      state: state as KeeperState,
      path: toClientPathWithoutChroot(this.#options.chroot, path),
      zxid: zxid > 0n ? zxid : null,
    };
    const watchers = this.watches.fire(type, path);
    const { deliveries } = this.#options;
    deliveries.enqueue(() => {
      for (const watcher of watchers) deliveries.runGuarded(() => watcher(event));
      this.watchEvents.emit(event);
    });
  }

  #onAuthReply(err: number, bytes: number): ReceivedFrameOutcome {
    const { entry, sentAtMs } = this.auth.takeAcknowledged();
    this.#recordAuth(entry, sentAtMs, bytes, err);
    const waiters = [...entry.waiters];
    entry.waiters.clear();
    if (err === ErrorCode.Ok) {
      for (const waiter of waiters) waiter.resolve(undefined);
      return 'nothing';
    }
    const message = clientMessages.schemeRejected({ scheme: entry.info.scheme });
    for (const waiter of waiters) waiter.reject(new AuthFailedError(message));
    return 'authRefused';
  }

  #count({ read, xid, bytesOut }: ClientCall, bytesIn: number): void {
    if (read === null) return;
    const { readPolicy } = this.#options.scheduler;
    if (xid !== 0) readPolicy.record(read.account, bytesOut, bytesIn);
    readPolicy.release(read, bytesIn);
  }

  #record(call: ClientCall, bytesIn: number, err: number | null, failure: string | null, zxid: bigint | null): void {
    if (err === null) this.#count(call, 0);
    if (this.requests.size === 0) return;
    const latencyMs =
      call.xid === 0 ? null : (err === null ? this.#options.clock.monotonicMs() : this.#nowMs) - call.sentAtMs;
    const atMs = this.#options.clock.wallMs();
    const record = toRequestRecord(call, { bytesIn, err, failure, zxid, latencyMs, server: this.#server, atMs });
    this.#options.deliveries.runGuarded(() => this.requests.emit(record));
  }

  #recordAuth(entry: SessionCredential, sentAtMs: number, bytesIn: number, err: number): void {
    if (this.requests.size === 0) return;
    this.#options.deliveries.runGuarded(() =>
      this.requests.emit({
        xid: ReservedXid.AUTH,
        operation: 'auth',
        path: null,
        bytesOut: entry.frame.length,
        bytesIn,
        latencyMs: this.#nowMs - sentAtMs,
        err,
        failure: null,
        zxid: null,
        server: this.#server,
        atMs: this.#wallMs,
      }),
    );
  }
}
