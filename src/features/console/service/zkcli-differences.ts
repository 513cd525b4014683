/** Finds the lines for which zkCli would write different data than the console does with its default quoting. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { tokenizeCommands, type CommandToken } from '#core/model/command-tokenizer.ts';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { splitZkCliCommands } from '../core/zkcli-tokenizer.ts';
import { CONSOLE_COMMAND_NAMES } from './commands/registry.ts';
import type { ConsoleTextKey, ConsoleTextParams } from './texts/texts.ts';
import { findArgumentsIgnoredByZkCli, parseZkCliWriteArguments, type ZkCliWriteArguments } from './zkcli-syntax.ts';

/**
 * Describes a command that zkCli would parse differently from the console. It never includes znode data, because the
 * data may be secret and warnings end up in logs.
 */
export interface ZkCliParsingDifference {
  /** The position of the first affected command in the text. */
  readonly start: number;
  /** The line of that command, counted from 0. */
  readonly line: number;
  readonly key: ConsoleTextKey;
  readonly values: ConsoleTextParams;
  /** Whether the data differs because the console removes quotes from inside it. */
  readonly losesQuotes?: boolean;
}

type Command = readonly CommandToken[];

/** A range of input lines and the commands on them. Usually this is one command on one line. */
interface LineGroup {
  readonly start: number;
  end: number;
  readonly commands: Command[];
}

/**
 * Returns the places where zkCli and this console would parse a text differently. Lines that zkCli would reject are
 * ignored, because zkCli changes no data for such a line.
 *
 * @param isScript False for `-c` and interactive input. There, the user is assumed to mean the console's own syntax,
 *   such as `@file` and `a; b`.
 */
export function findZkCliParsingDifferences(text: string, isScript: boolean): ZkCliParsingDifference[] {
  const differences: ZkCliParsingDifference[] = [];
  let line = 0;
  let counted = 0;
  for (const group of groupByLines(text)) {
    line += countLineBreaks(text.slice(counted, group.start));
    counted = group.start;
    const difference = compareGroup(text.slice(group.start, group.end), group.commands, isScript);
    if (difference !== null) differences.push({ ...difference, start: group.start, line });
  }
  return differences;
}

export const countLineBreaks = (text: string): number => text.split('\n').length - 1;

function groupByLines(text: string): LineGroup[] {
  const groups: LineGroup[] = [];
  for (const tokens of tokenizeCommands(text).commands) {
    const first = tokens[0];
    const last = tokens.at(-1);
    if (first === undefined || last === undefined) continue;
    const previous = groups.at(-1);
    const continues = previous !== undefined && first.start < previous.end;
    const group = continues ? previous : { start: first.start, end: 0, commands: [] };
    if (!continues) groups.push(group);
    group.commands.push(tokens);
    if (last.end <= group.end) continue;
    const lineEnd = text.indexOf('\n', last.end);
    group.end = lineEnd < 0 ? text.length : lineEnd;
  }
  return groups;
}

type Finding = Pick<ZkCliParsingDifference, 'key' | 'values' | 'losesQuotes'>;

function compareGroup(source: string, commands: readonly Command[], isScript: boolean): Finding | null {
  const lines = splitZkCliCommands(source).commands;
  const theirs = lines.map(parseZkCliWriteArguments).find(isAcceptedByZkCli);
  if (theirs === undefined) return null;
  const lineCount = countLineBreaks(source.trimEnd()) + 1;
  if (lineCount > 1) return { key: 'zkcliLines', values: { lines: lineCount } };
  const [tokens = [], second] = commands;
  const startsCommand = CONSOLE_COMMAND_NAMES.includes(second?.[0]?.text ?? '');
  if (!isScript && startsCommand) return compareEach(source, commands);
  return compareWrite(tokens, theirs, { isScript, isUnclosed: tokenizeCommands(source).open !== null });
}

/**
 * For a line with several commands, such as `a; b`, compares how zkCli and the console would parse each command on its
 * own line. Returns the first difference.
 */
function compareEach(source: string, commands: readonly Command[]): Finding | null {
  const offset = commands[0]?.[0]?.start ?? 0;
  for (const tokens of commands) {
    const own = source.slice((tokens[0]?.start ?? 0) - offset, (tokens.at(-1)?.end ?? 0) - offset);
    const finding = compareGroup(own, [tokens], false);
    if (finding !== null) return finding;
  }
  return null;
}

function isAcceptedByZkCli(write: ZkCliWriteArguments | null): write is ZkCliWriteArguments {
  if (write === null || !write.valid) return false;
  const path = write.operands.get('path')?.text ?? '/';
  const acl = write.operands.get('acl')?.text ?? '::';
  return path.startsWith('/') && /:.*:/.test(acl);
}

interface Context {
  readonly isScript: boolean;
  readonly isUnclosed: boolean;
}

function compareWrite(tokens: Command, theirs: ZkCliWriteArguments, { isScript, isUnclosed }: Context): Finding | null {
  const ours = parseZkCliWriteArguments(tokens);
  const otherArguments: Finding = { key: 'zkcliArguments', values: { command: theirs.command } };
  if (ours === null || isUnclosed || ours.flags.join(' ') !== theirs.flags.join(' ')) return otherArguments;
  for (const name of new Set([...theirs.operands.keys(), ...ours.operands.keys()])) {
    const token = ours.operands.get(name);
    const ourText = name === 'path' && token !== undefined ? unescapeDisplayText(token.text) : token?.text;
    const theirText = theirs.operands.get(name)?.text;
    const namesFile = name === 'data' && token?.plain === true && /^@./.test(token.text);
    if (namesFile && isScript) return otherArguments;
    if (namesFile || ourText === theirText) continue;
    if (name !== 'data') return otherArguments;
    const path = theirs.operands.get('path')?.text ?? '';
    const sizes = { ours: encodeUtf8(ourText ?? '').length, theirs: encodeUtf8(theirText ?? '').length };
    return { key: 'zkcliValue', values: { path, ...sizes }, losesQuotes: token?.isPartlyQuoted === true };
  }
  // Warn about extra arguments only in a script. Interactive input may deliberately use the console's extended forms,
  // such as `deleteall /a /b`.
  return isScript && findArgumentsIgnoredByZkCli(tokens).length > 0 ? otherArguments : null;
}
