/** The classes that authProvider.N may name (ProviderRegistry). */

const PACKAGE = 'org.apache.zookeeper.server.auth.';

export const AUTH_PROVIDER = /^zookeeper\.authProvider\./;
export const SASL_PROVIDER_CLASS = `${PACKAGE}SASLAuthenticationProvider`;
export const X509_PROVIDER_CLASS = `${PACKAGE}X509AuthenticationProvider`;

/** Those that are here. The first two are there without being named. */
export const PROVIDER_CLASSES: ReadonlySet<string> = new Set([
  `${PACKAGE}IPAuthenticationProvider`,
  `${PACKAGE}DigestAuthenticationProvider`,
  X509_PROVIDER_CLASS,
  SASL_PROVIDER_CLASS,
]);
