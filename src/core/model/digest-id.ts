/** Tells the hash in a digest ID from a password. A server accepts both, but no client ever matches the password. */

const BASE64 = /^(?:[A-Za-z\d+/]{4})*(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?$/;
/** The output of `sha256sum` is also Base64 of the size of SHA-384. */
const HEXADECIMAL = /^[\da-f]+$/i;
/**
 * The hash sizes in bytes of DigestAuthenticationProvider.digestAlg: MD5, SHA-1, SHA-2 and SHA-3, and from Bouncy
 * Castle also RIPEMD-320 (40) and Skein-1024 (128).
 */
const HASH_SIZES: ReadonlySet<number> = new Set([16, 20, 28, 32, 40, 48, 64, 128]);

/** Whether a digest ID has the form `user:hash`, with the Base64 of a hash. */
export function isHashedDigestId(id: string): boolean {
  const [, hash = '', ...rest] = id.split(':');
  if (rest.length > 0 || !BASE64.test(hash) || HEXADECIMAL.test(hash)) return false;

  const bits = hash.replaceAll('=', '').length * 6;
  return HASH_SIZES.has(Math.floor(bits / 8));
}
