/** The plain TCP transport of the ZooKeeper client. */

import type { Transport } from '../../core/client/transport.ts';
import { createStreamTransport } from '../routes/stream-transport.ts';
import { createTcpDialer, type TcpDialOptions } from '../routes/tcp-dial.ts';

/** Creates a transport that opens plain TCP connections. */
export function createNodeTcpTransport(options: TcpDialOptions): Transport {
  return createStreamTransport(createTcpDialer(options));
}
