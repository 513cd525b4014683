/** Reads PEM text leniently: it may have any line endings, indentation, blank lines, and text outside the blocks. */

import { Buffer } from 'node:buffer';
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { CRYPTO_RUNTIME_TEXT } from '../runtime/crypto-library.ts';
import { createDamagedKeyFileError } from './asn1.ts';
import { decryptWithCipher } from './ciphers.ts';
import { createWrongPasswordError, Unreadable, type KeyFileContents } from './contents.ts';
import { derivePemKey } from './key-derivation.ts';
import { getSupportedCipherOrThrow } from './password-encryption.ts';
import {
  checkKeyTypeSupported,
  decryptPkcs8,
  decryptKeyWithRuntimeFallback,
  looksLikePrivateKeyDer,
  requireKeyPassword,
} from './private-key.ts';

interface PemBlock {
  readonly label: string;
  /** The header lines, such as the `DEK-Info` header of a key that is encrypted in OpenSSL's traditional format. */
  readonly headers: readonly string[];
  /** The base64 content without whitespace. */
  readonly body: string;
}

const PEM_BLOCK_PATTERN = /-----BEGIN ([A-Z0-9 ]+?)-----([^]*?)-----END \1-----/g;
const CERTIFICATE_LABELS: readonly string[] = ['CERTIFICATE', 'X509 CERTIFICATE', 'TRUSTED CERTIFICATE'];

export const isPem = (text: string): boolean => /-----BEGIN [A-Z0-9 ]+-----/.test(text);

/**
 * Reads the certificates and private keys in PEM text.
 *
 * @throws Unreadable if the text has no complete block or a certificate is damaged.
 */
export function readPem(text: string, password: string | null): KeyFileContents {
  const blocks = [...text.matchAll(PEM_BLOCK_PATTERN)].map(([, label = '', inner = '']) => readBlock(label, inner));
  if (blocks.length === 0) throw new Unreadable(keyFileMessages.truncatedPem());
  return {
    certificates: blocks.filter(({ label }) => CERTIFICATE_LABELS.includes(label)).map(parseCertificate),
    keys: blocks.filter(({ label }) => label.endsWith('PRIVATE KEY')).map((block) => () => parseKey(block, password)),
  };
}

function readBlock(label: string, inner: string): PemBlock {
  const lines = inner
    .split(/\r\n?|\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return {
    label,
    headers: lines.filter((line) => line.includes(':')),
    body: lines
      .filter((line) => !line.includes(':'))
      .join('')
      .replace(/\s/g, ''),
  };
}

function parseCertificate({ body }: PemBlock): string {
  try {
    return new X509Certificate(formatPemBlock('CERTIFICATE', body)).toString();
  } catch {
    throw new Unreadable(keyFileMessages.corruptCertificate());
  }
}

function parseKey({ label, headers, body }: PemBlock, password: string | null): KeyObject {
  if (label.startsWith('OPENSSH')) throw new Unreadable(keyFileMessages.sshKey());
  const bytes = new Uint8Array(Buffer.from(body, 'base64'));
  if (label.startsWith('ENCRYPTED')) return decryptPkcs8(bytes, requireKeyPassword(password));
  const pem = formatPemBlock(label, body, headers);
  if (headers.some((header) => /ENCRYPTED/.test(header))) {
    const passphrase = requireKeyPassword(password);
    return decryptKeyWithRuntimeFallback(() => decryptTraditionalKey(label, headers, bytes, passphrase), {
      key: pem,
      passphrase,
    });
  }
  try {
    return createPrivateKey(pem);
  } catch {
    checkKeyTypeSupported(bytes);
    throw new Unreadable(keyFileMessages.corruptKey());
  }
}

/**
 * Decrypts a key in OpenSSL's traditional format, which predates PKCS#8 and names the cipher and its IV in a DEK-Info
 * header.
 */
function decryptTraditionalKey(
  label: string,
  headers: readonly string[],
  bytes: Uint8Array,
  password: string,
): KeyObject {
  const [, name, ivHex = ''] = /^DEK-Info:\s*([\w-]{1,40})\s*,\s*([0-9a-f]*)$/im.exec(headers.join('\n')) ?? [];
  if (name === undefined) throw createDamagedKeyFileError();
  const cipher = getSupportedCipherOrThrow(name.toLowerCase());
  const iv = new Uint8Array(Buffer.from(ivHex, 'hex'));
  const plain = decryptWithCipher(cipher, derivePemKey(password, iv.subarray(0, 8), cipher.keyBytes), iv, bytes);
  if (plain === null || !looksLikePrivateKeyDer(plain)) throw createWrongPasswordError();
  try {
    return createPrivateKey(formatPemBlock(label, plain.toBase64()));
  } catch {
    throw new Unreadable(keyFileMessages.corruptOrUnsupportedKey({ runtime: CRYPTO_RUNTIME_TEXT }));
  }
}

/** Formats a PEM block in the strict form that OpenSSL expects, with 64 characters per line. */
function formatPemBlock(label: string, body: string, headers: readonly string[] = []): string {
  const lines = body.match(/.{1,64}/g) ?? [];
  return [
    `-----BEGIN ${label}-----`,
    ...headers,
    ...(headers.length > 0 ? [''] : []),
    ...lines,
    `-----END ${label}-----`,
    '',
  ].join('\n');
}
