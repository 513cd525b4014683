/** Finds the completions of an unfinished command line in the commands' own definitions. */

import type { Argument, Command, Option } from 'commander';
import type { NamedCommandSyntax, ParsedCommand, Suggestion } from '#app/shared/cli/registration.ts';
import { findOption, scanArguments } from '#app/shared/cli/scan-arguments.ts';
import { createProgram } from '../program.ts';

export interface TypedWord {
  /** The word without its quotes and escapes. */
  readonly text: string;
  /** The quote that is still open at the end of the word, or an empty string. */
  readonly openQuote: string;
}

/** Loads the syntax of the commands whose names match, or of all commands if none does. */
export type SyntaxLoader = (
  matches: (name: string) => boolean,
) => Promise<readonly NamedCommandSyntax<ParsedCommand>[]>;

/** The names of the arguments and option values that can be a file or a folder. */
const FILE_PLACEHOLDER = /file|folder|dir|script|archive|export|source|sides|words|connect|recipient/;

/**
 * Splits a line into words as a shell does. The last word is the one at the cursor, and may be empty.
 *
 * @param escape The shell's escape character.
 */
export function splitTypedLine(line: string, escape: string): TypedWord[] {
  const words: TypedWord[] = [];
  let text: string | null = null;
  let openQuote = '';
  let isEscaped = false;
  for (const character of line) {
    if (isEscaped) {
      text = (text ?? '') + character;
      isEscaped = false;
    } else if (character === escape && openQuote !== "'") isEscaped = true;
    else if (openQuote === '' && /[ \t\n]/.test(character)) {
      if (text !== null) words.push({ text, openQuote });
      text = null;
    } else if (character === openQuote || (openQuote === '' && /['"]/.test(character))) {
      openQuote = openQuote === '' ? character : '';
      text ??= '';
    } else text = (text ?? '') + character;
  }
  return [...words, { text: text ?? '', openQuote }];
}

/**
 * Returns the suggestions that start with `typed`, or `files` if the shell should complete a file name.
 *
 * @param before The arguments before the cursor's word, without the program name.
 */
export async function suggestCompletions(
  loadSyntaxes: SyntaxLoader,
  before: readonly string[],
  typed: string,
  dataDirectory: string,
): Promise<readonly Suggestion[] | 'files'> {
  const argv = before
    .slice(before[0] === 'help' ? 1 : 0)
    .map((each, at) => (at === 0 && each === 'watch' ? 'tail' : each));
  const syntaxes = await loadSyntaxes((name) => (argv.length > 0 ? name === argv[0] : name.startsWith(typed)));
  const { command, positionals, pendingOption, hasTerminator } = scanArguments(createProgram(syntaxes, argv, ''), argv);
  const keepMatches = (all: readonly Suggestion[]): Suggestion[] =>
    all.filter(({ value }) => value.startsWith(typed) && !/\p{Cc}/u.test(value));

  async function suggestValues(input: Option | Argument, prefix = ''): Promise<Suggestion[] | 'files'> {
    const name = 'flags' in input ? (input.long ?? input.flags) : input.name();
    const isRepeated = !('flags' in input) && positionals.length >= command.registeredArguments.length;
    const place = { command: getCommandPath(command), name, isRepeated, dataDirectory };
    const provided = name.startsWith('--connection')
      ? await (await import('#app/connections/cli/suggest-connections.ts')).suggestSavedConnections(dataDirectory)
      : await syntaxes.find(({ names }) => names.includes(place.command.split(' ')[0] ?? ''))?.suggestValues?.(place);
    const values = [...(input.argChoices ?? []).map((value) => ({ value })), ...(provided ?? [])];
    const placeholder = 'flags' in input ? input.flags.replace(/^[^<[]*/, '') : name;
    if (values.length === 0 && (FILE_PLACEHOLDER.test(placeholder) || typed.startsWith('@'))) return 'files';
    return keepMatches(values.map((each) => ({ ...each, value: prefix + each.value })));
  }

  if (pendingOption?.required === true) return suggestValues(pendingOption);
  if (typed.startsWith('-') && !hasTerminator) {
    const [prefix, flag = ''] = /^(--[^=]+)=/.exec(typed) ?? [];
    const option = findOption(command, flag);
    return option === undefined ? keepMatches(listOptions(command)) : suggestValues(option, prefix);
  }
  if (command.commands.length > 0) return positionals.length > 0 ? [] : keepMatches(listSubcommands(command));
  const last = command.registeredArguments.at(-1);
  const argument = command.registeredArguments[positionals.length] ?? (last?.variadic === true ? last : undefined);
  return argument === undefined ? [] : suggestValues(argument);
}

const getCommandPath = (command: Command): string =>
  command.parent?.parent ? `${command.parent.name()} ${command.name()}` : command.name();

const listSubcommands = (command: Command): Suggestion[] =>
  command
    .createHelp()
    .visibleCommands(command)
    .map((each) => ({ value: each.name(), description: each.description() }));

const listOptions = (command: Command): Suggestion[] =>
  command
    .createHelp()
    .visibleOptions(command)
    .map(({ long, short = '', description }) => ({ value: long ?? short, description }));
