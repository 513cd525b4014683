/** The hash computations of SASL DIGEST-MD5 (RFC 2831 section 2.1.2.1), which the client and the server share. */

import { concatBytes } from '../../base/bytes.ts';
import { InvariantError } from '../../base/invariant.ts';
import type { Random } from '../../base/random.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import type { HashFunctionProvider } from '../../base/message-digests.ts';

/** The DIGEST-MD5 parameters of the service that a client authenticates to. */
export interface DigestMd5Service {
  readonly realm: string;
  /** The digest-uri, made of the protocol and the server name. The server name is the same as the realm. */
  readonly uri: string;
  /** Whether an authzid must equal the user name (SaslQuorumServerCallbackHandler.handleAuthorizeCallback). */
  readonly forOneself: boolean;
}

/**
 * The SASL realm and digest-uri that clients use to authenticate on the client port (SaslServerPrincipal,
 * ZooKeeperSaslServer).
 */
export const CLIENT_SASL_SERVICE: DigestMd5Service = {
  realm: 'zk-sasl-md5',
  uri: 'zookeeper/zk-sasl-md5',
  forOneself: false,
};
/** The SASL realm and digest-uri that ensemble members use to authenticate to each other (QuorumAuth). */
export const QUORUM_SASL_SERVICE: DigestMd5Service = {
  realm: 'zk-quorum-sasl-md5',
  uri: 'zookeeper-quorum/zk-quorum-sasl-md5',
  forOneself: true,
};

/**
 * The DIGEST-MD5 nonce count. It is always 1, because each nonce is used only once. Java's SASL server computes the
 * hash with its own count, and ignores the count that the client sends.
 */
export const DIGEST_NONCE_COUNT = '00000001';
const NONCE_WORDS = 8;

export interface DigestMd5Credentials {
  readonly user: string;
  readonly realm: string;
  readonly password: string;
  readonly nonce: string;
  readonly cnonce: string;
  readonly authzid: string | null;
}

export interface DigestMd5ProofInput {
  /** The result of `computeDigestMd5Secret`. */
  readonly secret: string;
  readonly nonce: string;
  readonly cnonce: string;
  readonly uri: string;
}

/** Computes H(A1) from RFC 2831, in hexadecimal. */
export function computeDigestMd5Secret(
  digests: HashFunctionProvider,
  { user, realm, password, nonce, cnonce, authzid }: DigestMd5Credentials,
): string {
  const first = md5(digests, encodeLatin1OrUtf8(`${user}:${realm}:${password}`));
  const rest = `:${nonce}:${cnonce}${authzid === null ? '' : `:${authzid}`}`;
  return md5(digests, concatBytes([first, encodeUtf8(rest)])).toHex();
}

/**
 * Computes the hash with which one side proves that it knows the password (RFC 2831). With the method AUTHENTICATE,
 * this is the client's `response` value. With an empty method, it is the server's `rspauth` value.
 */
export function computeDigestMd5Proof(
  digests: HashFunctionProvider,
  { secret, nonce, cnonce, uri }: DigestMd5ProofInput,
  method: 'AUTHENTICATE' | '',
): string {
  const a2Hash = md5(digests, encodeUtf8(`${method}:${uri}`)).toHex();
  return md5(digests, encodeUtf8(`${secret}:${nonce}:${DIGEST_NONCE_COUNT}:${cnonce}:auth:${a2Hash}`)).toHex();
}

/** Returns an unpredictable nonce. */
export function generateNonce(random: Random): string {
  let nonce = '';
  for (let i = 0; i < NONCE_WORDS; i++) nonce += random.uint32().toString(16).padStart(8, '0');
  return nonce;
}

/** Decodes Latin-1, which maps each byte to one character. */
export function bytesToLatin1(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}

function md5(digests: HashFunctionProvider, bytes: Uint8Array): Uint8Array {
  const hash = digests.digest('MD5', bytes);
  if (hash === null) throw new InvariantError('MD5 was not checked at the start');
  return hash;
}

/**
 * Encodes text for hashing: as ISO 8859-1 if possible, and otherwise as UTF-8. RFC 2831 requires this regardless of the
 * negotiated charset.
 */
function encodeLatin1OrUtf8(text: string): Uint8Array {
  const units = Array.from({ length: text.length }, (_, at) => text.charCodeAt(at));
  return units.every((unit) => unit <= 0xff) ? Uint8Array.from(units) : encodeUtf8(text);
}
