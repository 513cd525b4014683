/** Derives the state of a member from what it replied. Everything that shows a state only words this one. */

import { formatConfidenceLabel } from '#core/model/confidence.ts';
import type { MemberState, UnidentifiedServer } from '#core/model/ensemble-poll.ts';
import type { ClusterStatus, ServerStatus } from '../contract/cluster.ts';
import { hasGuessWorked, isRefused } from './match-members.ts';

/** The English name of each state, for the command line. */
export const MEMBER_STATE_LABELS = {
  up: 'up',
  readOnly: 'in read-only mode',
  noQuorum: 'running but has not joined the quorum',
  unknown: 'state unknown',
  unresponsive: 'not responding',
  closing: 'closing connections',
  down: 'down',
  unreachable: 'unreachable',
  pending: 'not queried yet',
} satisfies Record<MemberState, string>;

/** A reply that is this much older than its poll says nothing about the present. */
const MAX_REPLY_AGE_MS = 45_000;

/** @param peers The replies of all servers in the same poll. */
export function deriveMemberState(status: ServerStatus, peers: readonly ServerStatus[] = []): MemberState {
  const { reach, role, failure, refused, silence } = status;
  switch (reach) {
    case 'up':
      return role === 'read-only' ? 'readOnly' : 'up';
    case 'down':
      // Only a refused connection proves that no server is listening. A timeout can also mean that the server is paused
      // and its listen backlog is full.
      return isRefused(status) ? 'down' : 'unreachable';
    case 'silent': {
      if (failure?.code === 'NotServing') return 'noQuorum';
      if (silence === 'timeout') return 'unresponsive';
      // Some servers reject `srvr` by closing the connection. The server that holds our session is known to be up, so a
      // closed connection there can only be such a rejection.
      const rejectsByClosing = peers.some((peer) => peer.current && peer.silence === 'closed');
      return silence === 'closed' && !rejectsByClosing && !refused.includes('srvr') ? 'closing' : 'unknown';
    }
    default:
      return 'pending';
  }
}

/** Whether a server in this state reports its values and serves at least reads. */
export const isReadable = (state: MemberState | undefined): boolean => state === 'up' || state === 'readOnly';

export const isOutsideQuorum = (state: MemberState | undefined): boolean =>
  state === 'noQuorum' || state === 'readOnly';

/** Whether the state means that the server is not responding. */
export const isServerUnavailable = (state: MemberState | undefined): boolean =>
  state !== 'up' && state !== 'unknown' && !isOutsideQuorum(state);

/** Whether a server in this state passes a TCP health check, although it is of no use to the ensemble. */
export const isListeningButFaulty = (state: MemberState): boolean => isOutsideQuorum(state) || state === 'unresponsive';

/** Lists what replies say about servers that could not confirm their myid, with each state of an address once. */
export function listUnidentifiedServers(
  status: Pick<ClusterStatus, 'atMs' | 'servers' | 'unreached' | 'balancerReplies'>,
): UnidentifiedServer[] {
  const { atMs, servers, unreached = [], balancerReplies = [] } = status;
  const describe = (replies: readonly ServerStatus[], via: UnidentifiedServer['via']): UnidentifiedServer[] =>
    replies
      .filter((reply) => atMs - reply.atMs <= MAX_REPLY_AGE_MS)
      .map((reply) => ({ server: reply.server, state: deriveMemberState(reply), via }));
  const attempts = hasGuessWorked(servers) ? unreached.flatMap(({ attempt }) => attempt ?? []) : [];
  const guessed = describe(attempts, 'guess').filter(({ state }) => isListeningButFaulty(state));
  // A reply through a balancer may come from a server that is already known to be in that state.
  const known = new Set([...servers.map((each) => deriveMemberState(each)), ...guessed.map(({ state }) => state)]);
  const balanced = describe(balancerReplies, 'balancer').filter(
    ({ server, state }, index, all) =>
      !known.has(state) && all.findIndex((each) => each.server === server && each.state === state) === index,
  );
  return [...guessed, ...balanced];
}

/** Names a server in English. The address of a balancer is not the server's own. */
export const formatServerBehindBalancer = (address: string): string => `A server behind ${address}`;

/** Returns an English sentence for each unidentified server that has a fault. */
export const describeUnidentifiedFaults = (servers: readonly UnidentifiedServer[]): string[] =>
  servers
    .filter(({ state }) => isListeningButFaulty(state))
    .map(({ server, state, via }) =>
      via === 'balancer'
        ? `${formatServerBehindBalancer(server)} is ${MEMBER_STATE_LABELS[state]}`
        : `${server} is ${MEMBER_STATE_LABELS[state]}${formatConfidenceLabel('inferred')}`,
    );
