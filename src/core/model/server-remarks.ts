/** Groups the servers that have a fault into the remarks of an ensemble's health. */

import type { EnsemblePollResult, MemberState, ServerProbeResult, UnidentifiedServer } from './ensemble-poll.ts';

/** An additional remark about specific servers, shown next to the verdict. */
export interface ServerHealthRemark {
  /**
   * What applies to the listed servers.
   * - unseen: they are unreachable from here, but the leader counts them as in sync.
   * - observers: they are down, but have no vote.
   * - outside: they reply, but are in no quorum.
   * - readOnly, hangs, closes: their state is `readOnly`, `unresponsive` or `closing`.
   * - unreachable: the connection is refused or times out.
   */
  readonly kind: 'unseen' | 'observers' | 'outside' | 'readOnly' | 'hangs' | 'closes' | 'unreachable';
  readonly servers: readonly string[];
  /** Set if the address is not known to be the server's own. */
  readonly via?: UnidentifiedServer['via'];
}

export function buildFailureNotes(unresponsive: readonly ServerProbeResult[]): ServerHealthRemark[] {
  const inState = (...states: readonly MemberState[]): ServerProbeResult[] =>
    unresponsive.filter(({ state }) => states.includes(state));
  return [
    ...toNotes('hangs', inState('unresponsive')),
    ...toNotes('closes', inState('closing')),
    ...toNotes('unreachable', inState('down', 'unreachable')),
  ];
}

export function toNotes(kind: ServerHealthRemark['kind'], poll: readonly ServerProbeResult[]): ServerHealthRemark[] {
  return poll.length === 0 ? [] : [{ kind, servers: poll.map(({ server }) => server) }];
}

export function buildOutsideNotes(servers: readonly ServerProbeResult[]): ServerHealthRemark[] {
  const readOnly = servers.filter(({ state }) => state === 'readOnly');
  const others = servers.filter((server) => !readOnly.includes(server));
  return [...toNotes('outside', others), ...toNotes('readOnly', readOnly)];
}

/** Other failures at such an address may be those of the balancer, or of the guess. */
const UNIDENTIFIED_KINDS: Partial<Record<MemberState, ServerHealthRemark['kind']>> = {
  noQuorum: 'outside',
  readOnly: 'readOnly',
  unresponsive: 'hangs',
};

export const buildUnidentifiedNotes = ({ unidentified = [] }: EnsemblePollResult): ServerHealthRemark[] =>
  unidentified.flatMap(({ server, state, via }) => {
    const kind = UNIDENTIFIED_KINDS[state];
    return kind === undefined ? [] : [{ kind, servers: [server], via }];
  });
