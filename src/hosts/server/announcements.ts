/** What a server prints for people and scripts: for what it waits, and where it serves. */

import { QuorumPeer } from '../../server/peer/quorum-peer.ts';
import type { Membership } from '../../server/replication/quorum/membership.ts';
import type { StandaloneServer } from '../../server/server.ts';
import { harmless } from '../../core/model/visible-text.ts';

type Server = StandaloneServer | QuorumPeer;

const SHOWN_MAX = 9;

/** `serving on 127.0.0.1:2181, data in /data/version-2` */
export const servingLine = (server: Server, directory: string): string =>
  harmless(`serving on ${shownPlaces(server)}, data in ${directory}\n`);

/** Of a member that has no quorum yet; null: there is nothing to wait for. */
export function waitingLine(server: Server, membership: Membership | null): string | null {
  if (membership === null || !(server instanceof QuorumPeer) || server.state.mode !== 'looking') return null;
  const voters = [...membership.members.values()]
    .filter(({ role }) => role === 'participant')
    .map(({ sid }) => `server.${sid}`);
  const shown = voters.length > SHOWN_MAX ? `${voters.length} servers` : voters.join(', ');
  return `waiting for a quorum of ${shown}; clients are served then, on ${shownPlaces(server)}\n`;
}

/** Where clients come, in the clear and over TLS. */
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
