/**
 * Defines what a local server keeps about its outages and its clients' connections. It is kept apart from the events,
 * which a busy client evicts within seconds.
 */

import type { RecordedSession, SessionWatch } from './session-timeline.ts';

/**
 * Why a server did not serve its clients:
 * - `killed`: its process was killed, or crashed.
 * - `stopped`: it was shut down.
 * - `paused`: its process did not run, or does not respond.
 * - `notServing`: it was outside a quorum.
 */
export type OutageCause = 'killed' | 'stopped' | 'paused' | 'notServing';

export interface ServerOutage {
  readonly cause: OutageCause;
  readonly fromMs: number;
  /** If it is `approximate`, the outage began within seconds after `fromMs`. If `unknown`, at any time after it. */
  readonly timing: 'exact' | 'approximate' | 'unknown';
  /** It is null while the outage lasts. */
  readonly untilMs: number | null;
  /** The new epoch, if the outage ended with this server's election. */
  readonly electedEpoch: number | null;
}

/** A write that took effect. The path is that of the first znode that it changed. */
export interface AppliedWrite {
  readonly op: string;
  readonly path: string;
  readonly zxid: bigint;
}

/** One connection of a session to one server. */
export interface ConnectionSpan {
  readonly address: string;
  readonly timeoutMs: number;
  readonly isReconnect: boolean;
  readonly sinceMs: number;
  untilMs: number | null;
  /** The watches that it has, or had at its end. It is null if a limit or a gap hides them. */
  watches: readonly SessionWatch[] | null;
  /** The paths whose watches have fired or were removed. It is null if they were too many. */
  spentPaths: readonly string[] | null;
  /** Only a reconnect has these writes of earlier connections, whose replies the client has not received. */
  readonly missedWrites?: AppliedWrite[];
  /** The writes that this server applied after the connection had ended. */
  readonly lostWrites: AppliedWrite[];
  /** Whether it was open when an outage began. */
  isInterrupted: boolean;
}

export interface SessionConnections extends Pick<RecordedSession, 'session' | 'isZooscope' | 'end'> {
  /** The oldest comes first. */
  readonly spans: readonly ConnectionSpan[];
}

export interface ServerHistory {
  readonly isServing: boolean;
  readonly outages: readonly ServerOutage[];
  readonly sessions: readonly SessionConnections[];
  /** The server has dropped connections that matter for the outages up to this time. */
  readonly forgottenUntilMs: number;
}
