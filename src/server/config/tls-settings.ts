/**
 * Reads and validates the `ssl.` keys of the client port (X509Util, ClientX509Util, SSLContextAndOptions). The quorum
 * ports share most of this code. Key and certificate files are only named here; the listener reads them.
 */

import { ConfigError } from './config-error.ts';
import { parseCipherSuites, parseTlsVersions, TLS_VERSIONS, type TlsVersion } from './tls-names.ts';
import { ConfigKeyReader } from './keys/key-reader.ts';
import { X509_PROVIDER_CLASS } from './provider-classes.ts';
import { parseConfigBoolean } from './value-parsers.ts';
import type { JavaProperties } from './zoo-cfg.ts';

/** The location and password of a key store or trust store. */
export interface KeyStoreSettings {
  /** The configuration key that specifies the file, for use in error messages. */
  readonly key: string;
  readonly location: string;
  readonly password: string;
  /** The path of a file that contains the password. It takes precedence over `password`. */
  readonly passwordPath: string | null;
}

export interface TlsSettings {
  readonly keyStore: KeyStoreSettings;
  /** The trust store, or null if no client certificate is trusted. */
  readonly trustStore: KeyStoreSettings | null;
  /** Whether a client certificate is required, optional or not requested. */
  readonly clientAuth: 'need' | 'want' | 'none';
  /** The enabled TLS versions, as a contiguous range in ascending order. */
  readonly versions: readonly TlsVersion[];
  /** An OpenSSL cipher string, or null for OpenSSL's defaults. */
  readonly ciphers: string | null;
  /** The Java names of the suites in `ciphers`, in the same order. */
  readonly javaSuiteNames?: readonly string[];
  /**
   * How long a port that accepts both TLS and plaintext (port unification) waits for a client's first bytes. Those
   * bytes show whether the client uses TLS.
   */
  readonly detectionTimeoutMs: number;
  /** The maximum number of concurrent handshakes, or 0 for no limit (netty.server.outstandingHandshake.limit). */
  readonly handshakesMax: number;
  /**
   * Whether changed key and certificate files are reloaded for new connections (client.certReload,
   * sslQuorumReloadCertFiles).
   */
  readonly reload: boolean;
}

const PREFIX = 'zookeeper.ssl.';
const DEFAULT_DETECTION_TIMEOUT_MS = 5_000;
/** Flags that enable features which this server does not implement. */
const UNSUPPORTED_FLAGS = ['ssl.crl', 'ssl.ocsp', 'ssl.clientHostnameVerification'];

/** The TLS settings that client ports and quorum ports have in common. */
export type CommonTlsSettings = Omit<TlsSettings, 'handshakesMax' | 'reload'>;

/**
 * Reads the TLS settings of the client port.
 *
 * @throws ConfigError with a message that names the invalid key.
 */
export function readTlsSettings(properties: JavaProperties): TlsSettings {
  rejectUnsupported(properties);
  const port = readCommonTlsSettings(properties, 'ssl.');
  if (port.clientAuth === 'need' && port.trustStore === null) {
    throw new ConfigError(
      'ssl.trustStore.location is not set. Set it to verify client certificates, or set ssl.clientAuth=none',
    );
  }
  const keys = new ConfigKeyReader(properties);
  return {
    ...port,
    handshakesMax: Math.max(0, keys.number('netty.server.outstandingHandshake.limit')),
    reload: keys.flag('client.certReload'),
  };
}

/**
 * Reads the TLS keys that client ports and quorum ports have in common.
 *
 * @param prefix The prefix of the keys, such as `ssl.`.
 * @throws ConfigError with a message that names the invalid key.
 */
export function readCommonTlsSettings(properties: JavaProperties, prefix: string): CommonTlsSettings {
  const keys = new ConfigKeyReader(properties, { blankIsUnset: true });
  const get = (name: string): string | null => keys.text(prefix + name)?.trim() ?? null;
  const keyStore = readStore(prefix, 'keyStore', get);
  if (keyStore === null)
    throw new ConfigError(`${prefix}keyStore.location is not set. A TLS port requires a private key and a certificate`);
  const suites = get('ciphersuites');
  const detectionMs = keys.number(`${prefix}handshakeDetectionTimeoutMillis`);
  return {
    keyStore,
    trustStore: readStore(prefix, 'trustStore', get),
    clientAuth: readClientAuth(prefix, get('clientAuth')),
    versions: readVersions(prefix, get),
    ciphers: suites === null ? null : parseCipherSuites(`${prefix}ciphersuites`, suites),
    ...(suites === null ? {} : { javaSuiteNames: suites.split(',').map((name) => name.trim()) }),
    detectionTimeoutMs: detectionMs < 1 ? DEFAULT_DETECTION_TIMEOUT_MS : detectionMs,
  };
}

function rejectUnsupported(properties: JavaProperties): void {
  for (const key of UNSUPPORTED_FLAGS) {
    const text = properties.get(`zookeeper.${key}`);
    if (text !== undefined && parseConfigBoolean(key, text)) throw new ConfigError(`${key}=${text}: not supported`);
  }
  const supplier = properties.get(`${PREFIX}context.supplier.class`);
  if (supplier !== undefined)
    throw new ConfigError(
      `ssl.context.supplier.class=${supplier}: not supported, because the embedded server cannot load Java classes`,
    );
  for (const name of properties.keys()) {
    // Reject the `ssl.x509.*` keys, which only forks of ZooKeeper support. These keys change how a client's identity is
    // derived from its certificate. This server always uses the certificate's subject name.
    if (name.startsWith(`${PREFIX}x509.`)) throw new ConfigError(`${name.slice('zookeeper.'.length)}: not supported`);
  }
  const provider = properties.get(`${PREFIX}authProvider`)?.trim() ?? 'x509';
  if (provider !== 'x509') throw new ConfigError(`ssl.authProvider=${provider}: only x509 is supported`);
  const providerClass = properties.get('zookeeper.authProvider.x509')?.trim() ?? X509_PROVIDER_CLASS;
  if (providerClass !== X509_PROVIDER_CLASS) throw new ConfigError(`authProvider.x509=${providerClass}: not supported`);
}

function readStore(
  prefix: string,
  name: 'keyStore' | 'trustStore',
  get: (name: string) => string | null,
): KeyStoreSettings | null {
  const location = get(`${name}.location`);
  if (location === null) return null;
  checkStoreType(`${prefix}${name}`, get(`${name}.type`));
  return {
    key: `${prefix}${name}.location`,
    location,
    password: get(`${name}.password`) ?? '',
    passwordPath: get(`${name}.passwordPath`),
  };
}

/**
 * The key store types that Apache's KeyStoreFileType defines. The configured type is only validated. The actual format
 * is detected from the file's contents, because since Java 9 keytool writes PKCS#12 data even into .jks files.
 */
const STORE_TYPES: ReadonlySet<string> = new Set(['PEM', 'PKCS12', 'JKS']);

function checkStoreType(key: string, type: string | null): void {
  if (type !== null && !STORE_TYPES.has(type.toUpperCase()))
    throw new ConfigError(`${key}.type=${type}: not supported. Use PEM, PKCS12 or JKS`);
}

function readClientAuth(prefix: string, text: string | null): TlsSettings['clientAuth'] {
  const value = text?.toLowerCase() ?? 'need';
  if (value === 'need' || value === 'want' || value === 'none') return value;
  throw new ConfigError(`${prefix}clientAuth=${text}: must be need, want or none`);
}

/**
 * Returns the enabled TLS versions. If ssl.enabledProtocols is set, it lists them. Otherwise ssl.protocol names the
 * highest version, and lower versions are enabled too, as in Java. The default includes TLS 1.3, as on Apache's servers
 * after 3.8.1.
 */
function readVersions(prefix: string, get: (name: string) => string | null): readonly TlsVersion[] {
  const protocol = get('protocol');
  const highest =
    protocol === null || protocol === 'TLS' ? 'TLSv1.3' : parseTlsVersions(`${prefix}protocol`, protocol)[0];
  const enabled = get('enabledProtocols');
  if (enabled !== null) return parseTlsVersions(`${prefix}enabledProtocols`, enabled);
  return TLS_VERSIONS.slice(0, TLS_VERSIONS.indexOf(highest ?? 'TLSv1.3') + 1);
}
