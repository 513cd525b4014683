/** Wraps the model's connect string parser for the client, which reports an invalid string by throwing. */

import { connectProblem, readConnectString, type ConnectTarget } from '../model/connect-string.ts';
import { UsageError } from '../model/errors.ts';
import { formatAddress } from '../model/server-names.ts';

export { formatAddress as formatServer };

/** @throws UsageError (BadConnectString) with a message that describes the problem and how to fix it. */
export function parseConnectString(text: string): ConnectTarget {
  const reading = readConnectString(text);
  if (reading.ok) return reading.target;
  throw new UsageError('BadConnectString', connectProblem(reading.fault));
}

/** Builds a connect string from a list of servers and a chroot. */
export function formatConnectString(target: ConnectTarget): string {
  return target.servers.map(formatAddress).join(',') + target.chroot;
}
