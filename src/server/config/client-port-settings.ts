/** Which ports for clients speak TLS (QuorumPeerConfig, NettyServerCnxnFactory). Where none does, its keys count for nothing. */

import { KeyReader } from './keys/key-reader.ts';
import { readTlsSettings, type TlsSettings } from './tls-settings.ts';
import type { ZooCfg } from './zoo-cfg.ts';

export interface ClientPortSettings {
  /** null: no port speaks TLS. */
  readonly tls: TlsSettings | null;
  /** client.portUnification: clientPort takes clients over TLS and in the clear. */
  readonly unified: boolean;
}

/** Whether anybody can come over TLS, and with what. @throws ConfigError naming the key */
export function readClientPortSettings(config: Pick<ZooCfg, 'secureClientPort' | 'properties'>): ClientPortSettings {
  const unified = new KeyReader(config.properties).flag('client.portUnification');
  const wanted = unified || config.secureClientPort >= 0;
  return { tls: wanted ? readTlsSettings(config.properties) : null, unified };
}
