/** Parses and formats the URL of a SOCKS5 or HTTP proxy. */

import type { KeyedMessage } from '../base/keyed-message.ts';
import { proxyMessages } from '../messages/proxy.ts';
import { formatAddress, isIpAddress, splitAddress, type HostPort } from './server-address.ts';

export const PROXY_PROTOCOLS = ['socks5', 'http'] as const;
/** Matches a host name, or an IP address without brackets. */
export const PROXY_HOST_PATTERN = /^(?:[\p{L}\p{N}_.-]{1,255}|[\da-f]*:[\da-f:.]+)$/iu;
export const PROXY_USER_PATTERN = /^[^\p{Cc}:]{1,255}$/u;
const DEFAULT_SOCKS_PORT = 1080;

export interface ProxyAddress extends HostPort {
  readonly protocol: (typeof PROXY_PROTOCOLS)[number];
  /** Null if the proxy needs no login. */
  readonly user: string | null;
}

export type ProxyUrlParseResult =
  | { readonly ok: true; readonly proxy: ProxyAddress; readonly password: string | null }
  /** The problem never quotes the URL, which may contain a password. */
  | { readonly ok: false; readonly problem: KeyedMessage };

/**
 * Parses `SCHEME://[USER[:PASSWORD]@]HOST[:PORT]`. `socks5h` means the same as `socks5`, because the proxy always
 * resolves the names. An HTTP proxy needs a port, because curl assumes 1080 and most other tools assume 80.
 */
export function parseProxyUrl(text: string): ProxyUrlParseResult {
  const [, scheme, login, address = ''] = /^(socks5h?|http):\/\/(?:(.*)@)?([^@/]*)\/?$/is.exec(text.trim()) ?? [];
  if (scheme === undefined) return { ok: false, problem: proxyMessages.invalidUrl() };

  const protocol = scheme.toLowerCase() === 'http' ? 'http' : 'socks5';
  const { host = '', port: portText = null, bracketed = false } = splitAddress(address) ?? {};
  if (!PROXY_HOST_PATTERN.test(host) || (host.includes(':') && !(bracketed && isIpAddress(host))))
    return { ok: false, problem: proxyMessages.invalidHost() };

  const port = portText === null && protocol === 'socks5' ? DEFAULT_SOCKS_PORT : Number(/^\d+$/.exec(portText ?? ''));
  if (port < 1 || port > 65_535) return { ok: false, problem: proxyMessages.invalidPort() };

  const [name, ...passwordParts] = login?.split(':') ?? [];
  const user = name === undefined ? null : decodePercent(name);
  if (user !== null && !PROXY_USER_PATTERN.test(user)) return { ok: false, problem: proxyMessages.invalidUser() };

  const password = passwordParts.length === 0 ? null : decodePercent(passwordParts.join(':'));
  return { ok: true, proxy: { protocol, host: host.toLowerCase(), port, user }, password };
}

/** Like curl, this leaves a percent sign as it is unless it starts a valid escape. */
const decodePercent = (text: string): string =>
  text.replace(/(?:%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });

export const formatProxyUrl = ({ protocol, user, host, port }: ProxyAddress): string =>
  `${protocol}://${user === null ? '' : `${encodeURIComponent(user)}@`}${formatAddress({ host, port })}`;

/** Returns the proxy in ALL_PROXY, without its password. It is only ever suggested, because scripts would change. */
export function findEnvironmentProxy(env: Readonly<Record<string, string | undefined>>): ProxyAddress | undefined {
  const parsed = parseProxyUrl(env['all_proxy'] || (env['ALL_PROXY'] ?? ''));
  return parsed.ok ? parsed.proxy : undefined;
}
