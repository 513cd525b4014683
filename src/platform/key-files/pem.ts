/**
 * PEM as people save it: with a byte order mark, in UTF-16, with line ends of any system, indented, with blank lines and
 * text around the blocks.
 */

import { Buffer } from 'node:buffer';
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { toBase64 } from '../../core/base/base64.ts';
import { RUNTIME_NAME } from '../runtime/crypto-library.ts';
import { createDamagedError } from './asn1.ts';
import { decrypt } from './ciphers.ts';
import { createWrongPasswordError, Unreadable, type KeyFileContents } from './contents.ts';
import { derivePemKey } from './key-derivation.ts';
import { requireCipher } from './password-encryption.ts';
import { checkKeyType, decryptPkcs8, decryptWithFallback, isKeyStructure, requirePassword } from './private-key.ts';

interface Block {
  readonly label: string;
  /** Such as `DEK-Info: ...` of keys with a password in the old form. */
  readonly headers: readonly string[];
  /** Base64 without blanks. */
  readonly body: string;
}

const BLOCK = /-----BEGIN ([A-Z0-9 ]+?)-----([^]*?)-----END \1-----/g;
const CERTIFICATES: readonly string[] = ['CERTIFICATE', 'X509 CERTIFICATE', 'TRUSTED CERTIFICATE'];

/** The text of a file, in whichever encoding an editor has left it. */
export function textOf(bytes: Uint8Array): string {
  const encoding =
    bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}

export const isPem = (text: string): boolean => /-----BEGIN [A-Z0-9 ]+-----/.test(text);

/** @throws Unreadable */
export function readPem(text: string, password: string | null): KeyFileContents {
  const blocks = [...text.matchAll(BLOCK)].map(([, label = '', inner = '']) => readBlock(label, inner));
  if (blocks.length === 0) throw new Unreadable('a block in it has no end: it is cut off');
  return {
    certificates: blocks.filter(({ label }) => CERTIFICATES.includes(label)).map(certificateOf),
    keys: blocks.filter(({ label }) => label.endsWith('PRIVATE KEY')).map((block) => () => keyOf(block, password)),
  };
}

function readBlock(label: string, inner: string): Block {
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

function certificateOf({ body }: Block): string {
  try {
    return new X509Certificate(written('CERTIFICATE', body)).toString();
  } catch {
    throw new Unreadable('a certificate in it is damaged');
  }
}

function keyOf({ label, headers, body }: Block, password: string | null): KeyObject {
  if (label.startsWith('OPENSSH'))
    throw new Unreadable('its key is one for SSH; TLS needs the key that belongs to the certificate');
  const bytes = new Uint8Array(Buffer.from(body, 'base64'));
  if (label.startsWith('ENCRYPTED')) return decryptPkcs8(bytes, requirePassword(password));
  const pem = written(label, body, headers);
  if (headers.some((header) => /ENCRYPTED/.test(header))) {
    const phrase = requirePassword(password);
    return decryptWithFallback(() => decryptTraditionalKey(label, headers, bytes, phrase), {
      key: pem,
      passphrase: phrase,
    });
  }
  try {
    return createPrivateKey(pem);
  } catch {
    checkKeyType(bytes);
    throw new Unreadable('the key in it is damaged');
  }
}

/** Decrypts OpenSSL's format from before PKCS#8, which names the cipher and its IV in a DEK-Info header. */
function decryptTraditionalKey(
  label: string,
  headers: readonly string[],
  bytes: Uint8Array,
  password: string,
): KeyObject {
  const [, name, ivHex = ''] = /^DEK-Info:\s*([\w-]{1,40})\s*,\s*([0-9a-f]*)$/im.exec(headers.join('\n')) ?? [];
  if (name === undefined) throw createDamagedError();
  const cipher = requireCipher(name.toLowerCase());
  const iv = new Uint8Array(Buffer.from(ivHex, 'hex'));
  const plain = decrypt(cipher, derivePemKey(password, iv.subarray(0, 8), cipher.keyBytes), iv, bytes);
  if (plain === null || !isKeyStructure(plain)) throw createWrongPasswordError();
  try {
    return createPrivateKey(written(label, toBase64(plain)));
  } catch {
    throw new Unreadable(`its key is damaged, or of a type that ${RUNTIME_NAME} does not support`);
  }
}

/** A block as OpenSSL likes it. */
function written(label: string, body: string, headers: readonly string[] = []): string {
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
