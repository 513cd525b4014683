/**
 * Loads the CA certificates that are trusted by default: Node's built-in list, and the operating system's store if it
 * can be read.
 */

import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { getCACertificates, rootCertificates } from 'node:tls';
import { decodeTextFileLeniently } from '#core/values/text-file.ts';
import { isPem, readPem } from '../../key-files/pem.ts';
import { waitForLoginEnvironment } from '../../processes/login-environment.ts';

/** The locations of the system CA bundle on Debian, Red Hat, SUSE, Alpine and macOS. */
const SYSTEM_CA_BUNDLES: readonly string[] = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/** In a desktop package, Electron deletes NODE_EXTRA_CA_CERTS. The launchers in build/bin copy it to the last name. */
const CA_FILE_VARIABLES = ['SSL_CERT_FILE', 'NODE_EXTRA_CA_CERTS', 'ZOOSCOPE_NODE_EXTRA_CA_CERTS'];

let cached: Promise<readonly string[]> | null = null;

/**
 * Returns the trusted CA certificates as distinct PEM strings. They are read once per process, because they change only
 * with system updates.
 */
export function loadSystemCaCertificates(): Promise<readonly string[]> {
  cached ??= readAll();
  return cached;
}

async function readAll(): Promise<readonly string[]> {
  // SSL_CERT_FILE may come from the login shell.
  await waitForLoginEnvironment();
  const extraFiles = CA_FILE_VARIABLES.flatMap((name) => process.env[name] || []);
  const extra = await Promise.all(extraFiles.map(readCaFile));
  const all = [...rootCertificates, ...(await readSystemStore()), ...extra.flat()];
  return [...new Map(all.map((pem) => [pem.replace(/\s/g, ''), pem])).values()];
}

async function readSystemStore(): Promise<readonly string[]> {
  const listed = getCACertificates('system');
  if (listed.length > 0) return listed;
  for (const file of SYSTEM_CA_BUNDLES) {
    const found = await readCaFile(file);
    if (found.length > 0) return found;
  }
  return [];
}

/**
 * Reads the certificates in a CA bundle. A missing or damaged file gives an empty list, because the app cannot repair
 * system files.
 */
async function readCaFile(file: string): Promise<readonly string[]> {
  try {
    const text = decodeTextFileLeniently(await readFile(file));
    return isPem(text) ? readPem(text, null).certificates : [];
  } catch {
    return [];
  }
}

/**
 * Returns whether a certificate in the chain is trusted itself or is signed by a trusted CA. Validity dates are not
 * checked.
 */
export function hasTrustedSigner(chain: readonly X509Certificate[], trusted: readonly string[]): boolean {
  const authorities = trusted.map((pem) => new X509Certificate(pem));
  return chain.some((certificate, index) => {
    const isChainValidSoFar = chain
      .slice(0, index)
      .every((one, at) => isSignerOf(chain[at + 1] as X509Certificate, one));
    return (
      isChainValidSoFar &&
      authorities.some(
        (authority) => authority.fingerprint256 === certificate.fingerprint256 || isSignerOf(authority, certificate),
      )
    );
  });
}

function isSignerOf(signer: X509Certificate, certificate: X509Certificate): boolean {
  try {
    return certificate.checkIssued(signer) && certificate.verify(signer.publicKey);
  } catch {
    // The runtime cannot verify signatures with this type of key. Treat the signature as invalid.
    return false;
  }
}
