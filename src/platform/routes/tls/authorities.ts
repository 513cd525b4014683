/** Whom the system trusts: Node's own list, and the system's store where it can be read. */

import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import * as tls from 'node:tls';
import { isPem, readPem, textOf } from '../../key-files/pem.ts';

/** Where systems keep all authorities in one file: Debian, Red Hat, SUSE, Alpine and macOS. */
const SYSTEM_FILES: readonly string[] = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/** Since Node 22.15; it reads the stores of Windows and macOS, too. */
type ListsAuthorities = { readonly getCACertificates?: (of: 'system') => readonly string[] };

let known: Promise<readonly string[]> | null = null;

/** PEM texts, each once. Read once a process: the list changes with updates of the system. */
export function systemAuthorities(): Promise<readonly string[]> {
  known ??= readAll();
  return known;
}

async function readAll(): Promise<readonly string[]> {
  const named = [process.env['SSL_CERT_FILE'], process.env['NODE_EXTRA_CA_CERTS']].filter(
    (file) => file !== undefined && file !== '',
  );
  const extra = await Promise.all(named.map((file) => readAuthorities(file as string)));
  const all = [...tls.rootCertificates, ...(await ofSystem()), ...extra.flat()];
  return [...new Map(all.map((pem) => [pem.replace(/\s/g, ''), pem])).values()];
}

async function ofSystem(): Promise<readonly string[]> {
  const listed = (tls as ListsAuthorities).getCACertificates?.('system');
  if (listed !== undefined && listed.length > 0) return listed;
  for (const file of SYSTEM_FILES) {
    const found = await readAuthorities(file);
    if (found.length > 0) return found;
  }
  return [];
}

/** None where the file is not there or damaged: the system's own files are not this app's to mend. */
async function readAuthorities(file: string): Promise<readonly string[]> {
  try {
    const text = textOf(await readFile(file));
    return isPem(text) ? readPem(text, null).certificates : [];
  } catch {
    return [];
  }
}

/** Whether one of a chain is trusted itself, or signed by somebody who is. Dates do not matter. */
export function hasTrustedSigner(chain: readonly X509Certificate[], trusted: readonly string[]): boolean {
  const authorities = trusted.map((pem) => new X509Certificate(pem));
  return chain.some((certificate, index) => {
    const signedBefore = chain.slice(0, index).every((one, at) => signs(chain[at + 1] as X509Certificate, one));
    return (
      signedBefore &&
      authorities.some(
        (authority) => authority.fingerprint256 === certificate.fingerprint256 || signs(authority, certificate),
      )
    );
  });
}

function signs(signer: X509Certificate, certificate: X509Certificate): boolean {
  try {
    return certificate.checkIssued(signer) && certificate.verify(signer.publicKey);
  } catch {
    // The runtime does not support the signer's key type, so the signature is unverified.
    return false;
  }
}
