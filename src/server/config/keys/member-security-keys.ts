/** The configuration keys for TLS and SASL between ensemble members. */

import { flag, refusedByPart, text, whole, type KeyRow } from './key-row.ts';

export const BETWEEN_MEMBERS: readonly KeyRow[] = [
  flag('sslQuorum', 'false', 'members are called over TLS, and must come over TLS unless `portUnification`'),
  flag('portUnification', 'false', 'members may come over TLS or in the clear'),
  flag('sslQuorumReloadCertFiles', 'false', 'keys and certificates that are put in place of others are read anew'),
  text(
    'ssl.quorum.keyStore.location',
    null,
    'PEM, PKCS#12 or JKS, whatever its name ends with. Needed, as the trust store is: Apache’s server starts without and fails at every handshake',
  ),
  text('ssl.quorum.keyStore.type', null, ''),
  text('ssl.quorum.keyStore.password', null, ''),
  text('ssl.quorum.keyStore.passwordPath', null, ''),
  text('ssl.quorum.trustStore.location', null, ''),
  text('ssl.quorum.trustStore.type', null, ''),
  text('ssl.quorum.trustStore.password', null, ''),
  text('ssl.quorum.trustStore.passwordPath', null, ''),
  text('ssl.quorum.clientAuth', 'need', '`need`, `want`, `none`: of members that call'),
  text('ssl.quorum.protocol', null, ''),
  text(
    'ssl.quorum.enabledProtocols',
    null,
    'TLSv1.2 and TLSv1.3 unless said otherwise. Apache’s server up to 3.8.1 speaks TLSv1.2 alone by itself',
  ),
  text('ssl.quorum.ciphersuites', null, 'in Java’s names'),
  whole('ssl.quorum.handshakeDetectionTimeoutMillis', '5000', 'who says nothing for so long is sent away'),
  flag(
    'ssl.quorum.hostnameVerification',
    'true',
    'the certificate of a member must have its address or its host’s name',
  ),
  flag(
    'ssl.quorum.clientHostnameVerification',
    'true',
    'likewise of a member that calls; nothing without `ssl.quorum.hostnameVerification`',
  ),
  flag(
    'ssl.quorum.allowReverseDnsLookup',
    'true',
    '`false`: the name that belongs to a caller’s address is not looked up, and its certificate must have the address. In Apache’s server `false` by itself from 3.8.6 on',
  ),
  refusedByPart('ssl.quorum.context.supplier.class', null, 'no Java class can be used'),
  refusedByPart('ssl.quorum.crl', 'false', '`true` is'),
  refusedByPart('ssl.quorum.ocsp', 'false', '`true` is'),
  flag(
    'quorum.auth.enableSasl',
    'false',
    'members may prove who they are by SASL DIGEST-MD5. The JAAS file (`java.security.auth.login.config`) names them',
  ),
  flag('quorum.auth.learnerRequireSasl', 'false', 'this server proves who it is wherever it calls'),
  flag('quorum.auth.serverRequireSasl', 'false', 'who calls and proves nothing is sent away'),
  text(
    'quorum.auth.server.saslLoginContext',
    'QuorumServer',
    'the section with users and passwords that callers may have',
  ),
  text(
    'quorum.auth.learner.saslLoginContext',
    'QuorumLearner',
    'the section with the user and the password of this server',
  ),
  refusedByPart('quorum.auth.kerberos.servicePrincipal', null, 'Kerberos is, in the JAAS file as well'),
];
