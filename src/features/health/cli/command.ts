/** Defines the command-line syntax of `zooscope check`, `monitor` and `rules` and the result of parsing it. */

import { addHelpExamples, type HelpExample } from '#app/shared/cli/help-examples.ts';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { splitAddress, type HostPort } from '#core/model/server-address.ts';
import { HEALTH_CHECK_NAMES } from '../core/messages/health-checks.ts';
import { hasConnectionOption } from '#app/connections/cli/access/access-options.ts';
import { looksLikeDataDirPath } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import {
  createIntegerParser,
  parseByteLimitArgument,
  parsePathArgument,
  SAVED_CONNECTION_PLACEHOLDER,
  createDurationParser,
} from '#app/shared/cli/arguments.ts';
import { WEBHOOK_FORMATS, type WebhookFormat } from '../core/webhooks/webhook.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import {
  parseEnsembleConnectionArguments,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
} from '#app/connections/cli/one-ensemble-options.ts';

/** The options of `check`, `monitor` and `rules`. Each command accepts a subset. */
export interface HealthCommandOptions {
  readonly rules?: string;
  readonly juteMaxbuffer?: number;
  readonly backup?: string;
  readonly skip?: readonly string[];
  readonly failOn?: 'error' | 'warning' | 'info';
  /** The polling interval in milliseconds. */
  readonly interval?: number;
  readonly count?: number;
  readonly name?: string;
  readonly probe?: string;
  readonly webhook?: string;
  readonly webhookFormat?: WebhookFormat;
  readonly exec?: string;
  readonly test?: true;
  readonly listen?: HostPort;
  readonly for?: 'prometheus' | 'grafana';
  readonly release?: string;
  readonly job?: string;
}

export type HealthCommand = { readonly kind: 'monitoring'; readonly options: HealthCommandOptions } & (
  { readonly verb: 'rules' } | { readonly verb: 'check' | 'monitor'; readonly at: EnsembleConnectionArguments }
);

const HELP_EXAMPLES: Readonly<Record<HealthCommand['verb'], readonly HelpExample[]>> = {
  check: [
    ['Check an ensemble of three servers', 'zooscope check zk-1:2181,zk-2:2181,zk-3:2181'],
    ['Skip two checks, and fail only on errors', 'zooscope check zk-1:2181 --skip acl,version --fail-on error'],
    ['Check the backup too', 'zooscope check zk-1:2181 --backup /backups/orders'],
  ],
  monitor: [
    [
      'Send alerts to a webhook',
      'zooscope monitor zk-1:2181,zk-2:2181,zk-3:2181 --webhook https://chat.example.com/hooks/abc',
    ],
    ['Serve metrics for Prometheus', 'zooscope monitor zk-1:2181,zk-2:2181,zk-3:2181 --listen 9141'],
  ],
  rules: [
    ['Print the default rules', 'zooscope rules'],
    ['Print Prometheus alerting rules for ZooKeeper 3.8', 'zooscope rules --for prometheus --release 3.8'],
  ],
};

function throwInvalidArgument(message: string): never {
  throw new InvalidArgumentError(message);
}

function parseListenArgument(text: string): HostPort {
  const { host = '', port = null } = splitAddress(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text) ?? {};
  const isPort = port !== null && /^\d{1,5}$/.test(port) && Number(port) <= 65_535;
  return isPort
    ? { host: host || '0.0.0.0', port: Number(port) }
    : throwInvalidArgument('Expected a port or host:port, such as 9141 or 0.0.0.0:9141.');
}

function parsePointsArgument(text: string, previous: readonly string[] = []): string[] {
  const toPointName = (name: string): string =>
    HEALTH_CHECK_NAMES.find((each) => each === name.trim().toLowerCase()) ??
    throwInvalidArgument(`Valid check names are ${HEALTH_CHECK_NAMES.join(', ')}.`);
  return [...previous, ...text.split(',').map(toPointName)];
}

function parseIntervalArgument(text: string): number {
  // Releases accepted the seconds in any of JavaScript's notations, such as `1e1`.
  const seconds = Number(text.replace(/s$/, ''));
  return createDurationParser(1_000, 120_000)(seconds > 0 ? String(seconds) : text);
}

const createRuleOptions = (): Option[] => [
  new Option(
    '--rules <file>',
    'read thresholds, path rules and notification settings from this file ("zooscope rules" prints a template)',
  ),
  new Option('--jute-maxbuffer <size>', "the servers' jute.maxbuffer setting (default: 1048575)").argParser(
    parseByteLimitArgument,
  ),
];

const createBackupOption = (): Option =>
  new Option('--backup <archive>', 'report a stale, failed or unverified backup in this archive folder').argParser(
    (text) => (text === '' ? throwInvalidArgument('Expected the folder of a backup archive.') : text),
  );

const createCheckOptions = (): Option[] => [
  createBackupOption(),
  new Option('--skip <checks>', 'skip these checks (comma-separated), such as acl,version').argParser(
    parsePointsArgument,
  ),
  new Option('--fail-on <severity>', 'lowest severity that causes a non-zero exit code (default: warning)').choices([
    'error',
    'warning',
    'info',
  ]),
];

const createMonitorOptions = (): Option[] => [
  createBackupOption(),
  new Option('--interval <duration>', 'polling interval (default: 5s)').argParser(parseIntervalArgument),
  new Option('--count <polls>', 'exit after this number of polls').argParser(createIntegerParser(1)),
  new Option(
    '--probe [path]',
    'test watch event delivery on each server by writing to an ephemeral znode under this path',
  )
    .preset('/')
    .argParser(parsePathArgument),
  new Option('--name <name>', 'name of the ensemble in alerts (default: the connection string)'),
  new Option('--webhook <url>', 'send an HTTP POST to this URL when an alert fires or is resolved'),
  new Option(
    '--webhook-format <format>',
    'message format for --webhook (default: json); signed webhooks must be set in a --rules file',
  ).choices(WEBHOOK_FORMATS),
  new Option(
    '--exec <command>',
    'run this shell command when an alert fires or is resolved; the command receives JSON on standard input and a summary in $ZOOSCOPE_ALERT_TEXT',
  ),
  new Option('--test', 'send a test alert to each configured webhook and command, then exit'),
  new Option(
    '--listen <[host:]port>',
    'serve Prometheus metrics at /metrics on this address (default host: 127.0.0.1)',
  ).argParser(parseListenArgument),
];

const createExportOptions = (): Option[] => [
  new Option('--for <tool>', 'print Prometheus alerting rules or a Grafana dashboard instead of a rules file').choices([
    'prometheus',
    'grafana',
  ]),
  new Option(
    '--release <version>',
    'ZooKeeper version of the servers, which determines the metric names (default: 3.9)',
  ).argParser((text) =>
    /^\d+\.\d+(\.\d+)?$/.test(text) ? text : throwInvalidArgument('Expected a ZooKeeper version, such as 3.8.'),
  ),
  new Option('--job <name>', 'name of the Prometheus job that scrapes the servers (default: zookeeper)'),
];

/**
 * Adds the `check`, `monitor` and `rules` commands to the Commander program.
 *
 * @param argv The command-line arguments. If they select a saved connection, the commands do not expect a connect
 *   string.
 */
export function addHealthCommands(
  program: Command,
  onParsed: (command: HealthCommand) => void,
  argv: readonly string[],
  env: EnvironmentVariables,
): void {
  const add = (
    verb: HealthCommand['verb'],
    description: string,
    commandOptions: readonly Option[],
    helpFooter: string,
  ): void => {
    const command = program.command(verb === 'rules' || hasConnectionOption(argv) ? verb : `${verb} <connect>`);
    command.description(description).allowExcessArguments(false).addHelpText('after', `\n${helpFooter}\n`);
    addHelpExamples(command, HELP_EXAMPLES[verb]);
    for (const option of [
      ...commandOptions,
      ...createRuleOptions(),
      ...(verb === 'rules' ? [] : createEnsembleConnectionOptions()),
    ])
      if (option.long !== '--at') command.addOption(option);
    command.action(() => {
      const options = command.opts<HealthCommandOptions & Parameters<typeof parseEnsembleConnectionArguments>[1]>();
      if (looksLikeDataDirPath(command.args[0] ?? ''))
        throw new InvalidArgumentError(
          `"zooscope ${verb}" requires running servers. To check a data directory, use "zooscope inspect"`,
        );
      onParsed({
        kind: 'monitoring',
        options,
        ...(verb === 'rules'
          ? { verb }
          : {
              verb,
              at: parseEnsembleConnectionArguments(command.args[0] ?? SAVED_CONNECTION_PLACEHOLDER, options, env),
            }),
      });
    });
  };
  add(
    'check',
    'run health checks on an ensemble, forecast its limits and suggest fixes',
    createCheckOptions(),
    'This command is read-only.\nExit codes: 0 no problems, 1 warnings, 2 usage error, 3 errors, 4 no server responds, 130 interrupted.\nDocumentation: docs/health.md',
  );
  add(
    'monitor',
    'monitor the health of an ensemble continuously and send alerts',
    createMonitorOptions(),
    'This command is read-only unless you enable the watch probe (see --probe).\nExit codes: 0 success, 1 a test alert was not delivered, 2 usage error.\nDocumentation: docs/health.md',
  );
  add(
    'rules',
    'print the alert rules as an editable file, as Prometheus rules or as a Grafana dashboard',
    createExportOptions(),
    'Documentation: docs/reference/alert-rules.md',
  );
}
