/**
 * Wraps a command's existing session as a transfer endpoint. The caller remains responsible for closing the session.
 */

import type { CancelSignal } from '../../core/base/signal.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { TransferEndpoint } from '../../core/transfer/endpoint.ts';
import type { CliEnsembleConnection } from './ensemble-connection.ts';

export function toTransferEndpoint(
  { connect, client, requestBytesMax }: CliEnsembleConnection,
  signal: CancelSignal,
): TransferEndpoint {
  return new TransferEndpoint(
    {
      name: connect,
      requestBytesMax,
      identities: [],
      open: () => Promise.resolve(client),
      close: () => Promise.resolve(),
    },
    nodeClock,
    signal,
  );
}
