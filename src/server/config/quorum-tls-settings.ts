/**
 * Reads and validates the settings for TLS between ensemble members: `sslQuorum`, `portUnification` and the
 * `ssl.quorum.` keys (QuorumPeerConfig, QuorumX509Util).
 */

import { ConfigError } from './config-error.ts';
import { readCommonTlsSettings, type TlsSettings } from './tls-settings.ts';
import { ConfigKeyReader } from './keys/key-reader.ts';
import type { JavaProperties } from './zoo-cfg.ts';

export interface QuorumTlsSettings {
  /** These TLS settings always include a trust store. */
  readonly tls: TlsSettings;
  /** Whether outgoing connections to other members use TLS (sslQuorum). */
  readonly callsOverTls: boolean;
  /**
   * Whether incoming plaintext connections are accepted too, which is the case with portUnification or without
   * sslQuorum. The protocol is detected from the first bytes.
   */
  readonly plainToo: boolean;
  /**
   * Whether a server that this server connects to must present a certificate that matches its address or host name
   * (hostnameVerification).
   */
  readonly checksCalled: boolean;
  /**
   * Whether a server that connects to this server must present a certificate that matches its address or host name
   * (clientHostnameVerification).
   */
  readonly checksCallers: boolean;
  /** Whether a reverse DNS lookup may be used to find a peer's host name (allowReverseDnsLookup). */
  readonly reverseLookup: boolean;
}

const PREFIX = 'ssl.quorum.';
/** The limit on concurrent TLS handshakes. It is far above the number of members in a real ensemble. */
const MAX_HANDSHAKES = 64;
/** Flags that enable features which this server does not implement. */
const UNSUPPORTED_FLAGS = ['crl', 'ocsp'];

/**
 * Reads the settings for TLS between ensemble members.
 *
 * @returns The settings, or null if members use only plaintext connections.
 * @throws ConfigError if a value is invalid. The message names the key.
 */
export function readQuorumTlsSettings(properties: JavaProperties): QuorumTlsSettings | null {
  const keys = new ConfigKeyReader(properties, { blankIsUnset: true });
  const flag = (key: string): boolean => keys.flag(key);

  const callsOverTls = flag('sslQuorum');
  const unified = flag('portUnification');
  const reload = flag('sslQuorumReloadCertFiles');
  if (!callsOverTls && !unified) return null;

  for (const name of UNSUPPORTED_FLAGS) {
    if (flag(PREFIX + name)) throw new ConfigError(`${PREFIX}${name}=true: not supported`);
  }
  const supplier = properties.get(`zookeeper.${PREFIX}context.supplier.class`);
  if (supplier !== undefined)
    throw new ConfigError(
      `${PREFIX}context.supplier.class=${supplier}: not supported, because the embedded server cannot load Java classes`,
    );

  const port = readCommonTlsSettings(properties, PREFIX);
  if (port.trustStore === null)
    throw new ConfigError(
      `${PREFIX}trustStore.location is not set. A trust store is required to verify the other members' certificates`,
    );
  const checksCalled = flag(`${PREFIX}hostnameVerification`);
  return {
    tls: { ...port, handshakesMax: MAX_HANDSHAKES, reload },
    callsOverTls,
    plainToo: unified || !callsOverTls,
    checksCalled,
    checksCallers: flag(`${PREFIX}clientHostnameVerification`) && checksCalled,
    reverseLookup: flag(`${PREFIX}allowReverseDnsLookup`),
  };
}
