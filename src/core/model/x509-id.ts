/**
 * Converts a certificate's subject from the forms that people copy into the ID of an `x509` ACL entry. A server accepts
 * most of those forms, but compares the ID as a string with its own (X509AuthenticationProvider.matches).
 */

import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import { escapeX500Value, KEYWORDS_BY_OID } from './x500-name.ts';

const KEYWORDS: ReadonlySet<string> = new Set(KEYWORDS_BY_OID.values());
/** The attributes without a keyword whose ASN.1 string type is fixed, with their OID and the tag of that type. */
const ENCODED_ATTRIBUTES: Readonly<Record<string, readonly [oid: string, tag: string]>> = {
  EMAILADDRESS: ['1.2.840.113549.1.9.1', '16'],
  SERIALNUMBER: ['2.5.4.5', '13'],
};
const MAX_SHORT_DER_LENGTH = 127;
const ATTRIBUTE = /\s*([\w.]+)\s*=\s*("(?:[^"\\]|\\.)*"\s*|(?:[^,+\\]|\\.)*)(?:([,+])|$)/gsy;

export interface X509IdAdvice {
  /** Whether the ID cannot match any certificate. Otherwise only its order is suspicious. */
  readonly neverMatches: boolean;
  /** The IDs that may be meant, the likeliest first. There is none if only the certificate shows the right one. */
  readonly candidates: readonly string[];
}

function unescapeValue(text: string): string {
  const trimmed = text.replace(/(\\.)|\s+$/gs, '$1');
  return (/^"(.*)"$/s.exec(trimmed)?.[1] ?? trimmed).replace(
    /((?:\\x?[\da-fA-F]{2})+)|\\(.)/gs,
    (_escape, bytes: string | undefined, char: string) =>
      bytes === undefined ? char : decodeUtf8(Uint8Array.fromHex(bytes.replace(/\\x?/g, ''))),
  );
}

function formatAttribute(type: string, text: string): string | null {
  if (/^[\d.]+$/.test(type) && /^#[\da-f]+\s*$/i.test(text)) return `${type}=${text.trim().toLowerCase()}`;
  const keyword = type.toUpperCase();
  const value = unescapeValue(text);
  if (KEYWORDS.has(keyword)) return `${keyword}=${escapeX500Value(value)}`;
  const [oid, tag] = ENCODED_ATTRIBUTES[keyword] ?? [];
  const bytes = encodeUtf8(value);
  if (oid === undefined || bytes.length > MAX_SHORT_DER_LENGTH) return null;
  return `${oid}=#${tag}${Uint8Array.of(bytes.length).toHex()}${bytes.toHex()}`;
}

/**
 * Returns the components of a name in the server's form and in the given order, or null if one has no known form. A
 * component usually has one attribute, but can have several, as in `OU=ops+CN=alice`.
 */
function listComponents(name: string): string[][] | null {
  const matches = [...name.matchAll(ATTRIBUTE)];
  if (matches.map(([all]) => all).join('') !== name) return null;
  const components: string[][] = [[]];
  for (const [, type = '', value = '', separator] of matches) {
    const attribute = formatAttribute(type, value);
    if (attribute === null) return null;
    components.at(-1)?.push(attribute);
    if (separator === ',') components.push([]);
  }
  return components.filter(({ length }) => length > 0);
}

/** Converts `/O=Zoo/CN=alice`, in which a comma belongs to the value. */
const replaceSlashes = (name: string): string =>
  name
    .slice(1)
    .split(/\/(?=[\w.]+=)/)
    .map((part) => part.replace(/\\.|,/gs, (found) => (found === ',' ? '\\,' : found)))
    .join(',');

const joinComponents = (components: readonly string[][]): string =>
  components.map((attributes) => attributes.join('+')).join(',');

const hasCommonName = (attributes: readonly string[] = []): boolean =>
  attributes.some((attribute) => attribute.startsWith('CN='));

/** Whether a space follows a separator. An escaped or quoted comma, as in `O=Zoo\, Inc.`, is no separator. */
const hasSpacedSeparator = (name: string): boolean => /[,+] /.test(name.replace(/\\.|"[^"]*"/gs, '_'));

/**
 * OpenSSL prints the components in the certificate's order, and the server in the reverse. keytool prints them in the
 * server's order, but with spaces, exactly as OpenSSL 3.2 and later print theirs. With `-nameopt RFC2253`, OpenSSL
 * prints the server's order without spaces, but also reverses the attributes within each component.
 *
 * @returns Null if nothing suggests that the ID is wrong.
 */
export function adviseOnX509Id(id: string): X509IdAdvice | null {
  if (!id.includes('=')) return null;

  const name = id.replace(/^\s*(?:subject\s*[=:]|Owner:)?\s*/i, '');
  const hasSlashes = name.startsWith('/');
  const components = listComponents(hasSlashes ? replaceSlashes(name) : name);
  if (components === null) return { neverMatches: true, candidates: [] };

  const asTyped = joinComponents(components);
  const reversed = joinComponents(components.toReversed());
  const seemsReversed = !hasCommonName(components[0]) && components.some(hasCommonName) && !/^\d/.test(asTyped);
  if (asTyped === id) return seemsReversed ? { neverMatches: false, candidates: [reversed] } : null;

  const suggest = (...ids: string[]): X509IdAdvice => ({ neverMatches: true, candidates: [...new Set(ids)] });
  const isFromOpenSsl = /^\s*subject\s*[=:]/i.test(id);
  const hasCertificateOrder = hasSlashes || /^[\w.]+ = /.test(name) || (isFromOpenSsl && hasSpacedSeparator(name));
  if (hasCertificateOrder) return suggest(reversed);
  if (isFromOpenSsl) return suggest(joinComponents(components.map((attributes) => attributes.toReversed())), reversed);
  return seemsReversed ? suggest(reversed, asTyped) : suggest(asTyped, reversed);
}
