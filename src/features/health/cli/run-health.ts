/** Runs `zooscope check`, `monitor` or `rules`. */

import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { CancelledError, UsageError, ZooError } from '#core/model/errors.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { decodeFileWithComments } from '#core/values/text-file.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { buildGrafanaDashboard } from '../core/exports/grafana-dashboard.ts';
import { formatPrometheusRules } from '../core/exports/prometheus-rules.ts';
import {
  formatAlertRules,
  parseAlertRules,
  removeRuleComments,
  formatRuleParseProblem,
  MAX_RULES_FILE_BYTES,
} from '../core/rules/rules-file.ts';
import { DEFAULT_ALERT_RULES, type AlertRulesConfig } from '../core/rules/rules.ts';
import { formatWebhook, isWebhookUrl } from '../core/webhooks/webhook.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { connectEnsembleAndCheckLogin, type OpenEnsembleDeps } from '#app/ensemble/cli/ensemble-connection.ts';
import { runCheckCommand } from './check.ts';
import type { HealthCommand, HealthCommandOptions } from './command.ts';
import { checkWebhookRoutes, runHealthMonitor, sendTestAlert } from './monitor.ts';
import { MonitoredEnsemble } from './monitored-ensemble.ts';
import type { ErrorReporter } from '#app/shared/cli/report-error.ts';

const RULE_EXAMPLES = `
# To disable a rule, write "off" after its name. More examples (see docs/reference/alert-rules.md):
# in /brokers/ids at least 3 for 2 min
# in / only name like {kafka,config,locks}
# below /config never size > 100 kB
# probe /
# webhook https://chat.example.com/hooks/abc
# webhook https://oapi.dingtalk.com/robot/send?access_token=TOKEN dingtalk secret KEY
`;

export interface HealthCommandDeps extends OpenEnsembleDeps {
  readonly command: HealthCommand;
  readonly stdout: NodeJS.WriteStream;
  readonly reportError: ErrorReporter;
  readonly signal: AbortSignal;
}

/** Runs `zooscope check`, `monitor` or `rules` and returns the exit code. */
export async function runHealthCommand(run: HealthCommandDeps): Promise<number> {
  const {
    command,
    command: { options },
    stdout,
    stderr,
    signal,
  } = run;
  const printMessage = (message: string): void => stderr(`zooscope: ${toSingleLine(message)}\n`);
  try {
    const rules = await loadRules(options);
    if (command.verb === 'rules') {
      stdout.write(formatRulesOutput(rules, options));
      return 0;
    }
    const deps = { ...run, rules, options, json: command.at.json, printMessage };
    if (options.test === true)
      return await sendTestAlert(options.name ?? command.at.access?.connection ?? command.at.connect, deps);
    if (command.verb === 'monitor') await checkWebhookRoutes(rules);

    const opened = await connectEnsembleAndCheckLogin(command.at, run);
    const ensemble = new MonitoredEnsemble(opened, options, signal);
    if (!opened.isSessionEstablished)
      printMessage(
        `cannot read znodes, because no session could be established: ${opened.describeFailure() ?? 'the connection timed out'}`,
      );
    return await (command.verb === 'check' ? runCheckCommand : runHealthMonitor)(ensemble, deps).finally(() =>
      ensemble.close(),
    );
  } catch (error) {
    if (error instanceof CancelledError || (signal.aborted && error instanceof ZooError))
      return command.verb === 'monitor' ? 0 : getExitCodeForSignal('SIGINT');
    if (!(error instanceof UsageError)) throw error;
    run.reportError(error);
    return EXIT_USAGE;
  }
}

/**
 * Loads the rules file, or the default rules, and applies the command-line options.
 *
 * @throws UsageError if the file or an option is invalid.
 */
async function loadRules({
  rules: file,
  probe,
  webhook: url,
  webhookFormat,
}: HealthCommandOptions): Promise<AlertRulesConfig> {
  if (url !== undefined && !isWebhookUrl(url))
    throw new UsageError('InvalidParams', '--webhook: expected a URL that starts with https:// or http://');
  if (url === undefined && webhookFormat !== undefined)
    throw new UsageError(
      'InvalidParams',
      '--webhook-format requires --webhook. In a rules file, add the format after the URL',
    );
  const webhook = url === undefined ? undefined : formatWebhook({ url, format: webhookFormat ?? 'json', secret: null });
  const rules = file === undefined ? DEFAULT_ALERT_RULES : await readRulesFile(file);
  return {
    ...rules,
    probe: probe ?? rules.probe,
    webhooks: webhook === undefined ? rules.webhooks : [...new Set([...rules.webhooks, webhook])],
  };
}

async function readRulesFile(file: string): Promise<AlertRulesConfig> {
  const bytes = await buffer(createReadStream(file, { end: MAX_RULES_FILE_BYTES })).catch((error: unknown) => {
    throw toFileError(file, error);
  });
  if (bytes.length > MAX_RULES_FILE_BYTES)
    throw new UsageError('FileFailed', `the rules file ${file} exceeds the limit of ${MAX_RULES_FILE_BYTES / 1000} kB`);

  const { text, problem } = decodeFileWithComments(bytes, removeRuleComments);
  if (problem !== null) throw new UsageError('InvalidParams', prefixMessage(file, problem));

  const {
    rules,
    problems: [first, ...others],
  } = parseAlertRules(text);
  if (first === undefined) return rules;
  const more =
    others.length === 0
      ? ''
      : `. Other invalid lines: ${others
          .slice(0, 10)
          .map(({ line }) => line)
          .join(', ')}`;
  throw new UsageError('InvalidParams', `${file}, ${formatRuleParseProblem(first)}${more}`);
}

function formatRulesOutput(
  rules: AlertRulesConfig,
  { for: tool, release = '3.9', job = 'zookeeper', juteMaxbuffer = DEFAULT_JUTE_MAX_BUFFER }: HealthCommandOptions,
): string {
  if (tool === undefined) return formatAlertRules(rules, true) + RULE_EXAMPLES;
  return (tool === 'grafana' ? buildGrafanaDashboard : formatPrometheusRules)(rules, {
    release,
    job,
    juteMaxBuffer: juteMaxbuffer,
  });
}
