/**
 * Reads the properties for X.509 authentication and for enforced authentication (AuthenticationHelper,
 * X509AuthenticationProvider).
 */

import { ConfigError } from './config-error.ts';
import { ConfigKeyReader } from './keys/key-reader.ts';
import { AUTH_PROVIDER_KEY_PATTERN, X509_PROVIDER_CLASS } from './provider-classes.ts';
import type { JavaProperties } from './zoo-cfg.ts';

export interface SecuritySettings {
  /** Whether authProvider.N lists the X.509 provider. If so, ACLs may contain x509 ids even if no port uses TLS. */
  readonly x509InAcls: boolean;
  /** The certificate subject that has all permissions (X509AuthenticationProvider.superUser). */
  readonly x509SuperUser: string | null;
  /** A client must authenticate with one of these schemes before it sends other requests. Null disables this check. */
  readonly enforcedSchemes: ReadonlySet<string> | null;
}

const SCHEMES_PROPERTY = 'zookeeper.enforce.auth.schemes';

/**
 * Reads the settings for X.509 and enforced authentication.
 *
 * @throws ConfigError if a value is invalid. The message names the property.
 */
export function readSecuritySettings(properties: JavaProperties): SecuritySettings {
  return {
    x509InAcls: [...properties].some(
      ([name, value]) => AUTH_PROVIDER_KEY_PATTERN.test(name) && value.trim() === X509_PROVIDER_CLASS,
    ),
    x509SuperUser: new ConfigKeyReader(properties).text('X509AuthenticationProvider.superUser'),
    enforcedSchemes: readEnforcedSchemes(properties),
  };
}

/**
 * Returns the enforced authentication schemes, or null if there are none. If the older setting
 * sessionRequireClientSASLAuth is true, only SASL is enforced and the enforce.auth.* settings are ignored. Apache's
 * AuthenticationHelper does the same.
 */
function readEnforcedSchemes(properties: JavaProperties): ReadonlySet<string> | null {
  const keys = new ConfigKeyReader(properties, { byProperty: true });
  if (keys.flag('sessionRequireClientSASLAuth')) return new Set(['sasl']);
  if (!keys.flag('enforce.auth.enabled')) return null;
  const schemes = (keys.text('enforce.auth.schemes') ?? '')
    .split(',')
    .map((scheme) => scheme.trim())
    .filter((scheme) => scheme !== '');
  if (schemes.length === 0)
    throw new ConfigError(`zookeeper.enforce.auth.enabled=true requires ${SCHEMES_PROPERTY} to be set`);
  return new Set(schemes);
}

/**
 * Rejects an enforced scheme that this server does not offer, because no client could ever satisfy it.
 *
 * @throws ConfigError with a message that names the scheme.
 */
export function checkEnforcedSchemes(
  { enforcedSchemes }: SecuritySettings,
  isKnown: (scheme: string) => boolean,
): void {
  for (const scheme of enforcedSchemes ?? []) {
    if (!isKnown(scheme))
      throw new ConfigError(`${SCHEMES_PROPERTY}: the authentication scheme ${scheme} is not available on this server`);
  }
}
