/** The registry of all console commands and their aliases, and the `help` command that is generated from it. */

import { addHazardFlagHelp } from '../writing/hazard-flags.ts';
import { createUsageError } from '../console-error.ts';
import type { ConsoleCommandGroup, ConsoleCommand, CommandInvocation } from '../invocation.ts';
import { isConsoleTextKey } from '../texts/texts.ts';
import { aclCommands } from './acls.ts';
import { jsonConsoleCommands } from './json.ts';
import { treeListingCommands } from './listing.ts';
import { ephemeralOwnerCommands } from './owners.ts';
import { quotaConsoleCommands } from './quotas.ts';
import { znodeReadCommands } from './reading.ts';
import { scriptingCommands } from './scripting.ts';
import { searchCommands } from './searching.ts';
import { fourLetterCommands, serverCommands } from './servers.ts';
import { sessionConsoleCommands } from './session.ts';
import { subtreeCommands } from './subtrees.ts';
import { multiTransactionConsoleCommands } from './txn.ts';
import { undoConsoleCommands } from './undo.ts';
import { watchCommands } from './watching.ts';
import { znodeWriteCommands } from './writing.ts';

const GROUPS = {
  reading: znodeReadCommands,
  writing: { ...znodeWriteCommands, ...multiTransactionConsoleCommands, ...undoConsoleCommands },
  subtrees: subtreeCommands,
  searching: { ...searchCommands, ...treeListingCommands },
  json: jsonConsoleCommands,
  access: { ...aclCommands, ...quotaConsoleCommands },
  watching: watchCommands,
  servers: { ...serverCommands, ...ephemeralOwnerCommands },
  session: sessionConsoleCommands,
  scripts: { ...scriptingCommands, help: { usage: '[command]', aliases: ['man', '?'], needs: 'nothing', run: help } },
} satisfies Record<string, ConsoleCommandGroup>;

export interface NamedConsoleCommand {
  readonly name: string;
  readonly command: ConsoleCommand;
}

export const ALL_CONSOLE_COMMANDS: readonly NamedConsoleCommand[] = [
  ...Object.values(GROUPS),
  fourLetterCommands,
].flatMap((group) => Object.entries<ConsoleCommand>(group).map(([name, command]) => ({ name, command })));

const listNames = ({ name, command }: NamedConsoleCommand): string[] => [name, ...(command.aliases ?? [])];
export const CONSOLE_COMMAND_NAMES = ALL_CONSOLE_COMMANDS.flatMap(listNames);

/** Normalizes a command name, so that `getacl`, `getAcl` and `get_acl` are equal. */
const normalizeName = (name: string): string => name.toLowerCase().replace(/[_-]/g, '');
const BY_NAME = new Map(
  ALL_CONSOLE_COMMANDS.flatMap((each) => listNames(each).map((name) => [normalizeName(name), each] as const)),
);

/**
 * Looks up a command by its name or alias.
 *
 * @throws ConsoleError, which suggests similar names, if the command is unknown.
 */
export function getConsoleCommand(name: string): NamedConsoleCommand {
  const found = BY_NAME.get(normalizeName(name));
  if (found !== undefined) return found;
  const sortedLetters = (text: string): string => [...new Set(normalizeName(text))].sort().join('');
  const similarNames = CONSOLE_COMMAND_NAMES.filter(
    (each) =>
      sortedLetters(each) === sortedLetters(name) ||
      normalizeName(each).slice(0, 3) === normalizeName(name).slice(0, 3),
  );
  throw createUsageError(similarNames.length > 0 ? 'unknownCommandLike' : 'unknownCommand', {
    name,
    alike: similarNames.join(', '),
  });
}

export const formatUsageLine = ({ name, command }: NamedConsoleCommand): string => `${name} ${command.usage}`.trim();

function help(call: CommandInvocation): void {
  if (!call.args.has('command')) {
    for (const group of Object.keys(GROUPS) as (keyof typeof GROUPS)[]) {
      const commands = Object.keys(GROUPS[group]);
      call.printResult([{ text: call.text(`group.${group}`), strong: true }, `  ${commands.join(' ')}`], {
        group,
        commands,
      });
    }
    return call.note('helpMore');
  }
  const found = getConsoleCommand(call.args.text('command'));
  const { aliases, older } = found.command;
  const key = `help.${found.name}`;
  const ownHelp = call.text(isConsoleTextKey(key) ? key : 'help.flwc');
  const text = addHazardFlagHelp(call.state.translation, ownHelp, found.command.usage);
  call.printResult([{ text: formatUsageLine(found), strong: true }, `\n${text}`], {
    usage: formatUsageLine(found),
    text,
  });
  if (aliases !== undefined) call.printResult(call.text('helpAliases', { names: aliases.join(', ') }), null);
  if (older !== undefined) call.printResult(call.text('helpOlder', { words: older }), null);
}
