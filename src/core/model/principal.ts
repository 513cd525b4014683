/** The Kerberos name of an ensemble's servers, as Hadoop's and ZooKeeper's settings write it: `service[/host][@REALM]`. */

/** `zookeeper.sasl.client.username` of Apache's client. */
export const DEFAULT_SERVICE = 'zookeeper';

/** Its parts go into a krb5.conf, so they hold none of that file's signs. */
export const SERVER_PRINCIPAL = /^([\w.$-]+)(?:\/([\w.-]+))?(?:@([\w.-]+))?$/;

export interface ServerPrincipal {
  readonly service: string;
  /** Null: each server's own, which is also written `_HOST`. */
  readonly host: string | null;
  /** Null: the one that krb5.conf or the KDC has for the host. */
  readonly realm: string | null;
}

/** @param text fits SERVER_PRINCIPAL; null for the usual one */
export function readServerPrincipal(text: string | null): ServerPrincipal {
  const [, service = DEFAULT_SERVICE, host = null, realm = null] = SERVER_PRINCIPAL.exec(text ?? '') ?? [];
  return { service, host: host === '_HOST' ? null : host, realm };
}
