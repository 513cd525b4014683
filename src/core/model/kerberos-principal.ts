/**
 * Parses the Kerberos principal of an ensemble's servers, in the form that Hadoop and ZooKeeper settings use:
 * `service[/host][@REALM]`.
 */

/** The default value of `zookeeper.sasl.client.username` in Apache's client. */
export const DEFAULT_KERBEROS_SERVICE = 'zookeeper';

/**
 * Matches a Kerberos principal of the form `service[/host][@REALM]`. The parts are later written to a krb5.conf file,
 * so the pattern excludes characters that have a special meaning in that file.
 */
export const SERVER_PRINCIPAL_PATTERN = /^([\w.$-]+)(?:\/([\w.-]+))?(?:@([\w.-]+))?$/;

export interface ServerPrincipal {
  readonly service: string;
  /** The host component, or null for each server's own host name (also written as `_HOST`). */
  readonly host: string | null;
  /** The realm, or null for the realm that krb5.conf or the KDC assigns to the host. */
  readonly realm: string | null;
}

/**
 * Splits a server principal into its components.
 *
 * @param text A text that matches SERVER_PRINCIPAL_PATTERN, or null for the default principal.
 */
export function parseServerPrincipal(text: string | null): ServerPrincipal {
  const [, service = DEFAULT_KERBEROS_SERVICE, host = null, realm = null] =
    SERVER_PRINCIPAL_PATTERN.exec(text ?? '') ?? [];
  return { service, host: host === '_HOST' ? null : host, realm };
}
