/**
 * The certificates and keys of a PKCS#12 file (RFC 7292), also of a trust store as keytool writes it. Node reads PKCS#12
 * only together with a key, and only one.
 */

import { X509Certificate, type KeyObject } from 'node:crypto';
import { concatBytes } from '../../core/base/bytes.ts';
import { derElement, DerTag, type DerElement } from '../../core/base/der.ts';
import { getChildren, getContents, getOid } from './asn1.ts';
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

const malformed = (): Unreadable => new Unreadable('it is no PKCS#12 file');

/** @throws Unreadable */
export function readPkcs12(file: Uint8Array, password: string): KeyFileContents {
  const bags = contentsOf(file).flatMap((content) => bagsIn(content, password));
  return { certificates: bags.flatMap((bag) => bag.certificate ?? []), keys: bags.flatMap((bag) => bag.key ?? []) };
}

interface Bag {
  readonly certificate?: string;
  readonly key?: () => KeyObject;
}

/** PFX: version, authSafe, mac. authSafe is data that holds a row of contents. */
function contentsOf(file: Uint8Array): readonly DerElement[] {
  const [, authSafe] = getChildren(derElement(file));
  const [type, explicit] = getChildren(authSafe);
  if (getOid(type) !== OID.data) throw malformed();
  const [octets] = getChildren(explicit);
  return getChildren(derElement(getContents(octets)));
}

function bagsIn(content: DerElement, password: string): Bag[] {
  const [type, explicit] = getChildren(content);
  const [body] = getChildren(explicit);
  if (getOid(type) === OID.data) return readBags(getContents(body), password);
  if (getOid(type) !== OID.encryptedData) return [];
  const [, info] = getChildren(body);
  const [, algorithm, encrypted] = getChildren(info);
  return readBags(decryptWithPassword(algorithm, cipherText(encrypted), password), password);
}

/** [0] IMPLICIT OCTET STRING, in one piece or in several. */
function cipherText(element: DerElement | undefined): Uint8Array {
  if (element === undefined) throw malformed();
  return element.tag === DerTag.context0
    ? concatBytes(getChildren(element).map((piece) => piece.contents))
    : element.contents;
}

function readBags(bytes: Uint8Array, password: string): Bag[] {
  // A wrong password yields random bytes instead of one sequence of bags.
  const bags = derElement(bytes);
  if (bags?.tag !== DerTag.sequence || bags.bytes.length !== bytes.length) throw createWrongPasswordError();
  return getChildren(bags, createWrongPasswordError).flatMap((bag): Bag[] => {
    const [type, explicit] = getChildren(bag, createWrongPasswordError);
    const kind = getOid(type);
    if (kind === OID.certBag) return [{ certificate: certificateOf(getChildren(explicit)[0]) }];
    if (kind === OID.keyBag) return [{ key: () => parsePrivateKey(getContents(explicit)) }];
    if (kind !== OID.shroudedKeyBag) return [];
    return [{ key: () => decryptPkcs8(getContents(explicit), password) }];
  });
}

function certificateOf(bag: DerElement | undefined): string {
  const [, value] = getChildren(bag);
  const [octets] = getChildren(value);
  try {
    return new X509Certificate(getContents(octets)).toString();
  } catch {
    throw new Unreadable('a certificate in it is damaged');
  }
}
