/** TCP by Node's sockets. The name is looked up on each attempt, all its addresses are tried, in a random order. */

import { lookup as systemLookup, type LookupAddress, type LookupAllOptions } from 'node:dns';
import { connect, type LookupFunction, type OnReadOpts } from 'node:net';
import { shuffled, type Random } from '../../core/base/random.ts';
import type { WayStep } from '../../core/client/transport.ts';
import type { Dial } from './dial.ts';

export interface TcpOptions {
  readonly random: Random;
  /** How long one of several addresses of a name may take before the next is tried, in ms. Default 2,000. */
  readonly addressTimeoutMs?: number;
  /** Finds all addresses of a name; as the system does where this is left out. */
  readonly lookup?: LookupAll;
}

export type LookupAll = (
  host: string,
  options: LookupAllOptions,
  callback: (error: NodeJS.ErrnoException | null, addresses: LookupAddress[]) => void,
) => void;

const ADDRESS_TIMEOUT_MS = 2_000;
const KEEP_ALIVE_MS = 30_000;
const READ_BYTES = 64 * 1024;

/** Opens plain TCP connections. */
export function tcpDial({ random, addressTimeoutMs = ADDRESS_TIMEOUT_MS, lookup = systemLookup }: TcpOptions): Dial {
  return ({ host, port }, onStep, onChunk) => {
    const socket = connect({
      host,
      port,
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: KEEP_ALIVE_MS,
      lookup: shuffledLookup(lookup, random, onStep),
      autoSelectFamily: true,
      autoSelectFamilyAttemptTimeout: addressTimeoutMs,
      ...(onChunk === undefined ? {} : { onread: readingInPlace(onChunk) }),
    });
    socket.prependOnceListener('connect', () =>
      onStep({ layer: 'socket', address: `${socket.remoteAddress ?? host}` }),
    );
    return socket;
  };
}

/** Each read goes into the same memory, and past the stream: new memory for each costs more than a reply's decoding. */
function readingInPlace(onChunk: (chunk: Uint8Array) => void): OnReadOpts {
  const buffer = new Uint8Array(READ_BYTES);
  return {
    buffer,
    callback(length) {
      onChunk(buffer.subarray(0, length));
      return true;
    },
  };
}

/** All addresses of a name in a random order, so that servers behind one name share the clients. */
function shuffledLookup(lookup: LookupAll, random: Random, onStep: (step: WayStep) => void): LookupFunction {
  return (hostname, options, callback) => {
    lookup(hostname, { ...options, all: true }, (error, addresses) => {
      if (error !== null) {
        callback(error, '', 0);
        return;
      }
      const mixed: LookupAddress[] = shuffled(random, addresses);
      onStep({ layer: 'name', addresses: mixed.map(({ address }) => address) });
      const first = mixed[0];
      if (options.all === true || first === undefined) callback(null, mixed);
      else callback(null, first.address, first.family);
    });
  };
}
