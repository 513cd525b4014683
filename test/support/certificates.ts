/**
 * Creates a CA and certificates for tests with the openssl command. The files are in a temporary directory that is
 * removed when the test process exits. Requires the test prerequisite `openssl`.
 */

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTemporaryDirectory } from './process-guard.ts';
import { requirePrerequisites } from './requirements.ts';

export interface TestCertificate {
  /** The private key and the certificate as PEM text. */
  readonly key: string;
  readonly certificate: string;
  readonly keyFile: string;
  readonly certificateFile: string;
  /** A file that contains both the key and the certificate, as a PEM key store does. */
  readonly pemFile: string;
}

const ec = (curve: string): string[] => ['EC', '-pkeyopt', `ec_paramgen_curve:${curve}`];
const KEY_TYPES = {
  'P-256': ec('P-256'),
  'P-384': ec('P-384'),
  'P-521': ec('P-521'),
  secp256k1: ec('secp256k1'),
  Ed25519: ['ED25519'],
  Ed448: ['ED448'],
  RSA: ['RSA'],
  'RSA-1024': ['RSA', '-pkeyopt', 'rsa_keygen_bits:1024'],
  'RSA-PSS': ['RSA-PSS'],
};
export type CertificateKeyType = keyof typeof KEY_TYPES;

export interface CertificateIssueOptions {
  /** The subject in OpenSSL's format, such as `/O=Test/CN=alice`. A `+` joins the attributes of a multi-valued RDN. */
  readonly subject: string;
  /**
   * OpenSSL's string_mask, which selects the ASN.1 string types for the subject: `utf8only`, `nombstr`, `default`, or a
   * number.
   */
  readonly stringMask?: string;
  /** The value of the subjectAltName extension. */
  readonly names?: string;
  /** The validity period in days from now. A negative value creates a certificate that expired so many days ago. */
  readonly days?: number;
  /** The value of the extendedKeyUsage extension. */
  readonly usage?: string;
  /** The password that encrypts the private key. */
  readonly password?: string;
  /** The algorithm or curve of the private key. The default is P-256. */
  readonly keyType?: CertificateKeyType;
  /** Options of `openssl x509` for the signature. */
  readonly signature?: readonly string[];
  /** Whether the certificate is a CA certificate, which may sign others. */
  readonly signs?: boolean;
  /**
   * The first day of validity, such as `20990101`, instead of today. The certificate is then valid for one year, and
   * `days` is ignored.
   */
  readonly from?: string;
}

/** Two days such as `20990101`. */
interface Validity {
  readonly start: string;
  readonly end: string;
}

/** Returns null for a certificate that is valid from today. */
function findValidity({ from, days = 0 }: CertificateIssueOptions): Validity | null {
  if (from !== undefined) return { start: from, end: `${Number(from.slice(0, 4)) + 1}${from.slice(4)}` };
  const end = new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10).replaceAll('-', '');
  return days < 0 ? { start: '20200101', end } : null;
}

export class TestCertificateAuthority {
  readonly directory: string;
  readonly own: TestCertificate;
  #count = 0;

  /**
   * Creates a CA in a new temporary directory.
   *
   * @param parent The CA that signs this CA's certificate. Without it, the certificate is self-signed.
   */
  constructor(
    subject = '/O=Zooscope tests/CN=Authority',
    parent?: TestCertificateAuthority,
    keyType: CertificateKeyType = 'P-256',
  ) {
    this.directory = createTemporaryDirectory('zooscope-tls-');
    this.own =
      parent === undefined
        ? this.#createCertificate({ subject, signs: true, keyType }, null)
        : parent.issue({ subject, signs: true, keyType });
  }

  /** Creates a certificate that is signed by this CA. */
  issue(options: CertificateIssueOptions): TestCertificate {
    return this.#createCertificate(options, this.own);
  }

  /** Runs openssl in the CA's directory. */
  openssl(args: readonly string[], input = ''): string {
    const { command } = requirePrerequisites('openssl').openssl;
    return execFileSync(command, args, {
      cwd: this.directory,
      encoding: 'utf8',
      input,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
  }

  /** Runs the keytool of the Java installation. */
  keytool(args: readonly string[]): void {
    const { command } = requirePrerequisites('java').java;
    execFileSync(command.replace(/java([^/\\]*)$/, 'keytool$1'), ['-J-XX:TieredStopAtLevel=1', ...args], {
      cwd: this.directory,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  }

  /** Returns the path of a file in the CA's directory, and writes `text` to it if given. */
  file(name: string, text?: string): string {
    const path = join(this.directory, name);
    if (text !== undefined) writeFileSync(path, text);
    return path;
  }

  /**
   * Creates a PKCS#12 file with a key and its certificate, or with certificates only, and returns its path.
   *
   * @param extraArgs Additional options for `openssl pkcs12`.
   */
  pkcs12(
    certificate: TestCertificate,
    password: string,
    contents: 'key' | 'certificates',
    extraArgs: readonly string[] = [],
  ): string {
    this.#count++;
    const file = this.file(`store-${this.#count}.p12`);
    const source =
      contents === 'key'
        ? ['-inkey', certificate.keyFile, '-in', certificate.certificateFile]
        : ['-nokeys', '-in', certificate.certificateFile];
    this.openssl(['pkcs12', '-export', ...source, '-out', file, '-passout', `pass:${password}`, ...extraArgs]);
    return file;
  }

  #createCertificate(options: CertificateIssueOptions, signer: TestCertificate | null): TestCertificate {
    this.#count++;
    const numberedFile = (end: string): string => this.file(`${this.#count}${end}`);
    const keyFile = numberedFile('.key');
    const certificateFile = numberedFile('.crt');
    const pemFile = numberedFile('.pem');
    const cipher = options.password === undefined ? [] : ['-aes256', '-pass', `pass:${options.password}`];
    this.openssl(['genpkey', '-algorithm', ...KEY_TYPES[options.keyType ?? 'P-256'], '-out', keyFile, ...cipher]);
    const extensions = [
      `basicConstraints=critical,CA:${options.signs === true ? 'TRUE' : 'FALSE'}`,
      ...(options.names === undefined ? [] : [`subjectAltName=${options.names}`]),
      ...(options.usage === undefined ? [] : [`extendedKeyUsage=${options.usage}`]),
    ];
    const config = this.file(
      `${this.#count}.cnf`,
      [
        '[req]',
        'distinguished_name=name',
        `string_mask=${options.stringMask ?? 'utf8only'}`,
        'utf8=yes',
        '[name]',
        '[extensions]',
        ...extensions,
        '',
      ].join('\n'),
    );
    const request = numberedFile('.csr');
    const passphraseArgs = options.password === undefined ? [] : ['-passin', `pass:${options.password}`];
    this.openssl([
      'req',
      '-new',
      '-utf8',
      '-multivalue-rdn',
      '-config',
      config,
      '-key',
      keyFile,
      ...passphraseArgs,
      '-subj',
      options.subject,
      '-out',
      request,
    ]);
    // `openssl x509` of newer releases refuses a negative number of days.
    const validity = findValidity(options);
    if (validity === null) {
      const signing =
        signer === null
          ? ['-key', keyFile]
          : ['-CA', signer.certificateFile, '-CAkey', signer.keyFile, '-CAcreateserial'];
      this.openssl([
        'x509',
        '-req',
        '-in',
        request,
        ...signing,
        '-days',
        String(options.days ?? 30),
        ...(options.signature ?? []),
        '-extfile',
        config,
        '-extensions',
        'extensions',
        '-out',
        certificateFile,
      ]);
    } else {
      this.#signWithDates(validity, signer ?? this.own, { request, config, certificateFile });
    }
    const key = readFileSync(keyFile, 'utf8');
    const certificate = readFileSync(certificateFile, 'utf8');
    writeFileSync(pemFile, key + certificate);
    return { key, certificate, keyFile, certificateFile, pemFile };
  }

  /** Signs with `openssl ca`, because `openssl x509` always starts the validity period today. */
  #signWithDates(
    { start, end }: Validity,
    signer: TestCertificate,
    files: { readonly request: string; readonly config: string; readonly certificateFile: string },
  ): void {
    const config = this.file(
      'ca.cnf',
      [
        '[ca]',
        'default_ca=own',
        '[own]',
        `database=${this.file('index', '')}`,
        `new_certs_dir=${this.directory}`,
        'rand_serial=yes',
        'default_md=sha256',
        'policy=any',
        '[any]',
        'commonName=supplied',
        '',
      ].join('\n'),
    );
    this.openssl([
      'ca',
      '-batch',
      '-notext',
      '-preserveDN',
      '-config',
      config,
      '-cert',
      signer.certificateFile,
      '-keyfile',
      signer.keyFile,
      '-in',
      files.request,
      '-startdate',
      `${start}000000Z`,
      '-enddate',
      `${end}000000Z`,
      '-extfile',
      files.config,
      '-extensions',
      'extensions',
      '-out',
      files.certificateFile,
    ]);
  }
}
