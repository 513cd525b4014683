/** Messages about the TLS handshake and the server's certificate. */

import { defineMessages } from '../base/keyed-message.ts';

export const tlsMessages = defineMessages('tls', {
  tlsOnlyPort: 'this port accepts only TLS connections. Enable TLS for the connection, or use the plaintext port',
  plaintextPort: 'this port does not use TLS. Disable TLS for the connection, or use the TLS port',
  httpPort: 'this port serves HTTP, not the ZooKeeper protocol',
  closedBeforeHandshake: 'the connection was closed before the TLS handshake',
  clientCertificateRequired: 'the server requires a client certificate. Specify your certificate file',
  clientCertificateRejected:
    'the server rejected the client certificate. Use a certificate from a CA that the server trusts',
  alertBadCertificate: 'the server rejected the client certificate as invalid (bad_certificate)',
  alertUnsupportedCertificate:
    'the server rejected the client certificate because its type is not supported (unsupported_certificate)',
  alertCertificateRevoked: 'the server rejected the client certificate because it was revoked (certificate_revoked)',
  alertCertificateExpired: 'the server rejected the client certificate because it has expired (certificate_expired)',
  alertCertificateUnknown:
    'the server rejected the client certificate because its issuer is not trusted (certificate_unknown)',
  alertUnknownCa: 'the server rejected the client certificate because its CA is unknown (unknown_ca)',
  alertAccessDenied:
    "the server rejected the client certificate because the certificate's owner is not allowed to connect (access_denied)",
  alertCertificateRequired:
    'the server rejected the client certificate and requires a different one (certificate_required)',
  noCommonVersion:
    'the server does not support TLS 1.2 or TLS 1.3. Enable one of these versions on the server (ssl.enabledProtocols)',
  noCommonCipher:
    'the server and Zooscope have no cipher suite or certificate type in common. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate',
  noCommonCipherOnDesktop:
    'the server and the desktop app have no cipher suite or certificate type in common. The desktop app does not support DHE suites or most CBC suites with SHA-2. It also does not support RSA-PSS, Ed448 or DSA keys. On the server, enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate. Alternatively, run Zooscope on Node',
  handshakeTimedOut: 'the TLS handshake timed out. Try again, and check the load on the server',
  handshakeClosed:
    'the server closed the connection during the TLS handshake. The server may have no cipher suite or certificate type in common with Zooscope. Check the server log',
  handshakeClosedOnDesktop:
    'the server closed the connection during the TLS handshake. The server may need an algorithm that the desktop app does not support. These algorithms are DHE suites, most CBC suites with SHA-2, and the key types RSA-PSS, Ed448 and DSA. Check the server log',
  handshakeFailed: 'the TLS handshake failed: {cause}',
  unverifiableChain:
    "the desktop app cannot verify the server's certificate, because its chain uses {algorithm}. Compare the fingerprint and accept the certificate, or run Zooscope on Node",
  noServerCertificate: 'the server did not present a certificate',
  wrongHost:
    "the server's certificate is valid for {names}, not for {host}. Connect with a host name from the certificate, or accept the certificate for this server",
  noHostNames:
    "the server's certificate contains no host name, so it is not valid for {host}. Reissue the certificate, or accept it for this server",
  moreNames: '{names} and {n} more',
  expired: "the server's certificate expired on {day}. Renew the certificate on the server",
  caExpired: 'the CA certificate {subject} expired on {day}. Renew the certificate on the server',
  notYetValid: "the server's certificate is not valid until {day}. Check the clocks of this computer and the server",
  caNotYetValid:
    'the CA certificate {subject} is not valid until {day}. Check the clocks of this computer and the server',
  selfSigned:
    "the server's certificate is self-signed. Verify its fingerprint, then accept the certificate or add it to the CA certificate file",
  invalidCertificate: "the server's certificate is not valid for this connection. Reissue the certificate",
  weakKey:
    'the certificate {subject} has a weak key ({algorithm}). Reissue it with an RSA key of at least 2048 bits, or an ECDSA key',
  weakDigest: 'the certificate {subject} is signed with a weak digest ({algorithm}). Reissue it with SHA-256',
  untrustedCa: "the server's certificate was issued by {issuer}, which is not a trusted CA",
  incompleteChain:
    "the certificate {subject} was issued by {issuer}, which is not a trusted CA. The server did not send the issuer's certificate. If the issuer is an intermediate CA, add its certificate to the server's key store",
  addToCaFile: 'To trust this CA, add its certificate to your CA certificate file',
  specifyCaFile: 'To trust this CA, specify its certificate as the CA certificate file',
});
