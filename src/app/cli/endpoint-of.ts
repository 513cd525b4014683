/**
 * Wraps a command's existing session as a transfer endpoint. The caller remains responsible for closing the session.
 */

import type { CancelSignal } from '../../core/base/signal.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { Endpoint } from '../../core/transfer/endpoint.ts';
import type { OneEnsemble } from './one-ensemble.ts';

export function endpointOf({ connect, client, requestBytesMax }: OneEnsemble, signal: CancelSignal): Endpoint {
  return new Endpoint(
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
