/** Pure helpers that label, filter and group the rows of the sessions table. */

import type { ClientSession } from '../contract.ts';
import { formatId } from '../../../core/model/zxid.ts';

/**
 * Returns the client's address without the port. It falls back to the host named in one of the session's znodes, and
 * then to the last known address.
 */
export const machineOf = ({ address, says, last }: ClientSession): string | null =>
  hostOf(address) ?? says ?? hostOf(last?.address ?? null);

const hostOf = (address: string | null): string | null => address?.replace(/:\d+$/, '') ?? null;

/** Returns the requests per second since the previous poll, or the total request count if no rate is known yet. */
export const loadOf = ({ perSecond, requests }: ClientSession): number => perSecond ?? requests ?? 0;

/** Whether a session's name, host, ID, server or znode paths contain the filter text. */
export function isFound(one: ClientSession, typed: string): boolean {
  const wanted = typed.trim().toLowerCase();
  const all = [
    one.who,
    one.address,
    one.says,
    one.server,
    one.beganOn,
    one.last?.address,
    formatId(one.session),
    ...one.nodes,
  ];
  return all.some((text) => text?.toLowerCase().includes(wanted) === true);
}

/** Returns the number of distinct known hosts among the sessions. */
export const machinesOf = (sessions: readonly ClientSession[]): number =>
  new Set(sessions.map(machineOf).filter((machine) => machine !== null)).size;

/** Returns each host's fraction of all requests, from 0 to 1. */
export function sharesOf(sessions: readonly ClientSession[]): ReadonlyMap<string, number> {
  const total = sessions.reduce((sum, one) => sum + loadOf(one), 0);
  const loads = new Map<string, number>();
  for (const one of sessions) {
    const machine = machineOf(one) ?? '';
    loads.set(machine, (loads.get(machine) ?? 0) + loadOf(one));
  }
  return new Map([...loads].map(([machine, load]) => [machine, total === 0 ? 0 : load / total]));
}
