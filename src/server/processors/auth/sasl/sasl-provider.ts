/**
 * The sasl scheme in ACLs (SASLAuthenticationProvider). Apache's server supports it only if zoo.cfg contains
 * `authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`.
 */

import type { AuthProvider } from '../auth-provider.ts';

/**
 * Creates the provider of the sasl scheme.
 *
 * @param anyUserId An ACL id that matches every SASL user (zookeeper.letAnySaslUserDoX), or null.
 */
export function createSaslAuthProvider(anyUserId: string | null): AuthProvider {
  return {
    scheme: 'sasl',
    // The id must be a Kerberos principal (KerberosName): a plain name, or name[/host]@realm.
    isValid: (id) => !id.includes('@') || /^[^/@]*(\/[^/@]*)?@[^/@]*$/.test(id),
    matches: (identity, expression) =>
      identity === 'super' || identity === expression || (anyUserId !== null && expression === anyUserId),
    authenticates: true,
    // An auth packet cannot grant a SASL identity. Only the SASL token exchange can.
    authenticate: () => null,
    userName: (id) => id,
  };
}
