/** The facts that an ensemble's health is judged by, from what the app tells: a round of questions, or local servers. Pure. */

import type { ClusterStatus, ServerStatus } from '../../contract/cluster.ts';
import type { Answer, MemberFact, RoundFacts, ServerFact } from '../../../core/model/ensemble-health.ts';
import type { Grouping } from '../../../core/model/quorum.ts';

/** A server that this app runs. It knows the state of the process without asking the server. */
export interface LocalServerInfo {
  readonly id: number;
  readonly observer: boolean;
  readonly state: 'stopped' | 'starting' | 'running' | 'paused' | 'killed' | 'failed';
  readonly clientPort: number;
  readonly role: ServerFact['role'];
}

export interface LocalEnsembleInfo {
  readonly name: string;
  /** The saved connection that leads to it. */
  readonly profileId: string;
  readonly state: 'stopped' | 'starting' | 'running' | 'noQuorum' | 'failed';
  readonly servers: readonly LocalServerInfo[];
}

/**
 * The facts of one round.
 *
 * @param lab the servers, where this app runs them: it knows sooner than the next round which of them have ended
 */
export function factsOfRound(
  { servers, members, takesWrites }: ClusterStatus,
  lab: LocalEnsembleInfo | undefined,
): RoundFacts {
  const endedHere = (address: string): Answer | null => {
    const server = lab?.servers.find((each) => addressOf(each) === address);
    return server === undefined || server.state === 'running' ? null : answerOf(server);
  };
  // If the server that holds our session also closes the connection, that is how these servers reject `srvr`.
  const rejectsByClosing = servers.some(({ current, silence }) => current && silence === 'closed');
  return {
    servers: servers.map((status): ServerFact => {
      const ended = endedHere(status.server);
      const isObserver =
        status.observes || (members?.some((member) => !member.votes && member.server === status.server) ?? false);
      if (ended !== null) return { server: status.server, answer: ended, role: null, isObserver, inSync: null };
      const { syncedFollowers, role } = status;
      // A leader goes on counting a follower that was paused here a moment ago.
      const counts = role === 'leader' && syncedFollowers !== null && lab === undefined;
      return {
        server: status.server,
        answer: answerIn(status, rejectsByClosing),
        role,
        isObserver,
        inSync: counts ? syncedFollowers + 1 : null,
      };
    }),
    members: members?.map(({ id, votes, server }) => ({ id, votes, server })) ?? null,
    grouping: groupingOf(members),
    takesWrites,
    isLocal: lab !== undefined,
  };
}

/** The facts of local servers that are not asked as a connection's; null when none of them runs. */
export function factsOfLab({ servers }: LocalEnsembleInfo): RoundFacts | null {
  if (!servers.some(({ state }) => state === 'running' || state === 'paused')) return null;
  return {
    servers: servers.map((server): ServerFact => ({
      server: addressOf(server),
      answer: answerOf(server),
      role: server.role,
      isObserver: server.observer,
      inSync: null,
    })),
    members:
      servers.length === 1
        ? null
        : servers.map((server): MemberFact => ({
            id: BigInt(server.id),
            votes: !server.observer,
            server: addressOf(server),
          })),
    grouping: null,
    takesWrites: false,
    isLocal: true,
  };
}

const addressOf = ({ clientPort }: LocalServerInfo): string => `127.0.0.1:${clientPort}`;

function answerOf({ state, role }: LocalServerInfo): Answer {
  if (state === 'paused') return 'hangs';
  if (state !== 'running') return 'refuses';
  return role === null ? 'leaderless' : 'serves';
}

function answerIn({ reach, failure, refused, silence }: ServerStatus, rejectsByClosing: boolean): Answer {
  switch (reach) {
    case 'up':
      return 'serves';
    case 'down':
      // Only a refusal shows that nothing listens. Connections to a paused server time out once its backlog is full.
      return /refused/i.test(failure?.message ?? '') ? 'refuses' : 'unreachable';
    case 'silent':
      if (failure?.code === 'NotServing') return 'leaderless';
      if (silence === 'timeout') return 'hangs';
      return silence === 'closed' && !rejectsByClosing && !refused.includes('srvr') ? 'closes' : 'mute';
    default:
      return 'unknown';
  }
}

/** Null unless the configuration has groups: without them, weights do not count. */
function groupingOf(members: ClusterStatus['members']): Grouping | null {
  const groups = new Map<bigint, bigint[]>();
  for (const { id, group } of members ?? []) {
    if (group !== null) groups.set(group, [...(groups.get(group) ?? []), id]);
  }
  return groups.size === 0 ? null : { groups, weights: new Map(members?.map(({ id, weight }) => [id, weight])) };
}
