/**
 * Verifies that a certificate belongs to the peer's machine, as Apache's ZKTrustManager and ZKHostnameVerifier do. The
 * certificate must contain the peer's IP address or host name.
 */

import type { X509Certificate } from 'node:crypto';
import { lookup, lookupService } from 'node:dns/promises';
import { isIP } from 'node:net';
import { stripIpv4MappedPrefix } from '../network/socket-address.ts';

/**
 * Checks a peer's certificate against its address and host name.
 *
 * @param address The peer's IP address.
 * @param host The name that was used to connect to the peer. Null for an incoming connection or a connection by
 *   address.
 * @param reverseLookup Whether to look up the name of the address if no name is given.
 * @returns Null if the certificate matches. Otherwise a short description of the problem.
 */
export async function verifyPeerHostname(
  certificate: X509Certificate,
  address: string | undefined,
  host: string | null,
  reverseLookup: boolean,
): Promise<string | null> {
  if (address === undefined) return 'the connection was closed';
  const ip = stripIpv4MappedPrefix(address);
  if (certificate.checkIP(ip) !== undefined || certificate.checkHost(ip) !== undefined) return null;
  const name = host !== null && isIP(host) === 0 ? host : reverseLookup ? await lookUpConfirmedHostname(ip) : null;
  if (name !== null && certificate.checkHost(name) !== undefined) return null;
  return `the certificate is not valid for ${name === null ? ip : `${ip} or ${name}`}`;
}

/**
 * Returns the host name of an address if that name resolves back to the same address. Java does the same check, because
 * a reverse DNS record alone can be spoofed.
 */
async function lookUpConfirmedHostname(ip: string): Promise<string | null> {
  try {
    const { hostname } = await lookupService(ip, 0);
    const addresses = await lookup(hostname, { all: true });
    return addresses.some(({ address }) => address === ip) ? hostname : null;
  } catch {
    return null;
  }
}
