/**
 * Formats the status lines that a server prints for users and scripts: what it is waiting for, and where it is serving.
 */

import { QuorumPeer } from '../../server/peer/quorum-peer.ts';
import type { Membership } from '../../server/replication/quorum/membership.ts';
import type { StandaloneServer } from '../../server/server.ts';
import { harmless } from '../../core/model/visible-text.ts';

type Server = StandaloneServer | QuorumPeer;

const SHOWN_MAX = 9;

/** Formats the line that announces a ready server, such as `serving on 127.0.0.1:2181, data in /data/version-2`. */
export const servingLine = (server: Server, directory: string): string =>
  harmless(`serving on ${shownPlaces(server)}, data in ${directory}\n`);

/**
 * Formats the line for an ensemble member that has no quorum yet. Returns null if the server is not waiting for one.
 */
export function waitingLine(server: Server, membership: Membership | null): string | null {
  if (membership === null || !(server instanceof QuorumPeer) || server.state.mode !== 'looking') return null;
  const voters = [...membership.members.values()]
    .filter(({ role }) => role === 'participant')
    .map(({ sid }) => `server.${sid}`);
  const shown = voters.length > SHOWN_MAX ? `${voters.length} servers` : voters.join(', ');
  return `waiting for a quorum of ${shown}; clients are served then, on ${shownPlaces(server)}\n`;
}

/** Formats the server's plaintext and TLS client addresses. */
function shownPlaces({ host, port, securePort }: Server): string {
  const plain = port < 0 ? [] : [`${shownHost(host)}:${port}`];
  return (
    [...plain, ...(securePort < 0 ? [] : [`${shownHost(host)}:${securePort} (TLS)`])].join(' and ') || 'no client port'
  );
}

function shownHost(host: string): string {
  if (host === '::') return '0.0.0.0';
  return host.includes(':') ? `[${host}]` : host;
}
