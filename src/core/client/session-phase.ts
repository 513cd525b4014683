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
export type Phase =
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

const LEGAL: Readonly<Record<Phase, readonly Phase[]>> = {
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
export function checkMove(from: Phase, to: Phase): void {
  invariant(LEGAL[from].includes(to), `a session cannot go from ${from} to ${to}`);
}

/** Returns whether the session has ended, so that no further transition is possible. */
export function isEnded(phase: Phase): phase is 'expired' | 'authFailed' | 'closed' {
  return LEGAL[phase].length === 0;
}

/** Returns whether requests may be sent in this phase. */
export function isServing(phase: Phase): phase is 'connected' | 'connectedReadOnly' {
  return phase === 'connected' || phase === 'connectedReadOnly';
}

/**
 * Maps an internal phase to the public client state.
 *
 * @param previous The current state, which stays unchanged while the session is closing.
 */
export function publicState(phase: Phase, before: ClientState): ClientState {
  if (phase === 'resting' || phase === 'opening' || phase === 'greeting' || phase === 'loggingIn') return 'connecting';
  return phase === 'closing' ? before : phase;
}
