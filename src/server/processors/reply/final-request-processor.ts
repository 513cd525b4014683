/**
 * The last request processor (FinalRequestProcessor). It encodes replies to reads and to applied writes, and turns tree
 * changes into watch events. The events of a change are always sent before any reply that reflects it.
 */

import { ErrorCode } from '../../../core/model/error-code.ts';
import type { Id } from '../../../core/model/acl.ts';
import { Perms } from '../../../core/model/acl.ts';
import { KeeperError, WireError } from '../../../core/model/errors.ts';
import { Xid } from '../../../core/wire/records/headers.ts';
import type { ApplyResult, TreeReader } from '../../tree/tree-reader.ts';
import type { TreeChange } from '../../tree/changes.ts';
import type { ConnectionKey, WatchNotice, WatchManagers } from '../../watches/watch-managers.ts';
import type { AccessControl } from '../auth/access-control.ts';
import { isEagerRefusal } from '../eager-check.ts';
import { Op, type Request } from '../request.ts';
import { eventFrame, replyFrame } from './reply-frames.ts';
import { NODE_READERS } from './reads.ts';
import type { Answer, Asked, Reader, ReplyOptions, ReplyTools } from './reply-tools.ts';
import { WATCH_READERS } from './watch-requests.ts';
import { writeAnswer } from './writes.ts';

export interface Reply {
  /** The encoded frame, which is valid only until the next reply is built. */
  readonly frame: Uint8Array;
  readonly zxid: bigint;
  readonly err: number;
}

/** Delivers watch events to client connections. */
export interface EventSink {
  /** Returns the identities of a connection, or null if it has closed. */
  identitiesOf(connection: ConnectionKey): readonly Id[] | null;
  sendEvent(connection: ConnectionKey, frame: Uint8Array, notice: WatchNotice): void;
}

export interface FinalProcessorParts {
  readonly options: ReplyOptions;
  readonly tree: TreeReader;
  readonly watches: WatchManagers;
  readonly access: AccessControl;
  readonly events: EventSink;
}

export class FinalRequestProcessor {
  readonly #parts: FinalProcessorParts;
  readonly #tools: ReplyTools;

  constructor(parts: FinalProcessorParts) {
    this.#parts = parts;
    this.#tools = {
      options: parts.options,
      tree: parts.tree,
      watches: parts.watches,
      access: parts.access,
      notify: (events) => this.#send(events),
    };
  }

  /** Executes a read and returns its reply. */
  read(connection: ConnectionKey, request: Request): Reply {
    return this.#reply(request, () => {
      if (request.refusal !== undefined) return request.refusal;
      return readAnswer(this.#tools, { connection, request });
    });
  }

  /** Returns the reply to a write that has been applied. */
  written(request: Request, result: ApplyResult): Reply {
    return this.#reply(request, () => {
      // The leader reports an unknown local session as expired, so use the more precise local error
      // (FinalRequestProcessor).
      if (request.ephemeralRefusal !== undefined && result.type !== Op.multi) return request.ephemeralRefusal;
      return writeAnswer(result, request);
    });
  }

  /** Sends the watch events that the changes trigger. */
  announce(changes: readonly TreeChange[]): void {
    for (const change of changes) this.#send(this.#parts.watches.trigger(change));
  }

  #send(events: readonly WatchNotice[]): void {
    let last: WatchNotice | null = null;
    let frame: Uint8Array | null = null;
    for (const event of events) {
      const identities = this.#parts.events.identitiesOf(event.connection);
      if (identities === null) continue;
      const hidden =
        this.#parts.options.eventsNeedRead &&
        event.acl !== null &&
        !this.#parts.access.allows(event.acl, Perms.READ, identities);
      if (hidden) continue;
      if (frame === null || last?.type !== event.type || last.path !== event.path || last.zxid !== event.zxid) {
        frame = eventFrame(event.type, event.path, event.zxid);
      }
      last = event;
      this.#parts.events.sendEvent(event.connection, frame, event);
    }
  }

  #reply(request: Request, make: () => Answer): Reply {
    const made = answerOf(make);
    const err = typeof made === 'number' ? made : 0;
    const answer = typeof made === 'number' ? null : made;
    // A request that the eager ACL check rejected has no transaction, so its reply has zxid 0
    // (ZooKeeperServer.authWriteRequest).
    const zxid = isEagerRefusal(request) ? 0n : this.#parts.tree.lastZxid;
    const xid = request.type === Op.ping && err === 0 ? Xid.PING : request.cxid;
    const frame = replyFrame(xid, zxid, err, answer?.codec ?? null, answer?.body as never);
    return { frame, zxid, err };
  }
}

function answerOf(make: () => Answer): Answer {
  try {
    return make();
  } catch (error) {
    if (error instanceof KeeperError) return error.number;
    if (error instanceof WireError) return ErrorCode.MarshallingError;
    throw error;
  }
}

/** The handlers of requests that do not change the tree. closeSession arrives here only for local sessions. */
const READERS: ReadonlyMap<number, Reader> = new Map([
  [Op.ping, () => null],
  [Op.closeSession, () => null],
  ...NODE_READERS,
  ...WATCH_READERS,
]);

function readAnswer(tools: ReplyTools, asked: Asked): Answer {
  const read = READERS.get(asked.request.type);
  if (read === undefined) return ErrorCode.Unimplemented;
  return read(tools, asked);
}
