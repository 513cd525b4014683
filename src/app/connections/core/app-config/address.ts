/** Reads the ways in which applications write the address of an ensemble, and separates credentials from it. */

import { tryParseConnectString } from '#core/model/connect-string.ts';

/** The credentials of the `digest` scheme. The password is null if the configuration does not reveal it. */
export interface DigestCredentials {
  readonly user: string;
  readonly password: string | null;
}

export interface EnsembleAddress {
  readonly connectString: string;
  readonly digest: DigestCredentials | null;
}

/**
 * Matches a dotted name and its value after whitespace, as in spark-defaults.conf. Lists of servers look the same, so
 * the name must not be a numbered host, end with a common domain, or end with the same label as the next word. A line
 * with options is a command.
 */
export const SPACE_SEPARATED_SETTING =
  /^[ \t]*(?!(?:zk|zoo|node|host|server)[a-z-]*\d+\.)(?![\w.-]+(\.[\w-]+)[ \t]+[\w.-]+\1(?:[\s:,/]|$))([a-z][\w-]*(?:\.[\w-]+)+)(?<!\.(?:com|net|org|io|cn|de|fr|uk|nl|ch|ru|jp|kr|br|au|eu|local|internal|lan|corp|svc|test|example))(?!.*\s-)[ \t]+([^\s,;].*)$/im;
/** Matches Java's `InetSocketAddress.toString()`, such as `zk1/192.0.2.7:2181`. The name can be empty. */
export const JAVA_SOCKET_ADDRESS =
  /(?<=^|[\s,;])([\w.-]*)\/(\d+(?:\.\d+){3}|\[[\da-f:]+\]|(?:[\da-f]+:){7}[\da-f]+|<unresolved>)(:\d+)(?=$|[\s,;])/g;
/** Matches a connect string with a port, localhost, an IP address or a fully qualified host name. */
const EVIDENT_ADDRESS =
  /^(?:localhost|(?:[^/]*(?::\d+|\d\.\d+\.\d+\.\d+)|[\w-]+(?:\.[\w-]+)+\.[a-z][\w-]*)(?:,|\/|$))/i;
/** Java classes and files have the same form as host names. */
const CLASS_OR_FILE_NAME =
  /^[\w.-]+\.(?:[A-Z]+[a-z]\w*|jar|t?gz|zip|sh|xml|ya?ml|json|properties|conf|cfg|log|txt|jks)$/;

/** Parses `user:password`. Returns null if there is no user. */
export function parseDigestCredentials(text: string): DigestCredentials | null {
  const [, user, password = null] = /^([^:]+)(?::(.*))?$/s.exec(text) ?? [];
  return user === undefined ? null : { user, password };
}

/** Parses a connect string or a URL. Dubbo accepts credentials before the host, and as parameters. */
export function parseEnsembleAddress(text: string): EnsembleAddress | null {
  const unquoted = text
    .trim()
    // Patroni's variables and TOML files have lists such as `['a:2181', 'b:2181']`.
    .replace(/^\[?\s*(["'])(.*)\1\s*\]?$/s, (_all, _quote, items: string) => items.replace(/["']\s*,\s*["']/g, ','))
    .replace(JAVA_SOCKET_ADDRESS, (_all, name: string, ip: string, port: string) => (name || ip) + port)
    // In the URLs that Dubbo logs, the path is the name of a service.
    .replace(/\/(?:org\.apache|com\.alibaba)\.dubbo\.[\w.]+Service(?=\?|$)/, '');
  const [, scheme = '', rest = ''] = /^([\w+]+:\/\/)?(.*)$/s.exec(unquoted) ?? [];

  // A password before the host can itself look like a query, as in `user:123?x=y@host:2181`.
  const hostAt = /[?&](username|password)=/.test(rest) ? 0 : Math.max(0, rest.search(/@[\w.-]+:\d+(?:$|[,/?])/));
  const query = /\?[\w.-]+=.*$/s.exec(rest.slice(hostAt))?.[0] ?? '';
  const location = rest.slice(0, rest.length - query.length);

  const getParameter = (name: string): string | null => new RegExp(`[?&]${name}=([^&]*)`).exec(query)?.[1] ?? null;
  const backup = getParameter('backup');
  const parse = (servers: string) =>
    tryParseConnectString(backup === null ? scheme + servers : `${scheme || 'zk://'}${servers}?backup=${backup}`);

  const whole = parse(location);
  const userInfoEnd = !whole.ok && whole.fault.what === 'login' ? location.lastIndexOf('@') : -1;
  const result = userInfoEnd < 0 ? whole : parse(location.slice(userInfoEnd + 1));
  const userInfo = location.slice(0, Math.max(0, userInfoEnd));
  if (!result.ok || /\s/.test(result.text + userInfo) || /^[^:]*=/.test(userInfo)) return null;

  const user = getParameter('username');
  return {
    connectString: result.text,
    digest: user ? { user, password: getParameter('password') } : parseDigestCredentials(userInfo),
  };
}

/**
 * Converts the `HOSTS[:PORT[:ROOT[:PRINCIPAL:KEYTAB]]]` of a Phoenix URL to a connect string. A host's own port follows
 * `\:`, or a plain colon if another host follows. The root is HBase's znode, not a chroot.
 */
export function convertPhoenixQuorum(text: string): string {
  const hosts = text.replace(/\\+:/g, ':').replace(/:+(?![\d:]).*/s, '');
  const [, list = hosts, port] = /^(.*?)(?::(\d+))?$/s.exec(hosts) ?? [];
  if (port === undefined || text.endsWith(`\\:${port}`) || text.includes(`\\:${port}:`)) return hosts;
  return list
    .split(',')
    .map((host) => (host.includes(':') ? host : `${host}:${port}`))
    .join(',');
}

/** Splits a list of Dubbo's registries at each `|` and `;` that is not part of a password. */
export function splitDubboAddresses(text: string): string[] {
  const addresses: string[] = [];
  let start = 0;
  for (const { index, 0: separator } of text.matchAll(/[|;]+/g)) {
    const end = index + separator.length;
    if (isInPassword(text.slice(start, index).replace(/^\s*\w+:\/\//, ''), text.slice(end))) continue;
    addresses.push(text.slice(start, index));
    start = end;
  }
  return [...addresses, text.slice(start)];
}

/** Whether the position between two texts is in the `password` parameter, or in the `user:password@` before a host. */
function isInPassword(before: string, after: string): boolean {
  if (/[?&]password=[^&]*$/.test(before)) return !/^\s*[\w.-]+:\d+(?:$|[,/?|;])/.test(after);
  if (!before.includes(':') || !after.replace(/\?[\w.-]+=.*/s, '').includes('@')) return false;
  // `app:123` can be a host or the start of a login. It is a host if another login precedes or follows it.
  return !(/:\d+\s*(?:$|[/?])/.test(before) && (before.includes('@') || /^[^:@]+:/.test(after)));
}

/** Like `parseEnsembleAddress`, for text that is not known to be an address. A sentence or a setting gives null. */
export function recognizeEnsembleAddress(text: string): EnsembleAddress | null {
  const address = parseEnsembleAddress(text);
  if (address === null || SPACE_SEPARATED_SETTING.test(text)) return null;
  return EVIDENT_ADDRESS.test(address.connectString) && !CLASS_OR_FILE_NAME.test(address.connectString)
    ? address
    : null;
}
