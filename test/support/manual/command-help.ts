/** Parses the `--help` output of every command, for the generated reference pages and the tests of the examples. */

import { parseCliArguments } from '../command-line.ts';
import { SERVER_HELP_TEXT } from '#hosts/server/command-line.ts';

export interface HelpList {
  readonly heading: string;
  readonly rows: { readonly term: string; description: string }[];
}

export interface CommandHelp {
  /** The command's name with its parents, such as `connections list`. It is empty for `zooscope` itself. */
  readonly name: string;
  readonly usage: string;
  readonly description: string;
  /** The indented lists, such as the arguments and the options. */
  readonly lists: readonly HelpList[];
  /** The lines of the examples: comments and commands. */
  readonly examples: readonly string[];
  /** The other paragraphs, such as the exit codes. */
  readonly notes: readonly string[];
}

function getHelpText(name: string): string {
  if (name === 'server') return SERVER_HELP_TEXT;
  const parsed = parseCliArguments([...name.split(' ').filter(Boolean), '--help'], '');
  if (parsed.kind !== 'end' || parsed.exitCode !== 0) throw new Error(`"zooscope ${name}" has no help`);
  return parsed.out;
}

export function readCommandHelp(name: string): CommandHelp {
  const [usage = '', description = '', ...paragraphs] = getHelpText(name).trim().split(/\n\n+/);
  const lists: HelpList[] = [];
  const examples: string[] = [];
  const notes: string[] = [];
  for (const paragraph of paragraphs) {
    const [heading = '', ...lines] = paragraph.split('\n');
    if (heading === 'Examples:') examples.push(...lines.map((line) => line.trim()));
    else if (heading.startsWith('  # ')) examples.push('', ...[heading, ...lines].map((line) => line.trim()));
    else if (heading.endsWith(':') && lines.every((line) => line.startsWith('  ')))
      lists.push({ heading: heading.slice(0, -1), rows: parseRows(lines) });
    else notes.push(...paragraph.split(/\n(?=Exit codes:|Documentation:)/).map(unwrap));
  }
  return { name, usage: usage.replace('Usage: ', ''), description: unwrap(description), lists, examples, notes };
}

const unwrap = (text: string): string => text.trim().replace(/\s*\n\s*/g, ' ');

function parseRows(lines: readonly string[]): HelpList['rows'] {
  const rows: HelpList['rows'] = [];
  for (const line of lines) {
    const [term = '', ...description] = line.trim().split(/ {2,}/);
    const previous = rows.at(-1);
    if (line.startsWith('   ') && previous !== undefined) previous.description += ` ${line.trim()}`;
    else rows.push({ term, description: description.join(' ') });
  }
  return rows;
}

/** Returns the help of each subcommand of a command, without their own subcommands. */
export function listSubcommandHelp({ name, lists }: CommandHelp): CommandHelp[] {
  return lists
    .filter(({ heading }) => (name === '' ? heading !== 'Options' : heading === 'Commands'))
    .flatMap(({ rows }) => rows.map(({ term }) => term.split(' ')[0]))
    .filter((subcommand) => subcommand !== 'help')
    .map((subcommand) => readCommandHelp(`${name} ${subcommand}`.trim()));
}

/** Returns the arguments of each `zooscope` call in a shell command line. */
export const extractZooscopeCalls = (line: string): string[][] =>
  (line.match(/(?<=(^|\| |\(|&& |^\w+=\S+ )zooscope )('.*?'|".*?"|[^|<>&)\n])+/gm) ?? []).map((call) =>
    call.match(/'.*?'|".*?"|\S+/g)!.map((word) => word.replace(/^(['"])(.*)\1$/, '$2')),
  );
