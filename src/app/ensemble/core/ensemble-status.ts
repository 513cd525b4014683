/**
 * Derives the status of an ensemble. Views, alerts and CLI commands all describe servers from this status instead of
 * the raw replies, so that they cannot disagree.
 */

import type { ServerProbeOutcome, EnsemblePollResult } from '#core/model/ensemble-poll.ts';
import { assessEnsembleHealth, type EnsembleHealth } from '#core/model/ensemble-health.ts';

const STATE_BY_PROBE_OUTCOME = {
  serves: 'up',
  leaderless: 'noQuorum',
  mute: 'unknown',
  hangs: 'unresponsive',
  closes: 'closing',
  refuses: 'down',
  unreachable: 'unreachable',
  unknown: 'pending',
} as const satisfies Record<ServerProbeOutcome, string>;

export type ServerAvailability = (typeof STATE_BY_PROBE_OUTCOME)[ServerProbeOutcome];

export interface EnsembleStatus {
  readonly health: EnsembleHealth;
  /** The state of each server, keyed by `host:port`. */
  readonly states: ReadonlyMap<string, ServerAvailability>;
  /** The server that reports itself as the leader. */
  readonly leader: string | null;
  /** The number of observers that are serving. `health` counts only voters. */
  readonly observers: number;
}

export function deriveEnsembleStatus(poll: EnsemblePollResult): EnsembleStatus {
  const health = assessEnsembleHealth(poll);
  const inSync = health.notes.find(({ kind }) => kind === 'unseen')?.servers ?? [];
  // A failed tunnel or proxy refuses, closes or ignores connections just as a failed server does.
  const mayBeOwnLink = health.verdict === 'none' && !poll.isLocal;
  const serving = poll.servers.filter(({ answer }) => answer === 'serves');
  return {
    health,
    // A server may refuse this client's connections while the leader reports it as synchronized. Such a server is
    // unreachable, but not down.
    states: new Map(
      poll.servers.map(({ server, answer }) => [
        server,
        mayBeOwnLink || (answer === 'refuses' && inSync.includes(server))
          ? 'unreachable'
          : STATE_BY_PROBE_OUTCOME[answer],
      ]),
    ),
    leader: serving.find(({ role }) => role === 'leader')?.server ?? null,
    observers: serving.filter(({ role }) => role === 'observer').length,
  };
}

/** Returns whether some servers respond, but none of them has a leader. */
export const isEnsembleLeaderless = ({ verdict }: EnsembleHealth): boolean =>
  ['electing', 'stopped', 'singleLeaderless', 'adrift'].includes(verdict);

/** Returns whether no server responds. Either all are down, or this computer's link to them has failed. */
export const isEnsembleUnreachable = ({ verdict }: EnsembleHealth): boolean =>
  ['none', 'singleDown', 'singleHangs'].includes(verdict);

/** Returns whether the state means that the server is not responding. */
export const isServerUnavailable = (state: ServerAvailability | undefined): boolean =>
  state !== 'up' && state !== 'noQuorum' && state !== 'unknown';
