/**
 * Wraps a command's existing session as a transfer endpoint. The caller remains responsible for closing the session.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import type { CliEnsembleConnection } from './ensemble-connection.ts';

export function toTransferEndpoint(
  { connect, client, juteMaxBuffer }: CliEnsembleConnection,
  signal: CancelSignal,
): TransferEnsembleConnection {
  return new TransferEnsembleConnection(
    {
      name: connect,
      juteMaxBuffer,
      identities: [],
      open: () => Promise.resolve(client),
      close: () => Promise.resolve(),
    },
    nodeJsClock,
    signal,
  );
}
