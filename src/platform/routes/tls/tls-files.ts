/** The files of a connection's TLS settings, as Node's TLS takes them. They are read again when they have changed. */

import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import type { WaySettings } from '../../../app/service/ports.ts';
import { Unreadable, type KeyFileContents } from '../../key-files/contents.ts';
import { identityOf, readKeyFile, type Identity } from '../../key-files/key-file.ts';
import { TLS_ALGORITHMS } from '../../runtime/crypto-library.ts';
import { fileSignature } from '../../tls/store-watch.ts';
import { readRegular } from '../../transfer/regular-file.ts';
import { DialError } from '../dial.ts';
import { systemAuthorities } from './authorities.ts';

export type TlsAccess = NonNullable<WaySettings['access']['tls']>;
export type TlsFileName = 'trustFile' | 'certificateFile' | 'keyFile';

/** A file of the settings that cannot be used. */
export class TlsFileError extends DialError {
  readonly file: TlsFileName;

  constructor(file: TlsFileName, message: string, code: 'TlsFile' | 'TlsFilePassword') {
    super(message, { layer: 'tls', code });
    this.file = file;
  }
}

export interface TlsKeys {
  readonly context: SecureContext;
  /** Authorities, in PEM. */
  readonly trusted: readonly string[];
  /** Whether there is a certificate of one's own to show. */
  readonly hasOwn: boolean;
}

const NAMES: Readonly<Record<TlsFileName, string>> = {
  trustFile: 'the file of trusted authorities',
  certificateFile: 'the file with the client certificate',
  keyFile: 'the file with the key of the client certificate',
};

const NOT_READ: Readonly<Record<string, string>> = {
  ENOENT: 'it is not there',
  FileFailed: 'it is a folder, a pipe or a device, not a file',
};

export class TlsFiles {
  readonly #settings: TlsAccess;
  readonly #secrets: WaySettings['secrets'];
  #signature: string | null = null;
  #keys: Promise<TlsKeys> | null = null;

  constructor(settings: TlsAccess, secrets: WaySettings['secrets']) {
    this.#settings = settings;
    this.#secrets = secrets;
  }

  /** @throws TlsFileError TlsFile, or TlsFilePassword where another password may help; each names the file */
  async keys(): Promise<TlsKeys> {
    const { trustFile, certificateFile, keyFile } = this.#settings;
    const signature = await fileSignature([trustFile, certificateFile, keyFile].filter((file) => file !== null));
    if (this.#keys === null || signature !== this.#signature) {
      this.#signature = signature;
      this.#keys = this.#read();
    }
    return this.#keys;
  }

  async #read(): Promise<TlsKeys> {
    const { trustFile } = this.#settings;
    const trusted = trustFile === null ? await systemAuthorities() : await this.#trusted();
    const own = await this.#identity();
    const options: SecureContextOptions = {
      ...TLS_ALGORITHMS,
      ca: [...trusted],
      // Whatever somebody puts into a file of trusted certificates is trusted by itself, as in Java.
      allowPartialTrustChain: trustFile !== null,
      minVersion: 'TLSv1.2',
      maxVersion: 'TLSv1.3',
      ...(own === null ? {} : { key: own.key, cert: own.certificates.join('') }),
    };
    try {
      return { context: createSecureContext(options), trusted, hasOwn: own !== null };
    } catch (error) {
      const { code } = error as { readonly code?: string };
      throw failure(
        own === null ? 'trustFile' : 'certificateFile',
        own === null ? trustFile : this.#settings.certificateFile,
        new Unreadable(`TLS cannot use it (${code ?? 'unknown error'})`),
      );
    }
  }

  async #trusted(): Promise<readonly string[]> {
    return this.#use('trustFile', ({ certificates }) => {
      if (certificates.length === 0) throw new Unreadable('no certificate is in it');
      return certificates;
    });
  }

  async #identity(): Promise<Identity | null> {
    const { certificateFile, keyFile } = this.#settings;
    if (certificateFile === null && keyFile === null) return null;
    if (certificateFile === null)
      throw failure(
        'keyFile',
        keyFile,
        new Unreadable('the certificate that belongs to it is missing: choose its file as well'),
      );
    if (keyFile === null) {
      return this.#use('certificateFile', ({ keys, certificates }) => {
        if (certificates.length === 0) throw new Unreadable('no certificate is in it');
        if (keys.length === 0) throw new Unreadable('its key is not in it: choose the file with the key as well');
        return identityOf(keys, certificates);
      });
    }
    const certificates = await this.#use('certificateFile', (contents) => {
      if (contents.certificates.length === 0) throw new Unreadable('no certificate is in it');
      return contents.certificates;
    });
    return this.#use('keyFile', ({ keys }) => identityOf(keys, certificates));
  }

  /** Reads a file and makes something of it; what goes wrong is told with its name. */
  async #use<T>(name: TlsFileName, make: (contents: KeyFileContents) => T): Promise<T> {
    const file = this.#settings[name] as string;
    try {
      return make(readKeyFile(await readRegular(file), this.#secrets[name] ?? null));
    } catch (error) {
      // The disk may do better the next time; what is in the file stays as it is.
      if (!(error instanceof Unreadable)) this.#signature = null;
      throw failure(name, file, error);
    }
  }
}

function failure(name: TlsFileName, file: string | null, error: unknown): TlsFileError {
  const known = error instanceof Unreadable;
  const { code } = error as { readonly code?: string };
  const reason = known ? error.message : (NOT_READ[code ?? ''] ?? `it cannot be read (${code ?? 'unknown error'})`);
  return new TlsFileError(
    name,
    `${NAMES[name]}, ${file ?? ''}: ${reason}`,
    known && error.password ? 'TlsFilePassword' : 'TlsFile',
  );
}
