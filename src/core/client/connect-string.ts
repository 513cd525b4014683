/**
 * Parses and formats connect strings for the client. Unlike `tryParseConnectString`, this parser throws if a string is
 * invalid.
 */

import {
  getConnectStringProblemText,
  tryParseConnectString,
  type ParsedConnectString,
} from '../model/connect-string.ts';
import { UsageError } from '../model/errors.ts';
import { formatAddress } from '../model/server-address.ts';

export { formatAddress as formatServer };

/** @throws UsageError (BadConnectString) with a message that describes the problem and how to fix it. */
export function parseConnectString(text: string): ParsedConnectString {
  const parsed = tryParseConnectString(text);
  if (parsed.ok) return parsed.target;
  throw new UsageError('BadConnectString', getConnectStringProblemText(parsed.fault));
}

/** Builds a connect string from a list of servers and a chroot. */
export function formatConnectString(target: ParsedConnectString): string {
  return target.servers.map(formatAddress).join(',') + target.chroot;
}
