/** Formats the help of `-h`, which fits on one screen. `--help` has every option, the exit codes and the notes. */

import { Help, type Command, type Option } from 'commander';
import { formatHelpExample, getHelpSummary } from '../../app/shared/cli/help-examples.ts';

const MAX_COLUMNS = 100;
/** Many commands have these options, and few runs need them. */
const RARE_FLAG = /^--(?:accept-.*|allow-edited|allow-read-only|identity|jute-maxbuffer|rate|timeout)$/;

const getFlag = ({ long, short }: Option): string => long ?? short ?? '';

function listEverydayOptions(command: Command): Option[] {
  const { everydayFlags } = getHelpSummary(command);
  const isEveryday = (option: Option): boolean =>
    everydayFlags?.includes(getFlag(option)) ??
    (option.helpGroupHeading === undefined && !RARE_FLAG.test(getFlag(option)));

  // A saved connection stands for all the other connection options.
  return command.options.filter((option) => !option.hidden && (isEveryday(option) || option.long === '--connection'));
}

/** Returns the first sentence of an option's description, with its choices and its default. */
function summarizeOption(helper: Help, option: Option): string {
  const [sentence = ''] = option.description.split(/\. (?=[A-Z'])/);
  return helper.optionDescription(option).replace(option.description, () => sentence);
}

type HelpRow = readonly [term: string, description: string];

function formatList(helper: Help, heading: string, rows: readonly HelpRow[]): string[] {
  if (rows.length === 0) return [];

  const termWidth = Math.max(...rows.map(([term]) => term.length));
  const lines = rows.map(([term, description]) => helper.formatItem(term, termWidth, description, helper));
  return [[heading, ...lines].join('\n')];
}

/** The program has too many commands for a line each, so it has a line for each group of them. */
function listCommandRows({ commands, parent }: Command): HelpRow[] {
  if (parent !== null) return commands.map((each) => [each.name(), each.description()]);

  const groups = Map.groupBy(commands, (each) => each.helpGroup());
  return Array.from(groups, ([group, members]) => [group, members.map((each) => each.name()).join(', ')]);
}

const formatName = (command: Command): string =>
  command.parent === null ? command.name() : `${formatName(command.parent)} ${command.name()}`;

function formatFooter(command: Command): string {
  if (command.parent === null)
    return 'Run "zooscope COMMAND -h" for examples, or "zooscope --help" to see what each command does.';
  return `Run "${formatName(command)} --help" for all options and details.`;
}

export function formatShortHelp(command: Command): string {
  const helper = new Help();
  const helpWidth = Math.min(command.configureOutput().getOutHelpWidth?.() ?? MAX_COLUMNS, MAX_COLUMNS);
  helper.prepareContext({ helpWidth });

  const { examples } = getHelpSummary(command);
  const argumentRows = helper
    .visibleArguments(command)
    .map((argument): HelpRow => [argument.name(), helper.argumentDescription(argument)]);
  const optionRows = listEverydayOptions(command).map((option): HelpRow => [
    option.flags,
    summarizeOption(helper, option),
  ]);

  const paragraphs = [
    `Usage: ${helper.commandUsage(command)}`,
    helper.boxWrap(command.description(), helpWidth),
    ...(examples.length === 0 ? [] : [['Examples:', ...examples.map(formatHelpExample)].join('\n')]),
    ...formatList(helper, 'Arguments:', argumentRows),
    ...formatList(helper, 'Options:', optionRows),
    ...formatList(helper, 'Commands:', listCommandRows(command)),
    formatFooter(command),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
