/** The types and helpers that request handlers use to build replies. */

import { ErrorCode } from '../../../core/model/error-code.ts';
import type { Acl, Id } from '../../../core/model/acl.ts';
import { refuse } from '../refusal.ts';
import type { Codec } from '../../../core/wire/jute/codec.ts';
import { JuteReader } from '../../../core/wire/jute/jute-reader.ts';
import type { Operation } from '../../../core/wire/operation.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { ConnectionKey, WatchNotice, WatchManagers } from '../../watches/watch-managers.ts';
import type { AccessControl } from '../auth/access-control.ts';
import type { Request } from '../request.ts';

export interface ReplyOptions {
  /** Whether `exists` requires READ permission, as in ZooKeeper 3.8.4 and later. */
  readonly existsNeedsRead: boolean;
  /** Whether watch events require READ permission, as in ZooKeeper 3.8.4 and later. */
  readonly eventsNeedRead: boolean;
  /** The events that setWatches replays also require READ (3.8.7, 3.9.6 and later). */
  readonly replayedEventsNeedRead: boolean;
  /** The maximum number of operations in a multiRead; 0 or less means no limit. */
  readonly multiReadMaxOps: number;
  /** The maximum size of the data and child names in a multiRead's response; 0 or less means no limit. */
  readonly multiReadMaxResponseBytes: number;
}

export interface ReplyTools {
  readonly options: ReplyOptions;
  readonly tree: TreeReader;
  readonly watches: WatchManagers;
  readonly access: AccessControl;
  /** Sends watch events ahead of the reply that is being built. */
  readonly notify: (events: readonly WatchNotice[]) => void;
}

/** A read request together with the connection that is waiting for its reply. */
export interface Asked {
  readonly connection: ConnectionKey;
  readonly request: Request;
}

/** A reply before encoding: a body with its codec, null for a reply without a body, or an error code. */
export type Answer = { readonly codec: Pick<Codec<never>, 'write'>; readonly body: unknown } | null | number;

/** Pairs a reply body with the codec that encodes it. */
export function answer<T>(codec: Pick<Codec<T>, 'write'>, body: T): Answer {
  return { codec, body };
}

/**
 * Decodes the body of a request.
 *
 * @throws WireError if the body is malformed.
 */
export function bodyOf<T>(codec: Codec<T>, request: Request): T {
  return codec.read(new JuteReader(request.body));
}

/**
 * Handles the requests of one operation.
 *
 * @throws KeeperError or WireError to reject the request.
 */
export type Reader = (tools: ReplyTools, asked: Asked) => Answer;

/**
 * Returns an operation's opcode and a handler that decodes the request and encodes the response with the operation's
 * codecs.
 */
export function reader<Req, Res>(
  { code, request, response }: Operation<Req, Res>,
  read: (tools: ReplyTools, body: Req, asked: Asked) => Res,
): readonly [code: number, reader: Reader] {
  return [
    code,
    (tools, asked) => {
      const result = read(tools, request === null ? (null as Req) : bodyOf(request, asked.request), asked);
      return response === null ? null : answer(response, result);
    },
  ];
}

/** @throws KeeperError (NoAuth) if the ACL does not grant the permission to these identities. */
export function demand(tools: ReplyTools, acl: readonly Acl[], perm: number, identities: readonly Id[]): void {
  if (!tools.access.allows(acl, perm, identities)) refuse(ErrorCode.NoAuth);
}
