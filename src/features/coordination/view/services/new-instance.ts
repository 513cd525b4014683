/** The node that registers an instance by hand, as Curator (JsonInstanceSerializer) or Dubbo (ZookeeperRegistry) reads it. Pure. */

import { joinPath, nodeName } from '../../../../core/model/zpath.ts';

export interface InstanceForm {
  readonly folder: string;
  /** `host:port`; for Dubbo a provider's URL. */
  readonly address: string;
  /** It stays when this session ends. */
  readonly lasting: boolean;
}

export interface NewInstance {
  readonly madeBy: 'Curator' | 'Dubbo';
  readonly path: string;
  readonly value: string;
}

const ADDRESS = /^(?:(\w+):\/\/)?([\w.-]+|\[[\da-f:.]+\]):(\d{1,5})(\/[\w.$/-]*)?(?:\?([!-~]*))?$/i;
const PORT_MAX = 65_535;

/** @param nowMs wall clock @returns null where the address is none */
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
  // Named by its address, so that the server refuses it a second time.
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
