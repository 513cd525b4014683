/** Defines the internal phases of a client session and the allowed transitions between them. */

import { invariant } from '../base/invariant.ts';
import type { ClientState } from './api.ts';

/**
 * The internal phase of a client session.
 *
 * - `resting`: There is no connection, and the client is waiting to try the next server.
 * - `opening`: The socket is connecting.
 * - `greeting`: The client has sent the handshake and is waiting for the response.
 * - `loggingIn`: The handshake is complete, and the SASL login is in progress.
 * - `connected`, `connectedReadOnly`: The server is serving requests.
 * - `closing`: The client has sent closeSession.
 * - `expired`, `authFailed`, `closed`: These phases are final.
 */
export type SessionPhase =
  | 'resting'
  | 'opening'
  | 'greeting'
  | 'loggingIn'
  | 'connected'
  | 'connectedReadOnly'
  | 'closing'
  | 'expired'
  | 'authFailed'
  | 'closed';

const ALLOWED_TRANSITIONS: Readonly<Record<SessionPhase, readonly SessionPhase[]>> = {
  resting: ['opening', 'closed'],
  opening: ['greeting', 'resting', 'closed'],
  greeting: ['loggingIn', 'connected', 'connectedReadOnly', 'resting', 'expired', 'closed'],
  loggingIn: ['connected', 'connectedReadOnly', 'resting', 'expired', 'authFailed', 'closed'],
  connected: ['resting', 'closing', 'authFailed', 'closed'],
  connectedReadOnly: ['resting', 'closing', 'authFailed', 'closed'],
  closing: ['closed'],
  expired: [],
  authFailed: [],
  closed: [],
};

/** @throws InvariantError if the transition is not allowed. */
export function assertPhaseTransition(from: SessionPhase, to: SessionPhase): void {
  invariant(ALLOWED_TRANSITIONS[from].includes(to), `a session cannot go from ${from} to ${to}`);
}

/** Returns whether the session has ended, so that no further transition is possible. */
export function isFinalPhase(phase: SessionPhase): phase is 'expired' | 'authFailed' | 'closed' {
  return ALLOWED_TRANSITIONS[phase].length === 0;
}

/** Returns whether requests may be sent in this phase. */
export function isConnectedPhase(phase: SessionPhase): phase is 'connected' | 'connectedReadOnly' {
  return phase === 'connected' || phase === 'connectedReadOnly';
}

/**
 * Maps an internal phase to the public client state.
 *
 * @param previous The client state before this phase. It is returned for the `closing` phase, which has no public
 *   state.
 */
export function toClientState(phase: SessionPhase, previous: ClientState): ClientState {
  if (phase === 'resting' || phase === 'opening' || phase === 'greeting' || phase === 'loggingIn') return 'connecting';
  return phase === 'closing' ? previous : phase;
}
