/** The configuration keys for TLS and SASL between ensemble members. */

import {
  defineBooleanConfigKey,
  defineConfigKeyRejectedIfEnabled,
  defineTextConfigKey,
  defineIntegerConfigKey,
  type ConfigKeyDefinition,
} from './key-definition.ts';

export const QUORUM_SECURITY_CONFIG_KEYS: readonly ConfigKeyDefinition[] = [
  defineBooleanConfigKey('sslQuorum', 'false', 'Requires TLS between members, unless `portUnification` is set.'),
  defineBooleanConfigKey('portUnification', 'false', 'Accepts both TLS and plaintext connections from members.'),
  defineBooleanConfigKey('sslQuorumReloadCertFiles', 'false', 'Reloads key and certificate files when they change.'),
  defineTextConfigKey(
    'ssl.quorum.keyStore.location',
    null,
    'A PEM, PKCS#12 or JKS file. Unlike Apache ZooKeeper, the embedded server does not start without a key store and a trust store.',
  ),
  defineTextConfigKey('ssl.quorum.keyStore.type', null, ''),
  defineTextConfigKey('ssl.quorum.keyStore.password', null, ''),
  defineTextConfigKey('ssl.quorum.keyStore.passwordPath', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.location', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.type', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.password', null, ''),
  defineTextConfigKey('ssl.quorum.trustStore.passwordPath', null, ''),
  defineTextConfigKey('ssl.quorum.clientAuth', 'need', '`need`, `want` or `none`.'),
  defineTextConfigKey('ssl.quorum.protocol', null, ''),
  defineTextConfigKey(
    'ssl.quorum.enabledProtocols',
    null,
    'Defaults to TLSv1.2 and TLSv1.3. Apache ZooKeeper up to 3.8.1 defaults to TLSv1.2 only.',
  ),
  defineTextConfigKey('ssl.quorum.ciphersuites', null, 'Uses Java’s cipher suite names.'),
  defineIntegerConfigKey(
    'ssl.quorum.handshakeDetectionTimeoutMillis',
    '5000',
    'A peer is disconnected if it sends nothing for this long after it connects.',
  ),
  defineBooleanConfigKey(
    'ssl.quorum.hostnameVerification',
    'true',
    'Requires a member’s certificate to contain its address or host name.',
  ),
  defineBooleanConfigKey(
    'ssl.quorum.clientHostnameVerification',
    'true',
    'Also verifies the host names of members that connect to this server. Requires `ssl.quorum.hostnameVerification`.',
  ),
  defineBooleanConfigKey(
    'ssl.quorum.allowReverseDnsLookup',
    'true',
    'If set to `false`, a connecting member’s certificate must contain its IP address. Apache ZooKeeper has defaulted to `false` since 3.8.6.',
  ),
  defineConfigKeyRejectedIfEnabled('ssl.quorum.context.supplier.class', null, 'Java classes cannot be loaded.'),
  defineConfigKeyRejectedIfEnabled('ssl.quorum.crl', 'false', 'Must be `false`.'),
  defineConfigKeyRejectedIfEnabled('ssl.quorum.ocsp', 'false', 'Must be `false`.'),
  defineBooleanConfigKey(
    'quorum.auth.enableSasl',
    'false',
    'Enables SASL DIGEST-MD5 between members, with users from the JAAS file.',
  ),
  defineBooleanConfigKey(
    'quorum.auth.learnerRequireSasl',
    'false',
    'Authenticates this server’s outgoing connections.',
  ),
  defineBooleanConfigKey('quorum.auth.serverRequireSasl', 'false', 'Rejects unauthenticated incoming connections.'),
  defineTextConfigKey(
    'quorum.auth.server.saslLoginContext',
    'QuorumServer',
    'The JAAS section with the accepted users and passwords.',
  ),
  defineTextConfigKey(
    'quorum.auth.learner.saslLoginContext',
    'QuorumLearner',
    'The JAAS section with this server’s credentials.',
  ),
  defineConfigKeyRejectedIfEnabled(
    'quorum.auth.kerberos.servicePrincipal',
    null,
    'The server does not support Kerberos.',
  ),
];
