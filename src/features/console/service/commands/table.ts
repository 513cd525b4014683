/** The registry of all console commands and their aliases, and the `help` command that is generated from it. */

import { misuse } from '../console-error.ts';
import type { CommandGroup, ConsoleCommand, Invocation } from '../invocation.ts';
import { isTextKey } from '../texts/texts.ts';
import { aclCommands } from './acls.ts';
import { jsonCommands } from './json.ts';
import { listingCommands } from './listing.ts';
import { ownerCommands } from './owners.ts';
import { quotaConsoleCommands } from './quotas.ts';
import { readingCommands } from './reading.ts';
import { scriptingCommands } from './scripting.ts';
import { searchingCommands } from './searching.ts';
import { fourLetterCommands, serverCommands } from './servers.ts';
import { sessionConsoleCommands } from './session.ts';
import { subtreeCommands } from './subtrees.ts';
import { txnCommands } from './txn.ts';
import { undoCommands } from './undo.ts';
import { watchingCommands } from './watching.ts';
import { writingCommands } from './writing.ts';

const GROUPS = {
  reading: readingCommands,
  writing: { ...writingCommands, ...txnCommands, ...undoCommands },
  subtrees: subtreeCommands,
  searching: { ...searchingCommands, ...listingCommands },
  json: jsonCommands,
  access: { ...aclCommands, ...quotaConsoleCommands },
  watching: watchingCommands,
  servers: { ...serverCommands, ...ownerCommands },
  session: sessionConsoleCommands,
  scripts: { ...scriptingCommands, help: { usage: '[command]', aliases: ['man', '?'], needs: 'nothing', run: help } },
} satisfies Record<string, CommandGroup>;

export interface NamedCommand {
  readonly name: string;
  readonly command: ConsoleCommand;
}

export const ALL_COMMANDS: readonly NamedCommand[] = [...Object.values(GROUPS), fourLetterCommands].flatMap((group) =>
  Object.entries<ConsoleCommand>(group).map(([name, command]) => ({ name, command })),
);

const namesOfCommand = ({ name, command }: NamedCommand): string[] => [name, ...(command.aliases ?? [])];
export const COMMAND_NAMES = ALL_COMMANDS.flatMap(namesOfCommand);

/** Normalizes a command name, so that `getacl`, `getAcl` and `get_acl` are equal. */
const folded = (name: string): string => name.toLowerCase().replace(/[_-]/g, '');
const BY_NAME = new Map(
  ALL_COMMANDS.flatMap((each) => namesOfCommand(each).map((name) => [folded(name), each] as const)),
);

/**
 * Looks up a command by its name or alias.
 *
 * @throws ConsoleError, which suggests similar names, if the command is unknown.
 */
export function commandNamed(name: string): NamedCommand {
  const found = BY_NAME.get(folded(name));
  if (found !== undefined) return found;
  const letters = (text: string): string => [...new Set(folded(text))].sort().join('');
  const alike = COMMAND_NAMES.filter(
    (each) => letters(each) === letters(name) || folded(each).slice(0, 3) === folded(name).slice(0, 3),
  );
  throw misuse(alike.length > 0 ? 'unknownCommandLike' : 'unknownCommand', { name, alike: alike.join(', ') });
}

export const usageLine = ({ name, command }: NamedCommand): string => `${name} ${command.usage}`.trim();

function help(call: Invocation): void {
  if (!call.args.has('command')) {
    for (const group of Object.keys(GROUPS) as (keyof typeof GROUPS)[]) {
      const commands = Object.keys(GROUPS[group]);
      call.result([{ text: call.text(`group.${group}`), strong: true }, `  ${commands.join(' ')}`], {
        group,
        commands,
      });
    }
    return call.note('helpMore');
  }
  const found = commandNamed(call.args.text('command'));
  const { aliases, older } = found.command;
  const key = `help.${found.name}`;
  const text = call.text(isTextKey(key) ? key : 'help.flwc');
  call.result([{ text: usageLine(found), strong: true }, `\n${text}`], { usage: usageLine(found), text });
  if (aliases !== undefined) call.result(call.text('helpAliases', { names: aliases.join(', ') }), null);
  if (older !== undefined) call.result(call.text('helpOlder', { words: older }), null);
}
