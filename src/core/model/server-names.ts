/** Names and addresses of servers, as text, as members of an ensemble, and as a person says where they are. */

/** IPv6 addresses stand without brackets. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** Where a server is: `host` or `host:port` on both sides; IPv6 addresses in brackets where a port follows. */
export interface KnownPlace {
  readonly name: string;
  readonly address: string;
}

/** A server as /zookeeper/config names it (QuorumPeer.QuorumServer.toString). Names are in small letters. */
export interface EnsembleMember {
  readonly id: bigint;
  readonly votes: boolean;
  /** Where the other members reach it. */
  readonly hosts: readonly string[];
  /** Its port for clients; null where its own zoo.cfg says it. A host of `ANY_HOST` stands for all of its addresses. */
  readonly client: HostPort | null;
  /** Its port for clients with TLS, which the line has since 3.10. */
  readonly secure: HostPort | null;
}

export const ANY_HOST: ReadonlySet<string> = new Set(['', '0.0.0.0', '::', '0:0:0:0:0:0:0:0']);

const MEMBER = /^server\.(\d{1,19})=([^;]+)(?:;([^;]*))?(?:;([^;]*))?$/;
const ADDRESS = /^(\[[^\]]*\]|[^:]*):\d+:\d+(?::(\w+))?$/;
const CLIENT = /^(?:(\[[^\]]*\]|[^:]*):)?(\d{1,5})$/;

/** Reads one line of the configuration. @returns none when it names no server, or is not understood */
export function readMember(line: string): EnsembleMember[] {
  const [, id, places = '', client = '', secure = ''] = MEMBER.exec(line) ?? [];
  if (id === undefined) return [];
  const addresses = places.split('|').map((place) => ADDRESS.exec(place));
  return [
    {
      id: BigInt(id),
      votes: !addresses.some((address) => address?.[2]?.toLowerCase() === 'observer'),
      hosts: addresses.map((address) => plainHost(address?.[1] ?? '')),
      client: readClient(client),
      secure: readClient(secure),
    },
  ];
}

function readClient(text: string): HostPort | null {
  const match = CLIENT.exec(text.trim());
  return match === null ? null : { host: plainHost(match[1] ?? ''), port: Number(match[2]) };
}

/** Small letters, without brackets. */
export const plainHost = (host: string): string => host.replace(/^\[|\]$/g, '').toLowerCase();

/** Whether two addresses are written the same, but for the case of names. */
export function isSameServer(a: HostPort, b: HostPort): boolean {
  return a.port === b.port && a.host.toLowerCase() === b.host.toLowerCase();
}

/** Whether a host is an IP address, which needs nobody who knows the name. */
export const isAddress = (host: string): boolean => host.includes(':') || /^\d{1,3}(\.\d{1,3}){3}$/.test(host);

export const isLoopback = (host: string): boolean => /^(localhost|127\.\d+\.\d+\.\d+|::1|0:0:0:0:0:0:0:1)$/i.test(host);

/** Where a server is, as far as a person has said so. One entry for the port goes before one for all of them. */
export function placeOf(server: HostPort, known: readonly KnownPlace[]): HostPort {
  const fitting = known
    .map(({ name, address }) => ({ name: split(name), address: split(address) }))
    .filter(({ name }) => name.host.toLowerCase() === server.host.toLowerCase());
  const found = fitting.find(({ name }) => name.port === server.port) ?? fitting.find(({ name }) => name.port === null);
  return found === undefined ? server : { host: found.address.host, port: found.address.port ?? server.port };
}

function split(text: string): { readonly host: string; readonly port: number | null } {
  const found = splitAddress(text.trim());
  if (found === null || (found.port !== null && !/^\d+$/.test(found.port))) return { host: text.trim(), port: null };
  return { host: found.host, port: found.port === null ? null : Number(found.port) };
}

/**
 * Takes an address apart as it is written: `host`, `host:port`, `[address]`, `[address]:port`, or an IPv6 address alone.
 * What the parts hold is for the caller to judge.
 *
 * @returns null where a bracket is not closed, or something else follows it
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

/** An address as text, as `splitAddress` reads it. */
export const formatAddress = ({ host, port }: HostPort): string =>
  host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
