/** Who has to prove who they are, and how: properties of authentication beyond digest and SASL (AuthenticationHelper, X509AuthenticationProvider). */

import { ConfigError } from './config-error.ts';
import { KeyReader } from './keys/key-reader.ts';
import { AUTH_PROVIDER, X509_PROVIDER_CLASS } from './provider-classes.ts';
import type { Properties } from './zoo-cfg.ts';

export interface SecuritySettings {
  /** authProvider.N names X509: its ids may stand in ACLs even where no port speaks TLS. */
  readonly x509InAcls: boolean;
  /** X509AuthenticationProvider.superUser: the owner of a certificate who may do everything. */
  readonly x509SuperUser: string | null;
  /** A client needs an identity of one of these schemes before anything else; null: none. */
  readonly enforcedSchemes: ReadonlySet<string> | null;
}

const SCHEMES = 'zookeeper.enforce.auth.schemes';

/**
 * Reads the properties.
 *
 * @throws ConfigError naming the property
 */
export function readSecuritySettings(properties: Properties): SecuritySettings {
  return {
    x509InAcls: [...properties].some(
      ([name, value]) => AUTH_PROVIDER.test(name) && value.trim() === X509_PROVIDER_CLASS,
    ),
    x509SuperUser: new KeyReader(properties).text('X509AuthenticationProvider.superUser'),
    enforcedSchemes: readEnforcedSchemes(properties),
  };
}

/** By AuthenticationHelper: the older property demands SASL and nothing else, whatever the newer ones say. */
function readEnforcedSchemes(properties: Properties): ReadonlySet<string> | null {
  const keys = new KeyReader(properties, { byProperty: true });
  if (keys.flag('sessionRequireClientSASLAuth')) return new Set(['sasl']);
  if (!keys.flag('enforce.auth.enabled')) return null;
  const schemes = (keys.text('enforce.auth.schemes') ?? '')
    .split(',')
    .map((scheme) => scheme.trim())
    .filter((scheme) => scheme !== '');
  if (schemes.length === 0)
    throw new ConfigError(`zookeeper.enforce.auth.enabled=true: ${SCHEMES} must be set as well`);
  return new Set(schemes);
}

/**
 * Refuses a scheme that nobody could ever prove.
 *
 * @throws ConfigError naming the scheme
 */
export function checkEnforcedSchemes(
  { enforcedSchemes }: SecuritySettings,
  isKnown: (scheme: string) => boolean,
): void {
  for (const scheme of enforcedSchemes ?? []) {
    if (!isKnown(scheme))
      throw new ConfigError(`${SCHEMES}: the authentication scheme ${scheme} is not available on this server`);
  }
}
