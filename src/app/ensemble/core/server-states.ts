/** The English name of each server state, for the UI and the CLI. */

import type { ServerAvailability } from './ensemble-status.ts';

export const SERVER_STATE_LABELS = {
  up: 'up',
  noQuorum: 'not in a quorum',
  unknown: 'state unknown',
  unresponsive: 'not responding',
  closing: 'closing connections',
  down: 'down',
  unreachable: 'unreachable',
  pending: 'not queried yet',
} satisfies Record<ServerAvailability, string>;
