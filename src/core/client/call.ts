/** Represents one pending request: its frame, the decoder for its reply, and the caller that waits for the result. */

import type { Feature } from '../model/capabilities.ts';
import type { ZooError } from '../model/errors.ts';
import type { JuteReader } from '../wire/jute/jute-reader.ts';
import type { JuteCodec } from '../wire/jute/codec.ts';
import type { WireOperation } from '../wire/operation.ts';
import type { ReplyInfo, Watcher } from './api.ts';
import type { PolicyRead } from './read-policy.ts';
import type { RequestSize } from './request-size.ts';
import type { WatchKind } from './zk-watch-manager.ts';

/**
 * Describes an operation and how its reply is converted to a result. All calls of an operation share this object, so a
 * request allocates no closures.
 */
export interface RequestDefinition<Out, Req = unknown> extends Pick<WireOperation, 'name' | 'code'> {
  /** The encoder of the request body, or null if the request has no body. */
  readonly request: Pick<JuteCodec<Req>, 'write'> | null;
  /** The server features that the operation requires. It is absent if every server supports the operation. */
  readonly features?: readonly Feature[];
  /**
   * Decodes the body of a successful reply.
   *
   * @throws WireError if the body is malformed.
   * @throws ZooError if the body reports a failure.
   */
  finish(reader: JuteReader, call: ClientCall, reply: ReplyInfo): Out;
  /**
   * Converts an error code that is a normal outcome of this operation into a result. Returns undefined for any other
   * error code.
   */
  recover?(err: number, call: ClientCall, reply: ReplyInfo): Out | undefined;
}

/** The watch to register when the request succeeds. */
export interface PendingWatchRegistration {
  readonly kind: WatchKind;
  readonly watcher: Watcher;
}

/** The promise callbacks of the caller that waits for a request. */
export interface RequestPromiseCallbacks {
  resolve(value: unknown): void;
  reject(error: ZooError): void;
}

export interface ClientCallOptions {
  readonly kind: RequestDefinition<unknown>;
  /** The path as the caller passed it, for error messages and the command log. */
  readonly path: string | null;
  /** The path including the chroot. */
  readonly serverPath: string;
  readonly chroot: string;
  /** The complete request frame. Its xid is filled in when the request is sent. */
  readonly frame: Uint8Array;
  readonly watch: PendingWatchRegistration | null;
  /** The paths of the operations in a multi, as the caller passed them. */
  readonly partPaths?: readonly string[];
  /** The features that this request requires in addition to those of its operation. */
  readonly features?: readonly Feature[];
}

/** In a request frame, the xid follows the 4-byte length prefix. */
const XID_OFFSET = 4;
const OPCODE_OFFSET = 8;
const NO_FEATURES: readonly Feature[] = [];

export class ClientCall {
  kind: RequestDefinition<unknown>;
  features: readonly Feature[];
  readonly path: string | null;
  readonly serverPath: string;
  readonly chroot: string;
  readonly watch: PendingWatchRegistration | null;
  readonly partPaths: readonly string[] | null;
  frame: Uint8Array | null;
  bytesOut: number;
  /** The xid of the request, or 0 until the request is sent. */
  xid = 0;
  sentAtMs = 0;
  /** What the request costs, or null if it does not wait for the scheduler. */
  bulk: RequestSize | null = null;
  /** Null for the client's own requests, which the read policy does not see. */
  read: PolicyRead | null = null;
  isWithdrawn: (() => boolean) | undefined;
  /** The waiting caller, or null once the call is settled. */
  waiter: RequestPromiseCallbacks | null;
  /** Removes the listener from the caller's abort signal. */
  removeAbortListener: (() => void) | null = null;

  constructor(init: ClientCallOptions, waiter: RequestPromiseCallbacks) {
    this.kind = init.kind;
    const { features = NO_FEATURES } = init.kind;
    this.features = init.features === undefined ? features : [...features, ...init.features];
    this.path = init.path;
    this.serverPath = init.serverPath;
    this.chroot = init.chroot;
    this.watch = init.watch;
    this.partPaths = init.partPaths ?? null;
    this.frame = init.frame;
    this.bytesOut = init.frame.length;
    this.waiter = waiter;
  }

  get settled(): boolean {
    return this.waiter === null;
  }

  /** Changes the operation of an unsent request. Without a new frame, both must use the same request record. */
  replaceKind(kind: RequestDefinition<unknown>, frame = this.frame as Uint8Array): void {
    this.frame = frame;
    this.bytesOut = frame.length;
    new DataView(frame.buffer, frame.byteOffset).setInt32(OPCODE_OFFSET, kind.code);
    this.kind = kind;
  }

  /**
   * Writes the xid into the request frame and returns the frame. Later calls return null, so that the request cannot be
   * sent twice.
   */
  takeFrame(xid: number): Uint8Array | null {
    const frame = this.frame;
    if (frame === null) return null;
    this.frame = null;
    this.xid = xid;
    frame[XID_OFFSET] = xid >>> 24;
    frame[XID_OFFSET + 1] = xid >>> 16;
    frame[XID_OFFSET + 2] = xid >>> 8;
    frame[XID_OFFSET + 3] = xid;
    return frame;
  }

  resolve(value: unknown): void {
    this.#settle()?.resolve(value);
  }

  reject(error: ZooError): void {
    this.#settle()?.reject(error);
  }

  #settle(): RequestPromiseCallbacks | null {
    const waiter = this.waiter;
    this.waiter = null;
    this.removeAbortListener?.();
    this.removeAbortListener = null;
    return waiter;
  }
}
