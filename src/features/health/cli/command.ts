/** Defines the command-line syntax of `zooscope check`, `monitor` and `rules` and the result of parsing it. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { splitAddress, type HostPort } from '../../../core/model/server-address.ts';
import { HEALTH_CHECK_NAMES } from '../core/messages/health-checks.ts';
import { hasConnectionOption } from '../../../app/cli/access/access-options.ts';
import { looksLikeDataDirPath } from '../../../app/cli/server-files/data-dir-arguments.ts';
import { parseByteLimitArgument, parsePathArgument, SAVED_CONNECTION_PLACEHOLDER } from '../../../app/cli/arguments.ts';
import { WEBHOOK_FORMATS, type WebhookFormat } from '../core/webhooks/webhook.ts';
import type { EnvironmentVariables } from '../../../app/cli/access/passwords.ts';
import {
  parseEnsembleConnectionArguments,
  createEnsembleConnectionOptions,
  type EnsembleConnectionArguments,
} from '../../../app/cli/one-ensemble-options.ts';

export const HEALTH_COMMAND_NAMES = ['check', 'monitor', 'rules'] as const;

/** The options of `check`, `monitor` and `rules`. Each command accepts a subset. */
export interface HealthCommandOptions {
  readonly rules?: string;
  readonly juteMaxbuffer?: number;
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

function throwInvalidArgument(message: string): never {
  throw new InvalidArgumentError(message);
}

function parseListenArgument(text: string): HostPort {
  const { host = '', port = null } = splitAddress(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text) ?? {};
  const isPort = port !== null && /^\d{1,5}$/.test(port) && Number(port) <= 65_535;
  return isPort
    ? { host: host || '0.0.0.0', port: Number(port) }
    : throwInvalidArgument('It must be a port, or an address with one, such as 0.0.0.0:9141.');
}

function parsePointsArgument(text: string, previous: readonly string[] = []): string[] {
  const toPointName = (name: string): string =>
    HEALTH_CHECK_NAMES.find((each) => each === name.trim().toLowerCase()) ??
    throwInvalidArgument(`The points are ${HEALTH_CHECK_NAMES.join(', ')}.`);
  return [...previous, ...text.split(',').map(toPointName)];
}

function parseIntervalArgument(text: string): number {
  const seconds = Number(text.replace(/\s*s$/, ''));
  return seconds >= 1 && seconds <= 120 ? seconds * 1000 : throwInvalidArgument('It must be from 1 to 120 seconds.');
}

const createRuleOptions = (): Option[] => [
  new Option('--rules <file>', 'other limits, path rules and receivers; "zooscope rules" prints one to begin with'),
  new Option('--jute-maxbuffer <bytes>', "the servers' jute.maxbuffer (1048575)").argParser(parseByteLimitArgument),
];

const createCheckOptions = (): Option[] => [
  new Option('--skip <points>', 'leave these out, such as acl,version').argParser(parsePointsArgument),
  new Option('--fail-on <severity>', 'lowest severity that causes a non-zero exit code (default: warning)').choices([
    'error',
    'warning',
    'info',
  ]),
];

const createMonitorOptions = (): Option[] => [
  new Option('--interval <seconds>', 'between two readings (5)').argParser(parseIntervalArgument),
  new Option('--count <readings>', 'end after so many').argParser((text) =>
    /^[1-9]\d*$/.test(text) ? Number(text) : throwInvalidArgument('It must be a number from 1.'),
  ),
  new Option(
    '--probe [path]',
    'write to an ephemeral node below this one through each server, and wait for the notification',
  )
    .preset('/')
    .argParser(parsePathArgument),
  new Option('--name <name>', 'what alarms call the ensemble (its connect string)'),
  new Option('--webhook <url>', 'post each alert and its resolution to this URL'),
  new Option('--webhook-format <format>', 'the body that --webhook sends (json); to sign it, use --rules').choices(
    WEBHOOK_FORMATS,
  ),
  new Option('--exec <command>', 'run this in a shell for each: JSON on its input, a sentence in $ZOOSCOPE_ALARM_TEXT'),
  new Option('--test', 'send a test to the webhooks and commands, and end'),
  new Option(
    '--listen <[host:]port>',
    'serve /metrics for Prometheus: lag, probe, path rules, alarms (on 127.0.0.1)',
  ).argParser(parseListenArgument),
];

const createExportOptions = (): Option[] => [
  new Option('--for <tool>', "as Prometheus' alerting rules, or as a Grafana dashboard").choices([
    'prometheus',
    'grafana',
  ]),
  new Option('--release <version>', "the servers' release, which decides the names of metrics (3.9)").argParser(
    (text) => (/^\d+\.\d+(\.\d+)?$/.test(text) ? text : throwInvalidArgument('It must be a release such as 3.8.')),
  ),
  new Option('--job <name>', 'the job that scrapes the servers (zookeeper)'),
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
    for (const option of [
      ...commandOptions,
      ...createRuleOptions(),
      ...(verb === 'rules' ? [] : createEnsembleConnectionOptions()),
    ])
      if (option.long !== '--at') command.addOption(option);
    command.action(() => {
      const options = command.opts<HealthCommandOptions & Parameters<typeof parseEnsembleConnectionArguments>[1]>();
      try {
        if (looksLikeDataDirPath(command.args[0] ?? ''))
          throw new InvalidArgumentError(`${verb} asks running servers; zooscope inspect checks their files.`);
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
      } catch (error) {
        if (error instanceof InvalidArgumentError) command.error(`error: ${error.message}`);
        throw error;
      }
    });
  };
  add(
    'check',
    'tell what is wrong, risky and fine with an ensemble, and how to mend it',
    createCheckOptions(),
    'Nothing is changed. Exit codes: 0 fine, 1 risky, 2 wrong use, 3 wrong, 4 no server answers, 130 interrupted. More in docs/health.md.',
  );
  add(
    'monitor',
    "follow an ensemble's health, and raise alarms",
    createMonitorOptions(),
    'Only the probe writes. Exit codes: 0 ended, 1 a test was not delivered, 2 wrong use. More in docs/health.md.',
  );
  add(
    'rules',
    'print the rules for alarms: as a file to edit, for Prometheus or for Grafana',
    createExportOptions(),
    'More in docs/reference/alert-rules.md.',
  );
}
