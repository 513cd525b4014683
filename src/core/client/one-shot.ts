/** Opens a short-lived connection for a single request and its response, with a timeout. */

import type { Clock } from '../base/clock.ts';
import { prefixMessage, type MessageText } from '../base/keyed-message.ts';
import { onCancel, type CancelSignal } from '../base/signal.ts';
import { clientMessages } from '../messages/client.ts';
import { networkMessages } from '../messages/network.ts';
import { CancelledError, ConnectionLostError, ResponseTimeoutError, type ZooError } from '../model/errors.ts';
import { formatServer } from './connect-string.ts';
import type { Connection, ServerAddress, Transport } from './transport.ts';

export interface OneShotRequestOptions {
  /** The total timeout for connecting and receiving the response. Time spent waiting for a tunnel does not count. */
  readonly timeoutMs: number;
  /** If set, the response has this timeout of its own, and `timeoutMs` limits only connecting. */
  readonly responseTimeoutMs?: number | undefined;
  readonly signal?: CancelSignal | undefined;
}

/** The event handlers of a one-shot request. The request ends with the first call to `succeed` or `fail`. */
export interface OneShotRequestHandlers {
  opened?(): void;
  data?(chunk: Uint8Array): void;
  /** Called when the server closes the connection. If this handler is absent, the request fails at that point. */
  ended?(reason: MessageText | null): void;
}

export interface OneShotRequestControls<T> {
  readonly write: (bytes: Uint8Array) => void;
  readonly succeed: (value: T) => void;
  readonly fail: (error: ZooError) => void;
}

/**
 * Opens a connection, runs one request on it, and always closes the connection afterwards.
 *
 * @throws ConnectionLostError if the connection fails. Its `retrySafe` is true if no connection was established.
 * @throws CancelledError if the signal is aborted. Errors that a handler passes to `fail` are thrown as well.
 */
export function runOneShotRequest<T>(
  transport: Transport,
  clock: Clock,
  address: ServerAddress,
  options: OneShotRequestOptions,
  createHandlers: (controls: OneShotRequestControls<T>) => OneShotRequestHandlers,
): Promise<T> {
  const server = formatServer(address);
  return new Promise<T>((resolve, reject) => {
    if (options.signal?.aborted === true) throw new CancelledError();
    let connection: Connection | null = null;
    let opened = false;
    let done = false;
    const finish = (settle: () => void): void => {
      if (done) return;
      done = true;
      cancelTimer();
      removeAbortListener();
      connection?.close();
      settle();
    };
    const fail = (error: ZooError): void => finish(() => reject(error));
    const handlers = createHandlers({
      write: (bytes) => connection?.write(bytes),
      succeed: (value) => finish(() => resolve(value)),
      fail,
    });
    const startTimer = (ms = options.timeoutMs): (() => void) =>
      clock.after(ms, () => {
        if (opened) fail(new ResponseTimeoutError(server, ms));
        else fail(new ConnectionLostError(prefixMessage(server, networkMessages.connectTimedOut({ ms })), false));
      });
    let cancelTimer = startTimer();
    const removeAbortListener = onCancel(options.signal, () =>
      fail(new CancelledError(clientMessages.cancelled(), opened)),
    );
    connection = transport.connect(address, {
      onStep: (step) => {
        if (done || step.layer !== 'tunnel') return;
        cancelTimer();
        cancelTimer = step.waits === true ? () => undefined : startTimer();
      },
      onOpen: () => {
        opened = true;
        if (done) return;
        if (options.responseTimeoutMs !== undefined) {
          cancelTimer();
          cancelTimer = startTimer(options.responseTimeoutMs);
        }
        handlers.opened?.();
      },
      onData: (chunk) => {
        if (!done) handlers.data?.(chunk);
      },
      onClose: (reason) => {
        if (done) return;
        if (opened && handlers.ended !== undefined) handlers.ended(reason);
        else fail(new ConnectionLostError(prefixMessage(server, reason ?? networkMessages.closedByServer()), opened));
      },
    });
  });
}
