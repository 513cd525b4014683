/**
 * Parses and formats server addresses: plain `host:port` text, members in an ensemble's configuration, and user-defined
 * address overrides.
 */

import { matchesIpPattern, parseIpAddress } from './ip-address.ts';

/** A host and a port. If `host` is an IPv6 address, it is stored without brackets. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/**
 * Maps a server's `name` to the `address` at which it can be reached. Both are `host` or `host:port`. An IPv6 address
 * needs brackets if a port follows.
 */
export interface HostAddressOverride {
  readonly name: string;
  readonly address: string;
}

/** A server as it is listed in the ensemble's configuration. */
export interface EnsembleMember {
  readonly id: bigint;
  readonly votes: boolean;
  /** The hosts at which the other members reach this server. */
  readonly hosts: readonly string[];
  /**
   * The address for clients, or null if the configuration line omits it and only the server's own zoo.cfg has it. If
   * the host is in `WILDCARD_HOSTS`, the server listens on all its addresses.
   */
  readonly client: HostPort | null;
  /** The TLS client address, which the configuration line can include since 3.10. */
  readonly secure: HostPort | null;
}

export const WILDCARD_HOSTS: ReadonlySet<string> = new Set(['', '0.0.0.0', '::', '0:0:0:0:0:0:0:0']);

const MEMBER = /^server\.(\d{1,19})=([^;]+)(?:;([^;]*))?(?:;([^;]*))?$/;
const ADDRESS = /^(\[[^\]]*\]|[^:]*):\d+:\d+(?::(\w+))?$/;
const CLIENT = /^(?:(\[[^\]]*\]|[^:]*):)?(\d{1,5})$/;

/**
 * Parses one `server.N=…` line of the configuration.
 *
 * @returns One member, or an empty array if the line is not a valid server line.
 */
export function parseMemberConfigLine(line: string): EnsembleMember[] {
  const [, id, addressList = '', client = '', secure = ''] = MEMBER.exec(line) ?? [];
  if (id === undefined) return [];
  const addresses = addressList.split('|').map((addressText) => ADDRESS.exec(addressText));
  return [
    {
      id: BigInt(id),
      votes: !addresses.some((address) => address?.[2]?.toLowerCase() === 'observer'),
      hosts: addresses.map((address) => normalizeHost(address?.[1] ?? '')),
      client: parseClientAddress(client),
      secure: parseClientAddress(secure),
    },
  ];
}

function parseClientAddress(text: string): HostPort | null {
  const match = CLIENT.exec(text.trim());
  return match === null ? null : { host: normalizeHost(match[1] ?? ''), port: Number(match[2]) };
}

/**
 * Returns the address at which clients reach a member. If the member's client address is a wildcard such as 0.0.0.0,
 * the host name of its quorum address is used instead.
 */
export function getClientAddress({ client, secure, hosts }: EnsembleMember, overTls: boolean): HostPort | null {
  const address = overTls ? secure : client;
  const host =
    address === null || !WILDCARD_HOSTS.has(address.host)
      ? address?.host
      : hosts.find((each) => !WILDCARD_HOSTS.has(each));
  return address === null || host === undefined ? null : { host, port: address.port };
}

/** Lowercases a host and removes IPv6 brackets. */
export const normalizeHost = (host: string): string => host.replace(/^\[|\]$/g, '').toLowerCase();

/** Returns one key for all spellings of a host. `localhost` stands for 127.0.0.1 and ::1. Names are not resolved. */
function toHostKey(host: string): string {
  const name = normalizeHost(host).replace(/\.$/, '');
  if (name === 'localhost' || matchesIpPattern(name, '::1')) return '127.0.0.1';
  return parseIpAddress(name)?.join('.') ?? name;
}

export const isSameHost = (a: string, b: string): boolean => toHostKey(a) === toHostKey(b);

/** A server as an object, or as the text that `formatAddress` returns. */
type Server = HostPort | string;

export function isSameServer(a: Server, b: Server): boolean {
  const parse = (server: Server) => (typeof server === 'string' ? parseHostAndPort(server) : server);
  const one = parse(a);
  const other = parse(b);
  return one.port === other.port && isSameHost(one.host, other.host);
}

export const includesServer = (servers: readonly Server[], server: Server): boolean =>
  servers.some((each) => isSameServer(each, server));

export const haveCommonServer = (a: readonly Server[], b: readonly Server[]): boolean =>
  a.some((server) => includesServer(b, server));

/** Whether a host is an IP address, and so needs no DNS lookup. */
export const isIpAddress = (host: string): boolean => parseIpAddress(host) !== null;

/** Whether a host is `localhost`, `::1` in any spelling, or in 127.0.0.0/8. Names are not resolved. */
export const isLoopback = (host: string): boolean =>
  host.toLowerCase() === 'localhost' || ['127.0.0.0/8', '::1'].some((network) => matchesIpPattern(host, network));

/** Like `isLoopback`, for `host[:port]` in a log or a znode. Before Java 14, an IPv6 host had no brackets there. */
export const isLoopbackEndpoint = (text: string | null): boolean =>
  isLoopback(splitAddress((text ?? '').replace(/^((?:\w+:){7}\w+):\d+$/, '$1'))?.host ?? '');

/**
 * Returns the address at which to reach a server, after applying the user's overrides. An override for a specific port
 * takes precedence over one for the whole host.
 */
export function applyAddressOverrides(server: HostPort, overrides: readonly HostAddressOverride[]): HostPort {
  const matching = overrides
    .map(({ name, address }) => ({ name: parseHostAndPort(name), address: parseHostAndPort(address) }))
    .filter(({ name }) => name.host.toLowerCase() === server.host.toLowerCase());
  const found =
    matching.find(({ name }) => name.port === server.port) ?? matching.find(({ name }) => name.port === null);
  return found === undefined ? server : { host: found.address.host, port: found.address.port ?? server.port };
}

function parseHostAndPort(text: string): { readonly host: string; readonly port: number | null } {
  const found = splitAddress(text.trim());
  if (found === null || (found.port !== null && !/^\d+$/.test(found.port))) return { host: text.trim(), port: null };
  return { host: found.host, port: found.port === null ? null : Number(found.port) };
}

/**
 * Splits `host`, `host:port`, `[address]`, `[address]:port` or a bare IPv6 address. The caller must validate the host
 * and the port.
 *
 * @returns Null if a bracket is not closed, or is followed by anything other than a port.
 */
export function splitAddress(
  text: string,
): { readonly host: string; readonly port: string | null; readonly bracketed: boolean } | null {
  if (text.startsWith('[')) {
    const match = /^\[([^\]]*)\](?::(.*))?$/.exec(text);
    return match === null ? null : { host: match[1] ?? '', port: match[2] ?? null, bracketed: true };
  }
  const colon = text.indexOf(':');
  if (colon < 0 || text.includes(':', colon + 1)) return { host: text, port: null, bracketed: false };
  return { host: text.slice(0, colon), port: text.slice(colon + 1), bracketed: false };
}

export const bracketIpv6 = (host: string): string => (host.includes(':') ? `[${host}]` : host);

/** Formats an address as `host:port`, with brackets around an IPv6 host. */
export const formatAddress = ({ host, port }: HostPort): string => `${bracketIpv6(host)}:${port}`;

/** Formats a server for a stored target. Targets are compared as text, so localhost keeps its stored spelling. */
export const formatStoredAddress = ({ host, port }: HostPort): string =>
  formatAddress({ host: normalizeHost(host).replace(/^localhost$/, '127.0.0.1'), port });
