import { importSource } from '../../scripts/lib/import-source.mjs';

/**
 * Puts the production rig's link in front of one server.
 *
 * @param {number} port The server's port on 127.0.0.1.
 * @param {number} roundTripMs
 * @returns {Promise<{ port: number, link: any, close(): Promise<void> }>} `link` is the `NetworkLink`.
 */
export async function startSlowLink(port, roundTripMs) {
  const { startFaultProxy } = await importSource('test/support/fault-proxy.ts');
  const { NetworkLink } = await importSource('test/support/network-link.ts');
  const link = new NetworkLink({ roundTripMs });
  return { ...(await startFaultProxy({ port }, { link })), link };
}
