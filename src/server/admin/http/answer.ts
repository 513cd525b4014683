/** The HTTP handlers of the AdminServer and the metrics endpoint (JettyAdminServer, PrometheusMetricsProvider). */

import { encodeUtf8 } from '../../../core/base/text.ts';
import type { StateCommandSettings } from '../../config/admin-settings.ts';
import type { AdminControl } from '../admin-control.ts';
import { ADMIN_COMMANDS, findAdminCommand } from './admin-commands.ts';
import type { HttpHandler, HttpResponse } from './http-exchange.ts';
import { printJson } from './json.ts';
import { prometheusText } from './prometheus.ts';
import { findStateCommand, STATE_COMMANDS, StateCommands } from './state-commands.ts';

const text = (status: number, body: string, contentType = 'text/plain; charset=utf-8'): HttpResponse => ({
  status,
  contentType,
  body: encodeUtf8(body),
});

/** This message is the same as in Commands.java. */
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';
const LOOKING: ReadonlySet<string> = new Set(['GET', 'HEAD']);

/**
 * Creates the HTTP handler of the AdminServer.
 *
 * @param url The value of admin.commandURL, such as /commands.
 */
export function adminHandler(server: AdminControl, url: string, settings: StateCommandSettings): HttpHandler {
  const states = new StateCommands(server, settings);
  return async (request) => {
    const { method, path, query } = request;
    if (path === url || path === `${url}/`) {
      return LOOKING.has(method)
        ? text(200, links(url), 'text/html; charset=utf-8')
        : text(405, `${method} is not allowed\n`);
    }
    if (!path.startsWith(`${url}/`)) return text(404, `there is nothing at ${path}; the commands are at ${url}\n`);
    const name = path.slice(url.length + 1);
    const state = findStateCommand(name);
    if (state === undefined ? !LOOKING.has(method) : method !== state.method)
      return text(405, `${method} is not allowed\n`);
    if (state !== undefined) return states.answer(state, request);
    const command = findAdminCommand(name);
    const result =
      command === undefined
        ? { fields: {}, error: `Unknown command: ${name}` }
        : server.view === null
          ? { fields: {}, error: NOT_SERVING }
          : await command.run(server.view, query);
    const shown = command?.names[0] ?? name;
    // If the command itself failed, Apache prints the `error` field before the `command` field.
    const tail =
      command !== undefined && result.error !== null
        ? { error: result.error, command: shown }
        : { command: shown, error: result.error };
    return text(200, printJson({ ...result.fields, ...tail }), 'application/json');
  };
}

function links(url: string): string {
  const names = [...ADMIN_COMMANDS, ...STATE_COMMANDS].map(({ names: [name] }) => name ?? '').sort();
  return names.map((name) => `<a href="${url}/${name}">${name}</a>\n<br/>\n`).join('');
}

/** Creates the HTTP handler that serves Prometheus metrics at /metrics. */
export function metricsHandler(server: Pick<AdminControl, 'view'>): HttpHandler {
  return ({ method, path }) => {
    if (!LOOKING.has(method)) return Promise.resolve(text(405, `${method} is not allowed\n`));
    if (path !== '/metrics')
      return Promise.resolve(text(404, `there is nothing at ${path}; the metrics are at /metrics\n`));
    // Return 200 even without a leader. Failed scrapes would make a lost quorum look as if the servers were down.
    return Promise.resolve(
      text(
        200,
        server.view === null ? `# ${NOT_SERVING}\n` : prometheusText(server.view),
        'text/plain; version=0.0.4; charset=utf-8',
      ),
    );
  };
}
