/** Converts a wildcard listen address to an address that a browser can use. */

import { networkInterfaces } from 'node:os';

/**
 * Returns the host to use in a URL. For a wildcard address, returns the first IPv4 address that other machines can
 * reach.
 */
export function toReachableHost(host: string): string {
  if (host !== '0.0.0.0' && host !== '::') return host;
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const external = addresses.find((address) => address.family === 'IPv4' && !address.internal);
  return external?.address ?? '127.0.0.1';
}
