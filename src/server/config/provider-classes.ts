/** The Java class names that authProvider.N may specify (ProviderRegistry). */

const PACKAGE = 'org.apache.zookeeper.server.auth.';

export const AUTH_PROVIDER_KEY_PATTERN = /^zookeeper\.authProvider\./;
export const SASL_PROVIDER_CLASS = `${PACKAGE}SASLAuthenticationProvider`;
export const X509_PROVIDER_CLASS = `${PACKAGE}X509AuthenticationProvider`;

/** The providers that this server implements. The IP and digest providers are active without being configured. */
export const SUPPORTED_AUTH_PROVIDER_CLASSES: ReadonlySet<string> = new Set([
  `${PACKAGE}IPAuthenticationProvider`,
  `${PACKAGE}DigestAuthenticationProvider`,
  X509_PROVIDER_CLASS,
  SASL_PROVIDER_CLASS,
]);
