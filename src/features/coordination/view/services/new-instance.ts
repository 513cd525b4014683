/**
 * Builds the znode that registers a service instance manually, in the format that Curator (JsonInstanceSerializer) or
 * Dubbo (ZookeeperRegistry) reads.
 */

import { joinPath, nodeName } from '../../../../core/model/zpath.ts';

export interface InstanceForm {
  readonly folder: string;
  /** The instance's `host:port`, or the provider URL for Dubbo. */
  readonly address: string;
  /** Whether the znode is persistent, and so remains after this session ends. */
  readonly lasting: boolean;
}

export interface NewInstance {
  readonly madeBy: 'Curator' | 'Dubbo';
  readonly path: string;
  readonly value: string;
}

const ADDRESS = /^(?:(\w+):\/\/)?([\w.-]+|\[[\da-f:.]+\]):(\d{1,5})(\/[\w.$/-]*)?(?:\?([!-~]*))?$/i;
const PORT_MAX = 65_535;

/**
 * Builds the path and the value of the registration znode.
 *
 * @param nowMs The wall-clock time of the registration.
 * @returns Null if the address is invalid.
 */
export function newInstance({ folder, address, lasting }: InstanceForm, nowMs: number): NewInstance | null {
  const [, scheme, host, digits, behind, query] = ADDRESS.exec(address.trim()) ?? [];
  const port = Number(digits);
  if (host === undefined || port < 1 || port > PORT_MAX) return null;
  if (scheme !== undefined) {
    const above = folder.replace(/(?<=.)\/providers$/, '');
    const pairs = (query ?? '').split('&').filter((pair) => pair !== '' && !pair.startsWith('dynamic='));
    const url = `${scheme}://${host}:${port}${behind === undefined || behind === '/' ? `/${nodeName(above)}` : behind}?${[...pairs, `dynamic=${!lasting}`].join('&')}`;
    return { madeBy: 'Dubbo', path: joinPath(above, `providers/${encodeURIComponent(url)}`), value: '' };
  }
  if (behind !== undefined || query !== undefined) return null;
  // The znode is named after the address, so that the server rejects a duplicate registration.
  const id = `${host}:${port}`;
  const fields = {
    name: nodeName(folder),
    id,
    address: host,
    port,
    sslPort: null,
    payload: null,
    registrationTimeUTC: nowMs,
    serviceType: lasting ? 'PERMANENT' : 'DYNAMIC',
    uriSpec: null,
  };
  return { madeBy: 'Curator', path: joinPath(folder, id), value: JSON.stringify(fields) };
}
