/** A name for a connection that nobody has named: what its servers have in common, and what its chroot is called. */

import { readConnectString } from './connect-string.ts';

const NAME_MAX = 200;
/** What says only that it is a ZooKeeper, and which. */
const PLAIN = /^(zk|zoo|zookeeper|server|node|host)?[-_]?\d*$/i;
/** What every name of a company ends with. */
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

/** `zk-1.orders.internal:2181/kafka` is `orders kafka`. */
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
