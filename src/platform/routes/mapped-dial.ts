/** A dial that knows where some servers are: the addresses that a person has given for their names. */

import { placeOf, type KnownPlace } from '../../core/model/server-names.ts';
import type { Dial } from './dial.ts';

export function mappedDial(dial: Dial, addresses: readonly KnownPlace[]): Dial {
  return addresses.length === 0 ? dial : (server, onStep, onChunk) => dial(placeOf(server, addresses), onStep, onChunk);
}
