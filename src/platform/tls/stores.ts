/**
 * Loads a server's key store and trust store into options for Node's TLS. Error messages never include the content of
 * the files.
 */

import { readFile } from 'node:fs/promises';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { constants } from 'node:crypto';
import { prefixMessage, type MessageText } from '../../core/base/keyed-message.ts';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { KeyStoreSettings, TlsSettings } from '../../server/config/tls-settings.ts';
import { readTextFile } from '../files/text-files.ts';
import { Unreadable, type KeyFileContents } from '../key-files/contents.ts';
import { findKeyWithChain, readKeyFile } from '../key-files/key-file.ts';
import { TLS_ALGORITHM_OPTIONS } from '../runtime/crypto-library.ts';
import { planCipherSuites } from './cipher-suites.ts';

/**
 * Loads the key store and the trust store of a TLS port.
 *
 * @throws UsageError that names the setting, the file and the problem if a store cannot be used.
 */
export async function loadSecureContextOptions(settings: TlsSettings): Promise<SecureContextOptions> {
  const { keyStore, trustStore } = settings;
  const identity = await readKeyStore(keyStore);
  const trusted = trustStore === null ? [] : await readTrustStore(trustStore);
  const options: SecureContextOptions = {
    ...TLS_ALGORITHM_OPTIONS,
    ...planCipherSuites(settings).options,
    ...identity,
    // Always pass a list, even an empty one. Without it, Node would trust all public CAs.
    ca: trusted,
    // Every certificate in a Java trust store is a trust anchor, even if it is not self-signed.
    allowPartialTrustChain: true,
    // Like Java, reject client-initiated renegotiation and prefer the server's cipher order.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
    honorCipherOrder: true,
  };
  try {
    createSecureContext(options);
    return options;
  } catch (error) {
    throw createStoreError(keyStore, keyFileMessages.rejectedByLibrary({ code: getErrorCode(error) }));
  }
}

/**
 * Reads the private key and its certificate chain, and returns them as the TLS options `key` and `cert`. A PKCS#12 file
 * is not passed to Node.js as a whole, because Node.js would then also trust the CA that signed the server's
 * certificate.
 */
async function readKeyStore(store: KeyStoreSettings): Promise<SecureContextOptions> {
  const { keys, certificates } = await readStore(store);
  return withStoreErrors(store, () => {
    if (keys.length === 0 || certificates.length === 0) throw new Unreadable(keyFileMessages.keyOrCertificateMissing());
    const identity = findKeyWithChain(keys, certificates);
    return { key: identity.key, cert: identity.certificates.join('') };
  });
}

async function readTrustStore(store: KeyStoreSettings): Promise<string[]> {
  const { certificates } = await readStore(store);
  if (certificates.length === 0) throw createStoreError(store, keyFileMessages.noCertificate());
  return [...certificates];
}

async function readStore(store: KeyStoreSettings): Promise<KeyFileContents> {
  const bytes = await readStoreFile(store);
  const password = await readPassword(store);
  return withStoreErrors(store, () => {
    try {
      return readKeyFile(bytes, password === '' ? null : password);
    } catch (error) {
      if (!(error instanceof Unreadable) || !error.password || password === password.trim()) throw error;
      throw new Unreadable(keyFileMessages.passwordWhitespace(), { password: true });
    }
  });
}

/** Runs `work` and converts an `Unreadable` error to a UsageError that names the store. */
function withStoreErrors<T>(store: KeyStoreSettings, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof Unreadable) throw createStoreError(store, error.text);
    throw error;
  }
}

const createStoreError = ({ key, location }: KeyStoreSettings, reason: MessageText): UsageError =>
  new UsageError('Tls', prefixMessage(`${key}=${location}`, reason));

async function readStoreFile({ key, location }: KeyStoreSettings): Promise<Buffer> {
  try {
    return await readFile(location);
  } catch (error) {
    throw new UsageError('Tls', `${key}=${location}: cannot read the file (${getErrorCode(error)})`);
  }
}

/**
 * Returns the store's password. One trailing newline in a password file is ignored, as in Apache's
 * SecretUtils.readSecret.
 */
async function readPassword({ key, password, passwordPath }: KeyStoreSettings): Promise<string> {
  if (passwordPath === null) return password;
  try {
    return (await readTextFile(passwordPath)).replace(/\r?\n$/, '');
  } catch (error) {
    if (error instanceof UsageError) throw new UsageError('Tls', error.message);
    throw new UsageError(
      'Tls',
      `${key.replace('location', 'passwordPath')}=${passwordPath}: cannot read the file (${getErrorCode(error)})`,
    );
  }
}

const getErrorCode = (error: unknown): string => (error as { readonly code?: string }).code ?? 'unknown error';
