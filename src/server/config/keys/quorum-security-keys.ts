/** The configuration keys for TLS and SASL between ensemble members. */

import {
  defineBooleanConfigKey,
  defineConfigKeyRejectedIfEnabled,
  defineTextConfigKey,
  defineIntegerConfigKey,
  type ConfigKeyDefinition,
} from './key-definition.ts';

export const QUORUM_SECURITY_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineBooleanConfigKey(
    'sslQuorum',
    'false',
    'members are called over TLS, and must come over TLS unless `portUnification`',
  ),
  defineBooleanConfigKey('portUnification', 'false', 'members may connect with TLS or plaintext'),
  defineBooleanConfigKey('sslQuorumReloadCertFiles', 'false', 'replaced key and certificate files are reloaded'),
  defineTextConfigKey(
    'ssl.quorum.keyStore.location',
    null,
    'PEM, PKCS#12 or JKS, whatever its name ends with. Needed, as the trust store is: Apache’s server starts without and fails at every handshake',
  ),
  defineTextConfigKey('ssl.quorum.keyStore.type', null, ''),
  defineTextConfigKey('ssl.quorum.keyStore.password', null, ''),
  defineTextConfigKey('ssl.quorum.keyStore.passwordPath', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.location', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.type', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.password', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.passwordPath', null, ''),
  defineTextConfigKey('ssl.quorum.clientAuth', 'need', '`need`, `want`, `none`: of members that call'),
  defineTextConfigKey('ssl.quorum.protocol', null, ''),
  defineTextConfigKey(
    'ssl.quorum.enabledProtocols',
    null,
    'TLSv1.2 and TLSv1.3 unless said otherwise. Apache’s server up to 3.8.1 speaks TLSv1.2 alone by itself',
  ),
  defineTextConfigKey('ssl.quorum.ciphersuites', null, 'in Java’s names'),
  defineIntegerConfigKey(
    'ssl.quorum.handshakeDetectionTimeoutMillis',
    '5000',
    'who says nothing for so long is sent away',
  ),
  defineBooleanConfigKey(
    'ssl.quorum.hostnameVerification',
    'true',
    'the certificate of a member must have its address or its host’s name',
  ),
  defineBooleanConfigKey(
    'ssl.quorum.clientHostnameVerification',
    'true',
    'likewise of a member that calls; nothing without `ssl.quorum.hostnameVerification`',
  ),
  defineBooleanConfigKey(
    'ssl.quorum.allowReverseDnsLookup',
    'true',
    '`false`: the name that belongs to a caller’s address is not looked up, and its certificate must have the address. In Apache’s server `false` by itself from 3.8.6 on',
  ),
  defineConfigKeyRejectedIfEnabled('ssl.quorum.context.supplier.class', null, 'no Java class can be used'),
  defineConfigKeyRejectedIfEnabled('ssl.quorum.crl', 'false', '`true` is'),
  defineConfigKeyRejectedIfEnabled('ssl.quorum.ocsp', 'false', '`true` is'),
  defineBooleanConfigKey(
    'quorum.auth.enableSasl',
    'false',
    'members may prove who they are by SASL DIGEST-MD5. The JAAS file (`java.security.auth.login.config`) names them',
  ),
  defineBooleanConfigKey('quorum.auth.learnerRequireSasl', 'false', 'this server proves who it is wherever it calls'),
  defineBooleanConfigKey('quorum.auth.serverRequireSasl', 'false', 'who calls and proves nothing is sent away'),
  defineTextConfigKey(
    'quorum.auth.server.saslLoginContext',
    'QuorumServer',
    'the section with users and passwords that callers may have',
  ),
  defineTextConfigKey(
    'quorum.auth.learner.saslLoginContext',
    'QuorumLearner',
    'the section with the user and the password of this server',
  ),
  defineConfigKeyRejectedIfEnabled(
    'quorum.auth.kerberos.servicePrincipal',
    null,
    'Kerberos is, in the JAAS file as well',
  ),
];
