/**
 * Reads the certificates and keys of a PKCS#12 file (RFC 7292), including a trust store written by keytool. Node's own
 * reader requires a private key and supports only one.
 */

import { X509Certificate, type KeyObject } from 'node:crypto';
import { keyFileMessages } from '../../core/messages/key-files.ts';
import { concatBytes } from '../../core/base/bytes.ts';
import { readDerElement, DerTag, type DerElement } from '../../core/base/der.ts';
import { getDerChildren, getDerContents, getDerOid } from './asn1.ts';
import { createWrongPasswordError, Unreadable, type KeyFileContents } from './contents.ts';
import { decryptWithPassword } from './password-encryption.ts';
import { decryptPkcs8, parsePrivateKey } from './private-key.ts';

const OID = {
  data: '1.2.840.113549.1.7.1',
  encryptedData: '1.2.840.113549.1.7.6',
  keyBag: '1.2.840.113549.1.12.10.1.1',
  shroudedKeyBag: '1.2.840.113549.1.12.10.1.2',
  certBag: '1.2.840.113549.1.12.10.1.3',
} as const;

const createMalformedError = (): Unreadable => new Unreadable(keyFileMessages.notPkcs12());

/**
 * Reads all certificates and private keys in a PKCS#12 file.
 *
 * @throws Unreadable if the file is damaged or the password is wrong.
 */
export function readPkcs12(file: Uint8Array, password: string): KeyFileContents {
  const bags = readAuthenticatedSafe(file).flatMap((content) => readContentInfoBags(content, password));
  return { certificates: bags.flatMap((bag) => bag.certificate ?? []), keys: bags.flatMap((bag) => bag.key ?? []) };
}

interface SafeBag {
  readonly certificate?: string;
  readonly key?: () => KeyObject;
}

/**
 * Returns the ContentInfo elements of the file. A PFX consists of version, authSafe and macData, and authSafe wraps the
 * sequence of those elements.
 */
function readAuthenticatedSafe(file: Uint8Array): readonly DerElement[] {
  const [, authSafe] = getDerChildren(readDerElement(file));
  const [type, explicit] = getDerChildren(authSafe);
  if (getDerOid(type) !== OID.data) throw createMalformedError();
  const [octets] = getDerChildren(explicit);
  return getDerChildren(readDerElement(getDerContents(octets)));
}

function readContentInfoBags(content: DerElement, password: string): SafeBag[] {
  const [type, explicit] = getDerChildren(content);
  const [body] = getDerChildren(explicit);
  if (getDerOid(type) === OID.data) return readBags(getDerContents(body), password);
  if (getDerOid(type) !== OID.encryptedData) return [];
  const [, info] = getDerChildren(body);
  const [, algorithm, encrypted] = getDerChildren(info);
  return readBags(decryptWithPassword(algorithm, readCiphertext(encrypted), password), password);
}

/** Reads the encrypted content. It is a `[0] IMPLICIT OCTET STRING`, which may be split into several pieces. */
function readCiphertext(element: DerElement | undefined): Uint8Array {
  if (element === undefined) throw createMalformedError();
  return element.tag === DerTag.context0
    ? concatBytes(getDerChildren(element).map((piece) => piece.contents))
    : element.contents;
}

function readBags(bytes: Uint8Array, password: string): SafeBag[] {
  // Decrypting with a wrong password yields random bytes. The right password yields exactly one DER sequence of PKCS#12
  // SafeBags.
  const bags = readDerElement(bytes);
  if (bags?.tag !== DerTag.sequence || bags.bytes.length !== bytes.length) throw createWrongPasswordError();
  return getDerChildren(bags, createWrongPasswordError).flatMap((bag): SafeBag[] => {
    const [type, explicit] = getDerChildren(bag, createWrongPasswordError);
    const kind = getDerOid(type);
    if (kind === OID.certBag) return [{ certificate: readCertificateBag(getDerChildren(explicit)[0]) }];
    if (kind === OID.keyBag) return [{ key: () => parsePrivateKey(getDerContents(explicit)) }];
    if (kind !== OID.shroudedKeyBag) return [];
    return [{ key: () => decryptPkcs8(getDerContents(explicit), password) }];
  });
}

function readCertificateBag(bag: DerElement | undefined): string {
  const [, value] = getDerChildren(bag);
  const [octets] = getDerChildren(value);
  try {
    return new X509Certificate(getDerContents(octets)).toString();
  } catch {
    throw new Unreadable(keyFileMessages.corruptCertificate());
  }
}
