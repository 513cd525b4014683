/**
 * Decodes the bytes of one client connection into either a four-letter command, or a connect request followed by
 * ordinary requests (NIOServerCnxn, ZooKeeperServer.processPacket). The decoder has no session state and sends nothing.
 */

import { ConnectRequest } from '../../core/wire/records/connect.ts';
import { AuthPacket } from '../../core/wire/records/headers.ts';
import { FrameDecoder } from '../../core/wire/framing.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { OPERATIONS_BY_CODE } from '../../core/wire/operations.ts';
import { SaslToken } from '../../core/wire/operations/session.ts';
import { WireError } from '../../core/model/errors.ts';
import { OpCode } from '../../core/wire/op-code.ts';

/** A four-letter command as received from a client. */
export interface FourLetterCommandRequest {
  readonly word: string;
  /** The bytes that followed the command. For `stmk`, they contain the trace mask. */
  readonly rest?: Uint8Array;
  /**
   * Whether the command arrived on the secure port. Commands that list connections, such as `cons`, report only the
   * connections of the port on which they arrived.
   */
  readonly onSecurePort?: boolean;
}

export type DecodedClientMessage =
  | ({ readonly kind: 'word' } & FourLetterCommandRequest)
  | { readonly kind: 'connect'; readonly request: ConnectRequest }
  | { readonly kind: 'request'; readonly xid: number; readonly type: number; readonly body: Uint8Array }
  | { readonly kind: 'auth'; readonly xid: number; readonly packet: AuthPacket }
  | { readonly kind: 'sasl'; readonly xid: number; readonly token: Uint8Array | null }
  /** An unknown or forbidden operation. The server replies with Unimplemented (-6) and closes the connection. */
  | { readonly kind: 'unknown'; readonly xid: number; readonly type: number }
  /** The server closes the connection without a reply. */
  | { readonly kind: 'close'; readonly reason: string };

/**
 * The four-letter commands that a client can send instead of its first frame. The set includes commands that are not in
 * the server's whitelist.
 */
export const FOUR_LETTER_COMMANDS: ReadonlySet<string> = new Set([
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
 * The operations that clients must not send. Apache's server handles two of them badly. Before 3.8.5, a `check` request
 * outside a multi corrupts its log. It also replies to createSession with a second handshake response.
 */
const SERVER_ONLY_OPS: ReadonlySet<number> = new Set([OpCode.createSession, OpCode.deleteContainer, OpCode.check]);
/**
 * The operations that a read-only server treats as unknown. The other two in SERVER_ONLY_OPS are decoded normally, and
 * then fail like any other write.
 */
const SERVER_ONLY_OPS_READ_ONLY: ReadonlySet<number> = new Set([OpCode.createSession]);

const HEADER_BYTES = 8;
const COMMAND_BYTES = 4;
/** The input kinds that end a connection. Nothing is decoded after them. */
const FINAL_KINDS: ReadonlySet<DecodedClientMessage['kind']> = new Set(['word', 'unknown', 'close']);

export class ClientInputDecoder {
  readonly #decoder: FrameDecoder;
  readonly #forbiddenOps: ReadonlySet<number>;
  #first: Uint8Array | null = new Uint8Array(0);
  #frames: Uint8Array[] = [];
  #next = 0;
  #connected = false;
  #finished = false;
  #protocolError: string | null = null;

  /**
   * @param juteMaxBuffer The value of jute.maxbuffer.
   * @param canAcceptRequest Returns whether the server has room for a request of the given size.
   * @param readOnly Whether the server is in read-only mode.
   */
  constructor(juteMaxBuffer: number, canAcceptRequest: ((bytes: number) => boolean) | null = null, readOnly = false) {
    this.#forbiddenOps = readOnly ? SERVER_ONLY_OPS_READ_ONLY : SERVER_ONLY_OPS;
    this.#decoder = new FrameDecoder(juteMaxBuffer, canAcceptRequest);
  }

  /** Buffers received bytes for `next`. The decoder keeps the chunk, so the caller must not reuse it. */
  push(chunk: Uint8Array): void {
    if (this.#finished || this.#protocolError !== null) return;
    let bytes = chunk;
    if (this.#first !== null) {
      bytes = this.#first.length === 0 ? chunk : join(this.#first, chunk);
      if (bytes.length < COMMAND_BYTES || readCommand(bytes) !== null) {
        this.#first = bytes;
        return;
      }
      this.#first = null;
    }
    try {
      this.#decoder.push(bytes, (frame) => this.#frames.push(frame));
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#protocolError = error.message;
    }
  }

  /** Returns the next message, or null if no complete message is buffered or the connection accepts no more input. */
  next(): DecodedClientMessage | null {
    if (this.#finished) return null;
    const input = this.#decodeNext();
    this.#finished = input !== null && FINAL_KINDS.has(input.kind);
    return input;
  }

  #decodeNext(): DecodedClientMessage | null {
    if (this.#first !== null) {
      const command = readCommand(this.#first);
      return command === null ? null : { kind: 'word', word: command, rest: this.#first.subarray(COMMAND_BYTES) };
    }
    const frame = this.#frames[this.#next];
    if (frame === undefined) {
      this.#frames = [];
      this.#next = 0;
      return this.#protocolError === null ? null : { kind: 'close', reason: this.#protocolError };
    }
    this.#next++;
    try {
      return this.#connected ? decodeRequest(frame, this.#forbiddenOps) : this.#decodeConnect(frame);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      return { kind: 'close', reason: error.message };
    }
  }

  #decodeConnect(frame: Uint8Array): DecodedClientMessage {
    const request = ConnectRequest.read(new JuteReader(frame));
    this.#connected = true;
    return { kind: 'connect', request };
  }
}

function decodeRequest(frame: Uint8Array, forbiddenOps: ReadonlySet<number>): DecodedClientMessage {
  const reader = new JuteReader(frame);
  const xid = reader.int();
  const type = reader.int();
  if (type === OpCode.auth) return { kind: 'auth', xid, packet: AuthPacket.read(reader) };
  if (type === OpCode.sasl) {
    return { kind: 'sasl', xid, token: SaslToken.read(reader).token };
  }
  const isKnown = OPERATIONS_BY_CODE.has(type) || SERVER_ONLY_OPS.has(type);
  if (!isKnown || forbiddenOps.has(type)) return { kind: 'unknown', xid, type };
  return { kind: 'request', xid, type, body: frame.subarray(HEADER_BYTES) };
}

function readCommand(bytes: Uint8Array): string | null {
  if (bytes.length < COMMAND_BYTES) return null;
  const command = String.fromCharCode(bytes[0] as number, bytes[1] as number, bytes[2] as number, bytes[3] as number);
  return FOUR_LETTER_COMMANDS.has(command) ? command : null;
}

function join(a: Uint8Array, b: Uint8Array): Uint8Array {
  const out = new Uint8Array(a.length + b.length);
  out.set(a);
  out.set(b, a.length);
  return out;
}
