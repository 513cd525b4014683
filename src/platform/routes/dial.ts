/** The first stretch of the way to a server: a byte stream, by whatever route. What comes on top of it (TLS) is not known here. */

import type { Duplex } from 'node:stream';
import type { ServerAddress, WayFailure, WayStep } from '../../core/client/transport.ts';

/** Why a stream ended, where more is known than the system's error. */
export class DialError extends Error {
  readonly failure: WayFailure;

  /** @param message one clause for a person */
  constructor(message: string, failure: WayFailure) {
    super(message);
    this.name = 'DialError';
    this.failure = failure;
  }
}

/**
 * Begins to open a stream. It emits `connect` when it is open, which never happens within this call; a failure destroys
 * it with an error. Destroying it gives the attempt up.
 *
 * @param onStep hears each layer as it is done, before `connect`
 * @param onChunk a dial that can hands it what it reads, in place of `data` events; the chunk is valid only within the call
 */
export type Dial = (
  server: ServerAddress,
  onStep: (step: WayStep) => void,
  onChunk?: (chunk: Uint8Array) => void,
) => Duplex;

/** A dial that holds something open between streams, such as a tunnel. */
export interface DialRoute {
  readonly dial: Dial;
  /** Ends what is open. Safe to call twice. */
  close(): void;
}
