/** The entry point of the client. */

import { UsageError } from '../model/errors.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '../wire/framing.ts';
import type { ClientOptions, ZooKeeper } from './api.ts';
import { checkAuthArgument } from './argument-checks.ts';
import { parseConnectString } from './connect-string.ts';
import { ClientEngine } from './engine.ts';
import { createSessionViews } from './create-views.ts';

/**
 * Creates a client that starts connecting immediately. Returns without waiting for the connection, and requests may be
 * issued right away.
 *
 * @throws UsageError with the code BadConnectString, BadOptions (a number is out of range) or BadArguments (a
 *   credential is not a byte array).
 */
export function connectZooKeeper(options: ClientOptions): ZooKeeper {
  const target = parseConnectString(options.connectString);
  const juteMaxBuffer = options.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER;
  checkRange('sessionTimeoutMs', options.sessionTimeoutMs, 1, 0x7fff_ffff);
  checkRange('connectTimeoutMs', options.connectTimeoutMs, 1, 0x7fff_ffff);
  checkRange('maxInFlight', options.maxInFlight, 1, 1_000_000);
  checkRange('queuedMax', options.queuedMax, 1, 10_000_000);
  checkRange('juteMaxBuffer', juteMaxBuffer, 1_024, 0x7fff_ffff);
  for (const info of options.auth ?? []) checkAuthArgument(info);
  const engine = new ClientEngine(options, target, juteMaxBuffer);
  engine.start();
  return createSessionViews(engine, options.isVerbatim === true);
}

function checkRange(name: string, value: number | undefined, min: number, max: number): void {
  if (value === undefined || (Number.isInteger(value) && value >= min && value <= max)) return;
  throw new UsageError('BadOptions', `${name} must be an integer from ${min} to ${max} (received ${value})`);
}
