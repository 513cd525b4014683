/** The client addresses in the settings of a server: zoo.cfg, its dynamic file, or /zookeeper/config. */

import { readConnectString } from '../connect-string.ts';
import type { Setting } from './settings-text.ts';

export interface ClusterAddresses {
  readonly connectString: string;
  /** Only the ports for TLS are open to clients. */
  readonly secure: boolean;
  /** How many settings it came from. */
  readonly lines: number;
}

const ANY = /^(0\.0\.0\.0|\[?::\]?)$/;

/**
 * `server.N=host:port:port[:role][;[host:]port[;[host:]securePort]]`, several addresses of one server between `|`; with
 * `clientPort` for those that name none.
 *
 * @returns null when no server with a port for clients is named
 */
export function serversOfZooCfg(settings: readonly Setting[]): ClusterAddresses | null {
  const find = (name: string): string | undefined => settings.find((setting) => setting.name === name)?.value;
  const plainPort = find('clientPort');
  const securePort = find('secureClientPort');
  const lines = settings.filter(({ name }) => /^server\.\d+$/.test(name));
  const given = [plainPort, securePort].filter((port) => port !== undefined).length;
  if (lines.length === 0) {
    const port = plainPort ?? securePort;
    return port === undefined
      ? null
      : checked({ connectString: `127.0.0.1:${port}`, secure: plainPort === undefined, lines: given });
  }
  const members = lines.map(({ value }) => clientPartOf(value));
  const secure = plainPort === undefined && members.every(({ plain }) => plain === null);
  const servers = members.flatMap(({ host, plain, tls }) => {
    const part = secure ? (tls ?? securePort) : (plain ?? plainPort);
    if (part === undefined) return [];
    const at = part.lastIndexOf(':');
    const own = part.slice(0, Math.max(at, 0));
    return [`${own === '' || ANY.test(own) ? host : own}:${part.slice(at + 1)}`];
  });
  return checked({ connectString: [...new Set(servers)].join(','), secure, lines: lines.length + given });
}

/** A file may hold anything behind its names. */
function checked(found: ClusterAddresses): ClusterAddresses | null {
  return readConnectString(found.connectString).ok ? found : null;
}

function clientPartOf(value: string): {
  readonly host: string;
  readonly plain: string | null;
  readonly tls: string | null;
} {
  const [quorum = '', plain = '', tls = ''] = value.split(';').map((part) => part.trim());
  const first = quorum.split('|')[0] ?? '';
  const host = /^(\[[^\]]*\]|[^:]*)/.exec(first)?.[1] ?? '';
  return { host, plain: plain === '' ? null : plain, tls: tls === '' ? null : tls };
}
