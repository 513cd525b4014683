/**
 * Loads the key and certificate files of a connection's TLS settings into the form that Node's TLS needs. They are
 * reloaded when they change.
 */

import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import type { MessageText } from '#core/base/keyed-message.ts';
import { fileMessages } from '#core/messages/files.ts';
import { keyFileMessages } from '#core/messages/key-files.ts';
import { networkMessages } from '#core/messages/network.ts';
import type { RouteSettings } from '#app/shared/service/ports.ts';
import { localHomeDirectoryAccess } from '../../files/home-folder.ts';
import { Unreadable, type KeyFileContents } from '../../key-files/contents.ts';
import type { PemKeyWithChain } from '../../key-files/key-file.ts';
import { TLS_ALGORITHM_OPTIONS } from '../../runtime/crypto-library.ts';
import { computeFileChangeFingerprint } from '../../tls/store-watch.ts';
import { readRegularFile } from '../../transfer/regular-file.ts';
import { DialError } from '../dial.ts';
import { loadSystemCaCertificates } from './ca-certificates.ts';

export type TlsAccessSettings = NonNullable<RouteSettings['access']['tls']> & Pick<RouteSettings, 'skipsHostCheck'>;
export type TlsFileSetting = 'trustFile' | 'certificateFile' | 'keyFile';

/** Thrown if a file in the TLS settings cannot be used. `file` names the setting. */
export class TlsFileError extends DialError {
  readonly file: TlsFileSetting;

  constructor(file: TlsFileSetting, message: MessageText, code: 'TlsFile' | 'TlsFilePassword') {
    super(message, { layer: 'tls', code });
    this.file = file;
  }
}

export interface TlsClientCredentials {
  readonly context: SecureContext;
  /** The trusted CA certificates, in PEM. */
  readonly trusted: readonly string[];
  /** Whether a client certificate is configured. */
  readonly hasClientCertificate: boolean;
}

const READ_ERROR_MESSAGES: Readonly<Record<string, MessageText>> = {
  ENOENT: fileMessages.notFound(),
  FileFailed: fileMessages.notRegular(),
};

export class TlsCredentialsLoader {
  readonly #settings: Pick<TlsAccessSettings, TlsFileSetting>;
  readonly #secrets: RouteSettings['secrets'];
  #signature: string | null = null;
  #credentials: Promise<TlsClientCredentials> | null = null;

  constructor(settings: Pick<TlsAccessSettings, TlsFileSetting>, secrets: RouteSettings['secrets']) {
    this.#settings = settings;
    this.#secrets = secrets;
  }

  /**
   * Returns the credentials, and reads the files again if they have changed.
   *
   * @throws TlsFileError with code TlsFilePassword if a different password may help, and otherwise with code TlsFile.
   */
  async load(): Promise<TlsClientCredentials> {
    const { trustFile, certificateFile, keyFile } = this.#settings;
    const signature = await computeFileChangeFingerprint(
      [trustFile, certificateFile, keyFile]
        .filter((file) => file !== null)
        .map((file) => localHomeDirectoryAccess.expand(file)),
    );
    if (this.#credentials === null || signature !== this.#signature) {
      this.#signature = signature;
      this.#credentials = this.#read();
    }
    return this.#credentials;
  }

  async #read(): Promise<TlsClientCredentials> {
    const { trustFile } = this.#settings;
    const trusted = trustFile === null ? await loadSystemCaCertificates() : await this.#readTrustedCertificates();
    const identity = await this.#readClientIdentity();
    const options: SecureContextOptions = {
      ...TLS_ALGORITHM_OPTIONS,
      ca: [...trusted],
      // Every certificate in the trust file is a trust anchor, even an intermediate one, as in Java.
      allowPartialTrustChain: trustFile !== null,
      minVersion: 'TLSv1.2',
      maxVersion: 'TLSv1.3',
      ...(identity === null ? {} : { key: identity.key, cert: identity.certificates.join('') }),
    };
    try {
      return { context: createSecureContext(options), trusted, hasClientCertificate: identity !== null };
    } catch (error) {
      const { code } = error as { readonly code?: string };
      throw createFileError(
        identity === null ? 'trustFile' : 'certificateFile',
        identity === null ? trustFile : this.#settings.certificateFile,
        new Unreadable(keyFileMessages.rejectedByLibrary({ code: code ?? networkMessages.unknownError() })),
      );
    }
  }

  async #readTrustedCertificates(): Promise<readonly string[]> {
    return this.#withKeyFile('trustFile', ({ certificates }) => {
      if (certificates.length === 0) throw new Unreadable(keyFileMessages.noCertificate());
      return certificates;
    });
  }

  async #readClientIdentity(): Promise<PemKeyWithChain | null> {
    const { certificateFile, keyFile } = this.#settings;
    if (certificateFile === null && keyFile === null) return null;
    if (certificateFile === null)
      throw createFileError('keyFile', keyFile, new Unreadable(keyFileMessages.certificateMissing()));

    const { findKeyWithChain } = await import('../../key-files/key-file.ts');
    if (keyFile === null) {
      return this.#withKeyFile('certificateFile', ({ keys, certificates }) => {
        if (certificates.length === 0) throw new Unreadable(keyFileMessages.noCertificate());
        if (keys.length === 0) throw new Unreadable(keyFileMessages.keyMissing());
        return findKeyWithChain(keys, certificates);
      });
    }
    const certificates = await this.#withKeyFile('certificateFile', (contents) => {
      if (contents.certificates.length === 0) throw new Unreadable(keyFileMessages.noCertificate());
      return contents.certificates;
    });
    return this.#withKeyFile('keyFile', ({ keys }) => findKeyWithChain(keys, certificates));
  }

  /** Reads a key file and passes its contents to `extract`. Any error becomes a TlsFileError that names the file. */
  async #withKeyFile<T>(name: TlsFileSetting, extract: (contents: KeyFileContents) => T): Promise<T> {
    // Most connections have no key file, so commands start without these readers.
    const { readKeyFile } = await import('../../key-files/key-file.ts');
    const file = this.#settings[name] as string;
    try {
      const bytes = await readRegularFile(localHomeDirectoryAccess.expand(file));
      return extract(readKeyFile(bytes, this.#secrets[name] ?? null));
    } catch (error) {
      // An I/O error may be transient. Clear the stored file signature, so that the next load reads the file again.
      // Keep the signature if the content is invalid, because the content stays invalid until the file changes.
      if (!(error instanceof Unreadable)) this.#signature = null;
      throw createFileError(name, file, error);
    }
  }
}

function createFileError(name: TlsFileSetting, file: string | null, error: unknown): TlsFileError {
  const isContentError = error instanceof Unreadable;
  const { code } = error as { readonly code?: string };
  const cause = isContentError
    ? error.text
    : (READ_ERROR_MESSAGES[code ?? ''] ?? keyFileMessages.readFailed({ code: code ?? networkMessages.unknownError() }));
  return new TlsFileError(
    name,
    keyFileMessages[name]({ file: file ?? '', cause }),
    isContentError && error.password ? 'TlsFilePassword' : 'TlsFile',
  );
}
