/** Keys and certificates from files, as Node's TLS takes them. Nothing of what they hold gets into a message. */

import { readFile } from 'node:fs/promises';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import { constants } from 'node:crypto';
import { UsageError } from '../../core/model/errors.ts';
import type { StoreSettings, TlsSettings } from '../../server/config/tls-settings.ts';
import { readTextFile } from '../files/text-files.ts';
import { Unreadable, type KeyFileContents } from '../key-files/contents.ts';
import { identityOf, readKeyFile } from '../key-files/key-file.ts';
import { TLS_ALGORITHMS } from '../runtime/crypto-library.ts';
import { planCipherSuites } from './cipher-suites.ts';

/**
 * Reads the files of a port for TLS.
 *
 * @throws UsageError naming the key and the file that cannot be used, and how to make one that can
 */
export async function loadSecureOptions(settings: TlsSettings): Promise<SecureContextOptions> {
  const { keyStore, trustStore } = settings;
  const own = await readKeyStore(keyStore);
  const trusted = trustStore === null ? [] : await readTrustStore(trustStore);
  const options: SecureContextOptions = {
    ...TLS_ALGORITHMS,
    ...planCipherSuites(settings).options,
    ...own,
    // An empty list: without one Node would trust the whole world's authorities.
    ca: trusted,
    // Whatever is in a Java trust store is trusted by itself, also what somebody else has signed.
    allowPartialTrustChain: true,
    // Java refuses renegotiation that a client begins; its order of ciphers is the server's as well.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
    honorCipherOrder: true,
  };
  try {
    createSecureContext(options);
    return options;
  } catch (error) {
    throw unusable(keyStore, `TLS cannot use it (${codeOf(error)})`);
  }
}

/** The key with its certificates, apart: of a PKCS#12 file as a whole Node would trust whoever has signed the server's own. */
async function readKeyStore(store: StoreSettings): Promise<SecureContextOptions> {
  const { keys, certificates } = await readStore(store);
  return use(store, () => {
    if (keys.length === 0 || certificates.length === 0)
      throw new Unreadable('a private key and its certificates are needed in it');
    const own = identityOf(keys, certificates);
    return { key: own.key, cert: own.certificates.join('') };
  });
}

async function readTrustStore(store: StoreSettings): Promise<string[]> {
  const { certificates } = await readStore(store);
  if (certificates.length === 0) throw unusable(store, 'no certificate is in it');
  return [...certificates];
}

async function readStore(store: StoreSettings): Promise<KeyFileContents> {
  const bytes = await readStoreFile(store);
  const password = await readPassword(store);
  return use(store, () => readKeyFile(bytes, password === '' ? null : password));
}

/** Does something with what a file holds; what is wrong with it is told with its name. */
function use<T>(store: StoreSettings, make: () => T): T {
  try {
    return make();
  } catch (error) {
    if (error instanceof Unreadable) throw unusable(store, error.message);
    throw error;
  }
}

const unusable = ({ key, location }: StoreSettings, reason: string): UsageError =>
  new UsageError('Tls', `${key}=${location}: ${reason}`);

async function readStoreFile({ key, location }: StoreSettings): Promise<Buffer> {
  try {
    return await readFile(location);
  } catch (error) {
    throw new UsageError('Tls', `${key}=${location}: the file cannot be read (${codeOf(error)})`);
  }
}

/** One line end behind the password does not count (SecretUtils.readSecret). */
async function readPassword({ key, password, passwordPath }: StoreSettings): Promise<string> {
  if (passwordPath === null) return password;
  try {
    return (await readTextFile(passwordPath)).replace(/\r?\n$/, '');
  } catch (error) {
    throw new UsageError(
      'Tls',
      `${key.replace('location', 'passwordPath')}=${passwordPath}: the file cannot be read (${codeOf(error)})`,
    );
  }
}

const codeOf = (error: unknown): string => (error as { readonly code?: string }).code ?? 'unknown error';
