/**
 * Adds the configured SASL authentication to the connections between members. TLS is handled by the underlying network.
 */

import type { PeerConfig } from '../config/server-config.ts';
import type { ServerPlatformDeps } from '../environment.ts';
import type { QuorumNetwork } from './quorum-network.ts';
import type { PeerAuthenticator } from '../replication/quorum/peer-auth.ts';
import { withQuorumAuthentication } from './authenticated-network.ts';
import { createQuorumSaslAuth } from './quorum-sasl-auth.ts';

export interface SecuredQuorumNetwork {
  /** The network for the quorum and observer master ports, on which every connection starts with authentication. */
  readonly network: QuorumNetwork;
  /** The authenticator for the election port, or undefined if SASL is disabled. */
  readonly auth: PeerAuthenticator | undefined;
}

/**
 * Wraps the quorum network with SASL authentication, if that is enabled.
 *
 * @throws ConfigError that names the invalid key or JAAS section.
 */
export function createSecuredQuorumNetwork(
  environment: ServerPlatformDeps & { readonly quorum: QuorumNetwork },
  { quorumSasl, tickMs }: PeerConfig,
  { initLimit, jaas }: { readonly initLimit: number; readonly jaas: string | null },
): SecuredQuorumNetwork {
  const { quorum: network, clock, logger } = environment;
  if (quorumSasl === null) return { network, auth: undefined };
  const auth = createQuorumSaslAuth(quorumSasl, jaas, environment);
  return { network: withQuorumAuthentication(network, auth, { clock, logger, timeoutMs: initLimit * tickMs }), auth };
}
