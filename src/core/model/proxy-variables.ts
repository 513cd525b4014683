/** Chooses the proxy for a URL from the usual environment variables, as curl does. */

import { matchesIpPattern } from './ip-address.ts';
import { isIpAddress, isLoopback, splitAddress, type HostPort } from './server-address.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export interface ProxyVariable {
  readonly name: string;
  /** The proxy's URL, which may contain a password. */
  readonly url: string;
}

/** Returns the first of these variables that has a value, in lower or else in upper case. */
function findVariable(env: Environment, names: readonly string[]): string | undefined {
  return names.flatMap((name) => [name, name.toUpperCase()]).find((name) => env[name]?.trim());
}

/** An entry is `*`, a domain with its subdomains, an IP address or a network. A port restricts it to that port. */
function isExcludedBy(entry: string, { host, port }: HostPort): boolean {
  if (entry === '*') return true;
  if (entry.includes('/') || isIpAddress(entry)) return matchesIpPattern(host, entry) === true;

  const excluded = splitAddress(entry);
  if (excluded === null || (excluded.port !== null && excluded.port !== String(port))) return false;

  const domain = excluded.host.replace(/^\*?\./, '');
  return host === domain || (!isIpAddress(host) && host.endsWith(`.${domain}`));
}

/** Returns null if the request goes directly, as it always does to loopback. */
export function findProxyVariable(env: Environment, scheme: 'http' | 'https', target: HostPort): ProxyVariable | null {
  const name = findVariable(env, [`${scheme}_proxy`, 'all_proxy']);
  if (name === undefined || isLoopback(target.host)) return null;

  const exclusions = env[findVariable(env, ['no_proxy']) ?? '']?.toLowerCase().match(/[^\s,]+/g) ?? [];
  if (exclusions.some((entry) => isExcludedBy(entry, target))) return null;

  const url = env[name]?.trim() ?? '';
  return { name, url: url.includes('://') ? url : `http://${url}` };
}
