/**
 * Defines what the servers of a local ensemble record about their clients (docs/reference/session-timeline.md). Nothing
 * here holds znode data or credentials. Paths are as the server sees them, so they include a client's chroot.
 */

import type { CreateModeName } from './create-mode.ts';

/** As in Apache's client, `exists` sets a `data` watch if the znode exists, and an `exists` watch if it is missing. */
export const WATCH_KINDS = ['data', 'exists', 'children', 'persistent', 'persistentRecursive'] as const;
export type WatchKind = (typeof WATCH_KINDS)[number];

/**
 * Why a connection ended while its session lived on:
 * - `client`: the client or the network closed it.
 * - `forced`: a user disconnected it.
 * - `idle`: the client sent nothing for a whole session timeout.
 * - `notServing`: the server stopped serving, for an election or a shutdown.
 * - `replaced`: the session has a newer connection.
 * - `server`: the server closed it for another reason, such as a failed login or an invalid packet.
 * - `killed`: a user killed the server, or it failed.
 */
export const DISCONNECT_REASONS = ['client', 'forced', 'idle', 'notServing', 'replaced', 'server', 'killed'] as const;
export type DisconnectReason = (typeof DISCONNECT_REASONS)[number];

/**
 * `closed` by its client, `expired` after its timeout, or `forced` to expire by a user. It is `unknown` if no running
 * server saw the end.
 */
export const SESSION_END_REASONS = ['closed', 'expired', 'forced', 'unknown'] as const;
export type SessionEndReason = (typeof SESSION_END_REASONS)[number];

/**
 * Why events may be missing:
 * - `evicted`: the server dropped older events to make room.
 * - `serverDown`: the server was killed or does not respond, so its last events cannot be read.
 * - `serverRestarted`: the server could not restore the events from before its restart.
 */
export const GAP_REASONS = ['evicted', 'serverDown', 'serverRestarted'] as const;
export type GapReason = (typeof GAP_REASONS)[number];

export interface SessionWatch {
  readonly kind: WatchKind;
  readonly path: string;
}

/** A request, or one operation of a multi. A field that does not apply is absent. */
export interface RecordedOperation {
  /** The protocol's name, such as `getData`, `create2` or `multi`. */
  readonly op: string;
  /** For a sequential znode that was created, the path includes its number. */
  readonly path?: string;
  /** The name of the error code, such as `NoNode`. */
  readonly error?: string;
  /** The watch that the request has set. */
  readonly watch?: WatchKind;
  readonly mode?: CreateModeName;
  /** The version that a conditional write expected. */
  readonly version?: number;
}

export interface RecordedRequest extends RecordedOperation {
  readonly kind: 'request';
  /** The zxid in the reply, which is the server's latest. It is null for a login. */
  readonly zxid: bigint | null;
  readonly durationMs: number;
  /** The operations of a `multi` or `multiRead`. If a multi fails, only the operation that caused it has an `error`. */
  readonly operations?: readonly RecordedOperation[];
  /** The watches that `setWatches` has restored after a reconnect. */
  readonly watches?: readonly SessionWatch[];
  /** The number of operations or watches that were too many to list. */
  readonly omitted?: number;
  /** Set if the connection had ended, so that the client never learned this result. */
  readonly isReplyLost?: true;
}

export interface SessionEnd {
  readonly reason: SessionEndReason;
  /** The transaction that closed the session. It is null for a local session, and if the reason is unknown. */
  readonly zxid: bigint | null;
  /** The ephemeral znodes that were deleted with the session. */
  readonly ephemerals: readonly string[];
  /** The number of further ephemeral znodes, which were too many to list. */
  readonly omitted: number;
}

export type SessionEventBody =
  | RecordedRequest
  | {
      readonly kind: 'watchFired';
      /** The name of the event, such as `NodeDataChanged`. */
      readonly type: string;
      readonly path: string;
      /** The transaction that triggered it, or null if the client had missed it while it was disconnected. */
      readonly zxid: bigint | null;
      /** Set if the server did not send the event, because the client may not read the znode. */
      readonly isDenied?: true;
    }
  /** A reconnect to another server than before is a move. */
  | { readonly kind: 'connected'; readonly address: string; readonly timeoutMs: number; readonly isReconnect: boolean }
  | { readonly kind: 'disconnected'; readonly reason: DisconnectReason }
  /** The client tried to reconnect, and was told that its session has expired. */
  | { readonly kind: 'rejected'; readonly address: string }
  | ({ readonly kind: 'ended' } & SessionEnd)
  | { readonly kind: 'gap'; readonly reason: GapReason };

export type SessionEvent = SessionEventBody & {
  /** Unix time in fractional milliseconds. */
  readonly atMs: number;
  /** The ID of the server that recorded the event, or whose events are missing. */
  readonly server: number;
  /** It is null only for a gap that can affect any session. */
  readonly session: bigint | null;
};

/** The latest connection of a session. */
export interface RecordedConnection {
  /** The client's `IP:PORT`. */
  readonly address: string;
  readonly sinceMs: number;
  readonly timeoutMs: number;
  readonly isOpen: boolean;
}

export interface RecordedSession {
  readonly session: bigint;
  /** Whether Zooscope has opened the session for itself. */
  readonly isZooscope: boolean;
  /** It is null if no running server saw the session begin. */
  readonly createdAtMs: number | null;
  /** It is null if the session has not been connected to a running server. */
  readonly connection: (RecordedConnection & { readonly server: number }) | null;
  /** The requests that the running servers have answered, without pings, and how many of them failed. */
  readonly requests: number;
  readonly failures: number;
  /** It is null while the session is alive. */
  readonly end: (SessionEnd & { readonly atMs: number }) | null;
}

/** Whether an operation failed. NoNode is an ordinary answer to `exists`. */
export const isFailedOperation = ({ op, error }: RecordedOperation): boolean =>
  error !== undefined && !(op === 'exists' && error === 'NoNode');

/** Whether the event is a request that failed, or that contains an operation that failed. */
export const isFailedRequest = (event: SessionEventBody): boolean =>
  event.kind === 'request' && (isFailedOperation(event) || event.operations?.some(isFailedOperation) === true);
