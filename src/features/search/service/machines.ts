/**
 * Resolves client hosts to session ids for filters. A znode records only its owner's session, and only the servers know
 * which host that session connects from.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { conditionsOf, type Filter } from '../../../core/filter/filter.ts';
import type { Circumstances } from '../../../core/filter/matcher.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { ipMatches } from '../../../core/model/ip-address.ts';
import { splitAddress } from '../../../core/model/server-names.ts';
import { askClients } from '../../sessions/service/ask-clients.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';
import { connectionsBySession } from '../../sessions/service/find-sessions.ts';

/**
 * Returns the sessions of each host that a filter names. No server is queried if it names none.
 *
 * @param queryContext Null for a file.
 * @throws UsageError (ClientsUnknown) unless every serving server lists its clients, or CancelledError.
 */
export async function sessionsOfMachines(
  filter: Filter,
  asking: Asking | null,
  signal: CancelSignal,
): Promise<Pick<Circumstances, 'sessionsOf' | 'listedSessions'>> {
  const machines = conditionsOf(filter).flatMap((each) => (each.on === 'machine' ? [each.address] : []));
  if (machines.length === 0) return { sessionsOf: new Map() };
  if (asking === null)
    throw new UsageError(
      'ClientsUnknown',
      'a file does not know the machines of sessions: name the owner by its session',
    );
  const round = await askClients(asking, false, signal);
  const silent = round.servers.filter(({ toldBy }) => toldBy === null);
  if (silent.length === round.servers.length || silent.some(({ connections }) => connections !== null)) {
    throw new UsageError(
      'ClientsUnknown',
      `${silent.map(({ server }) => server).join(', ')}: add cons to 4lw.commands.whitelist, or name the owner by its session`,
    );
  }
  const connected = [...connectionsBySession(round)];
  const sessionsOf = (machine: string): bigint[] =>
    connected
      .filter(([, { address }]) => ipMatches(splitAddress(address)?.host ?? '', machine) === true)
      .map(([session]) => session);
  return {
    sessionsOf: new Map(machines.map((machine) => [machine, new Set(sessionsOf(machine))])),
    listedSessions: round.gap === null ? undefined : new Set(connected.map(([session]) => session)),
  };
}
