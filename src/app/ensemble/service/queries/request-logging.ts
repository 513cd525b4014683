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
    try {
      const text = await sendCommand(server, command, { ...options, transport: connection.transport });
      connection.client.readPolicy.record(account, base.bytesOut, text.length);
      connection.logRequest({
        ...base,
        bytesIn: text.length,
        latencyMs: clock.monotonicMs() - startedMs,
        err: 0,
        failure: null,
      });
      return text;
    } catch (error) {
      connection.client.readPolicy.record(account, base.bytesOut, 0);
      connection.logRequest({
        ...base,
        bytesIn: 0,
        latencyMs: null,
        err: null,
        failure: error instanceof ZooError ? error.code : 'Lost',
      });
      throw error;
    }
  };
}
