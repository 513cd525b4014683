/** Records four-letter and AdminServer commands in a connection's request log. */

import type { Clock } from '#core/base/clock.ts';
import type { ReadAccount } from '#core/client/read-policy.ts';
import { ZooError } from '#core/model/errors.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';

/**
 * Wraps `sendCommand` so that each four-letter command is recorded in the connection's request log. That log must list
 * every request that the app sends. The command's bytes are charged to `account`.
 */
export function withRequestLogging(
  sendCommand: MonitoringCommandSender,
  connection: ActiveEnsembleConnection,
  clock: Clock,
  account: ReadAccount,
): MonitoringCommandSender {
  return async (server, command, options) => {
    const base = {
      xid: 0,
      operation: command,
      purpose: account.purpose,
      path: null,
      bytesOut: command.length,
      zxid: null,
      server,
      atMs: clock.wallMs(),
    };
    const startedMs = clock.monotonicMs();
    let bytesIn = 0;
    const onPart = (lines: string): void => {
      bytesIn += lines.length;
      options.onPart?.(lines);
    };
    try {
      const text = await sendCommand(server, command, {
        ...options,
        ...(options.onPart && { onPart }),
        transport: connection.transport,
      });
      bytesIn += text.length;
      connection.client.readPolicy.record(account, base.bytesOut, bytesIn);
      connection.logRequest({
        ...base,
        bytesIn,
        latencyMs: clock.monotonicMs() - startedMs,
        err: 0,
        failure: null,
      });
      return text;
    } catch (error) {
      connection.client.readPolicy.record(account, base.bytesOut, bytesIn);
      connection.logRequest({
        ...base,
        bytesIn,
        latencyMs: null,
        err: null,
        failure: error instanceof ZooError ? error.code : 'Lost',
      });
      throw error;
    }
  };
}
