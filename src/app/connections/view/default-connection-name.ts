/** Derives a default name for a connection from its first host name and its chroot. */

import { MAX_PROFILE_NAME_LENGTH } from '../contract/profile-name.ts';
import { validateConnectString } from './connect-string.ts';

/** Matches host name labels such as `zk-1`, which do not identify an ensemble. */
const GENERIC_HOST_LABEL = /^(zk|zoo|zookeeper|server|node|host)?[-_]?\d*$/i;
/** Domain labels that are too common to identify an ensemble. */
const COMMON_DOMAIN_LABELS = new Set([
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
export function suggestConnectionName(connectString: string): string {
  const read = validateConnectString(connectString);
  if (!read.ok) return connectString.trim().slice(0, MAX_PROFILE_NAME_LENGTH);
  const first = read.servers[0] ?? '';
  const host = first.replace(/:\d+$/, '');
  const isAddress = host.startsWith('[') || /^[\d.]+$/.test(host) || host === 'localhost';
  const labels = isAddress
    ? []
    : host
        .split('.')
        .filter((label) => !GENERIC_HOST_LABEL.test(label) && !COMMON_DOMAIN_LABELS.has(label.toLowerCase()));
  const chroot = read.chroot?.split('/').at(-1);
  return [labels[0] ?? first, ...(chroot === undefined ? [] : [chroot])].join(' ').slice(0, MAX_PROFILE_NAME_LENGTH);
}
