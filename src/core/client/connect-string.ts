/** Connect strings for the client, which throws what is wrong with one. How they are read: model/connect-string.ts. */

import { connectProblem, readConnectString, type ConnectTarget } from '../model/connect-string.ts';
import { UsageError } from '../model/errors.ts';
import { formatAddress } from '../model/server-names.ts';

export { formatAddress as formatServer };

/** @throws UsageError BadConnectString, with what is wrong and what to do */
export function parseConnectString(text: string): ConnectTarget {
  const reading = readConnectString(text);
  if (reading.ok) return reading.target;
  throw new UsageError('BadConnectString', connectProblem(reading.fault));
}

/** The connect string of servers and a chroot. */
export function formatConnectString(target: ConnectTarget): string {
  return target.servers.map(formatAddress).join(',') + target.chroot;
}
