/** Derives a default name for a connection from its first host name and its chroot. */

import { readConnectString } from './connect-string.ts';

const NAME_MAX = 200;
/** Matches host name labels such as `zk-1`, which do not identify an ensemble. */
const PLAIN = /^(zk|zoo|zookeeper|server|node|host)?[-_]?\d*$/i;
/** Domain labels that are too common to identify an ensemble. */
const COMMON = new Set([
  'com',
  'net',
  'org',
  'io',
  'local',
  'internal',
  'lan',
  'corp',
  'svc',
  'cluster',
  'headless',
  'localdomain',
]);

/** Suggests a connection name. For example, `zk-1.orders.internal:2181/kafka` gives `orders kafka`. */
export function nameOfServers(connectString: string): string {
  const read = readConnectString(connectString);
  if (!read.ok) return connectString.trim().slice(0, NAME_MAX);
  const first = read.servers[0] ?? '';
  const host = first.replace(/:\d+$/, '');
  const isAddress = host.startsWith('[') || /^[\d.]+$/.test(host) || host === 'localhost';
  const words = isAddress ? [] : host.split('.').filter((word) => !PLAIN.test(word) && !COMMON.has(word.toLowerCase()));
  const chroot = read.chroot?.split('/').at(-1);
  return [words[0] ?? first, ...(chroot === undefined ? [] : [chroot])].join(' ').slice(0, NAME_MAX);
}
