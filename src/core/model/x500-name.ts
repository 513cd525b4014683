/**
 * Formats a certificate's subject as Java does. The result is the client's id in the x509 scheme
 * (X509AuthenticationProvider.getClientId, X500Principal.getName(), RFC 2253 section 2). The name's components appear
 * in reverse order. If an attribute has no keyword such as CN, it is written as its OID with a hex-encoded DER value.
 */

import { toDataView } from '../base/bytes.ts';
import { DerTag, readDerElement, readDerElements, decodeDerOid, type DerElement } from '../base/der.ts';
import { decodeLatin1, fromCodeUnits } from '../base/latin1.ts';
import { decodeUtf8 } from '../base/utf8.ts';

/** The attributes for which RFC 2253 defines a keyword. */
export const KEYWORDS_BY_OID: ReadonlyMap<string, string> = new Map([
  ['2.5.4.3', 'CN'],
  ['2.5.4.6', 'C'],
  ['2.5.4.7', 'L'],
  ['2.5.4.8', 'ST'],
  ['2.5.4.9', 'STREET'],
  ['2.5.4.10', 'O'],
  ['2.5.4.11', 'OU'],
  ['0.9.2342.19200300.100.1.25', 'DC'],
  ['0.9.2342.19200300.100.1.1', 'UID'],
]);

function decodeUtf16Be(bytes: Uint8Array): string {
  const view = toDataView(bytes);
  return fromCodeUnits(Uint16Array.from({ length: Math.floor(bytes.length / 2) }, (_, at) => view.getUint16(2 * at)));
}

/**
 * The decoders of PrintableString, T61String, IA5String, GeneralString, BMPString and UTF8String, as in Java 25. Java 17
 * reads all of them as UTF-8.
 */
const DECODERS_BY_TAG: ReadonlyMap<number, (bytes: Uint8Array) => string> = new Map([
  [0x13, decodeUtf8],
  [0x14, decodeLatin1],
  [0x16, decodeUtf8],
  [0x1b, decodeUtf8],
  [0x1e, decodeUtf16Be],
  [DerTag.utf8String, decodeUtf8],
]);
const ESCAPED = /[,=+<>#;"\\]/g;
/** The index of the subject among a certificate's fields, not counting the optional version field. */
const SUBJECT_FIELD_INDEX = 4;

/** Returns the subject name of a DER-encoded certificate, or null if the bytes are not a certificate. */
export function readCertificateSubject(certificate: Uint8Array): string | null {
  const toBeSigned = readDerElement(readDerElement(certificate)?.contents ?? certificate);
  const fields = toBeSigned === null ? null : readDerElements(toBeSigned.contents);
  const hasVersion = fields?.[0]?.tag === DerTag.context0;
  const subject = fields?.[SUBJECT_FIELD_INDEX + (hasVersion ? 1 : 0)];
  return subject?.tag === DerTag.sequence ? formatX500Name(subject.contents) : null;
}

/** Formats an X.500 name from the contents of its DER SEQUENCE. Returns null if the name is malformed. */
export function formatX500Name(contents: Uint8Array): string | null {
  const sets = readDerElements(contents);
  if (sets === null) return null;
  const parts: string[] = [];
  for (const set of sets) {
    const attributes = readDerElements(set.contents)?.map(formatAttribute);
    if (attributes === undefined || attributes.length === 0 || attributes.includes(null)) return null;
    parts.push(attributes.join('+'));
  }
  return parts.reverse().join(',');
}

function formatAttribute(attribute: DerElement): string | null {
  const [type, value] = readDerElements(attribute.contents) ?? [];
  const oid = type?.tag === DerTag.oid ? decodeDerOid(type.contents) : null;
  if (oid === null || value === undefined) return null;
  const keyword = KEYWORDS_BY_OID.get(oid);
  const decode = DECODERS_BY_TAG.get(value.tag);
  if (keyword === undefined || decode === undefined) return `${keyword ?? oid}=#${value.bytes.toHex()}`;
  return `${keyword}=${escapeX500Value(decode(value.contents))}`;
}

/**
 * Escapes an attribute value as Java does (sun.security.x509.AVA.toRFC2253String). Spaces and carriage returns are
 * escaped only at the start and the end.
 */
export function escapeX500Value(text: string): string {
  const inner = text.replace(ESCAPED, '\\$&').replaceAll('\0', '\\00');
  const lead = /^[ \r]*/.exec(inner)?.[0].length ?? 0;
  const end = inner.length - (/[ \r]*$/.exec(inner)?.[0].length ?? 0);
  const escapeAll = (part: string): string => part.replace(/[^]/g, '\\$&');
  return lead >= end
    ? escapeAll(inner)
    : escapeAll(inner.slice(0, lead)) + inner.slice(lead, end) + escapeAll(inner.slice(end));
}
