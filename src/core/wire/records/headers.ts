/** The headers of requests and replies, and other small protocol records. */

import {
  boolCodec,
  bufferCodec,
  intCodec,
  longCodec,
  defineRecordCodec,
  ustringCodec,
  type InferCodecValue,
} from '../jute/codec.ts';

export const RequestHeader = defineRecordCodec('RequestHeader', { xid: intCodec, type: intCodec });
export type RequestHeader = InferCodecValue<typeof RequestHeader>;

export const ReplyHeader = defineRecordCodec('ReplyHeader', { xid: intCodec, zxid: longCodec, err: intCodec });
export type ReplyHeader = InferCodecValue<typeof ReplyHeader>;

/** The xids with a special meaning (ClientCnxn). Ordinary requests use xids from 1 upward. */
export const ReservedXid = { NOTIFICATION: -1, PING: -2, AUTH: -4, SET_WATCHES: -8 } as const;

export const WatcherEvent = defineRecordCodec('WatcherEvent', { type: intCodec, state: intCodec, path: ustringCodec });
export type WatcherEvent = InferCodecValue<typeof WatcherEvent>;

/** The body of a failed operation in a multi, and of the reply to addWatch. */
export const ErrorResponse = defineRecordCodec('ErrorResponse', { err: intCodec });

export const AuthPacket = defineRecordCodec('AuthPacket', { type: intCodec, scheme: ustringCodec, auth: bufferCodec });
export type AuthPacket = InferCodecValue<typeof AuthPacket>;

export const MultiHeader = defineRecordCodec('MultiHeader', { type: intCodec, done: boolCodec, err: intCodec });
export type MultiHeader = InferCodecValue<typeof MultiHeader>;
