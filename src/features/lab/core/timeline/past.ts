/** What the servers were at a moment, by the events up to it. Of a server without such events nothing is said. */

import type { LabEvent, MemberRole } from '../../../../core/model/server-events.ts';

export interface PastServer {
  readonly id: number;
  readonly state: 'running' | 'starting' | 'stopped' | 'paused' | 'killed' | 'failed';
  readonly role: MemberRole | 'looking';
}

const AFTER = new Map<string, PastServer['state']>([
  ['kill', 'killed'],
  ['stop', 'stopped'],
  ['remove', 'stopped'],
  ['pause', 'paused'],
  ['resume', 'running'],
  ['start', 'starting'],
  ['restart', 'starting'],
]);

function changeBy(event: LabEvent, was: PastServer | undefined): Partial<PastServer> | null {
  if (event.kind === 'started') return { state: 'running', role: 'looking' };
  if (event.kind === 'crashed') return { state: 'failed' };
  if (event.kind === 'ended') return { role: 'looking' };
  if (event.kind === 'serving' || event.kind === 'role')
    return { role: event.role, ...(was?.state === 'starting' && { state: 'running' }) };
  const state = event.kind === 'action' ? AFTER.get(event.verb) : undefined;
  if (state === undefined || event.kind !== 'action') return null;
  // A start does nothing to a server that runs, and lets a paused one go on.
  return event.verb === 'start' && (was?.state === 'running' || was?.state === 'paused')
    ? { state: 'running' }
    : { state };
}

/** @param events in the order of time */
export function serversAfter(events: readonly LabEvent[]): PastServer[] {
  const servers = new Map<number, PastServer>();
  for (const event of events) {
    const was = servers.get(event.server);
    const change = event.server === 0 ? null : changeBy(event, was);
    if (change !== null)
      servers.set(event.server, { id: event.server, state: 'running', role: 'looking', ...was, ...change });
  }
  return [...servers.values()];
}

/** Where a server's log ends, as it said since it last began to serve; null if it has not. It votes with this, not with what it has applied. */
export function loggedBy(events: readonly LabEvent[], id: number): bigint | null {
  const last = events.findLast(
    (event) =>
      event.server === id &&
      (['logged', 'serving', 'started'].includes(event.kind) || (event.kind === 'vote' && event.why === 'own')),
  );
  return last?.kind === 'logged' || last?.kind === 'vote' ? BigInt(last.zxid) : null;
}
