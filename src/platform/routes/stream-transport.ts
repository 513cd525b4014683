/**
 * A byte stream as the client's connection. Must hold: nothing is reported within connect() or after close(); onClose
 * comes once.
 */

import type { Connection, ConnectionEvents, ServerAddress, Transport, WayFailure } from '../../core/client/transport.ts';
import { socketReason } from '../network/socket-reason.ts';
import { DialError, type Dial } from './dial.ts';

/** A transport on the streams of a dial. */
export function streamTransport(dial: Dial): Transport {
  return { connect: (address, events) => open(dial, address, events) };
}

function open(dial: Dial, address: ServerAddress, events: ConnectionEvents): Connection {
  let closed = false;
  let reason: string | null = null;
  let failure: WayFailure | undefined;
  const onChunk = (chunk: Uint8Array): void => {
    if (!closed) events.onData(chunk);
  };
  const stream = dial(
    address,
    (step) => {
      if (!closed) events.onStep?.(step);
    },
    onChunk,
  );
  stream.once('connect', () => {
    if (!closed) events.onOpen();
  });
  stream.on('data', onChunk);
  // The peer said its last: there is nothing more to say to it either.
  stream.on('end', () => stream.destroy());
  stream.on('error', (error) => {
    reason ??= error instanceof DialError ? error.message : socketReason(error);
    if (error instanceof DialError) failure ??= error.failure;
  });
  stream.on('close', () => {
    if (closed) return;
    closed = true;
    events.onClose(reason, failure);
  });
  return {
    write(bytes) {
      if (!closed) stream.write(bytes);
    },
    close() {
      closed = true;
      stream.destroy();
    },
  };
}
