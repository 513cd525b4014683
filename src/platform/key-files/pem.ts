/**
 * PEM as people save it: with a byte order mark, in UTF-16, with line ends of any system, indented, with blank lines and
 * text around the blocks.
 */

import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { Unreadable, WRONG_PASSWORD, type KeyFileContents } from './contents.ts';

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
  const key = written(label, body, headers);
  const locked = label.startsWith('ENCRYPTED') || headers.some((header) => /ENCRYPTED/.test(header));
  if (locked && (password === null || password === ''))
    throw new Unreadable('its key needs a password', { password: true });
  try {
    return createPrivateKey({ key, ...(locked ? { passphrase: password ?? '' } : {}) });
  } catch {
    throw locked ? new Unreadable(WRONG_PASSWORD, { password: true }) : new Unreadable('the key in it is damaged');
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
