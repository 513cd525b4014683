/** Shortens server addresses for display. */

import { isIpAddress, splitAddress } from '#core/model/server-address.ts';

/** Shortens `zk-3.orders.internal:2181` to `zk-3`, unless another server has the same short name. */
export function getShortServerName(server: string, allServers: readonly string[]): string {
  const shorten = (address: string): string => {
    const host = splitAddress(address)?.host ?? address;
    return isIpAddress(host) ? host : (host.split('.')[0] ?? host);
  };
  return allServers.some((other) => other !== server && shorten(other) === shorten(server)) ? server : shorten(server);
}
