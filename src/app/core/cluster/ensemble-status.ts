/**
 * Derives the status of an ensemble. Views, alerts and CLI commands all describe servers from this status instead of
 * the raw replies, so that they cannot disagree.
 */

import { judgeHealth, type Answer, type EnsembleHealth, type RoundFacts } from '../../../core/model/ensemble-health.ts';

const STATES = {
  serves: 'up',
  leaderless: 'noQuorum',
  mute: 'unknown',
  hangs: 'unresponsive',
  closes: 'closing',
  refuses: 'down',
  unreachable: 'unreachable',
  unknown: 'pending',
} as const satisfies Record<Answer, string>;

export type ServerState = (typeof STATES)[Answer];

export interface EnsembleStatus {
  readonly health: EnsembleHealth;
  /** The state of each server, keyed by `host:port`. */
  readonly states: ReadonlyMap<string, ServerState>;
  /** The server that reports itself as the leader. */
  readonly leader: string | null;
  /** The number of observers that are serving. `health` counts only voters. */
  readonly observers: number;
}

export function deriveEnsembleStatus(facts: RoundFacts): EnsembleStatus {
  const health = judgeHealth(facts);
  const inSync = health.notes.find(({ kind }) => kind === 'unseen')?.servers ?? [];
  const serving = facts.servers.filter(({ answer }) => answer === 'serves');
  return {
    health,
    // A server that its leader counts as in sync is not down, even if it refuses our connections.
    states: new Map(
      facts.servers.map(({ server, answer }) => [
        server,
        answer === 'refuses' && inSync.includes(server) ? 'unreachable' : STATES[answer],
      ]),
    ),
    leader: serving.find(({ role }) => role === 'leader')?.server ?? null,
    observers: serving.filter(({ role }) => role === 'observer').length,
  };
}

/** Returns whether some servers respond, but none of them has a leader. */
export const isLeaderless = ({ verdict }: EnsembleHealth): boolean =>
  ['electing', 'stopped', 'singleLeaderless', 'adrift'].includes(verdict);

/** Returns whether a server in this state fails to respond. */
export const isGone = (state: ServerState | undefined): boolean =>
  state !== 'up' && state !== 'noQuorum' && state !== 'unknown';
