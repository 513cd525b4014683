/**
 * Certificates for tests, made by the openssl command: an authority and what it signs. Needs the part `openssl`.
 * Out: files in a temporary directory that goes with the test process, and their texts.
 */

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from './process-guard.ts';
import { requireParts } from './requirements.ts';

export interface Certificate {
  /** PEM texts. */
  readonly key: string;
  readonly certificate: string;
  readonly keyFile: string;
  readonly certificateFile: string;
  /** The key and the certificate in one file, as a PEM key store has them. */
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
  'RSA-PSS': ['RSA-PSS'],
};
export type KeyType = keyof typeof KEY_TYPES;

export interface IssueOptions {
  /** OpenSSL's form, such as `/O=Test/CN=alice`; `+` joins parts of one name. */
  readonly subject: string;
  /** Which kinds of text the name may be written in: `utf8only`, `nombstr`, `default`, or a number. */
  readonly stringMask?: string;
  /** subjectAltName */
  readonly names?: string;
  /** In days from now; below 0: it has run out. */
  readonly days?: number;
  /** extendedKeyUsage */
  readonly usage?: string;
  /** Protects the key. */
  readonly password?: string;
  /** The default is P-256. */
  readonly keyType?: KeyType;
  /** Options of `openssl x509` for the signature. */
  readonly signature?: readonly string[];
  /** It may sign others itself. */
  readonly signs?: boolean;
  /** Its first day, such as `20990101`, in place of today; `days` count for nothing then, it lasts a year. */
  readonly from?: string;
}

export class Authority {
  readonly directory: string;
  readonly own: Certificate;
  #count = 0;

  /** @param above who has signed its certificate; left out: it has itself */
  constructor(subject = '/O=Zooscope tests/CN=Authority', above?: Authority, keyType: KeyType = 'P-256') {
    this.directory = temporaryDirectory('zooscope-tls-');
    this.own =
      above === undefined
        ? this.#make({ subject, signs: true, keyType }, null)
        : above.issue({ subject, signs: true, keyType });
  }

  /** A certificate that the authority signs. */
  issue(options: IssueOptions): Certificate {
    return this.#make(options, this.own);
  }

  /** Runs openssl in the authority's directory. */
  openssl(args: readonly string[], input = ''): string {
    const { command } = requireParts('openssl').openssl;
    return execFileSync(command, args, {
      cwd: this.directory,
      encoding: 'utf8',
      input,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
  }

  /** Runs the keytool that belongs to Java. */
  keytool(args: readonly string[]): void {
    const { command } = requireParts('java').java;
    execFileSync(command.replace(/java([^/\\]*)$/, 'keytool$1'), args, {
      cwd: this.directory,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  }

  /** A file of the authority's directory. */
  file(name: string, text?: string): string {
    const path = join(this.directory, name);
    if (text !== undefined) writeFileSync(path, text);
    return path;
  }

  /** A PKCS#12 file: with a key, or with certificates alone. @param more options of `openssl pkcs12` */
  pkcs12(of: Certificate, password: string, what: 'key' | 'certificates', more: readonly string[] = []): string {
    this.#count++;
    const file = this.file(`store-${this.#count}.p12`);
    const source =
      what === 'key' ? ['-inkey', of.keyFile, '-in', of.certificateFile] : ['-nokeys', '-in', of.certificateFile];
    this.openssl(['pkcs12', '-export', ...source, '-out', file, '-passout', `pass:${password}`, ...more]);
    return file;
  }

  #make(options: IssueOptions, signer: Certificate | null): Certificate {
    this.#count++;
    const at = (end: string): string => this.file(`${this.#count}${end}`);
    const keyFile = at('.key');
    const certificateFile = at('.crt');
    const pemFile = at('.pem');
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
    const request = at('.csr');
    const phrase = options.password === undefined ? [] : ['-passin', `pass:${options.password}`];
    this.openssl([
      'req',
      '-new',
      '-utf8',
      '-multivalue-rdn',
      '-config',
      config,
      '-key',
      keyFile,
      ...phrase,
      '-subj',
      options.subject,
      '-out',
      request,
    ]);
    if (options.from === undefined) {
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
      this.#signFrom(options.from, signer ?? this.own, { request, config, certificateFile });
    }
    const key = readFileSync(keyFile, 'utf8');
    const certificate = readFileSync(certificateFile, 'utf8');
    writeFileSync(pemFile, key + certificate);
    return { key, certificate, keyFile, certificateFile, pemFile };
  }

  /** `openssl x509` begins every certificate today. */
  #signFrom(
    day: string,
    signer: Certificate,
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
    const end = `${Number(day.slice(0, 4)) + 1}${day.slice(4)}`;
    this.openssl([
      'ca',
      '-batch',
      '-notext',
      '-config',
      config,
      '-cert',
      signer.certificateFile,
      '-keyfile',
      signer.keyFile,
      '-in',
      files.request,
      '-startdate',
      `${day}000000Z`,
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
