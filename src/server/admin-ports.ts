/** Opens the HTTP ports of the AdminServer and of the Prometheus metrics. */

import { getErrorMessage } from '../core/base/error-info.ts';
import { createAdminServerHandler, createMetricsHandler } from './admin/http/http-handlers.ts';
import type { HttpHandler, HttpListener } from './admin/http/http-types.ts';
import type { AdminServerOperations } from './admin/admin-control.ts';
import type { AdminSettings, HttpListenSettings } from './config/admin-settings.ts';
import type { ServerPlatformDeps } from './environment.ts';

/**
 * Opens the configured admin ports. As in Apache's server, a port that cannot be opened is logged and does not stop the
 * server.
 */
export async function openAdminPorts(
  environment: ServerPlatformDeps,
  settings: AdminSettings,
  server: AdminServerOperations,
): Promise<HttpListener[]> {
  const { listenHttp, logger } = environment;
  const listeners: HttpListener[] = [];
  const add = async <T extends HttpListenSettings>(
    name: string,
    portSettings: T | null,
    handler: (portSettings: T) => HttpHandler,
  ): Promise<void> => {
    if (portSettings === null) return;
    try {
      const listener = await listenHttp(portSettings, handler(portSettings));
      listeners.push(listener);
      logger.log('info', `started ${name}`, { port: listener.port });
    } catch (error) {
      logger.log('error', `cannot start ${name}. The server continues without it`, {
        reason: getErrorMessage(error),
      });
    }
  };
  await add('the AdminServer', settings.adminServer, (portSettings) =>
    createAdminServerHandler(server, portSettings.commandUrl, portSettings.stateCommands),
  );
  await add('the metrics endpoint', settings.prometheus, () => createMetricsHandler(server));
  return listeners;
}
