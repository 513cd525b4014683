/** Opens the live traffic source for the command line. */

import {
  createServerQueryContext,
  resolveEnsembleTarget,
  type OpenEnsembleDeps,
} from '../../../app/cli/ensemble-connection.ts';
import type { EnsembleConnectionArguments } from '../../../app/cli/one-ensemble-options.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { CounterSource } from '../service/counter-source.ts';

export interface OpenedCounterSource {
  readonly source: CounterSource;
  /** The connection string, from the command line or from the saved connection. */
  readonly connect: string;
  close(): void;
}

/**
 * Prepares the route to the servers. No session is opened, so the source needs no login and adds no client.
 *
 * @param options `adminPorts` has one AdminServer port for all servers, or one for each.
 * @throws UsageError if the options cannot be used.
 */
export async function openCounterSource(
  target: EnsembleConnectionArguments,
  deps: OpenEnsembleDeps,
  { windowMs, adminPorts }: { windowMs?: number | undefined; adminPorts?: readonly number[] | undefined } = {},
): Promise<OpenedCounterSource> {
  const { connect, options } = await resolveEnsembleTarget(target, deps);
  const { route } = options;
  try {
    const queries = { ...createServerQueryContext(route.transport, connect, null), adminPorts };
    const { servers } = queries;
    const isOneEnough = adminPorts?.length === 1 && new Set(servers.map(({ host }) => host)).size === servers.length;
    if (adminPorts !== undefined && adminPorts.length !== servers.length && !isOneEnough)
      throw new UsageError('BadArguments', `--admin-port needs one port for each server of ${connect}, in that order`);
    return { source: new CounterSource({ queries: () => queries, windowMs }), connect, close: () => route.close() };
  } catch (error) {
    route.close();
    throw error;
  }
}
