/** Checks at startup that the runtime has the algorithms that the configuration names. */

import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import type { Logger } from '../../core/base/logger.ts';
import { readClientPortSettings } from '../../server/config/client-port-settings.ts';
import { ConfigError } from '../../server/config/config-error.ts';
import type { QuorumTlsSettings } from '../../server/config/quorum-tls-settings.ts';
import { readServerSettings } from '../../server/config/server-settings.ts';
import type { ZooCfg } from '../../server/config/zoo-cfg.ts';
import { CRYPTO_RUNTIME_LABEL } from '../../platform/runtime/crypto-library.ts';
import { nodeJsMessageDigests } from '../../platform/runtime/node-digests.ts';
import { planCipherSuites } from '../../platform/tls/cipher-suites.ts';

/** @throws ConfigError if digest authentication is enabled and the runtime does not support its algorithm. */
export function checkDigestAlgorithm({ properties }: ZooCfg): void {
  const { digestAuthEnabled, digestAlgorithm } = readServerSettings(properties);
  if (!digestAuthEnabled || nodeJsMessageDigests.digest(digestAlgorithm, EMPTY_BYTES) !== null) return;
  throw new ConfigError(
    `DigestAuthenticationProvider.digestAlg=${digestAlgorithm}: ${CRYPTO_RUNTIME_LABEL} does not support this algorithm. Use SHA1, SHA-256, SHA-384, SHA-512 or SHA3-256.`,
  );
}

/** Logs a warning if a TLS port cannot use the cipher suites exactly as they are configured. */
export function warnAboutCipherSuites(config: ZooCfg, quorum: QuorumTlsSettings | null, logger: Logger): void {
  for (const settings of [readClientPortSettings(config).tls, quorum?.tls]) {
    if (settings == null) continue;
    for (const warning of planCipherSuites(settings).warnings) logger.log('warn', warning);
  }
}
