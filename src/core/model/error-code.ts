/** Defines the wire error codes (KeeperException.Code) and their user-facing messages. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { serverErrorMessages } from '../messages/server-errors.ts';

export const ErrorCode = {
  Ok: 0,
  SystemError: -1,
  RuntimeInconsistency: -2,
  DataInconsistency: -3,
  ConnectionLoss: -4,
  MarshallingError: -5,
  Unimplemented: -6,
  OperationTimeout: -7,
  BadArguments: -8,
  UnknownSession: -12,
  NewConfigNoQuorum: -13,
  ReconfigInProgress: -14,
  ApiError: -100,
  NoNode: -101,
  NoAuth: -102,
  BadVersion: -103,
  NoChildrenForEphemerals: -108,
  NodeExists: -110,
  NotEmpty: -111,
  SessionExpired: -112,
  InvalidCallback: -113,
  InvalidAcl: -114,
  AuthFailed: -115,
  SessionMoved: -118,
  NotReadOnly: -119,
  EphemeralOnLocalSession: -120,
  NoWatcher: -121,
  RequestTimeout: -122,
  ReconfigDisabled: -123,
  SessionClosedRequireSaslAuth: -124,
  QuotaExceeded: -125,
  ThrottledOp: -127,
} as const;

export type ErrorCodeName = keyof typeof ErrorCode;
/** The name of a server's error code. An unknown code is named by its number, such as `Error-200`. */
export type ServerErrorName = ErrorCodeName | `Error${number}`;
export type ErrorCode = (typeof ErrorCode)[ErrorCodeName];

const NAMES = new Map<number, ErrorCodeName>(
  (Object.keys(ErrorCode) as ErrorCodeName[]).map((name) => [ErrorCode[name], name]),
);

/** Returns the name of an error code, or `Error<number>` if the code is unknown. */
export function getErrorCodeName(code: number): ServerErrorName {
  return NAMES.get(code) ?? `Error${code}`;
}

/** Returns the description of an error code, which includes the name of the code. */
export function getServerErrorText(code: number): KeyedMessage {
  const name = NAMES.get(code);
  return name === undefined ? serverErrorMessages.unknown({ code }) : serverErrorMessages[name]();
}
