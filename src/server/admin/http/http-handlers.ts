/** The HTTP handlers of the AdminServer and the metrics endpoint (JettyAdminServer, PrometheusMetricsProvider). */

import { encodeUtf8 } from '#core/base/utf8.ts';
import type { SnapshotCommandSettings } from '../../config/admin-settings.ts';
import type { AdminServerOperations } from '../admin-control.ts';
import { ADMIN_COMMANDS, findAdminCommand } from './admin-commands.ts';
import type { HttpHandler, HttpResponse } from './http-types.ts';
import { formatAdminJson } from './admin-json.ts';
import { formatPrometheusMetrics } from './prometheus.ts';
import {
  findSnapshotOrRestoreCommand,
  SNAPSHOT_AND_RESTORE_COMMANDS,
  SnapshotAndRestoreHandler,
} from './snapshot-commands.ts';

const textResponse = (status: number, body: string, contentType = 'text/plain; charset=utf-8'): HttpResponse => ({
  status,
  contentType,
  body: encodeUtf8(body),
});

/** The error text for a server without a leader. It is the same as in Apache's Commands.java. */
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';
const READ_METHODS: ReadonlySet<string> = new Set(['GET', 'HEAD']);

/**
 * Creates the HTTP handler of the AdminServer.
 *
 * @param url The value of admin.commandURL, such as /commands.
 */
export function createAdminServerHandler(
  server: AdminServerOperations,
  url: string,
  settings: SnapshotCommandSettings,
): HttpHandler {
  const snapshotCommands = new SnapshotAndRestoreHandler(server, settings);
  return async (request) => {
    const { method, path, query } = request;
    if (path === url || path === `${url}/`) {
      return READ_METHODS.has(method)
        ? textResponse(200, renderCommandLinks(url), 'text/html; charset=utf-8')
        : textResponse(405, `${method} is not allowed\n`);
    }
    if (!path.startsWith(`${url}/`)) return textResponse(404, `${path} not found. The commands are at ${url}\n`);

    const name = path.slice(url.length + 1);
    const snapshotCommand = findSnapshotOrRestoreCommand(name);
    if (snapshotCommand === undefined ? !READ_METHODS.has(method) : method !== snapshotCommand.method)
      return textResponse(405, `${method} is not allowed\n`);
    if (snapshotCommand !== undefined) return snapshotCommands.handle(snapshotCommand, request);

    const command = findAdminCommand(name);
    const result =
      command === undefined
        ? { fields: {}, error: `Unknown command: ${name}` }
        : server.view === null
          ? { fields: {}, error: NOT_SERVING }
          : await command.run(server.view, query);

    const commandName = command?.names[0] ?? name;
    // If the command itself failed, Apache prints the `error` field before the `command` field.
    const tail =
      command !== undefined && result.error !== null
        ? { error: result.error, command: commandName }
        : { command: commandName, error: result.error };
    return textResponse(200, formatAdminJson({ ...result.fields, ...tail }), 'application/json');
  };
}

function renderCommandLinks(url: string): string {
  const names = [...ADMIN_COMMANDS, ...SNAPSHOT_AND_RESTORE_COMMANDS].map(({ names: [name] }) => name ?? '').sort();
  return names.map((name) => `<a href="${url}/${name}">${name}</a>\n<br/>\n`).join('');
}

/** Creates the HTTP handler that serves Prometheus metrics at /metrics. */
export function createMetricsHandler(server: Pick<AdminServerOperations, 'view'>): HttpHandler {
  return ({ method, path }) => {
    if (!READ_METHODS.has(method)) return Promise.resolve(textResponse(405, `${method} is not allowed\n`));
    if (path !== '/metrics')
      return Promise.resolve(textResponse(404, `${path} not found. The metrics are at /metrics\n`));
    // Return 200 even without a leader. Failed scrapes would make a lost quorum look as if the servers were down.
    return Promise.resolve(
      textResponse(
        200,
        server.view === null ? `# ${NOT_SERVING}\n` : formatPrometheusMetrics(server.view),
        'text/plain; version=0.0.4; charset=utf-8',
      ),
    );
  };
}
