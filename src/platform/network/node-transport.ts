/** Plain TCP as the client's transport. */

import type { Transport } from '../../core/client/transport.ts';
import { streamTransport } from '../routes/stream-transport.ts';
import { tcpDial, type TcpOptions } from '../routes/tcp-dial.ts';

/** A transport that opens plain TCP connections. */
export function nodeTransport(options: TcpOptions): Transport {
  return streamTransport(tcpDial(options));
}
