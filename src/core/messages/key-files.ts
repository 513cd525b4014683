/** Messages about key and certificate files. They never include the contents of a file. */

import { defineMessages } from '../base/keyed-message.ts';

export const keyFileMessages = defineMessages('keyFile', {
  trustFile: 'cannot use the CA certificate file {file}: {cause}',
  certificateFile: 'cannot use the client certificate file {file}: {cause}',
  keyFile: 'cannot use the private key file {file}: {cause}',
  readFailed: 'failed to read the file ({code})',
  rejectedByLibrary: 'the TLS library rejected the file ({code})',
  empty: 'the file is empty',
  corrupt: 'the file is truncated or corrupt',
  unknownFormat: 'the file is not in PEM, PKCS#12 or JKS format',
  jceks:
    'JCEKS key stores are not supported. Convert the file with: keytool -importkeystore -srckeystore FILE -destkeystore FILE.p12 -deststoretype PKCS12',
  notPkcs12: 'the file is not a valid PKCS#12 file',
  notCertificateOrPkcs12: 'the file is not a certificate or a PKCS#12 key store',
  notKeyOrPkcs12: 'the file is not a private key or a PKCS#12 key store',
  truncatedPem: 'the file is truncated: a PEM block has no END line',
  wrongPassword: 'the password is incorrect',
  passwordWhitespace:
    'the password is incorrect. It begins or ends with whitespace or an empty line, which counts as part of it',
  passwordRequired: 'the file requires a password',
  keyPasswordRequired: 'the private key requires a password',
  keyPasswordDiffers: "the private key's password differs from the key store's password",
  noCertificate: 'the file contains no certificate',
  corruptCertificate: 'a certificate in the file is corrupt',
  certificateMissing: 'the matching certificate is missing. Specify the client certificate file too',
  noKey: 'the file contains no private key',
  keyMissing: 'the file contains no private key. Specify the private key file too',
  keyOrCertificateMissing: 'the file must contain a private key and its certificate chain',
  keyMismatch: 'the private key does not match any of the certificates',
  corruptKey: 'the private key is corrupt',
  sshKey: 'the file contains an SSH key. TLS requires the private key that matches the certificate',
  corruptOrUnsupportedKey: 'the private key is corrupt, or {runtime} does not support its type',
  unsupportedKeyType:
    '{runtime} does not support keys of type {type}. Use an RSA, ECDSA (P-256, P-384, P-521) or Ed25519 key, or run Zooscope on Node',
  unsupportedEncryption:
    'the file is encrypted with {algorithm}, which {runtime} does not support. Encrypt the file with AES-256-CBC instead. For a PEM key, run: openssl pkcs8 -topk8 -v2 aes-256-cbc -in OLD -out NEW',
  desktopRuntime: 'the desktop app',
  nodeRuntime: 'this version of Node',
});
