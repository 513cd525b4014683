/** Wraps a dialer so that it connects to the addresses that the user has configured for certain server names. */

import { applyAddressOverrides, type HostAddressOverride } from '../../core/model/server-address.ts';
import type { StreamDialer } from './dial.ts';

export function withAddressOverrides(dial: StreamDialer, addresses: readonly HostAddressOverride[]): StreamDialer {
  return addresses.length === 0
    ? dial
    : (server, onStep, onChunk) => dial(applyAddressOverrides(server, addresses), onStep, onChunk);
}
