/**
 * Decodes the bytes of one client connection into either a four-letter command, or a connect request followed by
 * ordinary requests (NIOServerCnxn, ZooKeeperServer.processPacket). The decoder has no session state and sends nothing.
 */

import { ConnectRequest } from '../../core/wire/records/connect.ts';
import { AuthPacket } from '../../core/wire/records/headers.ts';
import { FrameDecoder } from '../../core/wire/framing.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { OPERATIONS } from '../../core/wire/operations.ts';
import { SaslToken } from '../../core/wire/operations/session.ts';
import { WireError } from '../../core/model/errors.ts';
import { Op } from './request.ts';

/** A four-letter command as received from a client. */
export interface AskedWord {
  readonly word: string;
  /** The bytes that followed the command. For `stmk`, they contain the trace mask. */
  readonly rest?: Uint8Array;
  /** Whether the command arrived on the secure port. Connection commands report only that port's connections. */
  readonly onSecurePort?: boolean;
}

export type Admitted =
  | ({ readonly kind: 'word' } & AskedWord)
  | { readonly kind: 'connect'; readonly request: ConnectRequest }
  | { readonly kind: 'request'; readonly xid: number; readonly type: number; readonly body: Uint8Array }
  | { readonly kind: 'auth'; readonly xid: number; readonly packet: AuthPacket }
  | { readonly kind: 'sasl'; readonly xid: number; readonly token: Uint8Array | null }
  /** An unknown or forbidden operation. The server replies with Unimplemented (-6) and closes the connection. */
  | { readonly kind: 'unknown'; readonly xid: number; readonly type: number }
  /** The server closes the connection without a reply. */
  | { readonly kind: 'close'; readonly reason: string };

/** The commands that are recognized in place of the first frame, whether or not they are whitelisted. */
export const WORDS: ReadonlySet<string> = new Set([
  'conf',
  'cons',
  'crst',
  'dirs',
  'dump',
  'envi',
  'gtmk',
  'hash',
  'isro',
  'mntr',
  'orst',
  'ruok',
  'srst',
  'srvr',
  'stat',
  'stmk',
  'wchc',
  'wchp',
  'wchs',
]);

/**
 * Operations that clients must not send. Before 3.8.5, Apache's server corrupts its log on a check outside a multi, and
 * it answers createSession with a second handshake.
 */
const NOT_FOR_CLIENTS: ReadonlySet<number> = new Set([Op.createSession, Op.deleteContainer, Op.check]);
/** A read-only server rejects the other server-only operations in the same way as any write. */
const NOT_FOR_READERS: ReadonlySet<number> = new Set([Op.createSession]);

const HEADER_BYTES = 8;
const WORD_BYTES = 4;
/** No further input is decoded after one of these kinds. */
const LAST: ReadonlySet<Admitted['kind']> = new Set(['word', 'unknown', 'close']);

export class Admission {
  readonly #decoder: FrameDecoder;
  readonly #unwanted: ReadonlySet<number>;
  #first: Uint8Array | null = new Uint8Array(0);
  #frames: Uint8Array[] = [];
  #next = 0;
  #connected = false;
  #over = false;
  #broken: string | null = null;

  /**
   * @param maxRequestBytes The value of jute.maxbuffer.
   * @param canAcceptRequest Returns whether the server has room for a request of the given size.
   * @param readOnly Whether the server is in read-only mode.
   */
  constructor(requestBytesMax: number, mayCome: ((bytes: number) => boolean) | null = null, readOnly = false) {
    this.#unwanted = readOnly ? NOT_FOR_READERS : NOT_FOR_CLIENTS;
    this.#decoder = new FrameDecoder(requestBytesMax, mayCome);
  }

  /** Buffers received bytes for `next`. The decoder keeps the chunk, so the caller must not reuse it. */
  push(chunk: Uint8Array): void {
    if (this.#over || this.#broken !== null) return;
    let bytes = chunk;
    if (this.#first !== null) {
      bytes = this.#first.length === 0 ? chunk : join(this.#first, chunk);
      if (bytes.length < WORD_BYTES || wordIn(bytes) !== null) {
        this.#first = bytes;
        return;
      }
      this.#first = null;
    }
    try {
      this.#decoder.push(bytes, (frame) => this.#frames.push(frame));
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#broken = error.message;
    }
  }

  /** Returns the next message, or null if no complete message is buffered or the connection accepts no more input. */
  next(): Admitted | null {
    if (this.#over) return null;
    const found = this.#find();
    this.#over = found !== null && LAST.has(found.kind);
    return found;
  }

  #find(): Admitted | null {
    if (this.#first !== null) {
      const word = wordIn(this.#first);
      return word === null ? null : { kind: 'word', word, rest: this.#first.subarray(WORD_BYTES) };
    }
    const frame = this.#frames[this.#next];
    if (frame === undefined) {
      this.#frames = [];
      this.#next = 0;
      return this.#broken === null ? null : { kind: 'close', reason: this.#broken };
    }
    this.#next++;
    try {
      return this.#connected ? requestIn(frame, this.#unwanted) : this.#connectIn(frame);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      return { kind: 'close', reason: error.message };
    }
  }

  #connectIn(frame: Uint8Array): Admitted {
    const request = ConnectRequest.read(new JuteReader(frame));
    this.#connected = true;
    return { kind: 'connect', request };
  }
}

function requestIn(frame: Uint8Array, unwanted: ReadonlySet<number>): Admitted {
  const reader = new JuteReader(frame);
  const xid = reader.int();
  const type = reader.int();
  if (type === Op.auth) return { kind: 'auth', xid, packet: AuthPacket.read(reader) };
  if (type === Op.sasl) {
    return { kind: 'sasl', xid, token: SaslToken.read(reader).token };
  }
  const isThere = OPERATIONS.has(type) || NOT_FOR_CLIENTS.has(type);
  if (!isThere || unwanted.has(type)) return { kind: 'unknown', xid, type };
  return { kind: 'request', xid, type, body: frame.subarray(HEADER_BYTES) };
}

function wordIn(bytes: Uint8Array): string | null {
  if (bytes.length < WORD_BYTES) return null;
  const word = String.fromCharCode(bytes[0] as number, bytes[1] as number, bytes[2] as number, bytes[3] as number);
  return WORDS.has(word) ? word : null;
}

function join(a: Uint8Array, b: Uint8Array): Uint8Array {
  const out = new Uint8Array(a.length + b.length);
  out.set(a);
  out.set(b, a.length);
  return out;
}
