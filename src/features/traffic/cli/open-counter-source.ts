/** Opens the live traffic source for the command line. */

import {
  createServerQueryContext,
  resolveEnsembleTarget,
  type OpenEnsembleDeps,
} from '#app/ensemble/cli/ensemble-connection.ts';
import type { EnsembleConnectionArguments } from '#app/connections/cli/one-ensemble-options.ts';
import { EnsembleModel } from '#app/ensemble/service/ensemble-model.ts';
import { parseConfIdentity } from '#app/ensemble/service/identify-server.ts';
import { queryFourLetterCommand, type ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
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
    // The AdminServer ports belong to the listed servers.
    const located =
      adminPorts === undefined ? withDiscovery(queries, options.settings.access.tls !== null, deps.signal) : queries;
    return { source: new CounterSource({ queries: () => located, windowMs }), connect, close: () => route.close() };
  } catch (error) {
    route.close();
    throw error;
  }
}

/** Adds a model that finds the other members. Without a session, the member list can only come from `conf`. */
function withDiscovery(queries: ServerQueryDeps, usesTls: boolean, signal: CancelSignal | undefined): ServerQueryDeps {
  const readConfig = async (): Promise<string> => {
    for (const server of queries.servers) {
      const { config } = parseConfIdentity((await queryFourLetterCommand(queries, server, 'conf', signal)) ?? '');
      if (config !== null) return config;
    }
    return '';
  };
  return { ...queries, model: new EnsembleModel({ usesTls }), config: readConfig };
}
