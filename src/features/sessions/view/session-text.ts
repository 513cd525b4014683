/** How clients are named and found in the table. Pure. */

import type { ClientSession } from '../contract.ts';
import { formatId } from '../../../core/model/zxid.ts';

/** An address without its port; where it is known only from a node, what that says. */
export const machineOf = ({ address, says, last }: ClientSession): string | null =>
  hostOf(address) ?? says ?? hostOf(last?.address ?? null);

const hostOf = (address: string | null): string | null => address?.replace(/:\d+$/, '') ?? null;

/** Since the last reading, or else since it is connected. */
export const loadOf = ({ perSecond, requests }: ClientSession): number => perSecond ?? requests ?? 0;

/** Whether a client has what somebody types: a name, a machine, a session, a path, a server. */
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

/** How many machines they are on, as far as these are known. */
export const machinesOf = (sessions: readonly ClientSession[]): number =>
  new Set(sessions.map(machineOf).filter((machine) => machine !== null)).size;

/** Each machine's part of all requests, 0 to 1. */
export function sharesOf(sessions: readonly ClientSession[]): ReadonlyMap<string, number> {
  const total = sessions.reduce((sum, one) => sum + loadOf(one), 0);
  const loads = new Map<string, number>();
  for (const one of sessions) {
    const machine = machineOf(one) ?? '';
    loads.set(machine, (loads.get(machine) ?? 0) + loadOf(one));
  }
  return new Map([...loads].map(([machine, load]) => [machine, total === 0 ? 0 : load / total]));
}
