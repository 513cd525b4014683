/** Handles the differences between Node's OpenSSL and Electron's BoringSSL. */

import type { SecureContextOptions } from 'node:tls';

/** True in the desktop app and in every process that its executable runs. */
export const USES_BORINGSSL =
  (process.features as { readonly openssl_is_boringssl?: boolean }).openssl_is_boringssl === true;

/** The name of this runtime in error messages about unsupported algorithms. */
export const CRYPTO_RUNTIME_LABEL = USES_BORINGSSL ? 'the desktop app' : 'this version of Node';

/**
 * BoringSSL implements P-521 and Ed25519, but offers them only on request. These lists are its defaults plus those two
 * and the post-quantum key exchange, without SHA-1 signatures.
 */
const BORINGSSL_ALGORITHMS: SecureContextOptions = {
  sigalgs: [
    'ecdsa_secp256r1_sha256',
    'ecdsa_secp384r1_sha384',
    'ecdsa_secp521r1_sha512',
    'ed25519',
    'rsa_pss_rsae_sha256',
    'rsa_pss_rsae_sha384',
    'rsa_pss_rsae_sha512',
    'rsa_pkcs1_sha256',
    'rsa_pkcs1_sha384',
    'rsa_pkcs1_sha512',
  ].join(':'),
  ecdhCurve: 'X25519MLKEM768:X25519:P-256:P-384:P-521',
};

/** Options that every TLS context needs. OpenSSL's own defaults already include these algorithms. */
export const TLS_ALGORITHM_OPTIONS: SecureContextOptions = USES_BORINGSSL ? BORINGSSL_ALGORITHMS : {};

/** Returns a TLS error's reason in OpenSSL's spelling: "wrong version number" for BoringSSL's WRONG_VERSION_NUMBER. */
export function getTlsErrorReason({ reason }: Error & { readonly reason?: string }): string | undefined {
  return USES_BORINGSSL ? reason?.replaceAll('_', ' ').toLowerCase() : reason;
}
