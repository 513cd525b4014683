/**
 * Determines which client ports use TLS (QuorumPeerConfig, NettyServerCnxnFactory). If no port uses TLS, the `ssl.*`
 * settings are ignored.
 */

import { ConfigKeyReader } from './keys/key-reader.ts';
import { readTlsSettings, type TlsSettings } from './tls-settings.ts';
import type { ZooCfg } from './zoo-cfg.ts';

export interface ClientPortSettings {
  /** The TLS settings, or null if no client port uses TLS. */
  readonly tls: TlsSettings | null;
  /** Whether clientPort accepts both TLS and plaintext connections (client.portUnification). */
  readonly unified: boolean;
}

/**
 * Reads the TLS settings of the client ports.
 *
 * @throws ConfigError if a value is invalid. The message names the key.
 */
export function readClientPortSettings(config: Pick<ZooCfg, 'secureClientPort' | 'properties'>): ClientPortSettings {
  const unified = new ConfigKeyReader(config.properties).flag('client.portUnification');
  const usesTls = unified || config.secureClientPort >= 0;
  return { tls: usesTls ? readTlsSettings(config.properties) : null, unified };
}
