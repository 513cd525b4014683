/** The headers of requests and replies, and other small protocol records. */

import {
  bufferCodec,
  intCodec,
  longCodec,
  defineRecordCodec,
  ustringCodec,
  type InferCodecValue,
  type JuteCodec,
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

export interface MultiHeader {
  readonly type: number;
  readonly done: boolean;
  readonly err: number;
}

/** This codec is written by hand for speed, because every operation and every result of a multi has a header. */
export const MultiHeader: JuteCodec<MultiHeader> = {
  name: 'MultiHeader',
  bytesMin: 9,
  read: (r) => ({ type: r.int(), done: r.bool(), err: r.int() }),
  write(w, { type, done, err }) {
    w.int(type);
    w.bool(done);
    w.int(err);
  },
};
