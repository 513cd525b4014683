/** `check`, `watch` and `rules`: what was asked for, and how it is written. */

import { InvalidArgumentError, Option, type Command } from 'commander';
import { splitAddress, type HostPort } from '../../../core/model/server-names.ts';
import { POINT_NAMES } from '../core/messages/points.ts';
import { namesConnection } from '../../../app/cli/access/access-options.ts';
import { namesFiles } from '../../../app/cli/server-files/words.ts';
import { readBytes, readPath, SAVED } from '../../../app/cli/arguments.ts';
import { WEBHOOK_FORMATS, type WebhookFormat } from '../core/webhooks/webhook.ts';
import type { Environment } from '../../../app/cli/access/passwords.ts';
import { lookTextOf, sharedOptions, type LookText } from '../../../app/cli/one-ensemble-options.ts';

export const MONITORING_VERBS = ['check', 'watch', 'rules'] as const;

/** The options of all three; each has some. */
export interface MonitoringOptions {
  readonly rules?: string;
  readonly requestBytesMax?: number;
  readonly skip?: readonly string[];
  readonly failOn?: 'risky' | 'wrong';
  /** ms */
  readonly every?: number;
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

export type MonitoringCommand = { readonly kind: 'monitoring'; readonly options: MonitoringOptions } & (
  { readonly verb: 'rules' } | { readonly verb: 'check' | 'watch'; readonly at: LookText }
);

function refuse(message: string): never {
  throw new InvalidArgumentError(message);
}

function readListen(text: string): HostPort {
  const { host = '', port = null } = splitAddress(/^\d+$/.test(text) ? `127.0.0.1:${text}` : text) ?? {};
  const isPort = port !== null && /^\d{1,5}$/.test(port) && Number(port) <= 65_535;
  return isPort
    ? { host: host || '0.0.0.0', port: Number(port) }
    : refuse('It must be a port, or an address with one, such as 0.0.0.0:9141.');
}

function readPoints(text: string, earlier: readonly string[] = []): string[] {
  const known = (name: string): string =>
    POINT_NAMES.find((each) => each === name.trim().toLowerCase()) ??
    refuse(`The points are ${POINT_NAMES.join(', ')}.`);
  return [...earlier, ...text.split(',').map(known)];
}

function readEvery(text: string): number {
  const seconds = Number(text.replace(/\s*s$/, ''));
  return seconds >= 1 && seconds <= 120 ? seconds * 1000 : refuse('It must be from 1 to 120 seconds.');
}

const ruleOptions = (): Option[] => [
  new Option('--rules <file>', 'other limits, path rules and receivers; "zooscope rules" prints one to begin with'),
  new Option('--request-bytes-max <bytes>', "the servers' jute.maxbuffer (1048575)").argParser(readBytes),
];

const checkOptions = (): Option[] => [
  new Option('--skip <points>', 'leave these out, such as acl,version').argParser(readPoints),
  new Option('--fail-on <tone>', 'the least that makes the exit code other than 0 (risky)').choices(['risky', 'wrong']),
];

const watchOptions = (): Option[] => [
  new Option('--every <seconds>', 'between two readings (5)').argParser(readEvery),
  new Option('--count <readings>', 'end after so many').argParser((text) =>
    /^[1-9]\d*$/.test(text) ? Number(text) : refuse('It must be a number from 1.'),
  ),
  new Option(
    '--probe [path]',
    'write to an ephemeral node below this one through each server, and wait for the notification',
  )
    .preset('/')
    .argParser(readPath),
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
  ).argParser(readListen),
];

const exportOptions = (): Option[] => [
  new Option('--for <tool>', "as Prometheus' alerting rules, or as a Grafana dashboard").choices([
    'prometheus',
    'grafana',
  ]),
  new Option('--release <version>', "the servers' release, which decides the names of metrics (3.9)").argParser(
    (text) => (/^\d+\.\d+(\.\d+)?$/.test(text) ? text : refuse('It must be a release such as 3.8.')),
  ),
  new Option('--job <name>', 'the job that scrapes the servers (zookeeper)'),
];

/** Adds them to a program. @param argv a saved connection in it stands for the connect string */
export function addMonitoringCommands(
  program: Command,
  choose: (command: MonitoringCommand) => void,
  argv: readonly string[],
  env: Environment,
): void {
  const add = (verb: MonitoringCommand['verb'], what: string, own: readonly Option[], more: string): void => {
    const command = program.command(verb === 'rules' || namesConnection(argv) ? verb : `${verb} <connect>`);
    command.description(what).allowExcessArguments(false).addHelpText('after', `\n${more}\n`);
    for (const option of [...own, ...ruleOptions(), ...(verb === 'rules' ? [] : sharedOptions())])
      if (option.long !== '--at') command.addOption(option);
    command.action(() => {
      const options = command.opts<MonitoringOptions & Parameters<typeof lookTextOf>[1]>();
      try {
        if (namesFiles(command.args[0] ?? ''))
          throw new InvalidArgumentError(`${verb} asks running servers; zooscope inspect checks their files.`);
        choose({
          kind: 'monitoring',
          options,
          ...(verb === 'rules' ? { verb } : { verb, at: lookTextOf(command.args[0] ?? SAVED, options, env) }),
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
    checkOptions(),
    'Nothing is changed. Exit codes: 0 fine, 1 risky, 2 wrong use, 3 wrong, 4 no server answers, 130 interrupted. More in docs/health.md.',
  );
  add(
    'watch',
    "follow an ensemble's health, and raise alarms",
    watchOptions(),
    'Only the probe writes. Exit codes: 0 ended, 1 a test was not delivered, 2 wrong use. More in docs/health.md.',
  );
  add(
    'rules',
    'print the rules for alarms: as a file to edit, for Prometheus or for Grafana',
    exportOptions(),
    'More in docs/alarm-rules.md.',
  );
}
