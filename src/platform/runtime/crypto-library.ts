/** Handles the differences between Node's OpenSSL and Electron's BoringSSL. */

import type { SecureContextOptions } from 'node:tls';
import { keyFileMessages } from '../../core/messages/key-files.ts';

/**
 * Whether this runtime uses BoringSSL. That is the case in Electron, including child processes that run Electron as
 * Node.
 */
export const USES_BORINGSSL =
  (process.features as { readonly openssl_is_boringssl?: boolean }).openssl_is_boringssl === true;

/** The name of this runtime in error messages about unsupported algorithms. */
export const CRYPTO_RUNTIME_TEXT = USES_BORINGSSL ? keyFileMessages.desktopRuntime() : keyFileMessages.nodeRuntime();
/** The same name in English, for messages that are not translated. */
export const CRYPTO_RUNTIME_LABEL = CRYPTO_RUNTIME_TEXT.text;

/**
 * The TLS algorithms to enable under BoringSSL, which disables P-521 and Ed25519 by default. The lists start from
 * BoringSSL's defaults and remove SHA-1 signatures. They add P-521, Ed25519 and the post-quantum key exchange.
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

/** The algorithm options to pass to every TLS context. They are empty under OpenSSL, whose defaults are sufficient. */
export const TLS_ALGORITHM_OPTIONS: SecureContextOptions = USES_BORINGSSL ? BORINGSSL_ALGORITHMS : {};

/** Returns a TLS error's reason in OpenSSL's spelling: "wrong version number" for BoringSSL's WRONG_VERSION_NUMBER. */
export function getTlsErrorReason({ reason }: Error & { readonly reason?: string }): string | undefined {
  return USES_BORINGSSL ? reason?.replaceAll('_', ' ').toLowerCase() : reason;
}
