/** Locates the members of an ensemble for a caller that sends them only four-letter commands. */

import type { CancelSignal } from '#core/base/signal.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import type { ServerQueryDeps } from './queries/server-queries.ts';
import { EnsembleModel, type LocatedEnsemble, type ServerReply } from './ensemble-model.ts';
import { queryServerStatus } from './server-status.ts';
import { SERVER_QUERY_TIMEOUT_MS } from './refused-commands.ts';

/** @throws CancelledError if the signal is aborted. */
export function locateServers(
  context: ServerQueryDeps,
  signal: CancelSignal | undefined,
): Promise<LocatedEnsemble<ServerReply>> {
  const { clock, model = new EnsembleModel() } = context;
  return model.locate({
    ...context,
    retry: false,
    signal,
    query: async (address) => ({
      status: await queryServerStatus(address, { ...context, current: false, figures: false, signal }),
    }),
    sessionConfig: withTimeout(clock, SERVER_QUERY_TIMEOUT_MS, signal, () => context.config(), ''),
  });
}
