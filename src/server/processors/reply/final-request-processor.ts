/**
 * The last request processor (FinalRequestProcessor). It encodes replies to reads and to applied writes, and turns tree
 * changes into watch events. The events of a change are always sent before any reply that reflects it.
 */

import { ErrorCode } from '#core/model/error-code.ts';
import type { Id } from '#core/model/acl.ts';
import { Perms } from '#core/model/acl.ts';
import { KeeperError, WireError } from '#core/model/errors.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { ReservedXid } from '#core/wire/records/headers.ts';
import type { TxnApplyResult, TreeReader } from '../../tree/tree-reader.ts';
import type { TreeChange } from '../../tree/tree-change.ts';
import type { ClientConnectionId, WatchNotification, ServerWatchRegistry } from '../../watches/server-watches.ts';
import type { AccessControl } from '../auth/access-control.ts';
import { isRejectedByEagerAclCheck } from '../eager-acl-check.ts';
import type { NamespaceStats } from '../namespace-stats.ts';
import type { ServerRequest } from '../server-request.ts';
import { encodeWatchEventFrame, encodeReplyFrame } from './reply-frames.ts';
import { ZNODE_READ_HANDLERS } from './read-handlers.ts';
import type {
  ReplyPayload,
  ReadRequestContext,
  ReadHandler,
  ReadPermissionOptions,
  ReadHandlerDeps,
} from './reply-helpers.ts';
import { WATCH_REQUEST_HANDLERS } from './watch-handlers.ts';
import { buildWriteReply } from './write-replies.ts';

export interface EncodedReply {
  /** The encoded frame, which is valid only until the next reply is built. */
  readonly frame: Uint8Array;
  readonly zxid: bigint;
  readonly err: number;
  /** The response before encoding, if there is one. */
  readonly body: unknown;
}

/** Delivers watch events to client connections. */
export interface WatchEventSink {
  /** Returns the identities of a connection, or null if it has closed. */
  identitiesOf(connection: ClientConnectionId): readonly Id[] | null;
  sendEvent(connection: ClientConnectionId, frame: Uint8Array, notice: WatchNotification): void;
  /** Called instead of `sendEvent` if the client may not read the znode. */
  onEventDenied(notice: WatchNotification): void;
}

export interface FinalRequestProcessorDeps {
  readonly options: ReadPermissionOptions;
  readonly tree: TreeReader;
  readonly watches: ServerWatchRegistry;
  readonly access: AccessControl;
  readonly namespaces: NamespaceStats;
  readonly events: WatchEventSink;
}

export class FinalRequestProcessor {
  readonly #deps: FinalRequestProcessorDeps;
  readonly #replyDeps: ReadHandlerDeps;

  constructor(parts: FinalRequestProcessorDeps) {
    this.#deps = parts;
    this.#replyDeps = {
      options: parts.options,
      tree: parts.tree,
      watches: parts.watches,
      access: parts.access,
      namespaces: parts.namespaces,
      notify: (events) => this.#send(events),
    };
  }

  /** Executes a read and returns its reply. */
  processRead(connection: ClientConnectionId, request: ServerRequest): EncodedReply {
    return this.#reply(request, () => {
      if (request.refusal !== undefined) return request.refusal;
      return dispatchRead(this.#replyDeps, { connection, request });
    });
  }

  /** Returns the reply to a write that has been applied. */
  processWrite(request: ServerRequest, result: TxnApplyResult): EncodedReply {
    return this.#reply(request, () => {
      // If a local session tries to create an ephemeral znode, the leader does not know the session and reports it as
      // expired. Reply with this server's more precise error instead (FinalRequestProcessor).
      if (request.ephemeralRefusal !== undefined && result.type !== OpCode.multi) return request.ephemeralRefusal;
      return buildWriteReply(result, request);
    });
  }

  /** Sends the watch events that the changes trigger. */
  triggerWatches(changes: readonly TreeChange[]): void {
    for (const change of changes) this.#send(this.#deps.watches.trigger(change));
  }

  #send(events: readonly WatchNotification[]): void {
    let last: WatchNotification | null = null;
    let frame: Uint8Array | null = null;
    for (const event of events) {
      const identities = this.#deps.events.identitiesOf(event.connection);
      if (identities === null) continue;
      const hidden =
        this.#deps.options.eventsNeedRead &&
        event.acl !== null &&
        !this.#deps.access.allows(event.acl, Perms.READ, identities);
      if (hidden) {
        this.#deps.events.onEventDenied(event);
        continue;
      }
      if (frame === null || last?.type !== event.type || last.path !== event.path || last.zxid !== event.zxid) {
        frame = encodeWatchEventFrame(event.type, event.path, event.zxid);
      }
      last = event;
      this.#deps.events.sendEvent(event.connection, frame, event);
    }
  }

  #reply(request: ServerRequest, getResult: () => ReplyPayload): EncodedReply {
    const result = catchAsErrorCode(getResult);
    const err = typeof result === 'number' ? result : 0;
    const payload = typeof result === 'number' ? null : result;
    // With enableEagerACLCheck, a write can be rejected before it becomes a transaction. The reply then has zxid 0
    // (ZooKeeperServer.authWriteRequest).
    const zxid = isRejectedByEagerAclCheck(request) ? 0n : this.#deps.tree.lastZxid;
    const xid = request.type === OpCode.ping && err === 0 ? ReservedXid.PING : request.cxid;
    const frame = encodeReplyFrame(xid, zxid, err, payload?.codec ?? null, payload?.body as never);
    return { frame, zxid, err, body: payload?.body };
  }
}

function catchAsErrorCode(getResult: () => ReplyPayload): ReplyPayload {
  try {
    return getResult();
  } catch (error) {
    if (error instanceof KeeperError) return error.number;
    if (error instanceof WireError) return ErrorCode.MarshallingError;
    throw error;
  }
}

/**
 * The handlers of requests that do not change the tree. closeSession is included for local sessions, which are closed
 * without a transaction.
 */
const READ_HANDLERS: ReadonlyMap<number, ReadHandler> = new Map([
  [OpCode.ping, () => null],
  [OpCode.closeSession, () => null],
  ...ZNODE_READ_HANDLERS,
  ...WATCH_REQUEST_HANDLERS,
]);

function dispatchRead(replyDeps: ReadHandlerDeps, context: ReadRequestContext): ReplyPayload {
  const read = READ_HANDLERS.get(context.request.type);
  if (read === undefined) return ErrorCode.Unimplemented;
  return read(replyDeps, context);
}
