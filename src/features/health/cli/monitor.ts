/**
 * Runs `zooscope monitor`. The command polls the servers until the user stops it, and keeps polling while the servers are
 * down.
 */

import { createServer, type Server } from 'node:http';
import { getErrorText, KeyedError, prefixMessage } from '#core/base/keyed-message.ts';
import type { Logger } from '#core/base/logger.ts';
import type { HealthFinding } from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatAddress, type HostPort } from '#core/model/server-address.ts';
import { formatHealthMetricsPage } from '../core/exports/metrics-page.ts';
import { createHealthFinding, createUnlistedFinding } from '../core/rules/create-finding.ts';
import { markFindingIfClickHouseKeeper, type AlertRuleInput } from '../core/rules/violations.ts';
import { formatHealthFinding, CLICKHOUSE_KEEPER_4LW_COMMANDS } from '../core/messages/format-findings.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import { getWebhookHost, parseWebhook } from '../core/webhooks/webhook.ts';
import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '#app/ensemble/core/whitelist.ts';
import { getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { listenExclusively } from '#platform/network/listen-exclusively.ts';
import { createNodeJsAlertSender, resolveWebhookRoute, runAlertCommand } from '../node/alert-sender.ts';
import { HealthMonitor } from '../service/health-monitor.ts';
import {
  toAlertEnvironmentVariables,
  toAlertMessage,
  AlertOutbox,
  createAlertReceivers,
  sendTestAlerts,
  type AlertReceiver,
} from '../service/alert-outbox.ts';
import { ChatRateLimiter } from '../service/chat-rate-limiter.ts';
import { cancellableSleep, waitForAbort } from '#core/tasks/cancel.ts';
import type { HealthCheckCommandDeps } from './check.ts';
import { HealthMonitorOutput } from './monitor-output.ts';
import type { MonitoredEnsemble } from './monitored-ensemble.ts';

const DEFAULT_POLL_INTERVAL_MS = 5_000;

export interface HealthMonitorCommandDeps extends HealthCheckCommandDeps {
  readonly dataDirectory: string;
  readonly logger: Logger;
  /** Prints one line on standard error. */
  readonly printMessage: (message: string) => void;
}

function createReceivers({ rules, options: { exec }, dataDirectory }: HealthMonitorCommandDeps): AlertReceiver[] {
  const receivers = createAlertReceivers(rules, createNodeJsAlertSender(dataDirectory), nodeJsClock);
  if (exec === undefined) return receivers;
  return [
    ...receivers,
    {
      id: '--exec',
      name: '--exec',
      send: (message) => runAlertCommand(exec, JSON.stringify(message), toAlertEnvironmentVariables(message)),
    },
  ];
}

/**
 * A monitor runs unattended, so a webhook that can never be reached must not wait for the first alert to fail.
 *
 * @throws UsageError if the URL of a webhook, or of the proxy that it would use, is invalid.
 */
export async function checkWebhookRoutes({ webhooks }: AlertRulesConfig): Promise<void> {
  for (const webhook of webhooks.flatMap((text) => parseWebhook(text) ?? [])) {
    try {
      await resolveWebhookRoute(webhook.url);
    } catch (error) {
      if (!(error instanceof KeyedError)) throw error;
      const subject = `cannot send alerts to the webhook ${getWebhookHost(webhook)}`;
      throw new UsageError('InvalidParams', prefixMessage(subject, getErrorText(error)));
    }
  }
}

/**
 * Sends a test alert to every receiver and returns the exit code.
 *
 * @throws UsageError if no receiver is configured.
 */
export async function sendTestAlert(ensemble: string, deps: HealthMonitorCommandDeps): Promise<number> {
  const receivers = createReceivers(deps);
  if (receivers.length === 0)
    throw new UsageError(
      'InvalidParams',
      '--test requires --webhook, --exec, or a rules file that contains a webhook or command',
    );
  const sending = sendTestAlerts(receivers, ensemble, nodeJsClock.wallMs());
  const result = await Promise.race([sending, waitForAbort(deps.signal)]);
  if (result === undefined) return getExitCodeForSignal('SIGINT');
  const { delivered, failures } = result;
  for (const failure of failures) deps.printMessage(failure.text);
  if (failures.length > 0) for (const name of delivered) deps.printMessage(`${name}: delivered`);
  deps.printMessage(`test alerts delivered: ${delivered.length} of ${receivers.length}`);
  return failures.length === 0 ? 0 : 1;
}

/**
 * Polls the ensemble, prints the results, sends alerts and returns the exit code.
 *
 * @throws CancelledError if the signal is aborted.
 * @throws UsageError if the probe is enabled on a read-only connection, or the metrics port is unavailable.
 */
export async function runHealthMonitor(ensemble: MonitoredEnsemble, deps: HealthMonitorCommandDeps): Promise<number> {
  const {
    rules,
    options: { interval = DEFAULT_POLL_INTERVAL_MS, count = Infinity, listen },
    signal,
  } = deps;
  if (rules.probe !== null && ensemble.readOnly)
    throw new UsageError(
      'InvalidParams',
      `cannot run the probe, because the connection ${ensemble.name} is read-only. Turn off the probe, or use a connection that allows writes`,
    );
  const monitor = new HealthMonitor(() => ensemble, rules, deps.logger);
  const output = new HealthMonitorOutput(deps.stdout, deps.json, ensemble);
  const printMessage = (message: string): void => {
    output.endLine();
    deps.printMessage(message);
  };
  const outbox = new AlertOutbox(
    nodeJsClock,
    new ChatRateLimiter(nodeJsClock),
    (_receiver, failure) => failure !== null && printMessage(`failed to deliver an alert to ${failure.text}`),
  );
  const metricsServer = listen === undefined ? null : await startMetricsServer(listen, monitor, printMessage);
  const reportedCodes = new Set<string>();
  const reportedUnmeasuredRules = new Set<string>();
  try {
    for (let sampleNumber = 1; ; sampleNumber++) {
      const outcome = await monitor.processPoll(await ensemble.round());
      for (const finding of findMonitoringGaps(monitor, outcome.evidence).filter(
        ({ code }) => !reportedCodes.has(code),
      )) {
        const { title, why, next } = formatHealthFinding(finding);
        printMessage(`${title}. ${why} ${next}`);
        reportedCodes.add(finding.code);
      }
      const unmeasured = monitor.unmeasured.filter((rule) => !reportedUnmeasuredRules.has(rule));
      if (unmeasured.length > 0)
        printMessage(
          `these alert rules cannot fire, because no server reports the required metrics: ${unmeasured.join(', ')}`,
        );
      for (const rule of unmeasured) reportedUnmeasuredRules.add(rule);
      for (const change of outcome.notifications)
        outbox.send(createReceivers(deps), toAlertMessage(ensemble.name, change));
      output.print(outcome, monitor.alerts, count !== Infinity);
      if (sampleNumber >= count || output.isClosed) return 0;
      await cancellableSleep(nodeJsClock, interval, signal);
    }
  } finally {
    output.endLine();
    metricsServer?.close().closeAllConnections();
    await Promise.all([monitor.close(), outbox.close()]);
  }
}

/**
 * Returns the problems that prevent alerts from firing, such as a server that reports no metrics. No alert would reveal
 * these problems, so they must be shown to the user immediately.
 */
function findMonitoringGaps(
  { serversWithoutMetrics, alerts }: HealthMonitor,
  { status }: AlertRuleInput,
): HealthFinding[] {
  const { members, servers } = status;
  const setting = status.isKeeper === true ? CLICKHOUSE_KEEPER_4LW_COMMANDS : FOUR_LETTER_WHITELIST_CONFIG_LINE;
  return [
    ...(serversWithoutMetrics.length > 0
      ? [
          markFindingIfClickHouseKeeper(
            createHealthFinding('words', 'info', serversWithoutMetrics, { setting }),
            status,
          ),
        ]
      : []),
    ...(members !== null && members.length > servers.length ? [createUnlistedFinding(status, members.length)] : []),
    ...alerts.pending.filter(({ code }) =>
      ['probeRefused', 'noPath', 'unchecked', 'backupMissing', 'backupUnreadable'].includes(code),
    ),
  ];
}

/**
 * Starts the HTTP server for Prometheus. A scrape returns the latest sample and sends no request to ZooKeeper.
 *
 * @throws UsageError with code PortTaken if the address cannot be bound.
 */
export async function startMetricsServer(
  address: HostPort,
  monitor: HealthMonitor,
  printMessage: HealthMonitorCommandDeps['printMessage'],
): Promise<Server> {
  const server = createServer(({ url = '' }, response) => {
    const { rules, last, alerts } = monitor;
    response.setHeader('content-type', 'text/plain; version=0.0.4; charset=utf-8');
    if (url.split('?')[0] !== '/metrics') response.writeHead(404).end('Not found. Metrics are served at /metrics\n');
    else if (last === null) response.writeHead(503).end('No metrics have been collected yet\n');
    else response.end(formatHealthMetricsPage(rules, last, alerts.firing));
  });
  const port = await listenExclusively(server, { host: address.host, port: address.port }).catch((error: unknown) => {
    throw new UsageError(
      'PortTaken',
      `cannot listen on ${formatAddress(address)} (${(error as NodeJS.ErrnoException).code}). Specify a different port or address with --listen`,
    );
  });
  printMessage(`serving Prometheus metrics at http://${formatAddress({ ...address, port })}/metrics`);
  return server;
}
