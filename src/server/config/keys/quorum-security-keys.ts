/** The configuration keys for TLS and SASL between ensemble members. */

import {
  booleanKey,
  rejectedKeyIfFeatureEnabled,
  textKey,
  integerKey,
  type ConfigKeyDefinition,
} from './key-definition.ts';

export const QUORUM_SECURITY_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  booleanKey('sslQuorum', 'false', 'members are called over TLS, and must come over TLS unless `portUnification`'),
  booleanKey('portUnification', 'false', 'members may come over TLS or in the clear'),
  booleanKey(
    'sslQuorumReloadCertFiles',
    'false',
    'keys and certificates that are put in place of others are read anew',
  ),
  textKey(
    'ssl.quorum.keyStore.location',
    null,
    'PEM, PKCS#12 or JKS, whatever its name ends with. Needed, as the trust store is: Apache’s server starts without and fails at every handshake',
  ),
  textKey('ssl.quorum.keyStore.type', null, ''),
  textKey('ssl.quorum.keyStore.password', null, ''),
  textKey('ssl.quorum.keyStore.passwordPath', null, ''),
  textKey('ssl.quorum.trustStore.location', null, ''),
  textKey('ssl.quorum.trustStore.type', null, ''),
  textKey('ssl.quorum.trustStore.password', null, ''),
  textKey('ssl.quorum.trustStore.passwordPath', null, ''),
  textKey('ssl.quorum.clientAuth', 'need', '`need`, `want`, `none`: of members that call'),
  textKey('ssl.quorum.protocol', null, ''),
  textKey(
    'ssl.quorum.enabledProtocols',
    null,
    'TLSv1.2 and TLSv1.3 unless said otherwise. Apache’s server up to 3.8.1 speaks TLSv1.2 alone by itself',
  ),
  textKey('ssl.quorum.ciphersuites', null, 'in Java’s names'),
  integerKey('ssl.quorum.handshakeDetectionTimeoutMillis', '5000', 'who says nothing for so long is sent away'),
  booleanKey(
    'ssl.quorum.hostnameVerification',
    'true',
    'the certificate of a member must have its address or its host’s name',
  ),
  booleanKey(
    'ssl.quorum.clientHostnameVerification',
    'true',
    'likewise of a member that calls; nothing without `ssl.quorum.hostnameVerification`',
  ),
  booleanKey(
    'ssl.quorum.allowReverseDnsLookup',
    'true',
    '`false`: the name that belongs to a caller’s address is not looked up, and its certificate must have the address. In Apache’s server `false` by itself from 3.8.6 on',
  ),
  rejectedKeyIfFeatureEnabled('ssl.quorum.context.supplier.class', null, 'no Java class can be used'),
  rejectedKeyIfFeatureEnabled('ssl.quorum.crl', 'false', '`true` is'),
  rejectedKeyIfFeatureEnabled('ssl.quorum.ocsp', 'false', '`true` is'),
  booleanKey(
    'quorum.auth.enableSasl',
    'false',
    'members may prove who they are by SASL DIGEST-MD5. The JAAS file (`java.security.auth.login.config`) names them',
  ),
  booleanKey('quorum.auth.learnerRequireSasl', 'false', 'this server proves who it is wherever it calls'),
  booleanKey('quorum.auth.serverRequireSasl', 'false', 'who calls and proves nothing is sent away'),
  textKey(
    'quorum.auth.server.saslLoginContext',
    'QuorumServer',
    'the section with users and passwords that callers may have',
  ),
  textKey(
    'quorum.auth.learner.saslLoginContext',
    'QuorumLearner',
    'the section with the user and the password of this server',
  ),
  rejectedKeyIfFeatureEnabled('quorum.auth.kerberos.servicePrincipal', null, 'Kerberos is, in the JAAS file as well'),
];
