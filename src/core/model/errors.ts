/**
 * Defines the error classes. Each has one of four categories, which callers handle differently:
 * - server: the server rejected the request with an error code. A retry gives the same result.
 * - usage: the client rejected the request before sending it.
 * - transient: a transient failure of the connection, the session or the peer. `retrySafe` says whether the request
 *   certainly had no effect.
 * - cancelled: the caller cancelled the operation.
 *
 * Bugs throw InvariantError instead.
 */

import { KeyedError, joinMessages, prefixMessage, type KeyedMessage, type MessageText } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';
import { networkMessages } from '../messages/network.ts';
import { getErrorCodeName, getServerErrorText, type ErrorCode, type ServerErrorName } from './error-code.ts';
import type { FailureCode, NonUiErrorCode } from './failure-codes.ts';

export type ErrorCategory = 'server' | 'usage' | 'transient' | 'cancelled';

export abstract class ZooError extends KeyedError {
  abstract readonly category: ErrorCategory;
  /**
   * A machine-readable identifier: the name of the ZooKeeper error code for server errors, and a Zooscope code
   * otherwise.
   */
  abstract readonly code: FailureCode | NonUiErrorCode | ServerErrorName;
  /** True when the request certainly had no effect, so that sending it again is safe. */
  abstract readonly retrySafe: boolean;
}

/** Returns the description of an error code, followed by the affected path if there is one. */
export function describeKeeperError(number: number, path: string | null): MessageText {
  return path === null ? getServerErrorText(number) : joinMessages('colon', [getServerErrorText(number), path]);
}

/** Why an ACL has denied a write. */
export interface AccessDenial {
  readonly text: KeyedMessage;
  /** The schemes of the entries that would allow the write. */
  readonly schemes: string[];
}

/** The server replied with an error code (KeeperException in Apache's client). */
export class KeeperError extends ZooError {
  override readonly name = 'KeeperError';
  readonly category = 'server';
  readonly code: ServerErrorName;
  readonly retrySafe = true;
  readonly number: number;
  readonly path: string | null;
  /** Set on a NoAuth error by a caller that has read the deciding ACL. The client itself never sets it. */
  declare denial?: AccessDenial | undefined;

  constructor(
    number: ErrorCode | number,
    path: string | null = null,
    message: MessageText = describeKeeperError(number, path),
  ) {
    super(message);
    this.number = number;
    this.code = getErrorCodeName(number);
    this.path = path;
  }
}

/** Whether `error` is a KeeperError with one of the given codes. */
export const isKeeperError = (error: unknown, ...codes: readonly ServerErrorName[]): error is KeeperError =>
  error instanceof KeeperError && codes.includes(error.code);

/** An i18n key with its parameters, so that the UI can show a message in the user's language. */
export interface TranslatableMessage {
  readonly key: string;
  readonly params: Readonly<Record<string, string | number>>;
}

/**
 * The request was rejected before it was sent, for example because the path is invalid, the request is too large, or
 * the client is closed.
 */
export class UsageError extends ZooError {
  override readonly name = 'UsageError';
  readonly category = 'usage';
  readonly retrySafe = true;
  readonly code: FailureCode | NonUiErrorCode;
  readonly reason: TranslatableMessage | null;

  /** @param reason The translatable form of `message`. */
  constructor(code: FailureCode | NonUiErrorCode, message: MessageText, reason: TranslatableMessage | null = null) {
    super(message);
    this.code = code;
    this.reason = reason;
  }
}

/** The received bytes violate the protocol: they are truncated, too large or malformed. */
export class WireError extends ZooError {
  override readonly name = 'WireError';
  readonly category = 'transient';
  readonly code = 'Malformed';
  readonly retrySafe = false;
}

/** The connection was lost before the reply arrived. */
export class ConnectionLostError extends ZooError {
  override readonly name = 'ConnectionLostError';
  readonly category = 'transient';
  readonly code = 'ConnectionLoss';
  readonly retrySafe: boolean;

  /** @param sent Whether the request may have reached the server. */
  constructor(message: MessageText, sent: boolean) {
    super(message);
    this.retrySafe = !sent;
  }
}

/** A server accepted the connection for a one-shot request, but did not respond in time. */
export class ResponseTimeoutError extends ConnectionLostError {
  constructor(server: string, ms: number) {
    super(prefixMessage(server, networkMessages.noResponse({ ms })), true);
  }
}

/** The session has expired. Its ephemeral znodes and watches are gone, and a new session is needed. */
export class SessionExpiredError extends ZooError {
  override readonly name = 'SessionExpiredError';
  readonly category = 'transient';
  readonly code = 'SessionExpired';
  readonly retrySafe = false;
}

/** The server refused the credentials and closed the connection. */
export class AuthFailedError extends ZooError {
  override readonly name = 'AuthFailedError';
  readonly category = 'server';
  readonly code = 'AuthFailed';
  readonly retrySafe = true;
}

/** The caller cancelled the operation. A request that was already sent may still take effect. */
export class CancelledError extends ZooError {
  override readonly name = 'CancelledError';
  readonly category = 'cancelled';
  readonly code = 'Cancelled';
  readonly retrySafe: boolean;

  /** @param sent Whether the request may have reached the server. */
  constructor(message: MessageText = clientMessages.cancelled(), sent = false) {
    super(message);
    this.retrySafe = !sent;
  }
}
