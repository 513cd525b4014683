/**
 * A connection to one server that splits the incoming bytes into frames. The first frame has a small size limit, so
 * that a peer that does not speak the ZooKeeper protocol is detected immediately. No events are emitted after
 * `close()`.
 */

import { prefixMessage, type KeyedMessage, type MessageText } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';
import { networkMessages } from '../messages/network.ts';
import { WireError } from '../model/errors.ts';
import { FrameDecoder } from '../wire/framing.ts';
import { formatServer } from './connect-string.ts';
import type { Connection, ServerAddress, Transport } from './transport.ts';

/** The size limit for the first frame from a server. A valid handshake response has 36 or 37 bytes. */
export const MAX_HANDSHAKE_FRAME_BYTES = 1_024;
/**
 * The size limit for a reply, which protects the client from running out of memory. It is large enough for five million
 * child names of 40 characters each.
 */
export const MAX_REPLY_BYTES = 256 * 1024 * 1024;
/** The first bytes of a TLS alert record and a TLS handshake record. Both are followed by the major version 3. */
const TLS_RECORD_TYPES: readonly number[] = [0x15, 0x16];

export interface FramedConnectionEvents {
  onOpen(): void;
  /**
   * Called when the SSH or kubectl tunnel starts or stops waiting for something that has its own timeout, such as a
   * login.
   */
  onTunnelWait(waits: boolean): void;
  /** Called before the frames of a received chunk are processed. */
  onChunkStart(): void;
  /**
   * Called for each frame. The payload is valid only during the call.
   *
   * @throws WireError if the frame is malformed, which closes the connection.
   */
  onFrame(payload: Uint8Array): void;
  /** Called after all frames of a received chunk have been processed. */
  onChunkEnd(): void;
  /** Called when the connection has ended, could not be established, or was closed because of a protocol error. */
  onClosed(reason: MessageText): void;
}

export class FramedConnection {
  readonly server: ServerAddress;
  readonly #events: FramedConnectionEvents;
  readonly #connection: Connection;
  readonly #decoder = new FrameDecoder(MAX_HANDSHAKE_FRAME_BYTES);
  readonly #onFrame: (payload: Uint8Array) => void;
  #isHandshakeDone = false;
  #closed = false;

  constructor(transport: Transport, server: ServerAddress, events: FramedConnectionEvents) {
    this.server = server;
    this.#events = events;
    this.#onFrame = (payload) => {
      if (this.#closed) return;
      this.#events.onFrame(payload);
    };
    this.#connection = transport.connect(server, {
      onOpen: () => {
        if (!this.#closed) events.onOpen();
      },
      onStep: (step) => {
        if (!this.#closed && step.layer === 'tunnel') events.onTunnelWait(step.waits === true);
      },
      onData: (chunk) => this.#read(chunk),
      onClose: (reason) => {
        if (this.#closed) return;
        this.#closed = true;
        events.onClosed(prefixMessage(formatServer(server), reason ?? networkMessages.closedByServer()));
      },
    });
  }

  /** Raises the frame size limit after the handshake, because the replies that follow can be much larger. */
  markHandshakeDone(): void {
    this.#isHandshakeDone = true;
    this.#decoder.limit = MAX_REPLY_BYTES;
  }

  write(bytes: Uint8Array): void {
    if (!this.#closed) this.#connection.write(bytes);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#connection.close();
  }

  #read(chunk: Uint8Array): void {
    if (this.#closed) return;
    this.#events.onChunkStart();
    try {
      this.#decoder.push(chunk, this.#onFrame);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.close();
      this.#events.onClosed(this.#describeProtocolError(error.message, chunk));
      return;
    }
    if (!this.#closed) this.#events.onChunkEnd();
  }

  #describeProtocolError(problem: string, chunk: Uint8Array): KeyedMessage {
    const server = formatServer(this.server);
    if (this.#isHandshakeDone) return clientMessages.invalidResponse({ server, cause: problem });
    return describeNonZooKeeperPeer(server, problem, chunk);
  }
}

/** Returns an error message for a peer whose first bytes are not a valid handshake response. */
export function describeNonZooKeeperPeer(server: string, problem: string, bytes: Uint8Array): KeyedMessage {
  const tls = TLS_RECORD_TYPES.includes(bytes[0] ?? 0) && bytes[1] === 3;
  return clientMessages.notZooKeeper({ server, cause: tls ? clientMessages.expectsTls() : problem });
}
