/**
 * Converts the `ssl.ciphersuites` setting to Node's TLS options, with the same effect as in Java where possible. It
 * returns a warning for each part of the setting that Node or Electron cannot apply.
 */

import { createSecureContext, type SecureContextOptions } from 'node:tls';
import type { TlsVersion } from '../../server/config/tls-names.ts';
import type { CommonTlsSettings } from '../../server/config/tls-settings.ts';
import { UsageError } from '../../core/model/errors.ts';
import { CRYPTO_RUNTIME_LABEL, USES_BORINGSSL } from '../runtime/crypto-library.ts';

const TLS_13_SUITES = ['TLS_AES_128_GCM_SHA256', 'TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256'];

export interface CipherSuitePlan {
  readonly options: SecureContextOptions;
  /** Warnings that say where the server will deviate from the setting. */
  readonly warnings: readonly string[];
}

const getVersion = (suite: string): TlsVersion => (TLS_13_SUITES.includes(suite) ? 'TLSv1.3' : 'TLSv1.2');

function isAvailable(suite: string): boolean {
  try {
    createSecureContext({ ciphers: suite });
    return true;
  } catch {
    return false;
  }
}

function limitVersions(versions: readonly TlsVersion[]): SecureContextOptions {
  const [lowest = 'TLSv1.2'] = versions;
  return { minVersion: lowest, maxVersion: versions.at(-1) ?? lowest };
}

/**
 * Converts the configured cipher suites and protocol versions to Node's TLS options.
 *
 * @throws UsageError if none of the listed suites can be used.
 */
export function planCipherSuites({ ciphers, javaSuiteNames, versions, keyStore }: CommonTlsSettings): CipherSuitePlan {
  if (ciphers === null) return { options: limitVersions(versions), warnings: [] };

  const key = keyStore.key.replace('keyStore.location', 'ciphersuites');
  const listed = ciphers.split(':');
  const enabled = listed.filter((suite) => versions.includes(getVersion(suite)));
  const usable = enabled.filter(isAvailable);
  const missing = enabled.filter((suite) => !usable.includes(suite));
  const missingNames = missing.map((suite) => javaSuiteNames?.[listed.indexOf(suite)] ?? suite);

  const unsupportedMessage = `${CRYPTO_RUNTIME_LABEL} does not support ${missingNames.join(', ')}`;
  if (usable.length === 0) {
    const problem =
      missing.length > 0
        ? unsupportedMessage
        : `none of the listed cipher suites can be used with ${versions.join(' or ')}`;
    const example = versions.includes('TLSv1.2') ? 'an ECDHE suite with GCM' : 'a TLS 1.3 suite';
    throw new UsageError('Tls', `${key}: ${problem}. Add ${example}.`);
  }

  // Disable each TLS version for which no cipher suite is listed, as Java does. Otherwise Node would accept TLS 1.3
  // with its default suites.
  const usableVersions = versions.filter((version) => usable.some((suite) => getVersion(suite) === version));
  const warnings =
    missing.length > 0 ? [`${key}: ${unsupportedMessage}. The server uses the other listed suites.`] : [];
  const unlisted = TLS_13_SUITES.filter((suite) => !usable.includes(suite));
  if (USES_BORINGSSL && usableVersions.includes('TLSv1.3') && unlisted.length > 0) {
    warnings.push(
      `${key}: ${CRYPTO_RUNTIME_LABEL} cannot restrict TLS 1.3 suites, so the server also accepts ${unlisted.join(', ')}. To enforce the list, enable only TLSv1.2 or run the server on Node.`,
    );
  }

  // OpenSSL never selects a DHE suite unless the server has Diffie-Hellman parameters.
  const dhe = usable.some((suite) => suite.startsWith('DHE-')) ? { dhparam: 'auto' } : {};
  return { options: { ...limitVersions(usableVersions), ...dhe, ciphers: usable.join(':') }, warnings };
}
