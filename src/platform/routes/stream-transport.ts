/**
 * Adapts a byte stream to the client's connection interface. No event is reported during `connect()` or after
 * `close()`, and `onClose` is called at most once.
 */

import type { MessageText } from '../../core/base/keyed-message.ts';
import type {
  Connection,
  ConnectionEvents,
  ServerAddress,
  Transport,
  ConnectAttemptFailure,
} from '../../core/client/transport.ts';
import { getSocketErrorText } from '../network/socket-error.ts';
import { DialError, type StreamDialer } from './dial.ts';

/** Creates a transport whose connections are the streams that `dial` opens. */
export function createStreamTransport(dial: StreamDialer): Transport {
  return { connect: (address, events) => openConnection(dial, address, events) };
}

function openConnection(dial: StreamDialer, address: ServerAddress, events: ConnectionEvents): Connection {
  let closed = false;
  let reason: MessageText | null = null;
  let failure: ConnectAttemptFailure | undefined;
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
  // The peer has finished sending, so close the whole connection instead of leaving it half-open.
  stream.on('end', () => stream.destroy());
  stream.on('error', (error) => {
    reason ??= error instanceof DialError ? error.text : getSocketErrorText(error);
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
