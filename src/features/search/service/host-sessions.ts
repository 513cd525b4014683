/**
 * Resolves client hosts to session ids for filters. A znode records only its owner's session, and only the servers know
 * which host that session connects from.
 */

import { searchErrors } from '../core/errors.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { listFilterConditions, type NodeFilter } from '#core/filter/filter.ts';
import type { FilterEvaluationContext } from '#core/filter/matcher.ts';
import { UsageError } from '#core/model/errors.ts';
import { matchesIpPattern } from '#core/model/ip-address.ts';
import { splitAddress } from '#core/model/server-address.ts';
import { queryEnsembleClients } from '../../sessions/service/query-clients.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { indexConnectionsBySession } from '../../sessions/service/find-sessions.ts';

/**
 * For each client host that the filter mentions, returns the ids of that host's sessions. If the filter mentions no
 * host, no server is queried.
 *
 * @param queryContext Null when searching a file.
 * @throws UsageError (ClientsUnknown) if a running server does not list its clients, or CancelledError.
 */
export async function findSessionIdsForFilteredHosts(
  filter: NodeFilter,
  queryContext: ServerQueryDeps | null,
  signal: CancelSignal,
): Promise<Pick<FilterEvaluationContext, 'sessionsOf' | 'listedSessions'>> {
  const hosts = listFilterConditions(filter).flatMap((each) => (each.on === 'machine' ? [each.address] : []));
  if (hosts.length === 0) return { sessionsOf: new Map() };
  if (queryContext === null) throw new UsageError('ClientsUnknown', searchErrors.noAddressesInFile());
  const snapshot = await queryEnsembleClients(queryContext, 'requested', signal);
  const unlistedServers = snapshot.servers.filter(({ listSource }) => listSource === null);
  if (
    unlistedServers.length === snapshot.servers.length ||
    unlistedServers.some(({ connections }) => connections !== null)
  ) {
    throw new UsageError(
      'ClientsUnknown',
      searchErrors.consDisabled({ servers: unlistedServers.map(({ server }) => server).join(', ') }),
    );
  }
  const connected = [...indexConnectionsBySession(snapshot)];
  const sessionsOf = (host: string): bigint[] =>
    connected
      .filter(([, { address }]) => matchesIpPattern(splitAddress(address)?.host ?? '', host) === true)
      .map(([session]) => session);
  return {
    sessionsOf: new Map(hosts.map((host) => [host, new Set(sessionsOf(host))])),
    listedSessions: snapshot.gap === null ? undefined : new Set(connected.map(([session]) => session)),
  };
}
