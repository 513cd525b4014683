/** Defines the report of what a failover did to each client (docs/reference/session-timeline.md). */

import type { AppliedWrite, OutageCause } from './connection-history.ts';
import type { SessionEndReason, SessionWatch } from './session-timeline.ts';

/**
 * - `reconnected`: the session survived on a new connection.
 * - `connected`: its connection outlasted a pause.
 * - `expired`, `closed`, `ended`: it timed out, was closed by its client, or ended for an unknown reason.
 * - `waiting`: none of these has happened yet.
 */
export const CLIENT_OUTCOMES = ['reconnected', 'connected', 'expired', 'closed', 'ended', 'waiting'] as const;
export type ClientOutcome = (typeof CLIENT_OUTCOMES)[number];

export const END_OUTCOMES: Record<SessionEndReason, ClientOutcome> = {
  closed: 'closed',
  expired: 'expired',
  forced: 'expired',
  unknown: 'ended',
};

export interface FailoverClient {
  readonly session: bigint;
  /** The client's `IP:PORT` before the failover. */
  readonly address: string;
  readonly outcome: ClientOutcome;
  readonly fromServer: number;
  readonly toServer: number | null;
  readonly lostAtMs: number;
  /** The time until the session reconnected or ended. It is null if that, or its start, is unknown. */
  readonly disconnectedMs: number | null;
  /** When it reconnected or ended. */
  readonly settledAtMs: number | null;
  readonly lostEphemerals: readonly string[];
  readonly omittedEphemerals: number;
  /** The watches that it had, and that were neither set again nor fired. It is null if that is unknown. */
  readonly droppedWatches: readonly SessionWatch[] | null;
  /** The writes that are known to have taken effect without a reply. */
  readonly lostReplies: readonly AppliedWrite[];
  /** The session with which the client has probably continued. */
  readonly successor: { readonly session: bigint; readonly confidence: 'inferred' } | null;
}

export interface Failover {
  /** It stays the same while the report develops. */
  readonly id: string;
  readonly atMs: number;
  /** Whether the times are estimates, because nothing recorded when a server was killed or paused. */
  readonly isEstimate: boolean;
  readonly lostServers: readonly { readonly server: number; readonly cause: Exclude<OutageCause, 'notServing'> }[];
  /** The servers that were left without a quorum, and still are. */
  readonly waitingServers: readonly number[];
  readonly election: { readonly epoch: number; readonly leader: number; readonly leaderlessMs: number } | null;
  /** The user's clients that were connected to an affected server. */
  readonly clients: readonly FailoverClient[];
  /** False if a limit or a server without a recording may hide clients. */
  readonly isComplete: boolean;
}

export interface FailoverTally {
  readonly outcomes: readonly { readonly outcome: ClientOutcome; readonly n: number }[];
  /** The time within which all reconnects happened, or null if that is unknown. */
  readonly withinMs: number | null;
  readonly withDroppedWatches: number;
}

export function tallyFailover({ clients }: Failover): FailoverTally {
  const select = (outcome: ClientOutcome) => clients.filter((client) => client.outcome === outcome);
  const reconnected = select('reconnected');
  const times = reconnected.flatMap(({ disconnectedMs }) => disconnectedMs ?? []);
  return {
    outcomes: CLIENT_OUTCOMES.map((outcome) => ({ outcome, n: select(outcome).length })).filter(({ n }) => n > 0),
    withinMs: times.length === reconnected.length ? Math.max(0, ...times) : null,
    withDroppedWatches: reconnected.filter(({ droppedWatches }) => (droppedWatches?.length ?? 0) > 0).length,
  };
}
